package hearsay.simulations.simulator.judge.shard;

import hearsay.simulations.observer.timeline.Span;
import hearsay.simulations.observer.timeline.State;
import hearsay.simulations.simulator.judge.history.Request;
import hearsay.simulations.simulator.judge.metric.Reading;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// The times in which clients got no service, each judged by its own requests. They differ from a
/// shard's [Downtime] if other clients were served meanwhile.
public final class ClientFailures {

    /// A client that waits this long for a reply has no service meanwhile.
    private static final long SLOW_NANOS = 500_000_000;

    static final long MAX_GAP_NANOS = 3_000_000_000L;

    /// The reads or the writes of one client to one range of slots.
    private record Flow(int client, int range, boolean writes) {}

    /// Failed requests of a flow, with no success between them.
    private static final class Streak {
        final int client;
        final Map<String, Integer> errors = new TreeMap<>();
        long fromNanos = Long.MAX_VALUE;
        long untilNanos;

        final long servedNanos;
        double servedAgainNanos = Double.POSITIVE_INFINITY;

        Streak(int client, long servedNanos) {
            this.client = client;
            this.servedNanos = servedNanos;
        }
    }

    private final Map<Flow, Streak> current = new LinkedHashMap<>();
    private final List<Streak> streaks = new ArrayList<>();
    private final Map<Flow, Long> lastServedNanos = new HashMap<>(); // never iterated
    private final Map<Integer, Long> lastServedByClient = new HashMap<>(); // never iterated
    private final long startNanos;

    ClientFailures(long startNanos) {
        this.startNanos = startNanos;
    }

    /// Returns the longest streak in milliseconds. The service may have been missing from the
    /// success before it until the one after it.
    public Reading longest() {
        double seen =
                streaks.stream().mapToLong(each -> each.untilNanos - each.fromNanos).max().orElse(0)
                        / 1e6;
        double high =
                streaks.stream()
                                .mapToDouble(each -> each.servedAgainNanos - each.servedNanos)
                                .max()
                                .orElse(0)
                        / 1e6;
        return Reading.between(
                seen,
                seen,
                Math.max(seen, high),
                current.isEmpty()
                        ? "the requests of a client were too rare to rule out a longer outage"
                        : "a client was still without service at the end");
    }

    /// A request that was never sent only because its client was busy says nothing about the
    /// service.
    ///
    /// @param isDue false for a probe after the window, which can only prolong or end a streak
    void add(Request request, int range, boolean isDue) {
        if (!request.wasSent() && request.isUnfinished()) return;
        boolean isServed = request.outcome().isServed();
        boolean hasFailed = !isServed || request.endNanos() - request.sentNanos() >= SLOW_NANOS;
        if (hasFailed && (isDue || current.containsKey(flowOf(request, range))))
            onFailure(request, range, isDue);
        if (isServed) onSuccess(request, range);
    }

    private void onSuccess(Request request, int range) {
        Flow flow = flowOf(request, range);
        lastServedNanos.put(flow, request.endNanos());
        lastServedByClient.put(flow.client, request.endNanos());
        Streak ended = current.isEmpty() ? null : current.remove(flow);
        if (ended != null) ended.servedAgainNanos = request.endNanos();
    }

    private void onFailure(Request request, int range, boolean isDue) {
        Flow flow = flowOf(request, range);
        Streak earlier = current.get(flow);
        if (earlier != null && isInterrupted(earlier, request, isDue)) {
            earlier.servedAgainNanos = earlier.untilNanos;
            current.remove(flow);
        }
        Streak streak = current.computeIfAbsent(flow, this::begin);
        streak.fromNanos =
                Math.min(
                        streak.fromNanos,
                        request.wasSent() ? request.sentNanos() : request.dueNanos());
        streak.untilNanos =
                Math.max(
                        streak.untilNanos,
                        request.wasSent() ? request.endNanos() : request.deadlineNanos());
        streak.errors.merge(
                request.outcome().isServed() ? "slow replies" : request.error(), 1, Integer::sum);
    }

    /// Failures that are far apart belong together only if their client was not served between
    /// them. Probes are far apart on purpose.
    private boolean isInterrupted(Streak streak, Request failure, boolean isDue) {
        return failure.wasSent()
                && isDue
                && failure.sentNanos() - streak.untilNanos > MAX_GAP_NANOS
                && lastServedByClient.getOrDefault(streak.client, 0L) > streak.untilNanos;
    }

    private Streak begin(Flow flow) {
        var streak = new Streak(flow.client, lastServedNanos.getOrDefault(flow, startNanos));
        streaks.add(streak);
        return streak;
    }

    private static Flow flowOf(Request request, int range) {
        return new Flow(request.operation().client(), range, request.writes());
    }

    /// Returns a span for each period of overlapping streaks.
    ///
    /// @param outage the longest one of a shard
    List<Span<?>> spans(Optional<Downtime.Period> outage) {
        List<Span<?>> changes = new ArrayList<>();
        List<Streak> period = new ArrayList<>();
        long untilNanos = 0;
        for (Streak streak :
                streaks.stream()
                        .sorted(Comparator.comparingLong(each -> each.fromNanos))
                        .toList()) {
            if (!period.isEmpty() && streak.fromNanos > untilNanos) {
                changes.add(toSpan(period, untilNanos, outage));
                period.clear();
            }
            period.add(streak);
            untilNanos = Math.max(untilNanos, streak.untilNanos);
        }
        if (!period.isEmpty()) changes.add(toSpan(period, untilNanos, outage));
        return changes;
    }

    /// Counts the clients that failed for at least half as long as the one that failed longest.
    private static Span<?> toSpan(
            List<Streak> period, long untilNanos, Optional<Downtime.Period> outage) {
        Map<Integer, Spans> byClient = new TreeMap<>();
        Map<String, Integer> errors = new TreeMap<>();
        for (Streak streak : period) {
            byClient.computeIfAbsent(streak.client, _ -> new Spans())
                    .add(streak.fromNanos, streak.untilNanos);
            streak.errors.forEach((error, count) -> errors.merge(error, count, Integer::sum));
        }
        long[] totals = byClient.values().stream().mapToLong(Spans::totalNanos).sorted().toArray();
        long count =
                Arrays.stream(totals)
                        .filter(nanos -> nanos >= totals[totals.length - 1] / 2)
                        .count();
        List<String> usual =
                errors.entrySet().stream()
                        .sorted(Map.Entry.<String, Integer>comparingByValue().reversed())
                        .limit(2)
                        .map(Map.Entry::getKey)
                        .toList();
        long fromNanos = period.getFirst().fromNanos;
        boolean isOutage =
                outage.filter(each ->
                                Math.abs(each.fromNanos() - fromNanos) <= MAX_GAP_NANOS
                                        && (each.isOngoing()
                                                || Math.abs(each.untilNanos() - untilNanos)
                                                        <= MAX_GAP_NANOS))
                        .isPresent();
        return new Span<>(
                fromNanos, untilNanos, "", new State.Failing((int) count, usual, isOutage));
    }
}
