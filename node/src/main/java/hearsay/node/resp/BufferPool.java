package hearsay.node.resp;

import java.util.ArrayDeque;
import java.util.function.LongPredicate;

/// A pool of byte arrays, which sessions acquire while they have pending input or output.
///
/// Most sessions are idle at any moment, so a node with ten thousand of them needs only a handful
/// of arrays. If all send PING at once, each needs only a small one.
public final class BufferPool {

    /// Buffer size that fits most commands and replies.
    private static final int SMALL_SIZE = 1024;

    /// Buffer size for pipelines.
    public static final int MEDIUM_SIZE = 16 * 1024;

    /// Buffer size for large replies.
    private static final int LARGE_SIZE = 128 * 1024;

    private static final int MAX_POOLED_SMALL = 1024;
    private static final int MAX_POOLED_MEDIUM = 256;
    private static final int MAX_POOLED_LARGE = 4;

    private final ArrayDeque<byte[]> smallFree = new ArrayDeque<>();
    private final ArrayDeque<byte[]> mediumFree = new ArrayDeque<>();
    private final ArrayDeque<byte[]> largeFree = new ArrayDeque<>();
    private LongPredicate allocationCheck = _ -> true;

    /// Sets the check for whether a further allocation fits in memory. A session whose allocation
    /// does not fit must be closed.
    public void setAllocationCheck(LongPredicate check) {
        allocationCheck = check;
    }

    boolean canAllocate(long bytes) {
        return bytes <= MEDIUM_SIZE || allocationCheck.test(bytes);
    }

    /// Returns a buffer of at least `size` bytes.
    byte[] acquire(long size) {
        if (size <= SMALL_SIZE) return acquire(smallFree, SMALL_SIZE);
        if (size <= MEDIUM_SIZE) return acquire(mediumFree, MEDIUM_SIZE);
        if (size <= LARGE_SIZE) return acquire(largeFree, LARGE_SIZE);
        return new byte[(int) size];
    }

    private static byte[] acquire(ArrayDeque<byte[]> pool, int size) {
        var buffer = pool.poll();
        return buffer == null ? new byte[size] : buffer;
    }

    void release(byte[] buffer) {
        switch (buffer.length) {
            case SMALL_SIZE -> recycle(buffer, smallFree, MAX_POOLED_SMALL);
            case MEDIUM_SIZE -> recycle(buffer, mediumFree, MAX_POOLED_MEDIUM);
            case LARGE_SIZE -> recycle(buffer, largeFree, MAX_POOLED_LARGE);
            default -> {}
        }
    }

    private static void recycle(byte[] buffer, ArrayDeque<byte[]> pool, int maxPooled) {
        if (pool.size() < maxPooled) pool.push(buffer);
    }
}
