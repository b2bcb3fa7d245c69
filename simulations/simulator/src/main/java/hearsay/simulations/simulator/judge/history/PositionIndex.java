package hearsay.simulations.simulator.judge.history;

import java.util.Arrays;

/// Maps the offsets of a file or a replication stream to the positions in a [WriteTree] that their
/// data has reached.
final class PositionIndex {

    private long[] offsets = new long[2];
    private int[] positions = new int[2];
    private int size;

    /// Records the position from an offset on. Offsets must not decrease.
    void add(long offset, int position) {
        if (size > 0 && positions[size - 1] == position) return;
        if (size == offsets.length) {
            offsets = Arrays.copyOf(offsets, 2 * size);
            positions = Arrays.copyOf(positions, 2 * size);
        }
        offsets[size] = offset;
        positions[size++] = position;
    }

    /// Returns the position at an offset; [WriteTree#NONE] before the first record.
    int find(long offset) {
        int count = countUpTo(offset);
        return count == 0 ? WriteTree.NONE : positions[count - 1];
    }

    /// Forgets the records beyond an offset, because a crash has cut the file there.
    void truncate(long offset) {
        size = countUpTo(offset);
    }

    private int countUpTo(long offset) {
        int low = 0;
        for (int high = size; low < high; ) {
            int middle = (low + high) >>> 1;
            if (offsets[middle] <= offset) low = middle + 1;
            else high = middle;
        }
        return low;
    }
}
