package hearsay.simulations.review.kubernetes;

import hearsay.simulations.launcher.deployment.Deployment;
import hearsay.simulations.launcher.deployment.Member;
import java.util.ArrayList;
import java.util.List;

/// Checks the worst set of pods that may be stopped at the same time. The order of a rolling update
/// is not relied on, because each failover changes which pods are masters.
///
/// @param shardLoss the consequence of stopping all members of a shard
record ConcurrencyCheck(ConcurrencyLimits limits, Outcome shardLoss, Findings findings) {

    /// Checks what can be said without knowing the shards. A cluster has at least two, so one of
    /// them has at most half of the pods.
    void run(List<String> serverPods, List<String> sentinelPods, boolean isCluster) {
        long stopped = limits.maxStopped(serverPods);
        int count = serverPods.size();
        if (stopped == count)
            add(shardLoss, count == 1 ? "the only server" : "all servers at once");
        else if (isCluster && stopped >= Math.max(2, count / 2))
            add(
                    shardLoss,
                    "%s of the %s servers at once, and so a whole shard".formatted(stopped, count));
        else if (stopped > 1)
            add(
                    Outcome.UNKNOWN,
                    "%s of the %s servers at once, which may be a master and the replica that it hands over to"
                            .formatted(stopped, count));
        long stoppedSentinels = limits.maxStopped(sentinelPods);
        boolean sharePods = stopped == count && sentinelPods.equals(serverPods);
        if (!sentinelPods.isEmpty() && !sharePods && 2 * stoppedSentinels >= sentinelPods.size())
            addSentinels(stoppedSentinels, sentinelPods.size());
    }

    private void addSentinels(long stopped, int count) {
        add(
                Outcome.LOSES_AVAILABILITY,
                "%s of %s Sentinels at once, which leaves too few to replace a master"
                        .formatted(stopped, count));
    }

    void run(Deployment deployment) {
        for (Member master : deployment.masters()) if (!checkShard(deployment, master)) return;
        deployment
                .monitor()
                .ifPresent(monitor -> {
                    int count = deployment.sentinels().size();
                    long stopped = maxStopped(deployment.sentinels());
                    if (count - stopped < monitor.sentinelsNeeded(count))
                        addSentinels(stopped, count);
                });
        int masterCount = deployment.masters().size();
        long stopped = maxStopped(deployment.masters());
        if (stopped < 2) return;
        if (masterCount - stopped <= masterCount / 2)
            add(
                    Outcome.LOSES_AVAILABILITY,
                    "%s of %s masters at once, which leaves no majority to elect replacements"
                            .formatted(stopped, masterCount));
        else
            add(
                    Outcome.UNKNOWN,
                    "%s masters at once, and their failovers compete for the same votes"
                            .formatted(stopped));
    }

    private boolean checkShard(Deployment deployment, Member master) {
        List<Member> shard = new ArrayList<>(List.of(master));
        shard.addAll(deployment.replicasOf(master).stream().filter(Member::isReplicating).toList());
        long stopped = maxStopped(shard);
        int minReplicas = shard.stream().mapToInt(Member::minReplicas).max().orElse(0);
        if (stopped == shard.size())
            add(
                    shardLoss,
                    stopped == 1
                            ? master.name() + ", which has no replica"
                            : "a whole shard at once (%s)".formatted(Member.names(shard)));
        else if (shard.size() - stopped - 1 < minReplicas)
            add(
                    Outcome.LOSES_AVAILABILITY,
                    "%s of the %s pods of a shard, which leaves too few replicas for min-replicas-to-write %s"
                            .formatted(stopped, shard.size(), minReplicas));
        else if (stopped > 1)
            add(Outcome.UNKNOWN, "a master together with the replica that it hands over to");
        else return true;
        return false;
    }

    private long maxStopped(List<Member> members) {
        return limits.maxStopped(members.stream().map(Member::podName).toList());
    }

    private void add(Outcome outcome, String victims) {
        findings.add(
                limits.topic(),
                limits.isCertain() ? outcome : Outcome.UNKNOWN,
                "%s can stop %s. %s".formatted(limits.subject(), victims, limits.remedy()));
    }
}
