package hearsay.simulations.launcher.deployment.input;

import hearsay.simulations.launcher.deployment.Deployment;
import hearsay.simulations.launcher.deployment.Member;
import hearsay.simulations.launcher.deployment.MonitorSettings;
import hearsay.simulations.simulator.world.Original;
import hearsay.simulations.simulator.world.SentinelPlan;
import hearsay.simulations.simulator.world.doubt.Doubt;
import hearsay.simulations.simulator.world.doubt.Doubt.Kind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Gives the members of a deployment their ports in a copy, where ports are consecutive.
///
/// A node of a cluster keeps its own port if it can, unless the scenario counts its nodes. The
/// others keep their [number][MemberNames].
final class CopyPorts {

    private final Deployment deployment;
    private final MemberNames names;
    private final SortedMap<Integer, Member> byPort = new TreeMap<>();
    private final Map<String, Integer> portsById = new HashMap<>();

    CopyPorts(Deployment deployment, MemberNames names, Predicate<Member> isCopied, int firstPort) {
        this.deployment = deployment;
        this.names = names;
        assign(names.servers(), isCopied, firstPort);
        assign(deployment.sentinels(), isCopied, SentinelPlan.FIRST_PORT);
    }

    private void assign(List<Member> members, Predicate<Member> isCopied, int first) {
        List<Member> copied = members.stream().filter(isCopied).toList();
        SortedSet<Integer> free =
                IntStream.range(first, first + copied.size())
                        .boxed()
                        .collect(Collectors.toCollection(TreeSet::new));
        // With Sentinels, the master must come first.
        ToIntFunction<Member> own =
                member ->
                        deployment.isCluster() && names.goesByOwnPort(member)
                                ? member.address().port()
                                : 0;
        for (var choice : List.<ToIntFunction<Member>>of(own, names::numberOf, _ -> free.first()))
            for (Member member : copied) {
                if (portsById.containsKey(member.id())) continue;
                int port = choice.applyAsInt(member);
                if (!free.remove(port)) continue;
                byPort.put(port, member);
                portsById.put(member.id(), port);
            }
    }

    /// Returns the servers in the order of their ports.
    List<Member> servers() {
        return byPort.values().stream().filter(member -> !member.isSentinel()).toList();
    }

    /// Returns the Sentinels in the order of their ports.
    List<Member> sentinels() {
        return byPort.values().stream().filter(Member::isSentinel).toList();
    }

    Original toOriginal(List<Doubt> otherNotes) {
        SortedMap<String, String> targets = new TreeMap<>();
        SortedMap<String, String> refusals = new TreeMap<>();
        names.all()
                .forEach((name, members) -> {
                    Integer port = portsById.get(members.getFirst().id());
                    if (members.size() > 1)
                        refusals.put(
                                name,
                                "may be any of %s; expected one of these addresses"
                                        .formatted(Member.names(members)));
                    else if (port == null)
                        refusals.put(
                                name,
                                "is %s, which is out of service and not in the copy"
                                        .formatted(members.getFirst().name()));
                    else targets.put(name, port.toString());
                });
        List<Doubt> notes = new ArrayList<>();
        describeRenaming().map(Kind.COPIED_INPUT::of).ifPresent(notes::add);
        notes.addAll(otherNotes);
        return new Original(
                targets, refusals, notes, deployment.monitor().map(MonitorSettings::name));
    }

    private Optional<String> describeRenaming() {
        List<String> renamed = new ArrayList<>();
        byPort.forEach((port, member) -> {
            if (!names.withPort(port).equals(List.of(member)))
                renamed.add(port + " is " + member.name());
        });
        if (renamed.isEmpty()) return Optional.empty();
        return Optional.of("In the copy, " + String.join(", ", renamed) + ".");
    }
}
