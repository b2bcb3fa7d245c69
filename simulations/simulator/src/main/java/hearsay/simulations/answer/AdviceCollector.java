package hearsay.simulations.answer;

import hearsay.simulations.eventlog.WorldEvent;
import hearsay.simulations.scenario.FailoverTimeline;
import hearsay.simulations.scenario.RunResult;
import hearsay.simulations.text.Durations;
import hearsay.simulations.world.WorldPlan;
import java.util.ArrayList;
import java.util.List;

/// Collects settings and operator actions that would have improved a run, as sentence fragments.
final class AdviceCollector {

    private final WorldPlan world;
    private final List<String> suggestions = new ArrayList<>();
    private final boolean wasPartitioned;
    private boolean canBeReplaced = true;

    AdviceCollector(RunResult result) {
        world = result.scenario().world();
        wasPartitioned =
                result.eventLog().entries().stream()
                        .anyMatch(entry -> entry.is(WorldEvent.PARTITION));
    }

    /// Suggests a shorter node timeout if detection took most of the failover. After detection, all
    /// nodes reject clients unless `cluster-require-full-coverage` is off.
    void onFailover(FailoverTimeline failover, List<Outage> outages) {
        long durationNanos = failover.electedNanos() - failover.failedNanos();
        if (failover.detectedNanos() - failover.failedNanos() > durationNanos / 2)
            suggestions.add(
                    "a cluster-node-timeout below "
                            + Durations.formatNanos(world.nodeTimeout().toNanos()));
        boolean requiresFullCoverage =
                world.directives()
                        .getOrDefault("cluster-require-full-coverage", "yes")
                        .equals("yes");
        if (outages.size() > 1 && requiresFullCoverage && !wasPartitioned)
            suggestions.add("cluster-require-full-coverage no for the other shards");
    }

    void onMissedFailover(MissedFailover failover) {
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

    /// Replaces the general suggestions, which treat the symptoms of these mechanisms.
    void onMechanisms(List<Mechanism> mechanisms) {
        var remedies =
                mechanisms.stream()
                        .map(Mechanism::remedy)
                        .filter(remedy -> !remedy.isEmpty())
                        .distinct()
                        .toList();
        if (remedies.isEmpty()) return;
        suggestions.clear();
        suggestions.addAll(remedies);
    }

    List<String> suggestions() {
        return suggestions;
    }
}
