package hearsay.simulations.review.analysis;

import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.launcher.deployment.Address;
import hearsay.simulations.launcher.deployment.Deployment;
import hearsay.simulations.launcher.deployment.Member;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/// Answers `--ok-to-stop`. Stopping is safe if no client notices, and no other member is unhealthy.
/// The second condition makes a rolling drain wait until the previous machine has caught up.
public record StopCheck(boolean isSafe, List<String> sentences) {

    /// Finds the members of a machine, a zone, a pod, a host, an address or a port.
    ///
    /// @throws CommandFailedException if the name is a port that several members have
    public static Optional<Failure> target(Deployment deployment, String name) {
        Predicate<Member> inZone =
                member -> member.place().zone().filter(name::equalsIgnoreCase).isPresent();
        List<Member> colocatedMembers =
                deployment.members(
                        inZone.or(member ->
                                !name.isEmpty()
                                        && member.place().machine().equalsIgnoreCase(name)));
        if (!colocatedMembers.isEmpty())
            return Optional.of(
                    Failure.of(
                            colocatedMembers.stream().anyMatch(inZone)
                                    ? Failure.Kind.ZONE
                                    : Failure.Kind.MACHINE,
                            name,
                            colocatedMembers));
        List<Member> matches =
                deployment.members(member ->
                        member.address().hasName(name)
                                || isPod(member, name)
                                || Address.parse(name)
                                        .filter(member.address()::matches)
                                        .isPresent());
        if (matches.isEmpty()) {
            matches =
                    deployment.members(
                            member -> Integer.toString(member.address().port()).equals(name));
            if (matches.size() > 1)
                throw CommandFailedException.usage(
                        "%s members have the port %s. Name one by its address: %s"
                                .formatted(matches.size(), name, Member.names(matches)));
        }
        return matches.isEmpty()
                ? Optional.empty()
                : Optional.of(Failure.of(Failure.Kind.PROCESS, name, matches));
    }

    /// Accepts a pod as kubectl names it, with or without `pod/`, and as the review prints it.
    private static boolean isPod(Member member, String name) {
        String pod = name.replaceFirst("^pods?/", "");
        return !pod.isEmpty()
                && (member.podName().equalsIgnoreCase(pod) || member.name().equalsIgnoreCase(pod));
    }

    public static boolean affectsClients(Deployment deployment, Set<String> stoppedIds) {
        Impact impact = Impact.of(deployment, stoppedIds);
        return impact.isFatal() || !impact.failedMasters().isEmpty();
    }

    public static StopCheck of(Deployment deployment, Failure target) {
        Set<String> ids = target.memberIds();
        Impact impact = Impact.of(deployment, ids);
        if (!impact.failedMasters().isEmpty())
            return checkMasters(deployment, impact.failedMasters(), ids);
        if (impact.isFatal())
            return unsafe(
                    "clients would notice, because " + impact.cause().orElseThrow().text() + ".");
        List<Member> unhealthy =
                HealthCheck.unhealthyMembers(deployment).stream()
                        .filter(member -> !ids.contains(member.id()))
                        .toList();
        if (!unhealthy.isEmpty())
            return unsafe(
                    "%s %s not healthy. Wait until that is repaired, or remove %s (%s)."
                            .formatted(
                                    Member.names(unhealthy),
                                    unhealthy.size() == 1 ? "is" : "are",
                                    unhealthy.size() == 1 ? "it" : "them",
                                    deployment.isCluster() ? "CLUSTER FORGET" : "SENTINEL RESET"));
        return new StopCheck(
                true,
                List.of(
                        "Yes: no master%s runs there. Until it is back, %s."
                                .formatted(
                                        masterQualifier(deployment),
                                        describeRisk(deployment, target))));
    }

    private static StopCheck checkMasters(
            Deployment deployment, List<Member> masters, Set<String> ids) {
        List<String> sentences = new ArrayList<>();
        for (Member master : masters) {
            // A manual failover in a cluster ignores cluster-replica-no-failover.
            List<Member> successors =
                    deployment.isCluster()
                            ? Impact.connectedReplicas(deployment, master, ids)
                            : Impact.successors(deployment, master, ids);
            if (successors.isEmpty())
                sentences.addFirst(
                        "No: %s is a master and has no replica anywhere else that could take over."
                                .formatted(master.name()));
            else
                sentences.add(
                        "No: %s is a master. First let a replica take its place: %s"
                                .formatted(
                                        master.name(),
                                        OperatorCommand.failover(
                                                deployment, successors.getFirst(), ids)));
        }
        return new StopCheck(false, sentences);
    }

    private static String masterQualifier(Deployment deployment) {
        return deployment.monitor().map(monitor -> " of " + monitor.name()).orElse(" with slots");
    }

    private static String describeRisk(Deployment deployment, Failure target) {
        List<Member> mastersAtRisk =
                deployment.masters().stream()
                        .filter(master ->
                                Impact.of(deployment, target.unionWith(Set.of(master.id())))
                                        .isFatal())
                        .toList();
        return mastersAtRisk.isEmpty()
                ? "every master can still be replaced"
                : "%s could not be replaced after a crash".formatted(Member.names(mastersAtRisk));
    }

    private static StopCheck unsafe(String reason) {
        return new StopCheck(false, List.of("No: " + reason));
    }
}
