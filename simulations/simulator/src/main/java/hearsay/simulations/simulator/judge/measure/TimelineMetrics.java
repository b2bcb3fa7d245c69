package hearsay.simulations.simulator.judge.measure;

import hearsay.simulations.observer.timeline.Span;
import hearsay.simulations.observer.timeline.State;
import hearsay.simulations.observer.timeline.StateKind;
import hearsay.simulations.observer.timeline.Timeline;
import hearsay.simulations.simulator.judge.metric.Metric;
import hearsay.simulations.simulator.judge.metric.MetricId;
import hearsay.simulations.simulator.judge.metric.Reading;
import hearsay.simulations.simulator.judge.shard.ServiceHistory;
import hearsay.simulations.simulator.judge.shard.ShardHistory;
import hearsay.simulations.simulator.judge.shard.ShardHistory.Tenure;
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
    public static List<Metric> of(ServiceHistory service, boolean isCluster, List<Metric> others) {
        Reading withoutReplica = timeWithoutReplica(service.shards(), service.timeline());
        if (MetricId.PEAK_REPLICATION_LAG.find(others).orElse(0)
                > withoutReplica.high() + MAX_LAG_MILLIS)
            withoutReplica =
                    Reading.atLeast(
                            withoutReplica.seen(),
                            "a replica fell behind although its link was up");
        long start = service.shards().startNanos();
        List<Metric> metrics =
                new ArrayList<>(
                        List.of(
                                MetricId.FULL_SYNCS.of(
                                        countAfter(
                                                start, service.whole().all(State.Syncing.class))),
                                MetricId.PARTIAL_SYNCS.of(
                                        countAfter(
                                                start,
                                                service.whole().all(State.PartiallySynced.class))),
                                MetricId.TIME_WITHOUT_REPLICA.of(withoutReplica)));
        if (isCluster)
            metrics.add(
                    MetricId.TIME_WITH_OPEN_SLOT.of(
                            timeWithOpenSlot(service.shards(), service.timeline())));
        return metrics;
    }

    private static long countAfter(long nanos, List<? extends Span<?>> spans) {
        return spans.stream().filter(span -> span.fromNanos() > nanos).count();
    }

    private static Reading timeWithOpenSlot(ShardHistory shards, Timeline timeline) {
        long nanos = 0;
        long countedUntil = shards.startNanos();
        for (Span<?> span : timeline.spans()) {
            if (span.kind() != StateKind.SLOT_OPEN) continue;
            long until = Math.min(span.untilNanos(), shards.healedNanos());
            nanos += Math.max(0, until - Math.max(span.fromNanos(), countedUntil));
            countedUntil = Math.max(countedUntil, until);
        }
        return nanos > 0 && countedUntil == shards.healedNanos()
                ? Reading.atLeast(nanos / 1e6, "a slot was still open at the end, so raise lasts")
                : Reading.exact(nanos / 1e6);
    }

    /// A replica learns of a network fault only by a timeout, so it may lack writes during any.
    private static Reading timeWithoutReplica(ShardHistory shards, Timeline timeline) {

        Map<Integer, long[]> nanosByShard = new TreeMap<>();
        boolean isOpen = false;
        for (Tenure tenure : shards.tenures()) {
            List<Span<?>> spans =
                    timeline.spans().stream().filter(span -> concerns(span, tenure)).toList();
            long from = Math.max(tenure.fromNanos(), shards.startNanos());
            long end = Math.min(tenure.untilNanos(), shards.healedNanos());
            long[] sums = nanosByShard.computeIfAbsent(tenure.shard(), _ -> new long[2]);
            for (long until : boundaries(spans, from, end)) {
                long nanos = from;
                List<Span<?>> active =
                        spans.stream().filter(span -> span.isActiveAt(nanos)).toList();
                boolean lacksReplica = !hasSyncedReplica(active);
                if (lacksReplica) sums[0] += until - from;
                if (lacksReplica
                        || active.stream().anyMatch(span -> span.kind() == StateKind.FAULT)) {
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

    private static boolean concerns(Span<?> span, Tenure tenure) {
        return switch (span.kind()) {
            case FULLY_SYNCED, PARTIALLY_SYNCED -> span.state().peer().equals(tenure.master());
            case PAUSED, STALLED -> true;
            default ->
                    span.state() instanceof State.Impaired fault
                            && fault.reach() != State.Reach.CLIENTS;
        };
    }

    private static List<Long> boundaries(List<Span<?>> spans, long fromNanos, long untilNanos) {
        if (fromNanos >= untilNanos) return List.of();
        var times = new TreeSet<>(List.of(untilNanos));
        for (Span<?> span : spans) times.addAll(List.of(span.fromNanos(), span.untilNanos()));
        return new ArrayList<>(times.subSet(fromNanos, false, untilNanos, true));
    }

    private static boolean hasSyncedReplica(List<Span<?>> active) {
        List<String> paused =
                active.stream()
                        .filter(span -> span.kind().aspect == StateKind.Aspect.PAUSE)
                        .map(Span::subject)
                        .toList();
        return active.stream()
                .anyMatch(span ->
                        span.kind().aspect == StateKind.Aspect.LINK
                                && !paused.contains(span.subject()));
    }
}
