package hearsay.simulations.simulator.answer;

import hearsay.simulations.observer.timeline.Span;
import hearsay.simulations.observer.timeline.State;
import hearsay.simulations.observer.timeline.Timeline;
import hearsay.simulations.simulator.judge.metric.MetricId;
import hearsay.simulations.simulator.judge.shard.ShardHistory;
import hearsay.simulations.simulator.run.RunResult;
import hearsay.simulations.simulator.world.WorldPlan;
import hearsay.simulations.simulator.world.memory.MemoryReport;
import java.util.ArrayList;
import java.util.List;

/// Finds the alarms of a run.
final class Alarms {
    private Alarms() {}

    /// Returns the causes before their consequences.
    static List<Alarm> of(RunResult result, List<Outage> outages) {
        WorldPlan world = result.scenario().world();
        List<Alarm> found = new ArrayList<>();
        List<MemoryReport.Kill> kills = result.memory().kills();
        if (!kills.isEmpty())
            found.add(
                    new Alarm.OutOfMemory(
                            kills.getFirst(),
                            kills.size(),
                            kills.stream()
                                    .map(MemoryReport.Kill::node)
                                    .distinct()
                                    .sorted()
                                    .toList()));
        if (world.platform().kubernetes().isPresent()) {
            found.addAll(ProbeKillDetector.find(result));
            found.addAll(new DisruptionDetector(result).find());
            found.addAll(new ReplacedPodDetector(result).find());
        }
        if (world.hasNames()) StaleNameDetector.find(world, result.service()).ifPresent(found::add);
        else if (hasStrandedClients(result)) found.add(new Alarm.StrandedClients());
        new SyncLoopDetector(result).find().ifPresent(found::add);
        new StallFailoverDetector(world, result.service()).find().ifPresent(found::add);
        outages.stream()
                .filter(outage -> outage.isOngoing() && !endsOverloaded(result))
                .findFirst()
                .ifPresent(outage ->
                        found.add(
                                new Alarm.NoRecovery(
                                        outage,
                                        hasMasters(result.shards()),
                                        findNewMaster(result))));
        int emptied = (int) MetricId.EMPTIED_SHARDS.find(result.metrics()).orElse(0);
        if (emptied > 0) found.add(new Alarm.EmptiedShards(emptied));
        return found;
    }

    private static boolean hasStrandedClients(RunResult result) {
        WorldPlan world = result.scenario().world();
        List<Integer> ports = world.isStandalone() ? List.of(world.firstPort()) : world.allPorts();
        return MetricId.OUTAGE.read(result.metrics()).isNever()
                && ports.stream()
                        .filter(port ->
                                world.sentinelPlan().isNone()
                                        || port < world.firstPort()
                                        || port > world.lastPort())
                        .noneMatch(port ->
                                result.service()
                                        .whole()
                                        .all(port.toString(), State.Readdressed.class)
                                        .isEmpty());
    }

    /// [RecoveryFindings] describes such a run, and tells a collapse from a backlog that drains.
    private static boolean endsOverloaded(RunResult result) {
        return result.load()
                .filter(load -> load.summary().required() && load.summary().backlog().remains())
                .isPresent();
    }

    private static boolean hasMasters(ShardHistory shards) {
        return shards.vacancies().stream()
                .noneMatch(each ->
                        each.fromNanos() < shards.endNanos()
                                && each.untilNanos() >= shards.endNanos());
    }

    private static String findNewMaster(RunResult result) {
        Timeline timeline = result.service().whole();
        if (!timeline.all(State.Convicts.class).isEmpty()) return "";
        return timeline.all(State.NewIdentity.class).reversed().stream()
                .map(Span::subject)
                .filter(node -> result.shards().isMasterAt(node, result.shards().endNanos()))
                .findFirst()
                .orElse("");
    }
}
