package hearsay.simulations.simulator.judge.column;

import java.util.Arrays;
import java.util.Objects;

/// An append-only list of numbers, in blocks of [PackedLongs]. It is compact if neighbours are
/// close to each other, as times and positions are.
public final class LongColumn {

    /// A smaller block has closer values, but each block costs about 50 bytes.
    private static final int BLOCK_BITS = 9;

    private static final int BLOCK_SIZE = 1 << BLOCK_BITS;

    /// A column is packed from this size on. Most runs are shorter, and would only lose time.
    static final int MIN_PACKED_SIZE = 1 << 15;

    private PackedLongs[] blocks = {};
    private int packedCount;

    /// The values after the last block.
    private long[] tail = new long[8];

    private int tailCount;

    public void add(long value) {
        if (tailCount == tail.length) makeRoom();
        tail[tailCount++] = value;
    }

    private void makeRoom() {
        if (size() < MIN_PACKED_SIZE) {
            tail = Arrays.copyOf(tail, 4 * tailCount);
            return;
        }
        int blockCount = Math.addExact(packedCount, tailCount) >>> BLOCK_BITS;
        if (blockCount > blocks.length) blocks = Arrays.copyOf(blocks, 2 * blockCount);
        for (int from = 0; from < tailCount; from += BLOCK_SIZE)
            blocks[(packedCount + from) >>> BLOCK_BITS] =
                    new PackedLongs(Arrays.copyOfRange(tail, from, from + BLOCK_SIZE));
        packedCount += tailCount;
        tailCount = 0;
        if (tail.length > BLOCK_SIZE) tail = new long[BLOCK_SIZE];
    }

    public int size() {
        return packedCount + tailCount;
    }

    public long get(int i) {
        return i < packedCount
                ? blocks[i >>> BLOCK_BITS].get(i & (BLOCK_SIZE - 1))
                : tail[Objects.checkIndex(i - packedCount, tailCount)];
    }

    /// Returns a value that was added as an `int`.
    public int getInt(int i) {
        return (int) get(i);
    }
}
