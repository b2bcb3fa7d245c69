package hearsay.simulations.scenario;

import hearsay.sentinel.model.Milestone;
import hearsay.simulations.check.History;
import hearsay.simulations.check.Metric;
import hearsay.simulations.check.MetricId;
import hearsay.simulations.check.Operation;
import hearsay.simulations.eventlog.EventLogEntry;
import hearsay.simulations.eventlog.EventNames;
import hearsay.simulations.eventlog.SentinelMilestoneEvent;
import hearsay.simulations.eventlog.WorldEvent;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Measures failover times from the event log: from when a master was killed, lost power, stopped,
/// was partitioned or was told to hand over, until a replica was elected, and until that replica
/// acknowledged a client's write.
///
/// If several masters are down at once, the first election is attributed to the master that failed
/// first.
final class FailoverTracker {

    private static final double NANOS_PER_MILLI = 1e6;
    private static final long NONE = -1;

    private final Set<String> masters = new LinkedHashSet<>();
    private final Map<String, Long> downSinceNanos = new LinkedHashMap<>();
    private final List<Failover> completed = new ArrayList<>();
    private int promotionCount;
    private int electionCount;
    private int needlessCount;

    /// The masters that were paused or cut off, and have neither ended nor been replaced since.
    private final Set<String> stalledMasters = new LinkedHashSet<>();

    /// Whether a master has ended, or a failover was ordered, since the last promotion.
    private boolean hasReason;

    private int refusedVoteCount;

    private FailoverTracker(List<EventLogEntry> entries) {
        entries.forEach(this::onEntry);
    }

    /// Returns the duration of each failover in milliseconds, in order.
    static List<Double> durationsMillis(List<EventLogEntry> entries) {
        return new FailoverTracker(entries).durationsMillis();
    }

    /// Returns the failover metrics. `failover` and `time to first write` refer to the first
    /// failover and are omitted if there was none.
    static List<Metric> metrics(List<EventLogEntry> entries, History history) {
        return new FailoverTracker(entries).metrics(history);
    }

    /// A completed failover.
    record Failover(String master, String successor, long failedNanos, long electedNanos) {

        long durationNanos() {
            return electedNanos - failedNanos;
        }
    }

    static Optional<Failover> findLongest(List<EventLogEntry> entries) {
        return new FailoverTracker(entries)
                .completed.stream().max(Comparator.comparingLong(Failover::durationNanos));
    }

    private List<Double> durationsMillis() {
        return completed.stream()
                .map(failover -> failover.durationNanos() / NANOS_PER_MILLI)
                .toList();
    }

    private void trackReasons(EventLogEntry entry) {
        switch (entry.type()) {
            case WorldEvent.PAUSE -> stalledMasters.add(entry.source());
            case WorldEvent.PARTITION -> stalledMasters.addAll(affectedNodes(entry));
            case WorldEvent.CRASH,
                    WorldEvent.POWER_CUT,
                    WorldEvent.EXITED,
                    WorldEvent.FATAL_ERROR,
                    EventNames.HANDS_OVER -> {
                stalledMasters.remove(entry.source());
                hasReason |= masters.contains(entry.source());
            }
            case "forced-failover", WorldEvent.SERVICE -> hasReason = true;
            default ->
                    hasReason |=
                            entry.content()
                                            instanceof
                                            SentinelMilestoneEvent(Milestone.Elected elected)
                                    && elected.forced();
        }
    }

    private void onEntry(EventLogEntry entry) {
        trackReasons(entry);
        switch (entry.type()) {
            case WorldEvent.BECOMES_MASTER -> masters.add(entry.source());
            case WorldEvent.BECOMES_REPLICA -> masters.remove(entry.source());
            case WorldEvent.CRASH, WorldEvent.POWER_CUT, WorldEvent.EXITED, WorldEvent.PAUSE ->
                    onNodeDown(entry.source(), entry.nanos());
            case EventNames.HANDS_OVER -> onNodeDown(entry.source(), entry.nanos());
            case WorldEvent.START, WorldEvent.RESTART, WorldEvent.RESUME, EventNames.GIVES_UP ->
                    downSinceNanos.remove(entry.source());
            case WorldEvent.PARTITION -> {
                for (String node : affectedNodes(entry)) onNodeDown(node, entry.nanos());
            }
            case WorldEvent.HEAL -> {
                for (String node : affectedNodes(entry)) downSinceNanos.remove(node);
            }
            case EventNames.ASKS_FOR_VOTES -> electionCount++;
            case EventNames.REFUSES_VOTE -> refusedVoteCount++;
            case EventNames.ELECTED, WorldEvent.PROMOTED ->
                    onElected(entry.source(), entry.nanos());
            case SentinelMilestoneEvent.ELECTED -> electionCount++;
            case SentinelMilestoneEvent.SEES_PROMOTION ->
                    onElected(promotedNode(entry), entry.nanos());
            default -> {}
        }
    }

    private void onNodeDown(String node, long nanos) {
        if (masters.contains(node)) downSinceNanos.putIfAbsent(node, nanos);
    }

    /// Returns the promoted node's name, which is its port. Sentinels report the promoted node by
    /// address.
    private static String promotedNode(EventLogEntry entry) {
        return entry.content() instanceof SentinelMilestoneEvent(Milestone.Promoted promoted)
                ? Integer.toString(promoted.replica().port())
                : entry.source();
    }

    private void onElected(String node, long nanos) {
        promotionCount++;
        if (downSinceNanos.isEmpty()
                ? !hasReason
                : stalledMasters.remove(downSinceNanos.keySet().iterator().next())) needlessCount++;
        hasReason = false;
        if (downSinceNanos.isEmpty()) return;
        var earliest = downSinceNanos.entrySet().iterator().next();
        completed.add(new Failover(earliest.getKey(), node, earliest.getValue(), nanos));
        downSinceNanos.remove(earliest.getKey());
    }

    /// Returns when the first successor first acknowledged a write, or [#NONE] if it never did.
    private long firstWriteNanos(Failover first, History history) {
        long earliest = NONE;
        for (int i = 0; i < history.size(); i++) {
            long completedAt = history.completedNanos(i);
            boolean isCandidate =
                    completedAt >= first.failedNanos
                            && (earliest == NONE || completedAt < earliest);
            if (!isCandidate || !history.call(i).writes()) continue;
            Operation write = history.get(i);
            if (write.isOk() && write.node().equals(first.successor)) earliest = completedAt;
        }
        return earliest;
    }

    private static List<String> affectedNodes(EventLogEntry entry) {
        for (var detail : entry.details())
            if (detail.name().equals(WorldEvent.NODES))
                return List.of(detail.value().toString().split(" "));
        return List.of();
    }

    private List<Metric> metrics(History history) {
        List<Metric> metrics = new ArrayList<>();
        List<Double> durationsMillis = durationsMillis();
        if (!durationsMillis.isEmpty()) {
            metrics.add(MetricId.FAILOVER.of(durationsMillis.getFirst()));
            Failover first = completed.getFirst();
            long write = firstWriteNanos(first, history);
            if (write != NONE)
                metrics.add(
                        MetricId.TIME_TO_FIRST_WRITE.of(
                                (write - first.failedNanos) / NANOS_PER_MILLI));
        }
        if (durationsMillis.size() > 1)
            metrics.add(MetricId.LONGEST_FAILOVER.of(Collections.max(durationsMillis)));
        metrics.add(MetricId.FAILOVERS.of(promotionCount));
        metrics.add(MetricId.NEEDLESS_FAILOVERS.of(needlessCount));
        metrics.add(MetricId.ELECTIONS.of(electionCount));
        metrics.add(MetricId.REFUSED_VOTES.of(refusedVoteCount));
        return metrics;
    }
}
