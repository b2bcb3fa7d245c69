package hearsay.simulations.shard;

import hearsay.simulations.check.Request;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/// The times in which one client was not served although the master was serving, as on the wrong
/// side of a partition.
///
/// A client that waits for timeouts tests each range only now and then. So a failure counts from
/// when it was due, and for half of the untested time in which other failures kept the client
/// behind.
final class ClientView {

    private final long endNanos;
    private final Spans behind = new Spans();
    private final Map<RangeHistory, Spans> withoutReads = new LinkedHashMap<>();
    private final Map<RangeHistory, Spans> withoutWrites = new LinkedHashMap<>();

    /// @param requests those that the client sent
    ClientView(List<Request> requests, Function<Request, RangeHistory> rangeOf, long endNanos) {
        this.endNanos = endNanos;
        Set<RangeHistory> failing = new LinkedHashSet<>();
        for (Request request : requests) {
            if (request.outcome().isServed()) continue;
            behind.add(request.dueNanos(), request.endNanos());
            RangeHistory range = rangeOf.apply(request);
            if (!range.downtime().isExplained(request)) failing.add(range);
        }
        for (RangeHistory range : failing) {
            List<Request> own =
                    requests.stream().filter(each -> rangeOf.apply(each) == range).toList();
            withoutReads.put(range, findUnserved(range, own));
            withoutWrites.put(
                    range,
                    findUnserved(
                            range,
                            own.stream()
                                    .filter(each -> each.writes() || !each.outcome().isServed())
                                    .toList()));
        }
    }

    /// Returns whether such requests failed from when this one was due until its deadline.
    boolean blocks(Request request, RangeHistory range) {
        Spans spans = (request.writes() ? withoutWrites : withoutReads).get(range);
        return spans != null
                && spans.covers(request.dueNanos(), Math.min(request.deadlineNanos(), endNanos));
    }

    private Spans findUnserved(RangeHistory range, List<Request> requests) {
        var unserved = new Spans();
        for (Gap gap : Gap.among(requests)) {
            List<Request> failures = gap.failures();
            if (failures.stream().allMatch(range.downtime()::isExplained)) continue;
            long earliestEnd = gap.waitedUntilNanos();
            long latestEnd =
                    Math.clamp(
                            behind.lastEndAt(failures.getLast().endNanos()),
                            earliestEnd,
                            gap.untilNanos());
            long from = Math.max(gap.servedNanos() + 1, failures.getFirst().dueNanos());
            unserved.add(from, (earliestEnd + latestEnd) / 2);
        }
        return unserved;
    }
}
