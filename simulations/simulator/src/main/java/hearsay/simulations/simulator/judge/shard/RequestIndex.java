package hearsay.simulations.simulator.judge.shard;

import hearsay.simulations.simulator.judge.column.Selection;
import hearsay.simulations.simulator.judge.history.Request;
import hearsay.simulations.simulator.judge.history.RequestLog;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/// Groups the requests of a run by range, in one pass over the log. A range is known by its index.
final class RequestIndex {
    private final RequestLog log;
    private final ShardHistory shards;
    private final Selection<Request> due;
    private final ClientFailures clientFailures;
    private final List<RangeGroups> ranges = new ArrayList<>();
    private final Map<String, Integer> rangesByKey = new HashMap<>(); // never iterated
    private long dueCount;
    private long slowestWriteNanos;

    RequestIndex(RequestLog log, ShardHistory shards) {
        this.log = log;
        this.shards = shards;
        due = newGroup();
        clientFailures = new ClientFailures(shards.startNanos());
        while (ranges.size() < shards.ranges().size()) ranges.add(new RangeGroups());
        for (int i = 0; i < log.size(); i++) add(log.get(i), i);
    }

    /// Returns the requests that were due within the window.
    Selection<Request> due() {
        return due;
    }

    ClientFailures clientFailures() {
        return clientFailures;
    }

    long dueCount() {
        return dueCount;
    }

    long slowestWriteNanos() {
        return slowestWriteNanos;
    }

    boolean hasWrites() {
        return ranges.stream().anyMatch(range -> !range.writes.isEmpty());
    }

    List<Request> writesOf(int range) {
        return ranges.get(range).writes;
    }

    List<Request> readsOf(int range) {
        return ranges.get(range).reads;
    }

    /// Returns the sent requests that failed.
    List<Request> failuresOf(int range) {
        return ranges.get(range).failures;
    }

    /// Counts those of them that were due within the window, by their [error][Request#error].
    SortedMap<String, Long> errorsOf(int range) {
        return ranges.get(range).errors;
    }

    private void add(Request request, int position) {
        boolean isDue = request.dueNanos() <= shards.endNanos();
        if (isDue) addDue(request, position);
        int rangeIndex = rangesByKey.computeIfAbsent(request.operation().key(), shards::rangeOf);
        clientFailures.add(request, rangeIndex, isDue);
        if (!request.wasSent()) return;
        RangeGroups range = ranges.get(rangeIndex);
        (request.writes() ? range.writes : range.reads).select(position);
        if (request.outcome().isServed()) return;
        range.failures.select(position);
        if (isDue) range.errors.merge(request.error(), request.count(), Long::sum);
    }

    private void addDue(Request request, int position) {
        due.select(position);
        dueCount += request.count();
        if (request.writes() && request.operation().isOk())
            slowestWriteNanos =
                    Math.max(
                            slowestWriteNanos,
                            request.operation().completedNanos() - request.sentNanos());
    }

    private Selection<Request> newGroup() {
        return new Selection<>(log::get);
    }

    private final class RangeGroups {
        final Selection<Request> writes = newGroup();
        final Selection<Request> reads = newGroup();
        final Selection<Request> failures = newGroup();
        final SortedMap<String, Long> errors = new TreeMap<>();
    }
}
