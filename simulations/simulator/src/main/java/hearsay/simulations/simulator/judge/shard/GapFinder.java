package hearsay.simulations.simulator.judge.shard;

import hearsay.simulations.simulator.judge.column.LongColumn;
import hearsay.simulations.simulator.judge.column.Selection;
import hearsay.simulations.simulator.judge.history.Request;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Finds the [Gap]s among sent requests. It reads each request once, because the log creates them
/// on demand. A gap is known by the index of the success that ends it.
final class GapFinder {

    private final long[] ends;

    private final long[] firstSent;
    private final long[] firstServedSent;
    private final Map<Integer, Selection<Request>> failures = new HashMap<>(); // never iterated

    GapFinder(List<Request> requests) {
        var outcomes = new Outcomes();
        for (int i = 0; i < requests.size(); i++) outcomes.add(requests.get(i), i);
        ends = outcomes.sortedEnds();
        firstServedSent = findFirstSent(outcomes, ends);
        firstSent = firstServedSent.clone();
        for (int i = 0; i < outcomes.failed.size(); i++)
            addFailure(requests, outcomes.failed.getInt(i));
        includePendingRequests();
    }

    List<Gap> gaps() {
        List<Gap> gaps = new ArrayList<>();
        long threshold = 0;
        for (int i = 0; i < ends.length; i++) {
            long served = i == 0 ? -1 : ends[i - 1];
            long from = Math.max(served + 1, firstSent[i]);
            if (ends[i] - from <= threshold) continue;
            threshold = Math.min(Gap.MIN_NANOS, ends[i] - from);
            gaps.add(
                    new Gap(
                            served,
                            from,
                            firstServedSent[i],
                            ends[i],
                            failures.containsKey(i) ? failures.get(i) : List.of()));
        }
        return gaps;
    }

    private static long[] findFirstSent(Outcomes outcomes, long[] ends) {
        var first = new long[ends.length];
        Arrays.fill(first, ShardHistory.OPEN);
        for (int i = 0; i < outcomes.sentNanos.size(); i++) {
            long end = outcomes.completedNanos.get(i);
            // Requests nearly always come in the order of their ends.
            int index = ends[i] == end ? i : ceilingIndex(ends, end);
            first[index] = Math.min(first[index], outcomes.sentNanos.get(i));
        }
        return first;
    }

    private void addFailure(List<Request> requests, int position) {
        Request request = requests.get(position);
        int index = ceilingIndex(ends, Gap.testedUntil(request));
        firstSent[index] = Math.min(firstSent[index], request.sentNanos());
        failures.computeIfAbsent(index, _ -> new Selection<>(requests::get)).select(position);
    }

    /// A request that ends in a later gap may have been pending in an earlier one.
    private void includePendingRequests() {
        for (int i = ends.length - 2; i >= 0; i--) {
            firstSent[i] = Math.min(firstSent[i], firstSent[i + 1]);
            firstServedSent[i] = Math.min(firstServedSent[i], firstSent[i + 1]);
        }
    }

    private static int ceilingIndex(long[] sorted, long value) {
        int index = Arrays.binarySearch(sorted, value);
        return index < 0 ? -index - 1 : index;
    }

    /// The positions of the failed requests, and the times of the served ones.
    private static final class Outcomes {
        final LongColumn failed = new LongColumn();
        final LongColumn sentNanos = new LongColumn();
        final LongColumn completedNanos = new LongColumn();

        void add(Request request, int position) {
            if (request.outcome().isServed()) {
                sentNanos.add(request.sentNanos());
                completedNanos.add(request.operation().completedNanos());
            } else {
                failed.add(position);
            }
        }

        long[] sortedEnds() {
            var ends = new long[completedNanos.size() + 1];
            Arrays.setAll(
                    ends,
                    i -> i < completedNanos.size() ? completedNanos.get(i) : ShardHistory.OPEN);
            Arrays.sort(ends);
            return ends;
        }
    }
}
