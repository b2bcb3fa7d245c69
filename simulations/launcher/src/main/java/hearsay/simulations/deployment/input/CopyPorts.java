package hearsay.simulations.deployment.input;

import hearsay.simulations.deployment.Deployment;
import hearsay.simulations.deployment.Member;
import hearsay.simulations.world.Original;
import hearsay.simulations.world.SentinelPlan;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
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
import java.util.stream.Stream;

/// Gives the members of a deployment their ports in a copy, where ports are consecutive.
///
/// A node of a cluster keeps its own port if it can. The others keep their number, which counts the
/// masters and then the replicas in the order of the input.
final class CopyPorts {

    private final Deployment deployment;
    private final Map<Member, Integer> numbers = new LinkedHashMap<>();
    private final SortedMap<Integer, Member> byPort = new TreeMap<>();
    private final Map<String, Integer> portsById = new HashMap<>();

    CopyPorts(Deployment deployment, Predicate<Member> isCopied, int firstPort) {
        this.deployment = deployment;
        assign(
                deployment.mastersFirst().stream().filter(member -> !member.isSentinel()).toList(),
                isCopied,
                firstPort);
        assign(deployment.sentinels(), isCopied, SentinelPlan.FIRST_PORT);
    }

    private void assign(List<Member> members, Predicate<Member> isCopied, int first) {
        for (int i = 0; i < members.size(); i++) numbers.put(members.get(i), first + i);
        List<Member> copied = members.stream().filter(isCopied).toList();
        SortedSet<Integer> free =
                IntStream.range(first, first + copied.size())
                        .boxed()
                        .collect(Collectors.toCollection(TreeSet::new));
        // With Sentinels, the master must come first.
        ToIntFunction<Member> own =
                member ->
                        deployment.isCluster() && withPort(member.address().port()).size() == 1
                                ? member.address().port()
                                : 0;
        for (var choice :
                List.<ToIntFunction<Member>>of(
                        own, member -> numbers.getOrDefault(member, 0), member -> free.first()))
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

    Original toOriginal(List<String> otherNotes) {
        SortedMap<String, String> targets = new TreeMap<>();
        SortedMap<String, String> refusals = new TreeMap<>();
        names().forEach((name, members) -> {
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
        return new Original(
                targets,
                refusals,
                Stream.concat(describeRenaming().stream(), otherNotes.stream()).toList());
    }

    /// A number yields to the user's own ports.
    private Map<String, List<Member>> names() {
        Map<String, List<Member>> names = new TreeMap<>();
        numbers.forEach((member, number) -> names.put(number.toString(), List.of(member)));
        for (Member member : numbers.keySet()) {
            names.put(Integer.toString(member.address().port()), withPort(member.address().port()));
            names.put(member.addressName(), List.of(member));
            names.put(member.name(), List.of(member));
            if (!member.address().host().isEmpty())
                names.put(
                        member.address().host(),
                        deployment.members(
                                other -> other.address().host().equals(member.address().host())));
        }
        return names;
    }

    private List<Member> withPort(int port) {
        return deployment.members(member -> member.address().port() == port);
    }

    private Optional<String> describeRenaming() {
        List<String> renamed = new ArrayList<>();
        byPort.forEach((port, member) -> {
            if (!withPort(port).equals(List.of(member))) renamed.add(port + " is " + member.name());
        });
        if (renamed.isEmpty()) return Optional.empty();
        return Optional.of("In the copy, " + String.join(", ", renamed) + ".");
    }
}
