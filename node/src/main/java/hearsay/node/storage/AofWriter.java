package hearsay.node.storage;

import hearsay.node.config.Settings;
import hearsay.node.config.StorageSettings;
import hearsay.node.config.StorageSettings.FsyncPolicy;
import hearsay.node.disk.BackgroundIo.Step;
import hearsay.node.disk.OpenFile;
import hearsay.node.port.Environment;
import hearsay.node.port.Log;
import hearsay.node.server.CommandObserver;
import hearsay.node.server.Statistics;
import hearsay.node.server.TurnClock;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Writes the AOF. Commands are buffered while they run, written at the end of each event loop
/// turn, and synced according to `appendfsync`.
///
/// With `always`, many clients share one fsync (group commit). Commands keep running during the
/// fsync, but no output is sent, including read replies and the replication stream, until all
/// earlier writes are on disk:
///
/// ```
///   run        A B │ C D E │ F
///   disk           └─ A B ─┘└ C D E ┘└ F ─┘
///   answered               A B      C D E  F
/// ```
///
/// On a fast disk the fsync completes within the turn, and requests that arrive meanwhile share the
/// next one.
///
/// Source: `flushAppendOnlyFile` in aof.c of Redis 7.2, which blocks during the fsync.
final class AofWriter {

    /// Callbacks to the node whose changes are being logged.
    interface Callbacks {

        /// Returns the current replication offset.
        long streamOffset();

        /// Reports that the AOF is durable up to this replication offset, or [#NO_OFFSET] if the
        /// AOF is off.
        void onSynced(long offset);

        /// Returns whether a file with the whole dataset is being written at the same time.
        boolean isSnapshotInProgress();

        /// Suspends replies until the disk has finished. Commands keep running.
        void setOutputSuspended(boolean value);

        /// Requests a rewrite, because the AOF may be missing data.
        void requestRewrite();
    }

    /// Marker for no replication offset.
    static final long NO_OFFSET = -1;

    private static final int MIN_BUFFER_SIZE = 16 * 1024;
    private static final int MAX_RETAINED_BUFFER = 1 << 20;
    private static final long MAX_BUFFERED_BYTES = 64 << 20;
    private static final int HEAP_SHARE_DIVISOR = 16;
    private static final long SYNC_INTERVAL_MILLIS = 1_000;

    /// Maximum time to postpone a write while an fsync is in progress, during which the write would
    /// block.
    private static final long MAX_POSTPONE_MILLIS = 2_000;

    private static final long ERROR_LOG_INTERVAL_MILLIS = 30_000;

    private final Environment environment;
    private final Log log;
    private final TurnClock clock;
    private final Settings settings;
    private final CommandObserver observer;
    private final BackgroundDiskTasks background;
    private final DiskErrors errors;
    private final Callbacks callbacks;
    private @Nullable OpenFile file;

    /// True if the AOF would be loaded on restart. Until its first base is complete it is useless,
    /// and clients need not wait for it.
    private boolean isValid;

    /// Steps that the next sync must run first, so that no data after a gap is considered durable:
    /// syncing the earlier files.
    private final List<Step> pendingSteps = new ArrayList<>();

    /// Maximum number of bytes buffered before a write, so that the buffer does not take heap from
    /// the dataset.
    private final int bufferLimit;

    private byte[] buffer = new byte[MIN_BUFFER_SIZE];
    private int bufferedBytes;

    /// Size of the current file in bytes.
    private long size;

    /// Replication offset up to which everything is written.
    private long writtenOffset;

    /// Total number of bytes ever appended, and how many of them have been synced.
    private long appendedBytes;

    private long syncedBytes;

    /// Replication offset up to which everything is synced.
    private long syncedOffset;

    /// The offset last reported through the callbacks.
    private long reportedOffset = NO_OFFSET;

    /// Sequence number of the latest sync. Results of earlier syncs are ignored.
    private long syncSequence;

    private final GroupCommit groupCommit;

    /// True if clients that waited for a sync are being answered.
    private boolean hasReplied;

    private boolean isSyncing;

    /// True if clients are waiting for the sync after the current one.
    private boolean isNextSyncAwaited;

    private long lastSyncMillis;
    private long postponedSinceMillis;
    private long delayedSyncCount;

    /// Errors of the last write and of the last background sync, or null.
    private @Nullable String failure;

    private @Nullable String syncFailure;

    /// True if a sync has failed since the last rewrite; see [#rewriteAfterGap].
    private boolean mayHaveGap;

    private long lastErrorLogMillis;

    /// Delay before each write, for tests.
    private long delayMicros;

    /// @param heapBound the heap available for the dataset, in bytes
    AofWriter(
            Environment environment,
            TurnClock clock,
            Settings settings,
            CommandObserver observer,
            Statistics statistics,
            long heapBound,
            BackgroundDiskTasks background,
            DiskErrors errors,
            Callbacks callbacks) {
        this.environment = environment;
        this.clock = clock;
        this.settings = settings;
        this.observer = observer;
        this.background = background;
        this.errors = errors;
        this.callbacks = callbacks;
        log = environment.log();
        groupCommit = new GroupCommit(statistics);
        long heapShare = heapBound / HEAP_SHARE_DIVISOR;
        bufferLimit = (int) Math.min(MAX_BUFFERED_BYTES, Math.max(MAX_RETAINED_BUFFER, heapShare));
    }

    private StorageSettings settings() {
        return settings.storage();
    }

    /// Sets whether synced data counts as durable, which it does not until the base is complete.
    void setValid(boolean value) {
        isValid = value;
    }

    private boolean isSyncAlways() {
        return settings().fsyncPolicy() == FsyncPolicy.ALWAYS && isValid;
    }

    /// Returns the current write or sync error, or null.
    @Nullable String failure() {
        return failure != null ? failure : syncFailure;
    }

    void setWriteDelay(long micros) {
        delayMicros = micros;
    }

    /// Returns the size of the current file in bytes.
    long size() {
        return size;
    }

    /// Returns the capacity of the write buffer in bytes.
    long memory() {
        return file == null ? 0 : buffer.length;
    }

    boolean hasFile() {
        return file != null;
    }

    int unwrittenBytes() {
        return bufferedBytes;
    }

    long delayedSyncCount() {
        return delayedSyncCount;
    }

    void resetStatistics() {
        delayedSyncCount = 0;
    }

    boolean isSyncing() {
        return isSyncing;
    }

    /// Returns the total number of bytes ever appended.
    long appendedBytes() {
        return appendedBytes;
    }

    /// Returns whether the data appended up to `position` would survive a power failure.
    boolean isSynced(long position) {
        return syncedBytes >= position;
    }

    // ---- Files. ----

    /// Switches to another file, which already holds `bytes` bytes.
    void switchTo(OpenFile next, long bytes) {
        var previous = file;
        if (previous != null) leave(previous);
        file = next;
        size = bytes;
    }

    /// Retires the previous file. It may be deleted soon and occupies disk space until closed, so a
    /// fully synced file is closed without waiting for the next sync, which may never come.
    private void leave(OpenFile previous) {
        if (syncedBytes == appendedBytes) {
            background.submitSeparately(
                    List.of(previous::close),
                    error -> {
                        if (error != null) logWriteError(error);
                    });
            return;
        }
        pendingSteps.add(new RunOnceStep(previous::sync));
        pendingSteps.add(new RunOnceStep(previous::close));
    }

    /// Syncs most of the pending data in advance, so that syncing the rest is quick.
    ///
    /// @param callback called on completion
    void syncAhead(Consumer<@Nullable IOException> callback) {
        write(false);
        var currentFile = file;
        background.submitSeparately(
                currentFile == null ? List.of() : List.of(currentFile::sync),
                failure -> {
                    if (failure != null) mayHaveGap = true;
                    callback.accept(failure);
                });
    }

    /// Writes and syncs all remaining data, blocking until done.
    void finish() {
        write(true);
        var currentFile = file;
        if (currentFile == null || bufferedBytes > 0) return;
        try {
            for (var step : syncSteps(currentFile)) step.run();
            pendingSteps.clear();
            abandonSync();
            onSynced(appendedBytes, callbacks.streamOffset());
        } catch (IOException error) {
            mayHaveGap = true;
            logWriteError(error);
        }
    }

    /// Closes the file, discarding any data that could not be written.
    void close() {
        try {
            if (file != null) file.close();
        } catch (IOException error) {
            logWriteError(error);
        }
        abandonSync();
        file = null;
        failure = null;
        syncFailure = null;
        mayHaveGap = false;
        bufferedBytes = 0;
        errors.setAofError(null);
        reportOffset(NO_OFFSET);
    }

    // ---- Appending. ----

    void append(byte[] bytes, int from, int length) {
        appendedBytes += length;
        // The AOF is enabled but its base has not been started. The base will include this change.
        if (file == null) return;
        for (int remaining = length; remaining > 0; ) {
            if (bufferedBytes >= bufferLimit) writeEarly();
            // The buffer grows beyond the limit only while writes are failing.
            int chunkLength =
                    bufferedBytes >= bufferLimit
                            ? remaining
                            : Math.min(remaining, bufferLimit - bufferedBytes);
            if (chunkLength > buffer.length - bufferedBytes) {
                buffer =
                        Arrays.copyOf(
                                buffer, Math.max(bufferedBytes + chunkLength, 2 * buffer.length));
            }
            System.arraycopy(bytes, from + length - remaining, buffer, bufferedBytes, chunkLength);
            bufferedBytes += chunkLength;
            remaining -= chunkLength;
        }
    }

    /// Writes a full buffer before the turn, or even the command, has ended. This is safe because
    /// loading discards an incomplete transaction.
    private void writeEarly() {
        long previousOffset = writtenOffset;
        write(true);
        writtenOffset = previousOffset;
    }

    /// Discards the buffered data, which the base includes. It is durable once the AOF is valid.
    void onFirstBaseStarted() {
        bufferedBytes = 0;
        onSynced(appendedBytes, callbacks.streamOffset());
    }

    /// Returns whether to extend the turn briefly, so that more clients share its fsync.
    boolean shouldWaitForGroup() {
        if (hasReplied) groupCommit.onRepliesSent();
        hasReplied = false;
        if (file == null
                || syncedBytes == appendedBytes
                || !isSyncAlways()
                || !groupCommit.shouldWait()) {
            return false;
        }
        if (isSyncSuspended()) return false;
        if (groupCommit.isWaiting()) return true;
        groupCommit.begin();
        return background.afterShortDelay(groupCommit::onTimeout);
    }

    /// Writes and syncs at the end of a turn, before any reply is sent.
    void endTurn() {
        if (file == null) return;
        if (bufferedBytes == 0 && syncedBytes == appendedBytes) {
            reportIdleOffset();
            return;
        }
        write(false);
        sync();
    }

    /// Advances the reported offset when nothing is left to write. Anything in the replication
    /// stream since the last sync, such as a PING or a Pub/Sub message, does not go to the AOF.
    private void reportIdleOffset() {
        long offset = callbacks.streamOffset();
        if (isValid && offset != reportedOffset) reportOffset(offset);
    }

    /// @param now true to write even if that blocks on a sync in progress
    void write(boolean now) {
        var currentFile = file;
        if (currentFile == null || bufferedBytes == 0) return;
        if (!now && isSyncing && settings().fsyncPolicy() == FsyncPolicy.EVERYSEC && tryPostpone())
            return;
        postponedSinceMillis = 0;
        if (delayMicros > 0) environment.machine().stall(delayMicros);
        long startNanos = observer.startTimer();
        try {
            currentFile.append(buffer, 0, bufferedBytes);
            size += bufferedBytes;
            bufferedBytes = 0;
            writtenOffset = callbacks.streamOffset();
            if (buffer.length > MAX_RETAINED_BUFFER) buffer = new byte[MIN_BUFFER_SIZE];
            if (failure != null) {
                failure = null;
                log.warning("AOF write error looks solved. The AOF can accept writes again.");
                errors.setAofError(failure());
            }
        } catch (IOException error) {
            onWriteFailed(currentFile, error);
        }
        observer.stopTimer(
                isSyncing
                        ? "aof-write-pending-fsync"
                        : callbacks.isSnapshotInProgress()
                                ? "aof-write-active-child"
                                : "aof-write-alone",
                startNanos);
        observer.stopTimer("aof-write", startNanos);
    }

    private boolean tryPostpone() {
        long now = clock.nowMillis();
        if (postponedSinceMillis == 0) postponedSinceMillis = now;
        if (now - postponedSinceMillis < MAX_POSTPONE_MILLIS) return true;
        delayedSyncCount++;
        log.notice(
                "Asynchronous AOF fsync is taking too long (disk is busy?). Writing the AOF buffer without waiting for fsync to complete, this may slow down Redis.");
        return false;
    }

    private void onWriteFailed(OpenFile currentFile, IOException error) {
        if (isSyncAlways()) {
            errors.halt(
                    "Can't recover from AOF write error when the AOF fsync policy is 'always' ("
                            + error.getMessage()
                            + "). Exiting...");
            return;
        }
        try {
            // A partial command may have been written.
            currentFile.truncate(size);
        } catch (IOException truncateError) {
            error.addSuppressed(truncateError);
        }
        logWriteError(error);
        failure = String.valueOf(error.getMessage());
        errors.setAofError(failure);
    }

    void logWriteError(IOException error) {
        long now = clock.nowMillis();
        if (failure() != null && now - lastErrorLogMillis < ERROR_LOG_INTERVAL_MILLIS) return;
        lastErrorLogMillis = now;
        log.warning("Error writing to the AOF file: " + error.getMessage());
    }

    // ---- Syncs. ----

    /// Returns whether `no-appendfsync-on-rewrite` currently suspends syncing.
    private boolean isSyncSuspended() {
        return !settings().syncsDuringRewrite() && callbacks.isSnapshotInProgress();
    }

    private void sync() {
        var currentFile = file;
        if (currentFile == null
                || bufferedBytes > 0
                || syncedBytes == appendedBytes
                || isSyncSuspended()) return;
        if (isSyncAlways()) {
            // A sync that started under another policy does not cover what was written since.
            if (isSyncing) awaitNextSync();
            else groupSync(currentFile);
            return;
        }
        if (isSyncing) return;
        if (settings().fsyncPolicy() == FsyncPolicy.NO) return;
        if (clock.nowMillis() - lastSyncMillis < SYNC_INTERVAL_MILLIS) return;
        begin(currentFile, false, this::onBackgroundSynced);
    }

    private List<Step> syncSteps(OpenFile currentFile) {
        var steps = new ArrayList<>(pendingSteps);
        steps.add(currentFile::sync);
        return steps;
    }

    /// Abandons the sync in progress, so that no client waits for it.
    private void abandonSync() {
        syncSequence++;
        isSyncing = false;
        isNextSyncAwaited = false;
        callbacks.setOutputSuspended(false);
    }

    private interface SyncCallback {
        void onSynced(long upTo, long offset, @Nullable IOException failure);
    }

    private void begin(OpenFile currentFile, boolean isUrgent, SyncCallback callback) {
        isSyncing = true;
        lastSyncMillis = clock.nowMillis();
        long sequence = ++syncSequence;
        int stepCount = pendingSteps.size();
        // While replies are suspended, the buffer holds data that is not in the file yet.
        long upTo = appendedBytes - bufferedBytes;
        long offset = bufferedBytes > 0 ? writtenOffset : callbacks.streamOffset();
        Consumer<@Nullable IOException> onComplete =
                error -> {
                    if (sequence != syncSequence) return;
                    isSyncing = false;
                    // After a failure, the next sync resumes where this one stopped.
                    if (error == null) pendingSteps.subList(0, stepCount).clear();
                    callback.onSynced(upTo, offset, error);
                };
        if (isUrgent) background.submitUrgent(syncSteps(currentFile), onComplete);
        else background.submitSeparately(syncSteps(currentFile), onComplete);
    }

    /// Makes the AOF valid. Clients may be waiting for their writes since the base, so those are
    /// synced now, unless the policy never syncs.
    void onFirstBaseInstalled() {
        isValid = true;
        if (settings().fsyncPolicy() == FsyncPolicy.NO) {
            reportOffset(syncedOffset);
            return;
        }
        write(false);
        var currentFile = file;
        if (currentFile == null || bufferedBytes > 0 || isSyncing) return;
        begin(currentFile, false, this::onBackgroundSynced);
    }

    private void awaitNextSync() {
        callbacks.setOutputSuspended(true);
        isNextSyncAwaited = true;
    }

    private void groupSync(OpenFile currentFile) {
        callbacks.setOutputSuspended(true);
        groupCommit.onSyncStarted();
        long startNanos = observer.startTimer();
        begin(
                currentFile,
                true,
                (upTo, offset, error) -> {
                    observer.stopTimer("aof-fsync-always", startNanos);
                    hasReplied = true;
                    if (error == null) onSynced(upTo, offset);
                    else {
                        errors.halt(
                                "Can't persist AOF for fsync error when the AOF fsync policy is 'always': "
                                        + error.getMessage()
                                        + ". Exiting...");
                    }
                    callbacks.setOutputSuspended(false);
                });
    }

    private void onBackgroundSynced(long upTo, long offset, @Nullable IOException error) {
        if (error != null) logWriteError(error);
        syncFailure = error == null ? null : String.valueOf(error.getMessage());
        errors.setAofError(failure());
        if (error == null) onSynced(upTo, offset);
        if (error != null) mayHaveGap = true;
        else if (mayHaveGap) rewriteAfterGap();
        var currentFile = file;
        if (!isNextSyncAwaited || currentFile == null) return;
        isNextSyncAwaited = false;
        groupSync(currentFile);
    }

    /// Requests a rewrite after a failed fsync. The data it covered may be lost even though the
    /// next fsync succeeds (see [hearsay.node.disk.FailStopFile]); a new base restores it.
    private void rewriteAfterGap() {
        mayHaveGap = false;
        log.warning(
                "AOF fsync works again. Rewriting the AOF, because the failed fsync may have lost writes.");
        callbacks.requestRewrite();
    }

    private void onSynced(long upTo, long offset) {
        syncedBytes = Math.max(syncedBytes, upTo);
        syncedOffset = offset;
        if (isValid) reportOffset(offset);
    }

    private void reportOffset(long offset) {
        reportedOffset = offset;
        callbacks.onSynced(offset);
    }

    /// A step that succeeds at most once, so that retrying a failed sync does not repeat it.
    private static final class RunOnceStep implements Step {

        private final Step step;
        private boolean isDone;

        RunOnceStep(Step step) {
            this.step = step;
        }

        /// Blocks if another thread is running the step.
        @Override
        public synchronized void run() throws IOException {
            if (isDone) return;
            step.run();
            isDone = true;
        }
    }
}
