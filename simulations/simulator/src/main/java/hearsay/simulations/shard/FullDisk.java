package hearsay.simulations.shard;

import hearsay.simulations.check.Request;
import hearsay.simulations.shard.ShardHistory.Tenure;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// A time in which a master could not have stored a write. It notices that only when one arrives,
/// so a run without writes does not show the outage.
///
/// @param recoveryNanos for how much longer it might refuse writes
/// @param isFatal whether a write would end its process
record FullDisk(long fromNanos, long untilNanos, long recoveryNanos, boolean isFatal) {

    private static final long SNAPSHOT_RETRY_NANOS = 6_000_000_000L;

    /// Returns the part of a fault within a tenure, if the master's writes depend on its disk.
    static Optional<FullDisk> of(
            long fromNanos, long untilNanos, Tenure tenure, Map<String, String> directives) {
        long from = Math.max(fromNanos, tenure.fromNanos());
        long until = Math.min(untilNanos, tenure.untilNanos());
        boolean appends = "yes".equalsIgnoreCase(directives.get("appendonly"));
        boolean needsSnapshot =
                !"no".equalsIgnoreCase(directives.get("stop-writes-on-bgsave-error"))
                        && maySaveBy(until, directives.getOrDefault("save", ""));
        if (from >= until || !(appends || needsSnapshot)) return Optional.empty();
        boolean isFatal = appends && "always".equalsIgnoreCase(directives.get("appendfsync"));
        return Optional.of(
                new FullDisk(from, until, needsSnapshot ? SNAPSHOT_RETRY_NANOS : 0, isFatal));
    }

    /// Adds the outage that an earlier write might have met.
    void addUntestedTime(List<Request> requests, Downtime downtime) {
        long firstWrite =
                requests.stream()
                        .filter(Request::writes)
                        .mapToLong(Request::sentNanos)
                        .filter(sent -> fromNanos <= sent && sent < untilNanos)
                        .min()
                        .orElse(ShardHistory.OPEN);
        if (firstWrite < fromNanos + Downtime.MIN_ONGOING_NANOS) return;
        boolean mayNeverEnd = isFatal && firstWrite == ShardHistory.OPEN;
        downtime.addUntested(
                fromNanos, mayNeverEnd ? ShardHistory.OPEN : untilNanos + recoveryNanos);
    }

    /// @param savePoints pairs of seconds and changes
    private static boolean maySaveBy(long nanos, String savePoints) {
        String[] words = savePoints.strip().split("\\s+", -1);
        for (int i = 0; i < words.length; i += 2)
            if (words[i].matches("\\d+") && Double.parseDouble(words[i]) * 1e9 <= (double) nanos)
                return true;
        return false;
    }
}
