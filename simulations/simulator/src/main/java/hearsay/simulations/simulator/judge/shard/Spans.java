package hearsay.simulations.simulator.judge.shard;

import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;

/// A set of points in time. Spans that overlap or touch are merged.
final class Spans {

    private final NavigableMap<Long, Long> endsByStart = new TreeMap<>();

    void add(long fromNanos, long untilNanos) {
        if (fromNanos >= untilNanos) return;
        var earlier = endsByStart.floorEntry(fromNanos);
        long from =
                earlier != null && earlier.getValue() >= fromNanos ? earlier.getKey() : fromNanos;
        var merged = endsByStart.subMap(from, true, untilNanos, true);
        long until =
                merged.isEmpty() ? untilNanos : Math.max(untilNanos, merged.lastEntry().getValue());
        merged.clear();
        endsByStart.put(from, until);
    }

    /// Returns the end of the last span that has begun by some time, or -1.
    long lastEndAt(long nanos) {
        var span = endsByStart.floorEntry(nanos);
        return span == null ? -1 : span.getValue();
    }

    boolean overlaps(long fromNanos, long untilNanos) {
        return lastEndAt(untilNanos) >= Math.max(0, fromNanos);
    }

    /// Passes on the start and the end of each span, in order.
    void forEach(BiConsumer<Long, Long> action) {
        endsByStart.forEach(action);
    }

    long totalNanos() {
        return endsByStart.entrySet().stream()
                .mapToLong(span -> span.getValue() - span.getKey())
                .sum();
    }
}
