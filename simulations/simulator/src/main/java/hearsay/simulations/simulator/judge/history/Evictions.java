package hearsay.simulations.simulator.judge.history;

import hearsay.simulations.simulator.judge.metric.Reading;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// The evictions of a run, as far as its runtime shows them.
///
/// A modelled master shows each key with its value, so the checks know which writes went with it. A
/// real process only counts its evictions. Any key may have been among those, so a check that
/// misses data cannot tell whether it was lost.
public final class Evictions {

    /// The value of a key when its master evicted it.
    ///
    /// @param numbers the number in a string, or the elements of a list or set
    record EvictedValue(long nanos, List<Long> numbers) {}

    private static final long NONE = Long.MIN_VALUE;

    private final Map<String, List<EvictedValue>> values = new HashMap<>(); // never iterated

    /// The time of the last eviction whose effect on the writes is not known, by key.
    private final Map<String, Long> untracedNanos = new HashMap<>(); // never iterated

    private long unknownKeysUntilNanos = NONE;
    private boolean hasReplicaEvicted;
    private long count;
    private boolean isUndercounted;

    /// Counts evictions. The methods that describe them do not.
    public void addCount(long more) {
        count += more;
    }

    public long count() {
        return count;
    }

    /// Records that a real server may have evicted keys after the last reading of its counter.
    public void setUndercounted() {
        isUndercounted = true;
    }

    public Reading reading() {
        return isUndercounted
                ? Reading.atLeast(
                        (double) count,
                        "a real server's last evictions before an exit or a reset cannot be read")
                : Reading.exact((double) count);
    }

    /// Records that a master has evicted a key that held these numbers.
    public void addValue(String key, long nanos, List<Long> numbers) {
        values.computeIfAbsent(key, _ -> new ArrayList<>()).add(new EvictedValue(nanos, numbers));
    }

    /// Records an eviction that may have removed any earlier write to a key.
    public void addUntraced(String key, long nanos) {
        untracedNanos.put(key, nanos);
    }

    /// Records that a replica has evicted a key by itself, which its master may still have.
    public void addOnReplica(String key, long nanos) {
        hasReplicaEvicted = true;
        addUntraced(key, nanos);
    }

    /// Records that any key may have been evicted up to this time.
    public void addUnknownKeys(long untilNanos) {
        unknownKeysUntilNanos = untilNanos;
    }

    /// Returns the known values with which a key was evicted, oldest first.
    List<EvictedValue> valuesOf(String key) {
        return values.getOrDefault(key, List.of());
    }

    /// Returns whether a key may have been evicted since that time, other than with its
    /// [#valuesOf].
    public boolean hasUntracedSince(String key, long nanos) {
        return Math.max(unknownKeysUntilNanos, untracedNanos.getOrDefault(key, NONE)) >= nanos;
    }

    public boolean wasEvicted(String key, long fromNanos, long untilNanos) {
        return valuesOf(key).stream()
                .anyMatch(value -> value.nanos >= fromNanos && value.nanos <= untilNanos);
    }

    public boolean mayHaveEvicted(String key, long fromNanos, long untilNanos) {
        return hasUntracedSince(key, fromNanos) || wasEvicted(key, fromNanos, untilNanos);
    }

    /// Returns whether an eviction may have changed the reply to an operation.
    public boolean mayPrecede(Operation operation) {
        return mayHaveEvicted(operation.key(), 0, operation.completedNanos());
    }

    /// Returns whether eviction can explain why a replica differs from its master. A full real
    /// server may evict for any command, including those that compare the two.
    public boolean canSeparateReplicas() {
        return hasReplicaEvicted || unknownKeysUntilNanos != NONE;
    }
}
