package hearsay.simulations.review.analysis;

import hearsay.simulations.launcher.deployment.Deployment;
import hearsay.simulations.launcher.deployment.Member;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// An order in which to restart all machines. Those without masters come first, and masters fail
/// over before their machine stops. At the end, further failovers spread the masters evenly.
///
/// @param rebalancing the failovers after the last step
/// @param after the deployment with the roles that it has at the end
/// @param unprotectedMasters masters that have no replica on another machine
/// @param clientImpact the first reason why clients would notice a step
public record RestartPlan(
        List<Step> steps,
        List<OperatorCommand> rebalancing,
        Deployment after,
        List<Member> unprotectedMasters,
        Optional<FailureCause> clientImpact) {

    /// @param stopFirst replicas to stop before the failover, because Sentinels might choose them
    public record Step(
            String machine,
            List<Member> members,
            List<Member> stopFirst,
            List<OperatorCommand> failovers) {}

    /// Maximum number of members for which the outcomes of all possible failovers are compared.
    /// With more, that is too slow.
    private static final int MAX_MEMBERS_TO_COMPARE = 200;

    public static RestartPlan of(Deployment deployment) {
        List<Failure> machines =
                Failure.all(deployment).stream()
                        .filter(failure -> failure.kind() == Failure.Kind.MACHINE)
                        .sorted(
                                Comparator.comparingInt(machine ->
                                        Impact.of(deployment, machine.memberIds())
                                                .failedMasters()
                                                .size()))
                        .toList();
        List<Step> steps = new ArrayList<>();
        List<Member> unprotectedMasters = new ArrayList<>();
        List<FailureCause> causes = new ArrayList<>();
        Deployment current = deployment;
        for (Failure machine : machines) {
            Set<String> ids = machine.memberIds();
            List<Member> members = ids.stream().map(current::member).toList();
            List<OperatorCommand> failovers = new ArrayList<>();
            for (Member master : Impact.of(current, ids).failedMasters()) {
                Optional<Member> successor = chooseSuccessor(current, master, ids);
                if (successor.isEmpty()) {
                    unprotectedMasters.add(master);
                    continue;
                }
                failovers.add(OperatorCommand.failover(current, successor.get(), ids));
                current = current.afterFailover(successor.get());
            }
            Impact.of(current, ids).cause().ifPresent(causes::add);
            boolean sentinelsChoose = !deployment.isCluster() && !failovers.isEmpty();
            List<Member> stopFirst =
                    members.stream()
                            .filter(member -> sentinelsChoose && member.isReplica())
                            .toList();
            steps.add(new Step(machine.name(), members, stopFirst, failovers));
        }
        List<OperatorCommand> rebalancing = new ArrayList<>();
        for (Member replica : MasterBalancer.promotions(current)) {
            rebalancing.add(OperatorCommand.failover(current, replica, Set.of()));
            current = current.afterFailover(replica);
        }
        return new RestartPlan(
                steps, rebalancing, current, unprotectedMasters, causes.stream().findFirst());
    }

    public boolean isHarmless() {
        return unprotectedMasters.isEmpty() && clientImpact.isEmpty();
    }

    private static Optional<Member> chooseSuccessor(
            Deployment current, Member master, Set<String> stoppedIds) {
        if (!current.isCluster())
            return Impact.successors(current, master, stoppedIds).stream().findFirst();
        Comparator<Member> preference = Comparator.comparing(replica -> !replica.isPromotable());
        if (current.members().size() <= MAX_MEMBERS_TO_COMPARE)
            preference =
                    preference.thenComparingInt(
                            replica -> Remedy.fatalFailures(current.afterFailover(replica)).size());
        return Impact.connectedReplicas(current, master, stoppedIds).stream().min(preference);
    }
}
