package hearsay.node.storage;

import hearsay.node.keyspace.Keyspaces;
import hearsay.node.keyspace.Keyspaces.ExpiryMode;
import hearsay.node.persistence.KeyThrottle;
import hearsay.node.persistence.LoadException;
import hearsay.node.persistence.LoadedData;
import hearsay.node.persistence.LoadedData.ExpiredKeyListener;
import hearsay.node.persistence.RdbException;
import hearsay.node.persistence.RdbReader;
import hearsay.node.replication.Replication;
import hearsay.node.script.Functions;
import hearsay.node.script.ScriptException;
import hearsay.node.server.Conditions.Condition;
import hearsay.node.server.DebugHooks;
import hearsay.node.server.Server;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Loads the dataset from disk: incrementally at startup, and synchronously for DEBUG.
final class DataLoader {

    private final Server server;
    private final Functions functions;
    private final Replication replication;
    private final AppendOnlyFile appendOnly;
    private final BackgroundDiskTasks background;
    private @Nullable IncrementalLoad activeLoad;
    private boolean readsAof;
    private long loadedKeyCount;
    private long expiredKeyCount;

    /// True once the node has adopted the replication ID and offset stored in the snapshot.
    private boolean hasResumed;

    DataLoader(
            Server server,
            Functions functions,
            Replication replication,
            AppendOnlyFile appendOnly,
            BackgroundDiskTasks background) {
        this.server = server;
        this.functions = functions;
        this.replication = replication;
        this.appendOnly = appendOnly;
        this.background = background;
    }

    /// Returns the load in progress, or null.
    @Nullable IncrementalLoad activeLoad() {
        return activeLoad;
    }

    long loadedKeyCount() {
        return loadedKeyCount;
    }

    long expiredKeyCount() {
        return expiredKeyCount;
    }

    private boolean isAppendOnly() {
        return server.settings().storage().appendOnly();
    }

    // ---- Startup. ----

    /// Locates the data files and starts loading them.
    ///
    /// @return true if there is anything to load
    boolean begin() throws IOException {
        replication.begin();
        appendOnly.find();
        var sources = isAppendOnly() ? appendOnly.sources() : List.<IncrementalLoad.Source>of();
        readsAof = !sources.isEmpty();
        // Redis ignores its snapshot even if it has no AOF yet, and so starts empty. Only a
        // simulated node imitates that loss.
        boolean ignoresSnapshot = isAppendOnly() && server.environment().machine().isSimulated();
        if (!readsAof && !ignoresSnapshot) sources = snapshotSources();
        if (sources.isEmpty()) return false;
        var load = new IncrementalLoad(server, functions, sources, content(), background);
        load.setExpiredKeyListener(this::onExpired);
        activeLoad = load;
        server.conditions().set(Condition.LOADING, true);
        server.keyspaces().expiry(ExpiryMode.IGNORE);
        return true;
    }

    private IncrementalLoad.Content content() {
        return readsAof ? IncrementalLoad.Content.APPEND_ONLY : IncrementalLoad.Content.SNAPSHOT;
    }

    private List<IncrementalLoad.Source> snapshotSources() {
        var path = server.settings().storage().snapshotPath();
        try {
            if (!server.environment().disk().exists(path)) return List.of();
        } catch (IOException e) {
            throw new LoadException(path + ": " + e.getMessage());
        }
        return List.of(new IncrementalLoad.Source(path));
    }

    /// Starts loading a snapshot received from the master.
    IncrementalLoad loadMasterSnapshot(String path) throws IOException {
        var sources = List.of(new IncrementalLoad.Source(path));
        var content = IncrementalLoad.Content.MASTERS_SNAPSHOT;
        return new IncrementalLoad(server, functions, sources, content, background);
    }

    /// Loads the next chunk.
    ///
    /// @return true if there is more to load
    /// @throws LoadException if loading fails; the files on disk are left unchanged
    boolean loadNextChunk() {
        var load = activeLoad;
        if (load == null) return false;
        try {
            if (load.loadNextChunk()) return true;
        } catch (LoadException e) {
            load.close();
            throw e;
        }
        activeLoad = null;
        load.logLoadTime(readsAof ? "append only file" : "disk", load.startMillis());
        recordKeyCounts(load);
        server.conditions().set(Condition.LOADING, false);
        server.keyspaces().expiry(ExpiryMode.REMOVE);
        server.updateExpiryMode();
        server.changes().markSaved(server.changes().count());
        resumeReplication(load.data());
        return false;
    }

    /// Records the loaded and expired key counts for INFO.
    void recordKeyCounts(IncrementalLoad load) {
        loadedKeyCount = 0;
        expiredKeyCount = 0;
        var data = load.data();
        if (data != null) recordKeyCounts(data);
    }

    private void recordKeyCounts(LoadedData data) {
        loadedKeyCount = data.keyCount();
        expiredKeyCount = data.expiredCount();
    }

    /// Propagates the deletion of a key that expired on disk. A replica that resyncs from this
    /// snapshot's offset still has the key and would not otherwise learn of it.
    private void onExpired(LoadedData data, int database, byte[] key) {
        resumeReplication(data);
        server.changes().onExpiredDuringLoad(database, key);
    }

    /// Resumes replication from the replication ID and offset stored in the snapshot.
    private void resumeReplication(@Nullable LoadedData data) {
        if (hasResumed || data == null || readsAof) return;
        if (data.replicationId().isEmpty()) return;
        hasResumed = true;
        replication.resume(data.replicationId(), data.replicationOffset(), data.streamDatabase());
    }

    // ---- DEBUG. ----

    /// Reloads the snapshot.
    ///
    /// @param flush true to replace the whole dataset
    /// @param merge true to overwrite existing keys instead of failing on them
    /// @return false if the snapshot cannot be loaded, in which case nothing has changed
    boolean reload(boolean flush, boolean merge) {
        try {
            var data = readSnapshot(server.keyspaces().emptyCopy(), false);
            if (flush) {
                server.keyspaces().adopt(data.keyspaces());
                server.dataset()
                        .observer()
                        .onFileLoaded(server.settings().storage().snapshotPath(), 0);
                functions.replaceAll(functions.compile(data.libraries()));
            } else {
                if (!merge) checkNoDuplicateKeys(data.keyspaces());
                functions.add(data.libraries(), merge);
                readSnapshot(server.keyspaces(), true);
            }
            recordKeyCounts(data);
            server.log().notice(data.summary());
            int delay = server.settings().replication().keyLoadDelay();
            double micros = KeyThrottle.totalDelayMicros(data.keyCount(), delay);
            if (micros >= 1) server.environment().machine().stall((long) micros);
            server.log().warning("DB reloaded by DEBUG RELOAD");
            return true;
        } catch (IOException | RdbException | LoadException | ScriptException e) {
            var path = server.settings().storage().snapshotPath();
            server.log().warning("Could not load " + path + ": " + e.getMessage());
            return false;
        }
    }

    private LoadedData readSnapshot(Keyspaces target, boolean replaceExisting) throws IOException {
        // A replica leaves key expiry to its master.
        long expiredBefore = replication.isMaster() ? server.nowMillis() : Long.MIN_VALUE;
        try (var file =
                server.environment().disk().open(server.settings().storage().snapshotPath())) {
            var data =
                    new LoadedData(
                            target,
                            expiredBefore,
                            ExpiredKeyListener.IGNORED,
                            replaceExisting,
                            file.size());
            var reader =
                    new RdbReader(
                            data,
                            server.settings().values(),
                            server.settings().storage().checksum()
                                    && !server.debugHooks().skipsChecksums());
            var chunk = new byte[64 * 1024];
            for (int length = file.read(chunk); length >= 0; length = file.read(chunk)) {
                reader.feed(chunk, 0, length);
            }
            reader.endOfInput();
            return data;
        }
    }

    private void checkNoDuplicateKeys(Keyspaces loaded) {
        for (var db : loaded.all()) {
            var existing = server.keyspaces().get(db.index());
            db.forEach(entry -> {
                if (existing.find(entry.key()) == null) return;
                var key = new String(entry.key(), StandardCharsets.UTF_8);
                throw new LoadException("RDB has duplicated key '" + key + "' in DB " + db.index());
            });
        }
    }

    /// Implements DEBUG LOADAOF, which works even if the AOF has since been disabled.
    void reloadAppendOnly() {
        appendOnly.finish();
        server.keyspaces().clear();
        server.propagation().setSuppressed(true);
        server.keyspaces().expiry(ExpiryMode.IGNORE);
        try {
            appendOnly.find();
            if (appendOnly.sources().isEmpty()) throw new IOException("no such file");
            var load =
                    new IncrementalLoad(
                            server,
                            functions,
                            appendOnly.sources(),
                            IncrementalLoad.Content.APPEND_ONLY,
                            null);
            while (load.loadNextChunk()) server.now();
            server.changes().markSaved(server.changes().count());
            server.log().notice("Append Only File loaded by DEBUG LOADAOF");
        } catch (IOException | LoadException e) {
            server.log().warning("Could not load the append-only file: " + e.getMessage());
            throw new DebugHooks.HookException(
                    "ERR Error trying to load the AOF files, check server logs.");
        } finally {
            server.propagation().setSuppressed(false);
            server.keyspaces().expiry(ExpiryMode.REMOVE);
            server.updateExpiryMode();
        }
    }
}
