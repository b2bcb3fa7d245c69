package hearsay.node.blocking;

import hearsay.node.keyspace.Keyspace;
import hearsay.node.keyspace.ListValue;
import hearsay.node.keyspace.SortedSetValue;
import hearsay.node.keyspace.StreamValue;
import hearsay.node.keyspace.Value;
import hearsay.node.resp.Bytes;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Tracks the keys that clients are blocked on, the clients blocked on each, and which keys are
/// ready.
///
/// A key becomes ready when it is created with a type that some client waits for, or, for clients
/// that asked for it, when it is deleted. Ready keys and the clients blocked on each are both
/// served in FIFO order. Whether data is still available is checked when a client is served.
///
/// There is no overhead while no client is blocked.
///
/// Source: Redis documentation of BLPOP, "What key is served first?".
///
/// @param <W> the type of a blocked client, in practice a session
public final class BlockingKeys<W> {

    /// A key in a specific database.
    public record DbKey(int database, Bytes key) {}

    /// The clients blocked on one key.
    private static final class WaitQueue<W> {
        final Set<W> waiters = new LinkedHashSet<>();
        int wakeOnDelete;
    }

    /// The keys and value type that one client is blocked on.
    private record Registration(
            Class<? extends Value> type, boolean wakeOnDelete, List<DbKey> dbKeys) {}

    private final Map<DbKey, WaitQueue<W>> queues = new LinkedHashMap<>();
    private final Map<W, Registration> registrations = new LinkedHashMap<>();
    private final ArrayDeque<DbKey> readyQueue = new ArrayDeque<>();
    private final Set<DbKey> readySet = new LinkedHashSet<>();
    private int listWaiterCount;
    private int sortedSetWaiterCount;
    private int streamWaiterCount;

    /// Returns whether no client is blocked on any key.
    public boolean isEmpty() {
        return registrations.isEmpty();
    }

    /// Returns the number of keys that clients are blocked on.
    public int count() {
        return queues.size();
    }

    /// Returns the number of keys with a client that must also be woken on deletion.
    public int countWakeOnDelete() {
        int count = 0;
        for (var queue : queues.values()) {
            if (queue.wakeOnDelete > 0) count++;
        }
        return count;
    }

    /// Blocks a client on any of these keys.
    ///
    /// @param wakeOnDelete true to also wake the client when a key is deleted or changes type
    public void add(
            W waiter,
            int database,
            List<byte[]> keys,
            Class<? extends Value> type,
            boolean wakeOnDelete) {
        var dbKeys = new ArrayList<DbKey>(keys.size());
        for (var key : keys) {
            var dbKey = new DbKey(database, new Bytes(key));
            var queue = queues.computeIfAbsent(dbKey, _ -> new WaitQueue<>());
            if (!queue.waiters.add(waiter)) continue;
            if (wakeOnDelete) queue.wakeOnDelete++;
            dbKeys.add(dbKey);
        }
        registrations.put(waiter, new Registration(type, wakeOnDelete, dbKeys));
        count(type, 1);
    }

    /// Removes a client from all keys it is blocked on.
    public void remove(W waiter) {
        var registration = registrations.remove(waiter);
        if (registration == null) return;
        count(registration.type, -1);
        for (var dbKey : registration.dbKeys) {
            var queue = queues.get(dbKey);
            if (queue == null) continue;
            queue.waiters.remove(waiter);
            if (registration.wakeOnDelete) queue.wakeOnDelete--;
            if (queue.waiters.isEmpty()) queues.remove(dbKey);
        }
    }

    /// Signals that a key was created or its value has grown.
    public void onKeyAdded(Keyspace db, byte[] key, Value value) {
        if (registrations.isEmpty() || !isTypeAwaited(value)) return;
        var dbKey = new DbKey(db.index(), new Bytes(key));
        if (queues.containsKey(dbKey)) markReady(dbKey);
    }

    /// Signals that a key's value was deleted or overwritten.
    public void onKeyDeleted(Keyspace db, byte[] key, Value value) {
        if (registrations.isEmpty() || !isTypeAwaited(value)) return;
        var dbKey = new DbKey(db.index(), new Bytes(key));
        var queue = queues.get(dbKey);
        if (queue != null && queue.wakeOnDelete > 0) markReady(dbKey);
    }

    /// Signals that a database's contents are about to be replaced by those of `after`, or emptied
    /// if that is null.
    public void onDatabaseReplaced(int database, Keyspace before, @Nullable Keyspace after) {
        if (registrations.isEmpty()) return;
        queues.forEach((dbKey, queue) -> {
            if (dbKey.database != database || queue.wakeOnDelete == 0) return;
            var oldEntry = before.find(dbKey.key.array());
            var newEntry = after == null ? null : after.find(dbKey.key.array());
            if (oldEntry == null || !isTypeAwaited(oldEntry.value())) return;
            if (newEntry == null || !newEntry.value().type().equals(oldEntry.value().type()))
                markReady(dbKey);
        });
    }

    /// Marks the awaited keys that exist in a database as ready, after its contents were replaced.
    public void signalReady(Keyspace db) {
        if (registrations.isEmpty()) return;
        for (var dbKey : queues.keySet()) {
            if (dbKey.database != db.index()) continue;
            var entry = db.find(dbKey.key.array());
            if (entry != null && isTypeAwaited(entry.value())) markReady(dbKey);
        }
    }

    /// Marks all of a client's keys as ready, because the passage of time may have made data
    /// available to it.
    public void signalReady(W waiter) {
        var registration = registrations.get(waiter);
        if (registration != null) registration.dbKeys.forEach(this::markReady);
    }

    /// Returns whether any key is ready.
    public boolean hasReadyKeys() {
        return !readyQueue.isEmpty();
    }

    /// Removes and returns the key that has been ready the longest, or null.
    public @Nullable DbKey pollReady() {
        var dbKey = readyQueue.poll();
        if (dbKey != null) readySet.remove(dbKey);
        return dbKey;
    }

    /// Returns an immutable copy of the clients blocked on a key, in the order in which they
    /// blocked.
    public List<W> waiters(DbKey dbKey) {
        var queue = queues.get(dbKey);
        return queue == null ? List.of() : List.copyOf(queue.waiters);
    }

    /// Returns whether a client blocked on this key must be woken even if the key is deleted.
    public boolean wakesOnDelete(DbKey dbKey) {
        var queue = queues.get(dbKey);
        return queue != null && queue.wakeOnDelete > 0;
    }

    private void markReady(DbKey dbKey) {
        if (readySet.add(dbKey)) readyQueue.add(dbKey);
    }

    /// Returns whether any client, on any key, waits for a value of this type.
    private boolean isTypeAwaited(Value value) {
        return switch (value) {
            case ListValue _ -> listWaiterCount > 0;
            case SortedSetValue _ -> sortedSetWaiterCount > 0;
            case StreamValue _ -> streamWaiterCount > 0;
            default -> false;
        };
    }

    private void count(Class<? extends Value> type, int delta) {
        if (type == ListValue.class) {
            listWaiterCount += delta;
        } else if (type == SortedSetValue.class) {
            sortedSetWaiterCount += delta;
        } else {
            streamWaiterCount += delta;
        }
    }
}
