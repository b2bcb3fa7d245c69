package hearsay.simulations.answer;

import hearsay.simulations.check.History;
import hearsay.simulations.scenario.Outages;
import hearsay.simulations.scenario.ShardOutages;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/// A period in which a shard accepted no writes.
///
/// @param slot the shard's first slot when the cluster started; 0 without cluster mode
/// @param nanos the longest time in which none of its clients could write
/// @param isOngoing true if writes never resumed
public record Outage(int slot, long nanos, boolean isOngoing) {

    /// Minimum length of an outage. Shorter gaps count as slow replies.
    static final long MIN_OUTAGE_NANOS = 500_000_000;

    /// Returns the longest outage of each shard, longest first.
    static List<Outage> of(ShardOutages all) {
        List<Outage> longest = new ArrayList<>();
        all.atLeast(MIN_OUTAGE_NANOS)
                .forEach((slot, outages) ->
                        outages.stream()
                                .max(Comparator.comparingLong(Outages.Outage::nanos))
                                .ifPresent(outage ->
                                        longest.add(
                                                new Outage(
                                                        slot,
                                                        outage.nanos(),
                                                        outage.isOngoing()))));
        longest.sort(Comparator.comparingLong(Outage::nanos).reversed());
        return longest;
    }

    /// Returns the latency of the slowest successful write, in nanoseconds.
    static long slowestWriteNanos(History history) {
        long slowest = 0;
        for (int i = 0; i < history.size(); i++)
            if (history.call(i).writes() && history.reply(i) != null)
                slowest = Math.max(slowest, history.completedNanos(i) - history.invokedNanos(i));
        return slowest;
    }
}
