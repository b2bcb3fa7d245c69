package hearsay.node.persistence;

import hearsay.node.keyspace.Entry;
import hearsay.node.keyspace.EvictionPolicy;
import hearsay.node.keyspace.Keyspaces;
import hearsay.node.keyspace.Snapshot;
import hearsay.node.keyspace.Value;
import java.util.ArrayDeque;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// Writes the entries of a snapshot to an RDB. Large values are queued and written incrementally,
/// so that the node never blocks its clients for long.
///
/// A value must be contiguous in an RDB. An entry that is about to change while a large value is
/// being written goes to a side buffer, which is appended after that value. A large value that is
/// queued or partly written must be finished before it changes; in that case the client does wait
/// for the whole value.
public final class SnapshotWriter implements Snapshot.Sink {

    private static final int CHUNK_BYTES = 8 * 1024;
    private static final int SLICE_BYTES = 16 * 1024;
    private static final int SLICE_BUCKETS = 4096;
    private static final int BUCKETS_PER_STEP = 16;
    private static final int NO_DATABASE = -1;

    /// @param value the value, like the attributes, as of the time the entry was emitted
    private record LargeEntry(int database, Entry entry, Value value, KeyAttributes attributes) {}

    private final RdbWriter out;
    private final ArrayDeque<byte[]> sideBuffer = new ArrayDeque<>();
    private final RdbWriter sideWriter;
    private final ArrayDeque<LargeEntry> pendingLargeEntries = new ArrayDeque<>();
    private @Nullable IncrementalValueWriter activeWriter;
    private @Nullable Entry activeEntry;
    private @Nullable Snapshot snapshot;
    private @Nullable Keyspaces keyspaces;
    private EvictionPolicy policy = EvictionPolicy.NOEVICTION;
    private long entryCount;
    private long sideBufferBytes;
    private long peakSideBufferBytes;
    private int database = NO_DATABASE;
    private int sideBufferDatabase = NO_DATABASE;

    public SnapshotWriter(RdbWriter out, RdbWriter.Options options) {
        this.out = out;
        sideWriter =
                new RdbWriter(
                        (bytes, from, length) ->
                                appendToSideBuffer(Arrays.copyOfRange(bytes, from, from + length)),
                        new RdbWriter.Options(options.compression(), false, options.version()));
    }

    private void appendToSideBuffer(byte[] chunk) {
        sideBuffer.add(chunk);
        sideBufferBytes += chunk.length;
        peakSideBufferBytes = Math.max(peakSideBufferBytes, sideBufferBytes);
    }

    /// Starts a snapshot.
    ///
    /// @param evictionPolicy the eviction policy, which determines whether idle times or LFU
    ///   counters are saved
    public Snapshot begin(Keyspaces source, EvictionPolicy evictionPolicy) {
        keyspaces = source;
        policy = evictionPolicy;
        for (var spec : source.importing().imports()) SlotImportRecord.write(spec, out);
        snapshot = source.startSnapshot(this);
        return snapshot;
    }

    @Override
    public void accept(int db, Entry entry) {
        entryCount++;
        if (IncrementalValueWriter.isLarge(entry.value())) {
            pendingLargeEntries.add(new LargeEntry(db, entry, entry.value(), attributesOf(entry)));
        } else {
            write(db, entry, entry.value(), attributesOf(entry));
        }
    }

    @Override
    public void beforeChange(Entry entry) {
        if (entry == activeEntry && activeWriter != null) {
            activeWriter.finish();
            clearActive();
        } else if (!pendingLargeEntries.isEmpty()) {
            for (var largeEntry : pendingLargeEntries) {
                if (largeEntry.entry != entry) continue;
                pendingLargeEntries.remove(largeEntry);
                write(largeEntry.database, entry, largeEntry.value, largeEntry.attributes);
                return;
            }
        }
    }

    @Override
    public boolean hasMore() {
        return activeWriter != null
                || !sideBuffer.isEmpty()
                || !pendingLargeEntries.isEmpty()
                || sideBufferDatabase >= 0;
    }

    @Override
    public void consumeNextChunk() {
        if (activeWriter != null) {
            if (!activeWriter.writeChunk(CHUNK_BYTES)) clearActive();
        } else if (sideBufferDatabase != NO_DATABASE) {
            drainSideBuffer();
        } else if (!pendingLargeEntries.isEmpty()) {
            startLargeEntry(pendingLargeEntries.remove());
        }
    }

    /// Writes one slice of the snapshot.
    ///
    /// @param throttle the throttle, which applies if there is a delay
    /// @param delay `rdb-key-save-delay`
    /// @return true if more remains to be written
    public boolean writeSlice(KeyThrottle throttle, int delay, long nowMillis) {
        var source = snapshot;
        int bucketsPerStep = delay == 0 ? BUCKETS_PER_STEP : 1;
        long previousCount = entryCount;
        long start = out.bytesWritten();
        boolean hasRemaining = source != null;
        for (int bucketCount = 0;
                source != null
                        && hasRemaining
                        && bucketCount < SLICE_BUCKETS
                        && out.bytesWritten() - start < SLICE_BYTES
                        && throttle.canProceed(delay, nowMillis);
                bucketCount += bucketsPerStep) {
            hasRemaining = source.emitBuckets(bucketsPerStep);
            throttle.recordKeys(entryCount - previousCount, delay);
            previousCount = entryCount;
        }
        return hasRemaining;
    }

    /// Returns the number of entries emitted so far.
    public long entryCount() {
        return entryCount;
    }

    /// Returns the size of the side buffer in bytes: old values that have not been written yet and
    /// take memory only because of the snapshot. This corresponds to Redis' copy-on-write size.
    public long sideBufferBytes() {
        return sideBufferBytes;
    }

    /// Returns the peak size of the side buffer in bytes.
    public long peakSideBufferBytes() {
        return peakSideBufferBytes;
    }

    /// Cancels the snapshot and discards all buffered data.
    public void cancel() {
        if (snapshot != null) snapshot.cancel();
        if (activeWriter != null) activeWriter.abort();
        clearActive();
        pendingLargeEntries.clear();
        sideBuffer.clear();
        sideBufferBytes = 0;
    }

    private void startLargeEntry(LargeEntry largeEntry) {
        selectDatabase(largeEntry.database);
        out.writeAttributes(largeEntry.attributes);
        activeWriter = IncrementalValueWriter.begin(largeEntry.entry.key(), largeEntry.value, out);
        activeEntry = largeEntry.entry;
    }

    private void clearActive() {
        activeWriter = null;
        activeEntry = null;
    }

    private void write(int db, Entry entry, Value value, KeyAttributes attributes) {
        boolean canWriteDirectly = activeWriter == null && sideBufferDatabase == NO_DATABASE;
        var writer = canWriteDirectly ? out : sideWriter;
        if (canWriteDirectly) {
            selectDatabase(db);
        } else if (db != sideBufferDatabase) {
            sideBufferDatabase = db;
            writer.writeSelectDb(db);
        }
        writer.writeAttributes(attributes);
        writer.writeEntry(entry.key(), value);
    }

    private KeyAttributes attributesOf(Entry entry) {
        if (keyspaces == null || policy == EvictionPolicy.NOEVICTION)
            return expiryAttributes(entry);
        // Any database works here, because all share the same clock.
        var db = keyspaces.get(0);
        return new KeyAttributes(
                entry.expireAt(),
                policy.isLru() ? db.idleSeconds(entry) : KeyAttributes.ABSENT,
                policy.isLfu() ? db.frequency(entry) : KeyAttributes.ABSENT);
    }

    private static KeyAttributes expiryAttributes(Entry entry) {
        if (!entry.expires()) return KeyAttributes.NONE;
        return new KeyAttributes(entry.expireAt(), KeyAttributes.ABSENT, KeyAttributes.ABSENT);
    }

    private void selectDatabase(int db) {
        if (db == database) return;
        database = db;
        out.writeSelectDb(db);
        if (snapshot != null)
            out.writeResizeDb(snapshot.keyCount(db), snapshot.expiringKeyCount(db));
    }

    /// Copies one chunk from the side buffer to the output, and resumes direct writing after the
    /// last chunk.
    private void drainSideBuffer() {
        if (sideBuffer.isEmpty()) sideWriter.flush();
        var chunk = sideBuffer.poll();
        if (chunk != null) {
            sideBufferBytes -= chunk.length;
            out.writeRaw(chunk, 0, chunk.length);
        }
        if (!sideBuffer.isEmpty()) return;
        sideWriter.flush();
        if (!sideBuffer.isEmpty()) return;
        database = sideBufferDatabase;
        sideBufferDatabase = NO_DATABASE;
    }
}
