package hearsay.node.replication;

import hearsay.gossip.version.Difference;
import hearsay.node.config.ReplicationSettings;
import hearsay.node.config.ReplicationSettings.DisklessLoad;
import hearsay.node.config.Settings;
import hearsay.node.persistence.BytePace;
import hearsay.node.persistence.KeyThrottle;
import hearsay.node.persistence.LoadProgress;
import hearsay.node.port.DeclaredData;
import hearsay.node.port.Log;
import hearsay.node.server.Conditions;
import hearsay.node.server.Conditions.Condition;
import hearsay.node.server.TurnClock;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/// Receives a snapshot from a master and replaces this node's data with it. `repl-diskless-load`
/// selects the method:
///
/// ```
///   disabled      │ into a file            │ from the file into memory │
///                 │ old data is served     │ it is gone: -LOADING      │ the master's data
///   on-empty-db   the same, unless the node has no keys:
///                 │ into memory: -LOADING                              │ the master's data
///   swapdb        │ into memory, alongside the old data, which is      │
///                 │ served if it has the same replication history      │ the master's data
/// ```
///
/// Valkey's `flush-before-load` always loads as `on-empty-db` does on a node without keys.
///
/// Source: `readSyncBulkPayload` in replication.c of Redis 7.2.
final class IncomingSnapshot {

    /// Number of bytes parsed at a time while loading is throttled.
    private static final int THROTTLED_CHUNK_BYTES = 64;

    private final DatasetReplacement replacement;
    private final Conditions conditions;
    private final TurnClock clock;
    private final Settings settings;
    private final Log log;
    private final String id;
    private final long offset;
    private final boolean isSimulated;
    private final SnapshotFiles.Listener listener;
    private final Runnable keepAlive;
    private final SnapshotPreamble preamble = new SnapshotPreamble();
    private final byte[] tail = new byte[SnapshotPreamble.EOF_MARK_LENGTH];
    private SnapshotFiles.@Nullable IncomingFile file;
    private @Nullable DisklessLoader loader;
    private KeyThrottle throttle = new KeyThrottle(0);
    private BytePace pace = new BytePace(DeclaredData.UNLIMITED, 0);
    private long bytesWritten;
    private @Nullable Runnable postponedLoad;
    private long startMillis;
    private boolean isLoading;

    /// Whether the file is complete and is now replacing this node's own RDB file.
    private boolean isInstallingFile;

    /// Whether the old data is served while the new data loads.
    private boolean isAsyncLoading;

    /// @param id the master's replication ID
    /// @param offset the replication offset of the snapshot
    /// @param keepAlive tells the master that this node is still working on the snapshot
    IncomingSnapshot(
            DatasetReplacement replacement,
            Conditions conditions,
            TurnClock clock,
            Settings settings,
            Log log,
            String id,
            long offset,
            boolean isSimulated,
            SnapshotFiles.Listener listener,
            Runnable keepAlive) {
        this.keepAlive = keepAlive;
        this.replacement = replacement;
        this.conditions = conditions;
        this.clock = clock;
        this.settings = settings;
        this.log = log;
        this.id = id;
        this.offset = offset;
        this.isSimulated = isSimulated;
        this.listener = listener;
    }

    // ---- Status. ----

    /// Returns the snapshot's total size in bytes: 0 if the master does not know it, -1 before the
    /// transfer starts.
    long size() {
        return preamble.size();
    }

    /// Returns the number of bytes written to the file.
    long bytesWritten() {
        return bytesWritten;
    }

    /// Returns whether the master supports replication offsets. Before Redis 2.8 there were neither
    /// offsets nor snapshots of unknown size.
    boolean hasOffsets() {
        return !id.equals(ReplicationHistory.NO_ID) || size() == 0;
    }

    /// Returns whether data is being loaded, from the file or directly from the link.
    boolean isLoading() {
        return isLoading;
    }

    boolean isAsyncLoading() {
        return isAsyncLoading;
    }

    /// Returns the progress of a diskless load, or null if none is running.
    @Nullable LoadProgress progress() {
        var currentLoader = loader;
        if (currentLoader == null) return null;
        return new LoadProgress(
                startMillis, size(), currentLoader.bytesRead(), currentLoader.usedMemory());
    }

    /// Returns the size of the data that a diskless load has read so far.
    long loadingBytes() {
        return loader == null || !isLoading
                ? 0
                : loader.declaredBytes() + loader.keyspaces().memory();
    }

    // ---- Input. ----

    /// Returns whether more input can be accepted now. Input waits, for example, during a busy
    /// script, whose data it would replace.
    boolean acceptsInput() {
        if (conditions.isSet(Condition.BUSY)) return false;
        if (isFileComplete()) return false;
        return loader == null
                || (pace.hasReached(timedBytes(loader), clock.nowMillis())
                        && throttle.canProceed(keyLoadDelay(), clock.nowMillis()));
    }

    /// Returns whether the snapshot has arrived completely, and is loading from its file.
    boolean isFileComplete() {
        return isInstallingFile || (isLoading && loader == null);
    }

    /// Returns whether the snapshot has arrived completely, and takes simulated time to load.
    boolean isLoadingTimedFile() {
        return isLoading && loader == null && replacement.isLoadTimed();
    }

    private ReplicationSettings settings() {
        return settings.replication();
    }

    private long timedBytes(DisklessLoader from) {
        return from.declaredBytes() + replacement.declaredData().timed(from.keyspaces().memory());
    }

    private int keyLoadDelay() {
        return settings().keyLoadDelay();
    }

    /// Consumes input.
    ///
    /// @return the number of bytes that belonged to the snapshot
    /// @throws RuntimeException if the snapshot is unusable: a [LoadException] or a format error
    /// @throws IOException if writing to disk fails
    int feed(byte[] bytes, int from, int length) throws IOException {
        int pos = from;
        while (!preamble.isComplete()) {
            if (pos == from + length) return length;
            preamble.feed(bytes[pos++]);
            if (preamble.isComplete()) chooseLoadMethod();
        }
        int remaining = from + length - pos;
        if (remaining == 0) return length;
        var target = file;
        return pos
                - from
                + (target != null
                        ? writeToFile(target, bytes, pos, remaining)
                        : parse(bytes, pos, remaining));
    }

    private void chooseLoadMethod() throws IOException {
        boolean isDiskless =
                switch (settings().disklessLoad()) {
                    case DISABLED -> false;
                    case ON_EMPTY_DB -> replacement.isEmpty();
                    case SWAPDB, FLUSH_BEFORE_LOAD -> true;
                };
        var destination = isDiskless ? "to parser" : "to disk";
        log.notice(
                preamble.eofMark() != null
                        ? "MASTER <-> REPLICA sync: receiving streamed RDB from master with EOF "
                                + destination
                        : "MASTER <-> REPLICA sync: receiving %s bytes from master %s"
                                .formatted(size(), destination));
        if (!isDiskless) file = replacement.createReceiveFile();
    }

    private void beginLoading() {
        isLoading = true;
        startMillis = clock.nowMillis();
        replacement.begin();
    }

    private void flushOldData() {
        replacement.discardPosition(log);
        conditions.set(Condition.LOADING, true);
        log.notice("MASTER <-> REPLICA sync: Flushing old data");
        if (!settings.getBoolean("replica-lazy-flush")) replacement.declaredData().free(keepAlive);
        replacement.flushOldData();
    }

    // ---- Loading through a file. ----

    private int writeToFile(SnapshotFiles.IncomingFile target, byte[] bytes, int from, int length)
            throws IOException {
        var mark = preamble.eofMark();
        int count = mark == null ? (int) Math.min(length, size() - bytesWritten) : length;
        target.write(bytes, from, count);
        bytesWritten += count;
        if (mark == null) {
            if (bytesWritten == size()) load(target, bytesWritten);
        } else if (endsWith(mark, bytes, from, count)) {
            load(target, bytesWritten - mark.length);
        }
        return count;
    }

    /// Returns whether the input so far ends with the EOF marker. Checking the tail suffices,
    /// because the master sends nothing after the marker until the replica acknowledges.
    private boolean endsWith(byte[] mark, byte[] bytes, int from, int length) {
        int newBytes = Math.min(length, tail.length);
        System.arraycopy(tail, newBytes, tail, 0, tail.length - newBytes);
        System.arraycopy(bytes, from + length - newBytes, tail, tail.length - newBytes, newBytes);
        return java.util.Arrays.equals(tail, mark);
    }

    private void load(SnapshotFiles.IncomingFile from, long length) {
        isInstallingFile = true;
        if (settings.server().version().has(Difference.RECEIVED_SNAPSHOT_WAITS_FOR_CRON))
            postponedLoad = () -> loadNow(from, length);
        else loadNow(from, length);
    }

    void everySecond() {
        var load = postponedLoad;
        postponedLoad = null;
        if (load != null) load.run();
    }

    private void loadNow(SnapshotFiles.IncomingFile from, long length) {
        from.load(
                length,
                () -> {
                    isInstallingFile = false;
                    beginLoading();
                    flushOldData();
                    log.notice("MASTER <-> REPLICA sync: Loading DB in memory");
                },
                new SnapshotFiles.Listener() {

                    @Override
                    public void onLoaded(int streamDatabase, String openSlots) {
                        file = null;
                        endLoading();
                        replacement.complete(id, offset, openSlots);
                        listener.onLoaded(streamDatabase, openSlots);
                    }

                    @Override
                    public void onFailed(String reason) {
                        if (isInstallingFile && flushesBeforeStoring()) {
                            beginLoading();
                            flushOldData();
                        }
                        listener.onFailed(
                                "Failed trying to load the MASTER synchronization DB from disk: "
                                        + reason);
                    }
                });
    }

    /// Only a simulated node imitates the loss of the old data when the file cannot be stored.
    private boolean flushesBeforeStoring() {
        var version = settings.server().version();
        return isSimulated && !version.has(Difference.SNAPSHOT_IS_STORED_BEFORE_FLUSH);
    }

    // ---- Diskless loading. ----

    private int parse(byte[] bytes, int from, int length) {
        var target = loader == null ? beginDisklessLoad() : loader;
        int delay = keyLoadDelay();
        long keysBefore = target.keyCount();
        boolean isThrottled = delay != 0 || replacement.declaredData() != DeclaredData.NONE;
        int consumed =
                target.feed(
                        bytes,
                        from,
                        isThrottled ? Math.min(length, THROTTLED_CHUNK_BYTES) : length);
        throttle.recordKeys(target.keyCount() - keysBefore, delay);
        if (target.isComplete()) {
            endLoading();
            if (settings().disklessLoad() == DisklessLoad.SWAPDB) {
                replacement.discardPosition(log);
                log.notice("MASTER <-> REPLICA sync: Swapping active DB with loaded DB");
            }
            replacement.replaceWith(target, id, offset);
            listener.onLoaded(target.streamDatabase(), target.openSlots());
        }
        return consumed;
    }

    private DisklessLoader beginDisklessLoad() {
        beginLoading();
        boolean keepsOldData = settings().disklessLoad() == DisklessLoad.SWAPDB;
        isAsyncLoading = keepsOldData && replacement.hasReplicationId(id);
        if (!keepsOldData) flushOldData();
        conditions.set(Condition.LOADING, !isAsyncLoading);
        conditions.set(Condition.REPLACING_DATA, isAsyncLoading);
        log.notice("MASTER <-> REPLICA sync: Loading DB in memory");
        throttle = new KeyThrottle(startMillis);
        long loadRate = replacement.declaredData().bytesPerSecond(DeclaredData.Work.LOAD);
        pace = new BytePace(loadRate, startMillis);
        var newLoader = replacement.newDisklessLoader(preamble, settings.values());
        loader = newLoader;
        return newLoader;
    }

    // ---- Completion. ----

    private void endLoading() {
        if (!isLoading) return;
        isLoading = false;
        isAsyncLoading = false;
        conditions.set(Condition.LOADING, false);
    }

    /// Cancels the transfer after a lost link or unusable input. Data that was already flushed is
    /// not restored.
    void cancel() {
        postponedLoad = null;
        if (file != null) file.discard();
        file = null;
        loader = null;
        isInstallingFile = false;
        endLoading();
    }
}
