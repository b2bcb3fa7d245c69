package hearsay.node.storage;

import static java.nio.charset.StandardCharsets.US_ASCII;

import hearsay.node.disk.BackgroundIo.Step;
import hearsay.node.disk.Disk;
import hearsay.node.disk.FailStopFile;
import hearsay.node.disk.OpenFile;
import hearsay.node.keyspace.Snapshot;
import hearsay.node.persistence.BytePace;
import hearsay.node.persistence.CommandWriter;
import hearsay.node.persistence.KeyThrottle;
import hearsay.node.persistence.RdbWriter;
import hearsay.node.persistence.SnapshotHeader;
import hearsay.node.persistence.SnapshotWriter;
import hearsay.node.port.DeclaredData;
import hearsay.node.server.Server;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Writes a snapshot of the whole dataset to a file, in slices, while the node keeps serving.
///
/// The data goes to a temporary file that is then renamed atomically, so a crash or power failure
/// leaves either the old file or the new one.
final class SnapshotFile {

    /// Factory for point-in-time snapshot files.
    interface Factory {

        /// @param isAofBase true if the file is an AOF base, to be followed by commands
        /// @throws IOException if the file cannot be created
        SnapshotFile begin(String path, boolean isAofBase) throws IOException;
    }

    /// The output format: RDB or commands.
    private interface ContentWriter {

        /// @return true if there is more to write
        boolean writeSlice(KeyThrottle throttle, int delay, long nowMillis);

        void cancel();

        /// Returns the number of keys written so far.
        long keysWritten();

        /// See [SnapshotWriter#sideBufferBytes].
        default long sideBufferBytes() {
            return 0;
        }

        default long peakSideBufferBytes() {
            return 0;
        }
    }

    private static final long BYTES_BETWEEN_SYNCS = 4L * 1024 * 1024;
    private static final int BUCKETS_PER_STEP = 64;

    private final Server server;
    private final BackgroundDiskTasks background;
    private final Disk disk;
    private final String path;
    private final String tempPath;
    private final OpenFile file;
    private final FileSink sink;
    private final KeyThrottle throttle;
    private final ContentWriter contentWriter;
    private final long declaredBytes;
    private final long storedBytes;
    private final BytePace pace;
    private final boolean isAofBase;
    private final long totalKeyCount;
    private boolean isAborted;
    private long renameNanos;
    private long syncedBytes;
    private CompletableFuture<Void> lastSync = CompletableFuture.completedFuture(null);

    /// Starts a point-in-time snapshot file.
    ///
    /// @param tempPath the path of the temporary file
    /// @param header the RDB header, or null to write commands
    /// @param libraries the sources of all function libraries
    /// @throws IOException if the file cannot be created
    SnapshotFile(
            Server server,
            BackgroundDiskTasks background,
            String tempPath,
            String path,
            boolean isAofBase,
            @Nullable SnapshotHeader header,
            List<byte[]> libraries)
            throws IOException {
        this.server = server;
        this.background = background;
        this.path = path;
        this.isAofBase = isAofBase;
        disk = server.environment().disk();
        this.tempPath = tempPath;
        file = new FailStopFile(disk.create(tempPath));
        server.dataset().observer().onSnapshotFileCreated(tempPath);
        sink = new FileSink(file);
        throttle = new KeyThrottle(server.nowMillis());
        var declared = server.environment().machine().declaredData();
        declaredBytes = declared.bytes();
        storedBytes = server.dataset().timedStoredBytes();
        pace =
                new BytePace(
                        declared.bytesPerSecond(DeclaredData.Work.SNAPSHOT), server.nowMillis());
        totalKeyCount = server.keyspaces().all().stream().mapToLong(db -> db.size()).sum();
        contentWriter = header == null ? commands(libraries) : newRdbWriter(header, libraries);
    }

    private ContentWriter newRdbWriter(SnapshotHeader header, List<byte[]> libraries) {
        var settings = server.settings();
        var options =
                new RdbWriter.Options(
                        settings.getBoolean("rdbcompression"),
                        settings.storage().checksum(),
                        settings.server().version());
        var writer = new RdbWriter(sink, options);
        var entries = new SnapshotWriter(writer, options);
        header.write(writer);
        if (declaredBytes > 0) writer.writeAux(DeclaredData.AUX_FIELD, declaredBytes);
        for (var code : libraries) writer.writeFunction(code);
        entries.begin(server.keyspaces(), settings.memory().policy());
        return new ContentWriter() {

            @Override
            public boolean writeSlice(KeyThrottle throttle, int delay, long nowMillis) {
                if (entries.writeSlice(throttle, delay, nowMillis)) return true;
                writer.finish();
                return false;
            }

            @Override
            public void cancel() {
                entries.cancel();
            }

            @Override
            public long keysWritten() {
                return entries.entryCount();
            }

            @Override
            public long sideBufferBytes() {
                return entries.sideBufferBytes();
            }

            @Override
            public long peakSideBufferBytes() {
                return entries.peakSideBufferBytes();
            }
        };
    }

    private ContentWriter commands(List<byte[]> libraries) {
        if (server.settings().storage().timestamps()) {
            var annotation = "#TS:" + server.nowMillis() / 1000 + "\r\n";
            sink.write(annotation.getBytes(US_ASCII), 0, annotation.length());
        }
        var writer = new CommandWriter(sink);
        for (var code : libraries) {
            var load = "LOAD".getBytes(US_ASCII);
            writer.write(AofCommandSink.command("FUNCTION", load, code));
        }
        var commandSink = new AofCommandSink(writer);
        Snapshot entries = server.keyspaces().startSnapshot(commandSink);
        return new ContentWriter() {

            @Override
            public boolean writeSlice(KeyThrottle throttle, int delay, long nowMillis) {
                return entries.emitBuckets(BUCKETS_PER_STEP);
            }

            @Override
            public void cancel() {
                entries.cancel();
            }

            @Override
            public long keysWritten() {
                return commandSink.entryCount();
            }
        };
    }

    /// Accounts for the fork with which Redis starts writing in the background.
    void fork() {
        server.dataset().fork();
    }

    /// Writes a slice.
    ///
    /// @return true if there is more to write
    /// @throws IOException if the write fails
    boolean writeSlice() throws IOException {
        int delay = server.settings().replication().keySaveDelay();
        boolean hasMore = contentWriter.writeSlice(throttle, delay, server.nowMillis());
        if (!hasMore) sink.flush();
        sink.throwIfFailed();
        if (hasMore) syncIncrementally();
        return hasMore;
    }

    /// Syncs incrementally, so that the OS does not have to flush the whole file at the end.
    private void syncIncrementally() {
        var settings = server.settings().storage();
        boolean isEnabled =
                isAofBase ? settings.incrementalRewriteSync() : settings.incrementalSync();
        if (!isEnabled
                || sink.bytesWritten() - syncedBytes < BYTES_BETWEEN_SYNCS
                || !lastSync.isDone()) return;
        syncedBytes = sink.bytesWritten();
        lastSync = disk.background().submit(List.of(file::sync)).toCompletableFuture();
    }

    /// Returns whether writing in the background must wait. Its simulated time passes first.
    boolean mustWait() {
        return !pace.hasReached(declaredBytes + storedBytes, server.nowMillis()) || isThrottled();
    }

    private boolean isThrottled() {
        int delay = server.settings().replication().keySaveDelay();
        return !throttle.canProceed(delay, server.nowMillis());
    }

    /// Writes the whole file and renames it into place, blocking the node.
    void writeSynchronously() throws IOException {
        if (!isAofBase) server.environment().machine().declaredData().save(path);
        while (writeSlice()) {
            if (isThrottled()) server.environment().machine().stall(1_000);
            server.now();
        }
        for (var step : commitSteps()) step.run();
    }

    /// Syncs the completed file and renames it into place in the background.
    ///
    /// @param callback receives the error, or null on success
    void commit(Consumer<@Nullable IOException> callback) {
        background.submit(commitSteps(), callback);
    }

    private List<Step> commitSteps() {
        return List.of(
                file::sync,
                file::close,
                this::renameIntoPlace,
                () -> disk.syncDirectory(Disk.parentOf(path)));
    }

    /// Renames the file into place unless it was abandoned, in which case a newer file may be
    /// there.
    private synchronized void renameIntoPlace() throws IOException {
        if (isAborted) throw new IOException(tempPath + " was discarded");
        long startNanos = server.observer().startTimer();
        disk.rename(tempPath, path);
        renameNanos = server.observer().elapsedSince(startNanos);
    }

    /// Reports the duration of an AOF base's rename to the latency monitor.
    synchronized void reportRenameLatency() {
        if (isAofBase) server.observer().recordDuration("aof-rename", renameNanos);
    }

    /// Returns the number of keys in the snapshot.
    long totalKeyCount() {
        return totalKeyCount;
    }

    /// Returns the number of keys written so far.
    long keysWritten() {
        return contentWriter.keysWritten();
    }

    long size() {
        return sink.bytesWritten();
    }

    /// Returns the extra memory held for this file, see [SnapshotWriter#sideBufferBytes].
    long sideBufferBytes() {
        return contentWriter.sideBufferBytes();
    }

    long peakSideBufferBytes() {
        return contentWriter.peakSideBufferBytes();
    }

    /// Abandons the file and deletes it, so that it does not fill the disk. It is unlinked
    /// immediately, because the process may be about to exit. Its space is freed on close, which
    /// can be slow and so runs in the background.
    void abort() {
        contentWriter.cancel();
        synchronized (this) {
            isAborted = true;
        }
        long startNanos = server.observer().startTimer();
        try {
            if (disk.exists(tempPath)) disk.delete(tempPath);
            server.observer().stopTimer("rdb-unlink-temp-file", startNanos);
        } catch (IOException e) {
            logRemoveError(e);
        }
        background.submit(
                List.of(file::close),
                failure -> {
                    if (failure != null) logRemoveError(failure);
                });
    }

    private void logRemoveError(IOException e) {
        server.log().warning("Could not remove " + tempPath + ": " + e.getMessage());
    }
}
