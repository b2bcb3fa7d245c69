package hearsay.simulations.metric;

import hearsay.simulations.check.Metric;
import hearsay.simulations.check.MetricId;
import hearsay.simulations.check.Reading;
import hearsay.simulations.replica.ReplicaTimeline;
import hearsay.simulations.shard.ServiceHistory;
import hearsay.simulations.shard.ShardHistory;
import hearsay.simulations.shard.ShardHistory.Tenure;
import hearsay.simulations.timeline.Change;
import hearsay.simulations.timeline.State;
import hearsay.simulations.timeline.Timeline;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;

/// The syncs of a run, and the times that it spent in certain states, in any runtime.
public final class TimelineMetrics {

    private static final double MAX_LAG_MILLIS = 1000;

    private TimelineMetrics() {}

    /// @param others the metrics of the run so far
    public static List<Metric> of(
            ServiceHistory service, Timeline timeline, boolean isCluster, List<Metric> others) {
        Reading withoutReplica = timeWithoutReplica(service.shards(), timeline);
        if (MetricId.PEAK_REPLICATION_LAG.find(others).orElse(0)
                > withoutReplica.high() + MAX_LAG_MILLIS)
            withoutReplica =
                    Reading.atLeast(
                            withoutReplica.seen(),
                            "a replica fell behind although its link was up");
        long start = service.shards().startNanos();
        List<ReplicaTimeline> nodes = service.replicas().nodes();
        List<Metric> metrics =
                new ArrayList<>(
                        List.of(
                                MetricId.FULL_SYNCS.of(
                                        nodes.stream()
                                                .flatMap(node -> node.fullSyncs().stream())
                                                .filter(sync -> sync.startNanos() > start)
                                                .count()),
                                MetricId.PARTIAL_SYNCS.of(
                                        nodes.stream()
                                                .mapToLong(
                                                        node -> node.countPartialSyncsAfter(start))
                                                .sum()),
                                MetricId.TIME_WITHOUT_REPLICA.of(withoutReplica)));
        if (isCluster) metrics.add(MetricId.TIME_WITH_OPEN_SLOT.of(timeWithOpenSlot(timeline)));
        return metrics;
    }

    private static Reading timeWithOpenSlot(Timeline timeline) {
        long nanos = 0;
        long countedUntil = timeline.startNanos();
        for (Change change : timeline.changes()) {
            if (change.state() != State.SLOT_OPEN) continue;
            long until = Math.min(change.untilNanos(), timeline.endNanos());
            nanos += Math.max(0, until - Math.max(change.nanos(), countedUntil));
            countedUntil = Math.max(countedUntil, until);
        }
        return nanos > 0 && countedUntil == timeline.endNanos()
                ? Reading.atLeast(nanos / 1e6, "a slot was still open at the end, so raise lasts")
                : Reading.exact(nanos / 1e6);
    }

    /// A replica learns of a network fault only by a timeout, so it may lack writes during any.
    private static Reading timeWithoutReplica(ShardHistory shards, Timeline timeline) {

        Map<Integer, long[]> nanosByShard = new TreeMap<>();
        boolean isOpen = false;
        for (Tenure tenure : shards.tenures()) {
            List<Change> changes =
                    timeline.changes().stream().filter(change -> concerns(change, tenure)).toList();
            long from = Math.max(tenure.fromNanos(), shards.startNanos());
            long end = Math.min(tenure.untilNanos(), shards.healedNanos());
            long[] sums = nanosByShard.computeIfAbsent(tenure.shard(), _ -> new long[2]);
            for (long until : boundaries(changes, from, end)) {
                long nanos = from;
                List<Change> active =
                        changes.stream().filter(change -> change.isActiveAt(nanos)).toList();
                boolean lacksReplica = !hasSyncedReplica(active);
                if (lacksReplica) sums[0] += until - from;
                if (lacksReplica
                        || active.stream().anyMatch(change -> change.state() == State.FAULT)) {
                    sums[1] += until - from;
                    isOpen |= until == shards.healedNanos();
                }
                from = until;
            }
        }
        double seen =
                nanosByShard.values().stream().mapToLong(sums -> sums[0]).max().orElse(0) / 1e6;
        double high =
                nanosByShard.values().stream().mapToLong(sums -> sums[1]).max().orElse(0) / 1e6;
        return isOpen
                ? Reading.atLeast(
                        seen, "a shard may have lacked a synced replica at the end, so raise lasts")
                : Reading.between(
                        seen,
                        seen,
                        high,
                        "a replica notices a fault of its link only after repl-timeout");
    }

    private static boolean concerns(Change change, Tenure tenure) {
        return switch (change.state()) {
            case FULLY_SYNCED, PARTIALLY_SYNCED -> change.peer().equals(tenure.master());
            case PAUSED, STALLED, FAULT -> true;
            default -> false;
        };
    }

    private static List<Long> boundaries(List<Change> changes, long fromNanos, long untilNanos) {
        if (fromNanos >= untilNanos) return List.of();
        var times = new TreeSet<>(List.of(untilNanos));
        for (Change change : changes) times.addAll(List.of(change.nanos(), change.untilNanos()));
        return new ArrayList<>(times.subSet(fromNanos, false, untilNanos, true));
    }

    private static boolean hasSyncedReplica(List<Change> active) {
        List<String> paused =
                active.stream()
                        .filter(change -> change.state().aspect == State.Aspect.PAUSE)
                        .map(Change::subject)
                        .toList();
        return active.stream()
                .anyMatch(change ->
                        change.state().aspect == State.Aspect.LINK
                                && !paused.contains(change.subject()));
    }
}
