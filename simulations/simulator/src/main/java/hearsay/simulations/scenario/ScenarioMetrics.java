package hearsay.simulations.scenario;

import hearsay.client.routing.Trouble;
import hearsay.simulations.check.History;
import hearsay.simulations.check.Metric;
import hearsay.simulations.check.MetricId;
import hearsay.simulations.check.Operation;
import hearsay.simulations.eventlog.EventLogEntry;
import hearsay.simulations.eventlog.EventNames;
import hearsay.simulations.eventlog.SentinelMilestoneEvent;
import hearsay.simulations.fault.Fault;
import hearsay.simulations.nemesis.FaultScheduler;
import hearsay.simulations.shard.ShardHistory;
import hearsay.simulations.shard.ShardHistory.Failover;
import hearsay.simulations.shard.ShardTracker;
import hearsay.simulations.world.WorldPlan;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/// The metrics computed for every run of a scenario, in any kind of world.
public final class ScenarioMetrics {

    private static final double NANOS_PER_MILLI = 1e6;

    /// On real processes, a fault is logged a little after its injection has begun.
    private static final long LOG_DELAY_NANOS = 200_000_000;

    private ScenarioMetrics() {}

    public static ShardHistory shardsOf(
            List<EventLogEntry> entries, WorldPlan world, FaultScheduler scheduler) {
        List<FaultScheduler.Attempt> cuts =
                scheduler.attempts().stream()
                        .filter(attempt ->
                                attempt.injection().fault() instanceof Fault.Partition cut
                                        && cut.clients() == Fault.Partition.Clients.WITH_OTHERS)
                        .toList();
        return ShardTracker.of(
                entries,
                world,
                (port, nanos) -> cuts.stream().anyMatch(cut -> isolates(cut, port, nanos)),
                scheduler.endNanos());
    }

    private static boolean isolates(FaultScheduler.Attempt cut, int port, long loggedNanos) {
        long delayNanos = loggedNanos - cut.nanos();
        return delayNanos >= 0
                && delayNanos < LOG_DELAY_NANOS
                && cut.injection().target().ports().contains(port);
    }

    /// Returns the duration of each failover whose start is known, in order.
    public static List<Double> failoverDurationsMillis(ShardHistory shards) {
        return shards.failovers().stream()
                .flatMapToLong(failover -> failover.durationNanos().stream())
                .mapToObj(nanos -> nanos / NANOS_PER_MILLI)
                .toList();
    }

    /// Returns the failover metrics followed by the client metrics.
    public static List<Metric> of(
            List<EventLogEntry> entries, ShardHistory shards, History history, WorldPlan world) {
        List<Metric> metrics = new ArrayList<>(failoverTimes(shards, history));
        metrics.add(MetricId.FAILOVERS.of(shards.failovers().size()));
        metrics.add(
                MetricId.NEEDLESS_FAILOVERS.of(
                        shards.failovers().stream().filter(Failover::isNeedless).count()));
        metrics.add(
                MetricId.ELECTIONS.of(
                        entries.stream()
                                .filter(entry ->
                                        entry.is(EventNames.ASKS_FOR_VOTES)
                                                || entry.is(SentinelMilestoneEvent.ELECTED))
                                .count()));
        metrics.add(
                MetricId.REFUSED_VOTES.of(
                        entries.stream()
                                .filter(entry -> entry.is(EventNames.REFUSES_VOTE))
                                .count()));
        metrics.addAll(
                ClientMetrics.of(history, new ShardOutages(history, shards, world).longestNanos()));
        if (world.isCluster() && history.size() > 0) {
            metrics.add(MetricId.MOVED_REPLIES.of(history.handledErrorCount(Trouble.MOVED)));
            metrics.add(MetricId.ASK_REPLIES.of(history.handledErrorCount(Trouble.ASK)));
            metrics.add(MetricId.TRYAGAIN_REPLIES.of(history.handledErrorCount(Trouble.TRYAGAIN)));
        }
        return metrics;
    }

    /// `failover` and `time to first write` refer to the first failover, and are omitted if there
    /// was none.
    private static List<Metric> failoverTimes(ShardHistory shards, History history) {
        List<Double> durations = failoverDurationsMillis(shards);
        if (durations.isEmpty()) return List.of();
        List<Metric> metrics = new ArrayList<>(List.of(MetricId.FAILOVER.of(durations.getFirst())));
        Failover first =
                shards.failovers().stream()
                        .filter(each -> each.failedNanos().isPresent())
                        .findFirst()
                        .orElseThrow();
        long failedNanos = first.failedNanos().orElseThrow();
        long write = firstWriteNanos(first.successor(), failedNanos, history);
        if (write != ShardHistory.OPEN)
            metrics.add(MetricId.TIME_TO_FIRST_WRITE.of((write - failedNanos) / NANOS_PER_MILLI));
        if (durations.size() > 1)
            metrics.add(MetricId.LONGEST_FAILOVER.of(Collections.max(durations)));
        return metrics;
    }

    private static long firstWriteNanos(String node, long sinceNanos, History history) {
        long earliest = ShardHistory.OPEN;
        for (int i = 0; i < history.size(); i++) {
            long completed = history.completedNanos(i);
            if (completed < sinceNanos || completed >= earliest || !history.call(i).writes())
                continue;
            Operation write = history.get(i);
            if (write.isOk() && write.node().equals(node)) earliest = completed;
        }
        return earliest;
    }
}
