package hearsay.node.transaction;

import hearsay.node.keyspace.Entry;
import hearsay.node.keyspace.Keyspace;
import hearsay.node.keyspace.Keyspaces;
import hearsay.node.resp.Bytes;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Tracks the keys that clients WATCH, and reports the watchers whose transactions must abort.
///
/// A key that had already expired at the time of WATCH counts as absent, so deleting it is not a
/// change. A key that expires later counts as changed, even before it is deleted.
///
/// Source: Redis documentation of transactions, "WATCH explained" and "Expired keys".
///
/// @param <W> the watcher: a session
public final class Watches<W> {

    /// Heap bytes for a short key with one watcher.
    public static final int BYTES_PER_WATCH = 232;

    private record DbKey(int database, Bytes key) {}

    /// A key-watcher pair.
    private static final class Watch<W> {
        final W watcher;
        final DbKey dbKey;
        boolean alreadyExpired;

        Watch(W watcher, DbKey dbKey, boolean alreadyExpired) {
            this.watcher = watcher;
            this.dbKey = dbKey;
            this.alreadyExpired = alreadyExpired;
        }
    }

    private final Map<DbKey, List<Watch<W>>> byKey = new LinkedHashMap<>();
    private final Map<W, List<Watch<W>>> byWatcher = new LinkedHashMap<>();

    public boolean isEmpty() {
        return byKey.isEmpty();
    }

    /// Watches a key. Watching it again has no effect.
    public void add(W watcher, Keyspace db, byte[] key) {
        var dbKey = new DbKey(db.index(), new Bytes(key));
        var watches = byKey.computeIfAbsent(dbKey, _ -> new ArrayList<>(1));
        // Search by key: a key has few watchers, but a watcher may have many keys.
        for (var existing : watches) {
            if (existing.watcher == watcher) return;
        }
        var watch = new Watch<W>(watcher, dbKey, isExpired(db, key));
        watches.add(watch);
        byWatcher.computeIfAbsent(watcher, _ -> new ArrayList<>()).add(watch);
    }

    public void removeAll(W watcher) {
        var clientWatches = byWatcher.remove(watcher);
        if (clientWatches == null) return;
        for (var watch : clientWatches) {
            var keyWatches = byKey.get(watch.dbKey);
            if (keyWatches == null) continue;
            keyWatches.remove(watch);
            if (keyWatches.isEmpty()) byKey.remove(watch.dbKey);
        }
    }

    /// Returns the number of keys that the watcher watches.
    public int count(W watcher) {
        var clientWatches = byWatcher.get(watcher);
        return clientWatches == null ? 0 : clientWatches.size();
    }

    /// Returns the number of watchers.
    public int watcherCount() {
        return byWatcher.size();
    }

    /// Returns the number of watched keys.
    public int keyCount() {
        return byKey.size();
    }

    /// Reports the watchers invalidated by a change or removal of the key.
    public void onKeyChanged(Keyspace db, byte[] key, Consumer<W> onInvalidated) {
        if (byKey.isEmpty()) return;
        @Nullable List<Watch<W>> watches = byKey.get(new DbKey(db.index(), new Bytes(key)));
        if (watches == null) return;
        for (var watch : watches) {
            if (watch.alreadyExpired) {
                if (db.find(key) == null) watch.alreadyExpired = false;
            } else {
                onInvalidated.accept(watch.watcher);
            }
        }
    }

    /// Reports the watchers invalidated when a database's keys are flushed or, if `after` is not
    /// null, replaced by those of `after`.
    public void onDatabaseReplaced(
            int database, Keyspace before, @Nullable Keyspace after, Consumer<W> onInvalidated) {
        byKey.forEach((dbKey, watches) -> {
            if (dbKey.database() != database) return;
            var key = dbKey.key().array();
            boolean existedBefore = before.find(key) != null;
            boolean existsAfter = after != null && after.find(key) != null;
            if (!existedBefore && !existsAfter) return;
            boolean expiredAfter = after != null && isExpired(after, key);
            for (var watch : watches) {
                if (watch.alreadyExpired && !existsAfter) {
                    watch.alreadyExpired = false;
                } else if (!watch.alreadyExpired && !existedBefore && expiredAfter) {
                    watch.alreadyExpired = true;
                } else if (!watch.alreadyExpired || !expiredAfter) {
                    onInvalidated.accept(watch.watcher);
                }
            }
        });
    }

    /// Returns whether any of the watcher's keys has expired since it was watched.
    public boolean hasExpired(W watcher, Keyspaces keyspaces) {
        var clientWatches = byWatcher.get(watcher);
        if (clientWatches == null) return false;
        for (var watch : clientWatches) {
            var db = keyspaces.get(watch.dbKey.database());
            if (!watch.alreadyExpired && isExpired(db, watch.dbKey.key().array())) return true;
        }
        return false;
    }

    private static boolean isExpired(Keyspace db, byte[] key) {
        @Nullable Entry entry = db.find(key);
        return entry != null && db.isExpired(entry);
    }
}
