package hearsay.node.storage;

import hearsay.node.config.ConfigException;
import hearsay.node.disk.Disk;
import hearsay.node.info.InfoText;
import hearsay.node.persistence.LoadException;
import hearsay.node.persistence.LoadProgress;
import hearsay.node.persistence.SnapshotHeader;
import hearsay.node.replication.Replication;
import hearsay.node.script.Functions;
import hearsay.node.server.Conditions.Condition;
import hearsay.node.server.Server;
import hearsay.node.server.Session;
import hearsay.node.server.Shutdown;
import hearsay.node.server.TurnComponent;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Persistence: loads the node's data from disk at startup and writes it while the node serves.
///
/// Only one file with the whole dataset is written at a time, just as Redis runs one child process
/// at a time.
public final class Storage implements TurnComponent.Batching {

    private static final String SCHEDULED_MESSAGE =
            "An AOF background was scheduled to start when possible.";

    private final Server server;
    private final Functions functions;
    private final Replication replication;
    private final BackgroundDiskTasks background;
    private final DiskErrors errors;
    private final RdbSaver snapshots;
    private final AppendOnlyFile appendOnly;
    private final AofRewriter rewriter;
    private final DataLoader loader;
    private final AofWaiters aofWaiters;
    private final FullSyncFiles fullSyncFiles;
    private Runnable onLoaded = () -> {};
    private Consumer<String> fatalHandler = _ -> {};
    private boolean hasFailed;
    private int tempFileCount;

    public Storage(Server server, Functions functions, Replication replication) {
        this.server = server;
        this.functions = functions;
        this.replication = replication;
        var environment = server.environment();
        var settings = server.settings();
        var clock = server.clock();
        var conditions = server.conditions();
        background = new BackgroundDiskTasks(environment.disk());
        errors = new DiskErrors(settings, conditions, server.log(), clock, this::halt);
        snapshots =
                new RdbSaver(
                        environment,
                        clock,
                        settings,
                        server.changes(),
                        server.dataset(),
                        errors,
                        this::createSnapshotFile);
        var writer =
                new AofWriter(
                        environment,
                        clock,
                        settings,
                        server.observer(),
                        server.statistics(),
                        server.eviction().heapBound(),
                        background,
                        errors,
                        new AofCallbacks());
        appendOnly =
                new AppendOnlyFile(
                        new AofFiles(environment, settings, server.observer()),
                        writer,
                        background,
                        this::createSnapshotFile,
                        server.propagation(),
                        server.dataset(),
                        clock,
                        settings,
                        replication::onAofAppended);
        rewriter =
                new AofRewriter(
                        appendOnly,
                        environment,
                        clock,
                        settings,
                        conditions,
                        this::createSnapshotFile,
                        this::isWriting);
        loader = new DataLoader(server, functions, replication, appendOnly, background);
        aofWaiters = new AofWaiters(server.blockedClients(), appendOnly, replication.replicas());
        fullSyncFiles =
                new FullSyncFiles(
                        environment,
                        settings,
                        conditions,
                        background,
                        loader,
                        snapshots,
                        this::tempPathFor,
                        this::isWriting);
        replication.files(fullSyncFiles);
        settings.onChange(List.of("appendonly"), _ -> applyAppendOnlySetting());
        settings.onChange(
                List.of("save", "stop-writes-on-bgsave-error"), _ -> errors.updateConditions());
        replication.onDatasetReplacement(this::beforeDatasetReplaced, this::afterDatasetReplaced);
        settings.onChange(List.of("aof-disable-auto-gc"), _ -> rewriter.deleteHistory());
        server.memory().registerAofBuffer(appendOnly.writer()::memory);
        server.debugHooks().register("LOADAOF", _ -> loader.reloadAppendOnly());
    }

    /// Resets the counters for CONFIG RESETSTAT.
    public void resetStatistics() {
        snapshots.resetStatistics();
        rewriter.resetStatistics();
        appendOnly.writer().resetStatistics();
    }

    public RdbSaver snapshots() {
        return snapshots;
    }

    public AppendOnlyFile appendOnly() {
        return appendOnly;
    }

    public AofRewriter rewriter() {
        return rewriter;
    }

    public AofWaiters aofWaiters() {
        return aofWaiters;
    }

    /// Sets the executor for disk completion callbacks, which must run them on the node's thread.
    public void setCallbackExecutor(Executor executor) {
        background.setCallbackExecutor(executor);
    }

    // ---- Startup. ----

    /// Starts loading the data from disk.
    ///
    /// @param loadedCallback called when loading is complete, or immediately if there is nothing to
    ///   load
    /// @param onFatalError stops the node with the given reason
    public void begin(Runnable loadedCallback, Consumer<String> onFatalError) {
        onLoaded = loadedCallback;
        fatalHandler = onFatalError;
        try {
            if (!loader.begin()) onLoadComplete();
            while (!hasFailed && isSynchronousLoad()) loadNextChunk();
        } catch (IOException | LoadException e) {
            failLoad(e);
        }
    }

    /// Returns whether data is loading. Also true after a fatal error, so that clients get LOADING
    /// until the process exits and the files on disk stay unchanged.
    public boolean isLoading() {
        return loader.activeLoad() != null || hasFailed || replication.isLoading();
    }

    /// Returns the load progress, or null if nothing is loading.
    private @Nullable LoadProgress loadProgress() {
        var load = activeLoad();
        return load != null ? load.progress() : replication.loadProgress();
    }

    private boolean isSynchronousLoad() {
        var load = loader.activeLoad();
        return load != null && load.isSynchronous();
    }

    private void loadNextChunk() {
        try {
            if (!loader.loadNextChunk()) onLoadComplete();
        } catch (LoadException e) {
            failLoad(e);
        }
    }

    private void failLoad(Exception e) {
        fail("Fatal error loading the DB: " + e.getMessage() + ". Exiting.");
    }

    private void onLoadComplete() {
        try {
            if (server.settings().storage().appendOnly()) appendOnly.begin();
        } catch (IOException e) {
            fail(
                    "Can't open or create the append-only file in "
                            + server.settings().storage().appendDirectory()
                            + ": "
                            + e.getMessage()
                            + ". Exiting.");
            return;
        }
        onLoaded.run();
    }

    // ---- Work in slices. ----

    /// Returns whether [#runSlice] can make progress.
    public boolean hasWork() {
        if (hasFailed) return false;
        var load = loader.activeLoad();
        if (load != null) return !load.mustWait();
        return fullSyncFiles.hasWork()
                || snapshots.backgroundSave().hasWork()
                || rewriter.baseWriter().hasWork();
    }

    /// Loads or writes one slice.
    public void runSlice() {
        if (hasFailed) return;
        if (loader.activeLoad() != null) {
            loadNextChunk();
            return;
        }
        fullSyncFiles.loadNextChunk();
        snapshots.backgroundSave().writeSlice();
        rewriter.baseWriter().writeSlice();
    }

    /// Returns whether a file with the whole dataset is being written or a snapshot is being sent
    /// to replicas. Only one of these can run at a time.
    public boolean isWriting() {
        return snapshots.isInProgress()
                || rewriter.isInProgress()
                || server.keyspaces().hasSnapshot()
                || replication.replicas().isSyncingKeys();
    }

    /// Returns whether a snapshot is being saved or sent to replicas. Redis uses the same kind of
    /// child process for both.
    public boolean isSaving() {
        return snapshots.isInProgress() || replication.replicas().isSyncing();
    }

    /// Returns whether Redis would have a child process now.
    public boolean hasChild() {
        return isSaving() || rewriter.baseWriter().isInProgress();
    }

    /// Fails the running snapshot, as SIGKILL to Redis' child does. Call in the node's turn.
    public void killChild() {
        snapshots.backgroundSave().kill();
        rewriter.baseWriter().kill();
        if (!replication.replicas().isSyncing()) return;
        server.log().warning("Background transfer terminated by signal 9");
        replication.replicas().abortSnapshot();
    }

    /// Returns the size of the loaded part of a snapshot that is not yet the node's data.
    public long loadingBytes() {
        var load = activeLoad();
        return load == null ? replication.loadingBytes() : load.uninstalledBytes();
    }

    /// Returns the part of the node's declared data whose time to load has yet to pass.
    public long pendingDeclaredBytes() {
        var load = activeLoad();
        return load == null ? 0 : load.pendingDeclaredBytes();
    }

    private @Nullable IncrementalLoad activeLoad() {
        return loader.activeLoad() != null ? loader.activeLoad() : fullSyncFiles.activeLoad();
    }

    /// Returns the elapsed seconds of the current save or transfer, or -1 if there is none.
    private long currentSaveSeconds() {
        return Math.max(
                snapshots.backgroundSave().currentDurationSeconds(),
                replication.replicas().syncElapsedSeconds());
    }

    /// Cancels all background writes, so that a synchronous write can run now.
    private void cancelBackgroundWrites() {
        snapshots.cancel();
        rewriter.cancel();
        replication.replicas().abortSnapshot();
    }

    /// Returns a unique temporary path next to `path`. It must be unique because an earlier
    /// temporary file may still be in use.
    private String tempPathFor(String path) {
        var name = "temp-" + server.runId().substring(0, 8) + "-" + ++tempFileCount + ".rdb";
        return Disk.parentOf(path) + "/" + name;
    }

    private SnapshotFile createSnapshotFile(String path, boolean isAofBase) throws IOException {
        // This is where Redis blocks for its fork.
        long startNanos = server.observer().startTimer();
        boolean useRdbFormat = !isAofBase || server.settings().storage().useRdbPreamble();
        var header =
                new SnapshotHeader(
                        server.nowMillis(),
                        server.memory().used(),
                        isAofBase ? null : replication.snapshotPosition(),
                        isAofBase);
        var file =
                new SnapshotFile(
                        server,
                        background,
                        tempPathFor(path),
                        path,
                        isAofBase,
                        useRdbFormat ? header : null,
                        functions.sources());
        server.observer().stopTimer("fork", startNanos);
        return file;
    }

    @Override
    public boolean shouldExtendTurn() {
        return appendOnly.isOn() && !isLoading() && appendOnly.writer().shouldWaitForGroup();
    }

    @Override
    public void endTurn() {
        if (appendOnly.isOn() && !isLoading()) appendOnly.endTurn();
    }

    @Override
    public boolean isIdle() {
        return !isLoading() && !isWriting() && !hasWork() && !appendOnly.isOn();
    }

    @Override
    public void tick(long nowMillis) {
        if (isLoading()) return;
        if (!isWriting()) snapshots.tick(nowMillis);
        if (!isWriting()) rewriter.tick(nowMillis);
    }

    // ---- Configuration and dataset changes. ----

    private void applyAppendOnlySetting() {
        boolean enabled = server.settings().storage().appendOnly();
        if (enabled == appendOnly.isOn() || isLoading()) return;
        if (!enabled) {
            rewriter.stop();
            appendOnly.disable();
            return;
        }
        appendOnly.enable();
        if (isInTransaction()) {
            server.log().notice("AOF was enabled during a transaction. " + SCHEDULED_MESSAGE);
            rewriter.schedule();
            return;
        }
        if (rewriter.isWriting()) {
            server.log()
                    .notice(
                            "AOF was enabled but there is already an AOF rewriting in background."
                                    + " Stopping background AOF and starting a rewrite now.");
            rewriter.cancel();
        }
        if (isWriting()) {
            server.log()
                    .notice(
                            "AOF was enabled but there is already another background operation. "
                                    + SCHEDULED_MESSAGE);
            rewriter.schedule();
        } else if (!rewriter.begin()) {
            appendOnly.disable();
            throw ConfigException.rejected("Unable to turn on AOF. Check server logs.");
        }
    }

    /// Returns whether a transaction is running. Its changes are propagated when it ends, so a base
    /// started now would contain them, and so would the following incremental file.
    private boolean isInTransaction() {
        var caller = server.currentRequest().session();
        return caller != null && caller.transaction() != null;
    }

    /// Called before the master's data replaces the dataset.
    private void beforeDatasetReplaced() {
        snapshots.cancel();
        rewriter.cancel();
        if (appendOnly.isOn()) appendOnly.disable();
    }

    /// Restarts the AOF after the master's data has replaced the dataset, because the existing log
    /// no longer matches it.
    private void afterDatasetReplaced() {
        if (!server.settings().storage().appendOnly()) return;
        appendOnly.enable();
        if (isWriting()) rewriter.schedule();
        else rewriter.begin();
    }

    // ---- Client commands. ----

    /// SAVE: writes the snapshot file, blocking all clients.
    ///
    /// @return true on success
    public boolean saveForClient() {
        snapshots.countClientSave();
        return save();
    }

    /// Saves synchronously for internal callers, without counting the save in INFO.
    public boolean save() {
        boolean interruptsRewrite = rewriter.isWriting();
        cancelBackgroundWrites();
        boolean isSaved = snapshots.save();
        // Only one snapshot can exist at a time, so the interrupted rewrite must start over.
        if (interruptsRewrite) rewriter.schedule();
        return isSaved;
    }

    /// Called on FLUSHALL, so that an old snapshot cannot restore the flushed data.
    public void onFlushAll() {
        // The FLUSHALL may come from the AOF being replayed.
        if (isLoading()) return;
        snapshots.cancel();
        replication.replicas().abortSnapshot();
        if (server.settings().storage().savePoints().isEmpty()) return;
        if (isWriting()) snapshots.schedule();
        else save();
    }

    /// DEBUG RELOAD: reloads the snapshot.
    ///
    /// @param flush true to replace the whole dataset
    /// @param merge true to overwrite existing keys instead of failing on them
    /// @return false if the snapshot cannot be loaded, in which case nothing has changed
    public boolean reload(boolean flush, boolean merge) {
        return loader.reload(flush, merge);
    }

    // ---- Errors. ----

    /// Stops the node because changes cannot be persisted, so that no client sees them
    /// acknowledged.
    private void halt(String reason) {
        for (var session : server.sessions().all()) {
            if (session.isReplica()) server.close(session, true);
            else server.sessions().closeAsap(session);
        }
        fail(reason);
    }

    private void fail(String reason) {
        hasFailed = true;
        server.conditions().set(Condition.LOADING, true);
        fatalHandler.accept(reason);
    }

    /// Returns the error that currently rejects this session's writes, or null.
    public @Nullable String writeError(Session session) {
        return errors.writeError(session);
    }

    /// Returns the error that currently rejects writes, or null.
    public @Nullable String writeError() {
        return errors.writeError();
    }

    // ---- Shutdown. ----

    /// Performs the final writes before shutdown. Unless forced, fails while the first AOF base is
    /// being written, because the AOF holds none of the data without it.
    ///
    /// @return false if the data could not be written
    public boolean saveBeforeShutdown(Set<Shutdown.Option> options) {
        replication.replicas().logLag();
        if (isLoading()) return true;
        if (appendOnly.isAwaitingBase() && rewriter.isInProgress()) {
            boolean isForced = options.contains(Shutdown.Option.FORCE);
            server.log()
                    .warning(
                            "Writing initial AOF"
                                    + (isForced ? ". Exit anyway." : ", can't exit."));
            if (!isForced) return false;
        }
        if (snapshots.isInProgress()) {
            server.log().warning("There is a child saving an .rdb. Killing it!");
        }
        cancelBackgroundWrites();
        if (appendOnly.isOn()) server.log().notice("Calling fsync() on the AOF file.");
        appendOnly.finish();
        boolean shouldSave =
                !server.settings().storage().savePoints().isEmpty()
                        && !options.contains(Shutdown.Option.NOSAVE);
        if (!options.contains(Shutdown.Option.SAVE) && !shouldSave) return true;
        server.log().notice("Saving the final RDB snapshot before exiting.");
        return save();
    }

    /// Writes the Persistence section of INFO.
    public void writeInfo(InfoText text) {
        boolean isAsyncLoading = replication.isAsyncLoading();
        text.line("loading", isLoading() && !isAsyncLoading);
        text.line("async_loading", isAsyncLoading);
        StorageInfo.writeCopyOnWrite(
                rewriter.isInProgress() ? rewriter.baseWriter() : snapshots.backgroundSave(), text);
        text.line("rdb_changes_since_last_save", server.changes().changesSinceSave());
        text.line("rdb_bgsave_in_progress", isSaving());
        StorageInfo.writeRdb(snapshots, currentSaveSeconds(), text);
        text.line("rdb_last_load_keys_expired", loader.expiredKeyCount());
        text.line("rdb_last_load_keys_loaded", loader.loadedKeyCount());
        StorageInfo.writeAof(appendOnly, rewriter, text);
        var progress = loadProgress();
        if (progress != null) StorageInfo.writeLoading(progress, server.nowMillis(), text);
    }

    /// The node's callbacks for the AOF writer.
    private final class AofCallbacks implements AofWriter.Callbacks {

        @Override
        public long streamOffset() {
            return replication.offset();
        }

        @Override
        public void onSynced(long offset) {
            replication.onAofSynced(offset);
        }

        @Override
        public boolean isSnapshotInProgress() {
            return isWriting();
        }

        @Override
        public void setOutputSuspended(boolean value) {
            server.setOutputSuspended(value);
        }

        @Override
        public void requestRewrite() {
            rewriter.schedule();
        }
    }
}
