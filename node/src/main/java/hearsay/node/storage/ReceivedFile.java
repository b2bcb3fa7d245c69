package hearsay.node.storage;

import hearsay.node.config.StorageSettings;
import hearsay.node.disk.BackgroundIo.Step;
import hearsay.node.disk.Disk;
import hearsay.node.disk.FailStopFile;
import hearsay.node.disk.OpenFile;
import hearsay.node.persistence.LoadException;
import hearsay.node.port.Environment;
import hearsay.node.port.Log;
import hearsay.node.replication.SnapshotFiles;
import hearsay.node.server.Conditions;
import hearsay.node.server.Conditions.Condition;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/// A snapshot being received from the master. It is written to a temporary file, renamed over the
/// node's own snapshot, and then loaded into memory.
final class ReceivedFile implements SnapshotFiles.IncomingFile {

    /// Number of bytes written between syncs, as in Redis.
    private static final long BYTES_BETWEEN_SYNCS = 8L * 1024 * 1024;

    private final Disk disk;
    private final Log log;
    private final Conditions conditions;
    private final BackgroundDiskTasks background;
    private final DataLoader loader;
    private final String path;
    private final String tempPath;
    private final OpenFile file;
    private final boolean isPersistent;
    private long bytesWritten;
    private long syncedBytes;
    private CompletableFuture<Void> lastSync = CompletableFuture.completedFuture(null);
    private Runnable onLoadStart = () -> {};
    private SnapshotFiles.@Nullable Listener listener;
    private @Nullable IncrementalLoad activeLoad;
    private boolean isDiscarded;

    /// True if the file is complete and will be loaded once no script is running.
    private boolean isPostponed;

    /// @param tempPath the path of the temporary file
    /// @throws IOException if the file cannot be created
    ReceivedFile(
            Environment environment,
            StorageSettings settings,
            Conditions conditions,
            BackgroundDiskTasks background,
            DataLoader loader,
            String tempPath)
            throws IOException {
        disk = environment.disk();
        log = environment.log();
        this.conditions = conditions;
        this.background = background;
        this.loader = loader;
        this.tempPath = tempPath;
        path = settings.snapshotPath();
        isPersistent = !settings.deletesSyncFiles() || !settings.isMemoryOnly();
        file = new FailStopFile(disk.create(tempPath));
    }

    @Override
    public void write(byte[] bytes, int load, int length) throws IOException {
        file.append(bytes, load, length);
        bytesWritten += length;
        if (!isPersistent || bytesWritten - syncedBytes < BYTES_BETWEEN_SYNCS || !lastSync.isDone())
            return;
        syncedBytes = bytesWritten;
        lastSync = disk.background().submit(List.of(file::sync)).toCompletableFuture();
    }

    @Override
    public void load(long length, Runnable beforeLoading, SnapshotFiles.Listener callback) {
        onLoadStart = beforeLoading;
        listener = callback;
        Step truncateStep =
                () -> {
                    if (length < bytesWritten) file.truncate(length);
                };
        if (isPersistent) {
            background.submitBlocking(
                    List.of(
                            truncateStep,
                            file::sync,
                            file::close,
                            this::renameIntoPlace,
                            () -> disk.syncDirectory(Disk.parentOf(path))),
                    this::onRenamed);
            return;
        }
        // The file need not survive a power failure, so it is not synced. It must then never be
        // renamed to the file loaded at startup, because it could be incomplete.
        try {
            for (var step : List.of(truncateStep, file::close)) step.run();
            // Redis syncs the file and then its directory.
            disk.background().onSyncSkipped();
            disk.background().onSyncSkipped();
            onRenamed(null);
        } catch (IOException e) {
            onRenamed(e);
        }
    }

    private synchronized void renameIntoPlace() throws IOException {
        if (isDiscarded) throw new IOException(tempPath + " was discarded");
        disk.rename(tempPath, path);
    }

    private void onRenamed(@Nullable IOException failure) {
        if (isDiscarded) return;
        // Loading now would replace the data under a busy script.
        isPostponed = failure == null && conditions.isSet(Condition.BUSY);
        if (isPostponed) return;
        try {
            if (failure != null) throw failure;
            onLoadStart.run();
            activeLoad = loader.loadMasterSnapshot(isPersistent ? path : tempPath);
            while (activeLoad != null && activeLoad.isSynchronous()) loadNextChunk();
        } catch (IOException e) {
            fail(String.valueOf(e.getMessage()));
        }
    }

    /// Returns the load in progress, or null.
    @Nullable IncrementalLoad activeLoad() {
        return activeLoad;
    }

    /// Returns whether [#loadNextChunk] can make progress.
    boolean hasWork() {
        if (isPostponed) return !conditions.isSet(Condition.BUSY);
        return activeLoad != null && !activeLoad.mustWait();
    }

    /// Loads the next chunk.
    void loadNextChunk() {
        if (isPostponed) onRenamed(null);
        var load = activeLoad;
        if (load == null) return;
        try {
            if (load.loadNextChunk()) return;
        } catch (LoadException e) {
            load.close();
            fail(String.valueOf(e.getMessage()));
            return;
        }
        activeLoad = null;
        loader.recordKeyCounts(load);
        var data = load.data();
        var callback = listener;
        removeIfNotPersistent();
        if (callback == null) return;
        if (data == null) callback.onLoaded(0, "");
        else callback.onLoaded(data.streamDatabase(), data.openSlots());
    }

    private void fail(String reason) {
        activeLoad = null;
        removeIfNotPersistent();
        var callback = listener;
        if (callback != null) callback.onFailed(reason);
    }

    private void removeIfNotPersistent() {
        if (isPersistent) return;
        log.notice(
                "Removing the RDB file obtained from the master. This replica has persistence disabled");
        remove(tempPath);
        // An older snapshot is now stale, and would be loaded at the next startup.
        remove(path);
    }

    private void remove(String filePath) {
        try {
            if (disk.exists(filePath)) disk.delete(filePath);
        } catch (IOException e) {
            log.warning("Could not remove " + filePath + ": " + e.getMessage());
        }
    }

    @Override
    public void discard() {
        synchronized (this) {
            isDiscarded = true;
        }
        if (activeLoad != null) {
            activeLoad.close();
            activeLoad = null;
            removeIfNotPersistent();
        }
        try {
            file.close();
        } catch (IOException e) {
            log.warning("Could not close " + tempPath + ": " + e.getMessage());
        }
        remove(tempPath);
    }
}
