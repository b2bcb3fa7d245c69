package hearsay.simulations.review.analysis;

import hearsay.simulations.launcher.deployment.Deployment;
import hearsay.simulations.launcher.deployment.Member;
import hearsay.simulations.launcher.deployment.Setting;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/// A process, machine or zone that fails, with every member in it.
public record Failure(Kind kind, String name, Set<String> memberIds) {

    public enum Kind {
        ZONE,
        MACHINE,
        PROCESS;

        public String label() {
            return name().toLowerCase(Locale.ROOT);
        }

        public String plural() {
            return this == PROCESS ? "processes" : label() + "s";
        }
    }

    public static Failure of(Kind kind, String name, Collection<Member> members) {
        Set<String> ids = new LinkedHashSet<>();
        for (Member member : members) if (member.isUp()) ids.add(member.id());
        return new Failure(kind, name, Collections.unmodifiableSet(ids));
    }

    /// Returns a failure for every zone, machine and process that has a running member, in that
    /// order.
    public static List<Failure> all(Deployment deployment) {
        List<Failure> failures = new ArrayList<>();
        deployment.zones().forEach((name, members) -> failures.add(of(Kind.ZONE, name, members)));
        deployment
                .machines()
                .forEach((name, members) -> failures.add(of(Kind.MACHINE, name, members)));
        for (Member member : deployment.members())
            failures.add(of(Kind.PROCESS, member.name(), List.of(member)));
        failures.removeIf(failure -> failure.memberIds().isEmpty());
        return failures;
    }

    public Set<String> unionWith(Set<String> others) {
        Set<String> union = new LinkedHashSet<>(memberIds);
        union.addAll(others);
        return union;
    }

    /// Returns a key that is equal for failures that differ only in names. It covers the health and
    /// settings of each affected shard, and which of its members fail.
    public String equivalenceKey(Deployment deployment) {
        Map<String, String> shards = new HashMap<>();
        int sentinelCount = 0;
        for (String id : memberIds) {
            Member member = deployment.member(id);
            if (member.isSentinel()) sentinelCount++;
            deployment
                    .masterOf(member)
                    .ifPresent(master -> shards.put(master.id(), shardKey(deployment, master)));
        }
        return kind + " " + sentinelCount + " " + shards.values().stream().sorted().toList();
    }

    private String shardKey(Deployment deployment, Member master) {
        List<String> replicas =
                deployment.replicasOf(master).stream().map(this::memberKey).sorted().toList();
        return memberKey(master) + deployment.hasOpenSlot(master) + replicas;
    }

    private String memberKey(Member member) {
        List<String> settings = Stream.of(Setting.values()).map(member.settings()::get).toList();
        return List.of(
                        memberIds.contains(member.id()),
                        member.isUp(),
                        member.isReplicating(),
                        settings,
                        member.settings().configuration().withoutIdentity().hashCode())
                .toString();
    }

    /// Returns the kind and the name, for example `machine 10.2.0.3`.
    @Override
    public String toString() {
        return kind.label() + " " + name;
    }
}
