package hearsay.simulations.answer;

import hearsay.simulations.eventlog.WorldEvent;
import hearsay.simulations.metric.FailoverTimeline;
import hearsay.simulations.recovery.RecoverySummary;
import hearsay.simulations.scenario.RunResult;
import hearsay.simulations.shard.LossCause;
import hearsay.simulations.text.Durations;
import hearsay.simulations.workload.RetryOptions;
import hearsay.simulations.workload.Workload;
import hearsay.simulations.world.WorldPlan;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/// Collects settings and operator actions that would have improved a run, as sentence fragments.
final class AdviceCollector {

    private static final String SHORTER_TIMEOUT = "a cluster-node-timeout below ";
    private static final String LONGER_TIMEOUT =
            "a cluster-node-timeout that is longer than the pause, to avoid the failover";

    private final WorldPlan world;
    private final List<String> suggestions = new ArrayList<>();
    private final boolean wasPartitioned;
    private final boolean wereOnlyPaused;
    private boolean canBeReplaced = true;
    private String missedFailoverRemedy = "";

    AdviceCollector(RunResult result) {
        world = result.scenario().world();
        wasPartitioned =
                result.eventLog().entries().stream()
                        .anyMatch(entry -> entry.is(WorldEvent.PARTITION));
        wereOnlyPaused =
                result.shards().failovers().stream()
                        .allMatch(failover -> failover.cause() == LossCause.PAUSED);
    }

    void onRecovery(RecoverySummary recovery, List<Workload> workloads) {
        if (recovery.downCount() == 0 || !recovery.backlog().remains()) return;
        if (workloads.stream()
                .flatMap(each -> each.retry().stream())
                .anyMatch(retry -> retry.attempts() > 1)) suggestions.add("fewer attempts");
        boolean connectingCosts =
                world.allPorts().stream()
                        .flatMap(port -> world.capacityOf(port).stream())
                        .anyMatch(capacity -> capacity.connection().isPresent());
        if (connectingCosts && workloads.stream().anyMatch(AdviceCollector::reconnects))
            suggestions.add("connections that stay open after a timeout");
        suggestions.add("more capacity for this load");
    }

    private static boolean reconnects(Workload workload) {
        return !workload.connection().isShared()
                || workload.retry().filter(RetryOptions::reconnect).isPresent();
    }

    /// Suggests a longer node timeout if the replaced masters were only paused, and otherwise a
    /// shorter one if detection took most of the failover. After detection, all nodes reject
    /// clients unless `cluster-require-full-coverage` is off.
    void onFailover(FailoverTimeline failover, List<Outage> outages) {
        long durationNanos = failover.electedNanos() - failover.failedNanos();
        if (wereOnlyPaused) suggestions.add(LONGER_TIMEOUT);
        else if (failover.detectedNanos() - failover.failedNanos() > durationNanos / 2)
            suggestions.add(
                    SHORTER_TIMEOUT
                            + Durations.formatNanos(world.nodeTimeout().toNanos())
                            + " for a faster failover");
        boolean requiresFullCoverage =
                world.directives()
                        .getOrDefault("cluster-require-full-coverage", "yes")
                        .equals("yes");
        if (outages.size() > 1 && requiresFullCoverage && !wasPartitioned)
            suggestions.add("cluster-require-full-coverage no for the other shards");
    }

    void onMissedFailover(MissedFailover failover) {
        missedFailoverRemedy = failover.remedy();
        canBeReplaced = failover.remedy().isEmpty();
        if (!canBeReplaced) suggestions.add(failover.remedy());
    }

    void onStaleMaster(StaleMaster master) {
        if (master.wasPartitioned())
            suggestions.add(
                    "min-replicas-to-write 1 and min-replicas-max-lag 1 with two replicas for each master");
    }

    void onEmptyRestart() {
        suggestions.add("nodes that write to disk (appendonly yes)");
        if (canBeReplaced)
            suggestions.add("a master that stays down until a replica has taken over");
    }

    void onConnectionRemedies(List<String> remedies) {
        suggestions.addAll(remedies);
    }

    /// Puts the remedies of these mechanisms first, and drops the suggestions that they refute.
    void onMechanisms(List<Mechanism> mechanisms) {
        var remedies =
                mechanisms.stream()
                        .map(Mechanism::remedy)
                        .filter(remedy -> !remedy.isEmpty())
                        .distinct()
                        .toList();
        for (var mechanism : mechanisms) {
            if (mechanism.kind() == Mechanism.Kind.STALL_FAILOVER)
                suggestions.removeIf(
                        text -> text.startsWith(SHORTER_TIMEOUT) || text.equals(LONGER_TIMEOUT));
            if (mechanism.kind() == Mechanism.Kind.STALE_ADDRESSES)
                suggestions.remove(missedFailoverRemedy);
        }
        suggestions.addAll(0, remedies);
    }

    /// Returns a sentence, with a leading space, for each suggestion that has a price.
    static String describeCosts(Collection<String> suggestions) {
        String costs = "";
        if (suggestions.stream().anyMatch(text -> text.startsWith(SHORTER_TIMEOUT)))
            costs +=
                    " A shorter timeout costs needless failovers; see sim choose-node-timeout --sweep timeout=1s,5s,15s.";
        if (suggestions.contains(LONGER_TIMEOUT))
            costs +=
                    " With a longer timeout, clients wait for the whole pause, and a crashed master is replaced later.";
        if (suggestions.stream().anyMatch(text -> text.startsWith("min-replicas-to-write")))
            costs +=
                    " Requiring a replica costs refused writes; see sim choose-min-replicas --sweep min-replicas-to-write=0,1.";
        return costs;
    }

    List<String> suggestions() {
        return suggestions;
    }
}
