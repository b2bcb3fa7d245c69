package hearsay.simulations.simulator.judge.invariant;

import java.util.Arrays;

/// The set of dead-end configurations in a linearizability search. A configuration is the set of
/// linearized operations plus the resulting value. Only its 128-bit hash is stored.
///
/// A full set forgets its entries. The search then repeats some work, but keeps its result.
final class DeadEndSet {

    private static final int INITIAL_CAPACITY = 1 << 10;

    private final long maxSize;
    private long[] words = new long[2 * INITIAL_CAPACITY];
    private int size;

    DeadEndSet(long maxSize) {
        this.maxSize = Math.max(maxSize, INITIAL_CAPACITY);
    }

    void clear() {
        if (size == 0) return;
        words = new long[2 * INITIAL_CAPACITY];
        size = 0;
    }

    boolean contains(long high, long low) {
        return size > 0 && words[indexOf(words, high, nonZero(low)) + 1] != 0;
    }

    void add(long high, long low) {
        if (size == maxSize) {
            Arrays.fill(words, 0);
            size = 0;
        }
        int index = indexOf(words, high, nonZero(low));
        if (words[index + 1] != 0) return;
        words[index] = high;
        words[index + 1] = nonZero(low);
        if (++size * 4 > words.length) grow(); // at half capacity
    }

    /// Maps 0 to 1, because a low word of 0 marks an empty entry.
    private static long nonZero(long low) {
        return low == 0 ? 1 : low;
    }

    /// Returns the index of the entry, or of the free position for it. Always even.
    private static int indexOf(long[] words, long high, long low) {
        int mask = words.length - 2;
        int index = (int) (low >>> 17) & mask;
        while (words[index + 1] != 0 && (words[index] != high || words[index + 1] != low)) {
            index = (index + 2) & mask;
        }
        return index;
    }

    private void grow() {
        var resized = new long[words.length * 2];
        for (int i = 0; i < words.length; i += 2) {
            if (words[i + 1] == 0) continue;
            int index = indexOf(resized, words[i], words[i + 1]);
            resized[index] = words[i];
            resized[index + 1] = words[i + 1];
        }
        words = resized;
    }
}
