package hearsay.node.replication;

import java.util.LinkedHashMap;
import java.util.Map;

/// The master's record of dual-channel syncs whose snapshot has begun, and whose main connection
/// has not yet asked for the stream. The backlog retains the stream from each such snapshot on.
///
/// A sync is identified by the client ID of its snapshot connection.
final class PsyncWaits {

    /// The time allowed for the PSYNC after the snapshot connection has closed.
    private static final long GRACE_MILLIS = 60_000;

    private record Wait(long firstOffset, long deadlineMillis) {}

    private final Map<Long, Wait> waits = new LinkedHashMap<>();

    /// @param firstOffset the offset of the first byte after the snapshot
    void add(long clientId, long firstOffset) {
        waits.put(clientId, new Wait(firstOffset, Long.MAX_VALUE));
    }

    boolean contains(long clientId) {
        return waits.containsKey(clientId);
    }

    /// Ends a wait, and returns whether there was one.
    boolean remove(long clientId) {
        return waits.remove(clientId) != null;
    }

    int size() {
        return waits.size();
    }

    /// Starts the grace period. A small snapshot is sent before the main connection's PSYNC
    /// arrives.
    void onSnapshotConnectionClosed(long clientId, long nowMillis) {
        waits.computeIfPresent(
                clientId, (_, wait) -> new Wait(wait.firstOffset(), nowMillis + GRACE_MILLIS));
    }

    /// Ends the waits whose grace period is over, and returns whether there were any.
    boolean expire(long nowMillis) {
        return waits.values().removeIf(wait -> wait.deadlineMillis() < nowMillis);
    }

    /// Returns the offset of the oldest byte that a sync may still ask for.
    long oldestNeededOffset() {
        if (waits.isEmpty()) return Long.MAX_VALUE;
        return waits.values().stream().mapToLong(Wait::firstOffset).min().orElseThrow();
    }

    void clear() {
        waits.clear();
    }
}
