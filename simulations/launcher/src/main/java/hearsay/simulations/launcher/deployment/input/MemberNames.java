package hearsay.simulations.launcher.deployment.input;

import hearsay.simulations.launcher.deployment.Deployment;
import hearsay.simulations.launcher.deployment.Member;
import hearsay.simulations.simulator.run.scenario.ScenarioTargets;
import hearsay.simulations.simulator.world.SentinelPlan;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/// Decides which member of a deployment each name in a scenario stands for.
///
/// A member has its own address and port. It also has a number, which counts from the copy's first
/// port through the masters and then the replicas, in the order of the input. Sentinels are counted
/// separately.
///
/// The two can collide. In a cluster on the ports 7001 to 7006, 7003 is the third master's port and
/// the first replica's number. A built-in scenario means the number. A user's scenario means the
/// port if it has another name that can only be the deployment's, such as 7006. Otherwise the name
/// stands for both members, and is refused.
final class MemberNames {

    private final Deployment deployment;
    private final Set<String> words;
    private final boolean isBuiltIn;
    private final Map<Member, Integer> numbers = new LinkedHashMap<>();
    private final Map<String, List<Member>> byName = new TreeMap<>();
    private final Set<Member> counted = new HashSet<>(); // never iterated

    MemberNames(Deployment deployment, int firstPort, ScenarioTargets targets) {
        this.deployment = deployment;
        words = targets.words();
        isBuiltIn = targets.isBuiltIn();
        deployment.members().forEach(this::addOwnNames);
        addNumbers(servers(), firstPort);
        addNumbers(deployment.sentinels(), SentinelPlan.FIRST_PORT);
    }

    private void addOwnNames(Member member) {
        String host = member.address().host();
        byName.put(Integer.toString(member.address().port()), withPort(member.address().port()));
        byName.put(member.addressName(), List.of(member));
        byName.put(member.name(), List.of(member));
        if (!host.isEmpty())
            byName.put(host, deployment.members(other -> other.address().host().equals(host)));
    }

    private void addNumbers(List<Member> members, int first) {
        for (int i = 0; i < members.size(); i++) numbers.put(members.get(i), first + i);
        boolean mayCount = !usesOwnNames(members);
        List<Member> mentioned =
                members.stream().filter(member -> words.contains(numeralOf(member))).toList();
        if (mayCount && mentioned.stream().anyMatch(member -> isBuiltIn || showsCounting(member)))
            counted.addAll(members);
        for (Member member : members) {
            List<Member> owners = withPort(numberOf(member));
            if (owners.isEmpty() || (isBuiltIn && counted.contains(member)))
                byName.put(numeralOf(member), List.of(member));
            else if (counted.contains(member) || (mayCount && mentioned.contains(member)))
                byName.put(
                        numeralOf(member),
                        Stream.concat(owners.stream(), Stream.of(member)).distinct().toList());
        }
    }

    /// Returns whether the scenario names one of these members by a word that is no number.
    private boolean usesOwnNames(List<Member> members) {
        List<String> numerals = members.stream().map(this::numeralOf).toList();
        return words.stream()
                .filter(word -> !numerals.contains(word))
                .flatMap(word -> byName.getOrDefault(word, List.of()).stream())
                .anyMatch(members::contains);
    }

    /// Returns whether a scenario that uses the members' own ports would not have this member's
    /// number: it is nobody's port, and the member has its own port among the numbers.
    private boolean showsCounting(Member member) {
        return withPort(numberOf(member)).isEmpty()
                && goesByOwnPort(member)
                && numbers.containsValue(member.address().port());
    }

    /// Returns the members that each name may stand for.
    Map<String, List<Member>> all() {
        return byName;
    }

    /// Returns the masters and replicas in the order of their numbers.
    List<Member> servers() {
        return deployment.mastersFirst().stream().filter(member -> !member.isSentinel()).toList();
    }

    List<Member> selectedByNumber() {
        return deployment.members(member ->
                words.contains(numeralOf(member))
                        && List.of(member).equals(byName.get(numeralOf(member))));
    }

    boolean goesByOwnPort(Member member) {
        return !counted.contains(member) && withPort(member.address().port()).size() == 1;
    }

    int numberOf(Member member) {
        return Objects.requireNonNull(numbers.get(member));
    }

    List<Member> withPort(int port) {
        return deployment.members(member -> member.address().port() == port);
    }

    private String numeralOf(Member member) {
        return Integer.toString(numberOf(member));
    }
}
