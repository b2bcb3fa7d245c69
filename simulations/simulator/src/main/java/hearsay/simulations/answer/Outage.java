package hearsay.simulations.answer;

import hearsay.simulations.check.Request;
import hearsay.simulations.shard.RangeHistory;
import hearsay.simulations.shard.ServiceHistory;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/// A period in which a shard accepted no writes.
///
/// @param slot the first of the slots that were not served; 0 without cluster mode
/// @param nanos the longest time in which none of its clients could write
/// @param isOngoing true if writes never resumed
public record Outage(int slot, long nanos, boolean isOngoing) {

    /// Minimum length of an outage. Shorter gaps count as slow replies.
    static final long MIN_OUTAGE_NANOS = 500_000_000;

    /// Returns the longest outage of each shard, longest first.
    static List<Outage> of(ServiceHistory service) {
        List<Outage> longest = new ArrayList<>();
        for (List<RangeHistory> ranges : service.rangesByShard())
            ranges.stream()
                    .flatMap(Outage::allOf)
                    .max(Comparator.comparingLong(Outage::nanos))
                    .ifPresent(longest::add);
        longest.sort(Comparator.comparingLong(Outage::nanos).reversed());
        return longest;
    }

    private static Stream<Outage> allOf(RangeHistory range) {
        return range.downtime().atLeast(MIN_OUTAGE_NANOS).stream()
                .map(period ->
                        new Outage(range.slots().next(0), period.nanos(), period.isOngoing()));
    }

    /// Returns the latency of the slowest successful write, in nanoseconds.
    static long slowestWriteNanos(ServiceHistory service) {
        long slowest = 0;
        for (Request request : service.requests())
            if (request.writes() && request.operation().isOk())
                slowest =
                        Math.max(
                                slowest,
                                request.operation().completedNanos() - request.sentNanos());
        return slowest;
    }
}
