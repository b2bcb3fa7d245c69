package hearsay.simulations.claims.claim.metric;

import hearsay.simulations.observer.eventlog.EventLogEntry;
import hearsay.simulations.observer.eventlog.EventNames;
import hearsay.simulations.observer.eventlog.WorldEvent;
import hearsay.simulations.simulator.answer.Outage;
import hearsay.simulations.simulator.answer.RunSummary;
import hearsay.simulations.simulator.judge.history.Operation;
import hearsay.simulations.simulator.judge.metric.Metric;
import hearsay.simulations.simulator.judge.metric.MetricId;
import hearsay.simulations.simulator.run.RunResult;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;

/// Metrics of failovers and partitions.
final class FailoverMetrics {

    static final MetricId FATAL = MetricId.percent("fatal");
    static final MetricId MINORITY_SERVICE = MetricId.millis("served while cut off");
    static final MetricId MASTER_DISCOVERY =
            MetricId.millis("from the promotion to the first write");
    static final MetricId SENTINEL_STEPS = MetricId.count("steps in this order");
    static final MetricId WINNER_RANK = MetricId.count("replicas ahead of the winner");

    private static final List<String> SENTINEL_STEP_EVENTS =
            List.of(
                    "+sdown",
                    "+odown",
                    "+elected-leader",
                    "+selected-slave",
                    "+promoted-slave",
                    "+slave-reconf-done",
                    "+switch-master",
                    "+convert-to-slave");

    private FailoverMetrics() {}

    /// Reports 100 % for a run in which some shard never became writable again, and 0 % otherwise.
    static List<Metric> fatalLoss(RunResult run) {
        boolean fatal = RunSummary.of(run).outages().stream().anyMatch(Outage::isOngoing);
        return List.of(FATAL.of(fatal ? 100 : 0));
    }

    /// A run measures the outage of other shards itself. If it has only one shard, that is 0.
    static List<Metric> otherShardsOutage(RunResult run) {
        return run.service().rangesByShard().size() > 1
                ? List.of()
                : List.of(MetricId.OTHER_SHARDS_OUTAGE.of(0));
    }

    /// Measures how long the first node cut off by a partition kept acknowledging writes.
    static List<Metric> minorityWriteTime(RunResult run) {
        EventLogEntry partition = firstEvent(run, WorldEvent.PARTITION);
        EventLogEntry healed = firstEvent(run, WorldEvent.HEAL);
        String node = "";
        for (var detail : partition.details())
            if (detail.name().equals(WorldEvent.NODES))
                node = detail.value().toString().split(" ")[0];
        long lastWriteNanos = partition.nanos();
        for (int i = 0; i < run.history().size(); i++) {
            Operation operation = run.history().get(i);
            boolean servedByNode = operation.isOk() && operation.node().equals(node);
            if (servedByNode
                    && operation.call().writes()
                    && operation.completedNanos() < healed.nanos())
                lastWriteNanos = Math.max(lastWriteNanos, operation.completedNanos());
        }
        return List.of(MINORITY_SERVICE.of((lastWriteNanos - partition.nanos()) / 1e6));
    }

    private static EventLogEntry firstEvent(RunResult run, String eventName) {
        return run.eventLog().entries().stream()
                .filter(entry -> entry.is(eventName))
                .findFirst()
                .orElseThrow(
                        () -> new IllegalStateException("no " + eventName + " in the event log"));
    }

    /// Measures the time from a replica's promotion to the first client write to it.
    static List<Metric> masterDiscovery(RunResult run) {
        OptionalDouble firstWriteMillis = MetricId.TIME_TO_FIRST_WRITE.find(run.metrics());
        if (firstWriteMillis.isEmpty()) return List.of();
        double promotionMillis = MetricId.FAILOVER.require(run.metrics());
        return List.of(MASTER_DISCOVERY.of(firstWriteMillis.getAsDouble() - promotionMillis));
    }

    /// Counts how many of the eight steps of a Sentinel failover occurred in order, from `+sdown`
    /// (one Sentinel suspects the master) to `+convert-to-slave` (the old master becomes a
    /// replica).
    static List<Metric> sentinelSteps(RunResult run) {
        int matchedSteps = 0;
        for (EventLogEntry entry : run.eventLog().entries())
            if (matchedSteps < SENTINEL_STEP_EVENTS.size()
                    && entry.text().startsWith(SENTINEL_STEP_EVENTS.get(matchedSteps) + " "))
                matchedSteps++;
        return List.of(SENTINEL_STEPS.of(matchedSteps));
    }

    /// Counts the replicas that had a higher replication offset than the first election's winner.
    /// Uses the offset that each replica logs when it schedules its election.
    static List<Metric> winnerRank(RunResult run) {
        Map<String, Long> offsets = new LinkedHashMap<>();
        for (EventLogEntry entry : run.eventLog().entries()) {
            if (entry.is("plans-election"))
                for (var detail : entry.details())
                    if (detail.name().equals("offset"))
                        offsets.put(entry.source(), Long.valueOf(detail.value().toString()));
            if (!entry.is(EventNames.ELECTED)) continue;
            long winnerOffset = offsets.getOrDefault(entry.source(), 0L);
            long replicasAhead =
                    offsets.values().stream().filter(offset -> offset > winnerOffset).count();
            return List.of(WINNER_RANK.of(replicasAhead));
        }
        return List.of();
    }
}
