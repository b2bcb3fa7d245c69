package hearsay.simulations.review.analysis;

import hearsay.simulations.launcher.deployment.Deployment;
import hearsay.simulations.launcher.deployment.Member;
import hearsay.simulations.review.analysis.FailureCause.Kind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// The consequence of a failure by Redis' rules.
///
/// A deployment recovers if every slot accepts writes again without an operator, on a server that
/// was replicating until the failure. A replica whose link is down does not count: either it is not
/// promoted, or it is promoted without the latest data.
///
/// @param failedMasters the masters with slots that fail
/// @param cause empty if the deployment recovers
public record Impact(List<Member> failedMasters, Optional<FailureCause> cause) {

    public static Impact of(Deployment deployment, Set<String> failedIds) {
        Map<String, Member> affected = new LinkedHashMap<>();
        for (String id : failedIds)
            deployment
                    .masterOf(deployment.member(id))
                    .ifPresent(master -> affected.put(master.id(), master));
        List<Member> failedMasters =
                affected.values().stream()
                        .filter(master -> failedIds.contains(master.id()))
                        .toList();
        List<FailureCause> causes = new ArrayList<>();
        (deployment.isCluster()
                        ? checkMajority(deployment, failedMasters.size())
                        : checkQuorum(deployment, failedIds, !failedMasters.isEmpty()))
                .ifPresent(causes::add);
        for (Member master : affected.values())
            checkShard(deployment, master, failedIds).ifPresent(causes::add);
        return new Impact(
                failedMasters, causes.stream().min(Comparator.comparing(FailureCause::kind)));
    }

    public boolean isFatal() {
        return cause.isPresent();
    }

    /// Returns the replicas that could replace this master, in the Sentinels' order of preference.
    public static List<Member> successors(
            Deployment deployment, Member master, Set<String> failedIds) {
        return connectedReplicas(deployment, master, failedIds).stream()
                .filter(Member::isPromotable)
                .sorted(Comparator.comparingInt(Member::priority))
                .toList();
    }

    static List<Member> connectedReplicas(
            Deployment deployment, Member master, Set<String> failedIds) {
        return deployment.replicasOf(master).stream()
                .filter(replica -> replica.isReplicating() && !failedIds.contains(replica.id()))
                .toList();
    }

    private static Optional<FailureCause> checkMajority(Deployment cluster, int failedCount) {
        int voterCount = cluster.masters().size();
        int remainingCount = voterCount - failedCount;
        if (failedCount == 0 || remainingCount > voterCount / 2) return Optional.empty();
        String text =
                remainingCount == 0
                        ? voterCount == 1
                                ? "the only master runs there, and only masters can elect a replica"
                                : "all masters run there"
                        : "%s of %s masters %s there, so no majority is left to elect replacements"
                                .formatted(
                                        failedCount, voterCount, failedCount == 1 ? "runs" : "run");
        return Optional.of(
                new FailureCause(
                        Kind.NO_MAJORITY,
                        text,
                        "no majority of masters is left to elect replacements"));
    }

    private static Optional<FailureCause> checkQuorum(
            Deployment deployment, Set<String> failedIds, boolean masterFails) {
        int sentinelCount = deployment.sentinels().size();
        long remainingCount =
                deployment.sentinels().stream()
                        .filter(member -> member.isUp() && !failedIds.contains(member.id()))
                        .count();
        int requiredCount = deployment.monitor().orElseThrow().sentinelsNeeded(sentinelCount);
        if (masterFails && remainingCount < requiredCount)
            return Optional.of(
                    FailureCause.of(
                            Kind.NO_QUORUM,
                            "%s of %s Sentinels %s left, and a failover takes %s"
                                    .formatted(
                                            remainingCount,
                                            sentinelCount,
                                            remainingCount == 1 ? "is" : "are",
                                            requiredCount)));
        return remainingCount > 0
                ? Optional.empty()
                : Optional.of(
                        FailureCause.of(
                                Kind.NO_SENTINEL,
                                "no Sentinel is left to give clients its address"));
    }

    private static Optional<FailureCause> checkShard(
            Deployment deployment, Member master, Set<String> failedIds) {
        int connectedCount = connectedReplicas(deployment, master, failedIds).size();
        if (!failedIds.contains(master.id()))
            return checkReplicaCount(master, master.minReplicas(), connectedCount);
        List<Member> successors = successors(deployment, master, failedIds);
        if (successors.isEmpty())
            return Optional.of(
                    FailureCause.ofMaster(
                            Kind.NO_SUCCESSOR,
                            master,
                            noSuccessorReason(deployment, master, failedIds)));
        int bestPriority = successors.getFirst().priority();
        for (Member replica : deployment.replicasOf(master)) {
            // Sentinels compare priorities before offsets.
            boolean isStale =
                    replica.isUp() && !replica.isReplicating() && !failedIds.contains(replica.id());
            if (isStale && replica.isPromotable() && replica.priority() < bestPriority)
                return Optional.of(
                        FailureCause.of(
                                Kind.STALE_SUCCESSOR,
                                "the Sentinels prefer %s, whose link is down, so its master's latest data can be lost"
                                        .formatted(replica.name())));
        }
        int requiredCount =
                successors.stream()
                        .filter(member -> member.priority() == bestPriority)
                        .mapToInt(Member::minReplicas)
                        .max()
                        .orElse(0);
        return checkReplicaCount(master, requiredCount, connectedCount - 1)
                .or(() -> checkOpenSlot(deployment, master));
    }

    private static String noSuccessorReason(
            Deployment deployment, Member master, Set<String> failedIds) {
        List<Member> replicas = deployment.replicasOf(master);
        List<Member> survivingReplicas =
                replicas.stream().filter(replica -> !failedIds.contains(replica.id())).toList();
        if (replicas.isEmpty()) return "has no replica";
        if (survivingReplicas.isEmpty()) return "has no replica anywhere else";
        if (survivingReplicas.stream().anyMatch(Member::isReplicating))
            return "has no replica that may take over (%s)"
                    .formatted(
                            deployment.isCluster()
                                    ? "cluster-replica-no-failover"
                                    : "replica-priority 0");
        if (survivingReplicas.stream().anyMatch(Member::isUp))
            return "has no replica elsewhere whose link is up";
        return "has no replica elsewhere that is running";
    }

    private static Optional<FailureCause> checkReplicaCount(
            Member master, int requiredCount, int remainingCount) {
        if (remainingCount >= requiredCount) return Optional.empty();
        String problem =
                "is left with %s of the %s replicas that min-replicas-to-write demands"
                        .formatted(remainingCount, requiredCount);
        return Optional.of(
                new FailureCause(
                        Kind.TOO_FEW_REPLICAS,
                        "the shard of " + master.name() + " " + problem,
                        "a shard " + problem));
    }

    /// Redis does not replicate the state of a migration, so the promoted replica does not know
    /// where the slot's other keys are. Valkey does since 8.0.
    private static Optional<FailureCause> checkOpenSlot(Deployment cluster, Member master) {
        boolean isReplicated =
                cluster.version().map(version -> version.nearest().isValkey()).orElse(false);
        if (isReplicated || !cluster.hasOpenSlot(master)) return Optional.empty();
        return Optional.of(
                FailureCause.ofMaster(
                        Kind.OPEN_SLOT,
                        master,
                        "has an open slot, and its replica would not know where that slot's keys are"));
    }
}
