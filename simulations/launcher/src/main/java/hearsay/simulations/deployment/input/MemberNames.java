package hearsay.simulations.deployment.input;

import hearsay.simulations.deployment.Deployment;
import hearsay.simulations.deployment.Member;
import hearsay.simulations.world.SentinelPlan;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;

/// Decides which member of a deployment each name in a scenario stands for.
///
/// A member has its own address and port. It also has a number, which counts from the copy's first
/// port through the masters and then the replicas, in the order of the input. Sentinels are counted
/// separately.
///
/// The two can collide. In a cluster on the ports 7001 to 7006, 7003 is the third master's port and
/// the first replica's number. The port wins, unless the scenario evidently counts its nodes, as
/// one that also says 7000 does.
final class MemberNames {

    private final Deployment deployment;
    private final Set<String> words;
    private final Map<Member, Integer> numbers = new LinkedHashMap<>();
    private final Map<String, List<Member>> byName = new TreeMap<>();
    private final Set<Member> counted = new HashSet<>(); // never iterated
    private final List<String> notes = new ArrayList<>();

    /// @param words the words of the scenario's targets
    MemberNames(Deployment deployment, int firstPort, Set<String> words) {
        this.deployment = deployment;
        this.words = words;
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
        if (!usesOwnNames(members)) {
            List<Member> mentioned =
                    members.stream().filter(member -> words.contains(numeralOf(member))).toList();
            if (mentioned.stream().anyMatch(this::showsCounting)) {
                counted.addAll(members);
                notes.add(
                        "The scenario's ports from %s on are read as those of the copy, not as your own. To name one of your nodes, write its address."
                                .formatted(first));
            } else {
                describeCollisions(mentioned);
            }
        }
        for (Member member : members)
            if (counted.contains(member) || !byName.containsKey(numeralOf(member)))
                byName.put(numeralOf(member), List.of(member));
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
    /// number: as a port it is ambiguous, or the member has its own port among the numbers.
    private boolean showsCounting(Member member) {
        List<Member> owners = withPort(numberOf(member));
        return owners.size() > 1
                || (owners.isEmpty()
                        && goesByOwnPort(member)
                        && numbers.containsValue(member.address().port()));
    }

    private void describeCollisions(List<Member> mentioned) {
        List<String> replacements = new ArrayList<>();
        for (Member member : mentioned) {
            List<Member> owners = withPort(numberOf(member));
            if (!owners.isEmpty() && !owners.contains(member))
                replacements.add(member.name() + " for " + numberOf(member));
        }
        if (!replacements.isEmpty())
            notes.add(
                    "The scenario's ports are read as your own. If they count the nodes of the input instead, write "
                            + String.join(", ", replacements)
                            + ".");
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

    /// Returns sentences on how colliding names were read.
    List<String> notes() {
        return notes;
    }

    private String numeralOf(Member member) {
        return Integer.toString(numberOf(member));
    }
}
