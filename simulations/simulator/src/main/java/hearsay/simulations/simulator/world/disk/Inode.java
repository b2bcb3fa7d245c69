package hearsay.simulations.simulator.world.disk;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// The contents of one file, independent of its name, both in the page cache and on disk.
///
/// ```
///   |<------- on disk -------->|<---- only in memory ---->|
///   0                        synced                      size
/// ```
///
/// Both versions share one array until a truncation removes bytes that are on disk.
final class Inode {

    /// An fsync in progress, with the number of bytes that it will persist.
    final class PendingSync {
        private int size = Inode.this.size;
        private final byte @Nullable [] onDiskAtStart = onDisk;
    }

    private static final int BLOCK_SIZE = 4096;

    private byte[] bytes = {};
    private int size;
    private int syncedSize;
    private byte @Nullable [] onDisk;

    /// While [#onDisk] is present, the synced bytes that no truncation has reached.
    private int untouchedSize;

    private final List<PendingSync> pendingSyncs = new ArrayList<>(1);
    private final FileSizeHistory sizeHistory = new FileSizeHistory();

    /// Ranges that never reached the disk, although a later fsync succeeded.
    private final List<Gap> gaps = new ArrayList<>(0);

    private record Gap(int from, int to) {}

    /// Length of the prefix that survived the last power cut unchanged.
    private int intactSize;

    /// The path to which the complete file was renamed, and its size at that time.
    private String renamedPath = "";

    private int renamedSize;

    /// The time at which the last fsync ends. A write has to wait for that.
    long syncEndNanos;

    /// See [SimulatedDisk#inodeNumber].
    final long number;

    Inode(long number) {
        this.number = number;
    }

    int size() {
        return size;
    }

    byte[] read() {
        return Arrays.copyOf(bytes, size);
    }

    void append(byte[] source, int offset, int length, long nanos) {
        if (size + length > bytes.length) {
            // Allocate the first write exactly, because there may be thousands of files written at
            // once.
            int capacity = size == 0 ? length : Math.max(size + length, size * 2);
            bytes = Arrays.copyOf(bytes, capacity);
        }
        System.arraycopy(source, offset, bytes, size, length);
        size += length;
        sizeHistory.recordGrowth(nanos, size);
    }

    /// Records a rename: a process that opens the new path expects the complete file.
    void recordRename(String path) {
        renamedPath = path;
        renamedSize = size;
    }

    /// Returns whether the last power cut preserved everything that the file held when it was
    /// renamed to this path.
    boolean isCompleteAt(String path) {
        return intactSize >= renamedSize || !renamedPath.equals(path);
    }

    /// Persists what had been written by that time, as the operating system's writeback does.
    void flush(long untilNanos) {
        int flushedSize = Math.min(size, sizeHistory.pollSizeAt(untilNanos));
        if (onDisk == null) syncedSize = Math.max(syncedSize, flushedSize);
    }

    void truncate(int newSize) {
        if (newSize >= size) return;
        untouchedSize = Math.min(durableSize(), newSize);
        if (newSize < syncedSize && onDisk == null) onDisk = Arrays.copyOf(bytes, syncedSize);
        size = newSize;
        sizeHistory.recordTruncation(newSize);
        for (var pending : pendingSyncs) pending.size = Math.min(pending.size, newSize);
        gaps.replaceAll(gap -> new Gap(gap.from, Math.min(gap.to, newSize)));
        gaps.removeIf(gap -> gap.from >= gap.to);
    }

    /// Returns the length of the prefix that survives any power cut.
    private int durableSize() {
        return onDisk == null ? syncedSize : untouchedSize;
    }

    PendingSync beginSync() {
        var pending = new PendingSync();
        pendingSyncs.add(pending);
        return pending;
    }

    void endSync(PendingSync pending) {
        pendingSyncs.remove(pending);
        if (onDisk != pending.onDiskAtStart)
            return; // Truncated since: the disk holds more than we do.
        syncedSize = onDisk == null ? Math.max(syncedSize, pending.size) : pending.size;
        onDisk = null;
    }

    /// Models a failed fsync: the data is not written, but the system treats it as written from now
    /// on.
    void failSync(PendingSync pending) {
        int from = durableSize();
        endSync(pending);
        if (from < pending.size) gaps.add(new Gap(from, pending.size));
    }

    /// Keeps what is on disk, plus a random part of the unsynced data.
    void powerCut(RandomGenerator rng, boolean zeroBlocks) {
        pendingSyncs.clear();
        syncEndNanos = 0;
        if (onDisk != null && rng.nextBoolean()) {
            bytes = onDisk;
            size = syncedSize;
            intactSize = size;
        } else {
            int durableSize = durableSize();
            int survivingSize = survivingBytes(rng, durableSize, size);
            bytes = Arrays.copyOf(bytes, survivingSize);
            size = survivingSize;
            intactSize = size;
            if (zeroBlocks && survivingSize > durableSize && rng.nextBoolean())
                zeroFill(rng, durableSize);
        }
        onDisk = null;
        syncedSize = size;
        for (var gap : gaps) zeroFill(gap.from, Math.min(gap.to, size));
        gaps.clear();
    }

    private void zeroFill(int from, int to) {
        if (from >= to) return;
        Arrays.fill(bytes, from, to, (byte) 0);
        intactSize = Math.min(intactSize, from);
    }

    private static int survivingBytes(RandomGenerator rng, int durableSize, int total) {
        return switch (rng.nextInt(3)) {
            case 0 -> durableSize;
            case 1 -> total;
            default -> rng.nextInt(durableSize, total + 1);
        };
    }

    private void zeroFill(RandomGenerator rng, int durableSize) {
        int block = rng.nextInt(durableSize / BLOCK_SIZE, (size - 1) / BLOCK_SIZE + 1);
        int from = Math.max(durableSize, block * BLOCK_SIZE);
        int to = Math.min(size, (block + 1) * BLOCK_SIZE);
        zeroFill(from, to);
    }
}
