package hearsay.simulations.simulator.judge.column;

import java.util.Objects;

/// An immutable array of numbers. Each is stored as its distance from the smallest one, in as few
/// bits as the largest distance needs. This is known as frame-of-reference encoding.
public final class PackedLongs {

    private static final long[] NO_WORDS = {};

    private final long base;
    private final int size;
    private final int width;
    private final long[] words;

    public PackedLongs(long[] values) {
        size = values.length;
        long min = Long.MAX_VALUE;
        long max = Long.MIN_VALUE;
        for (long value : values) {
            min = Math.min(min, value);
            max = Math.max(max, value);
        }
        base = min;
        // A distance is unsigned, so it cannot overflow.
        width = Long.SIZE - Long.numberOfLeadingZeros(max - min);
        words = width == 0 ? NO_WORDS : pack(values);
    }

    private long[] pack(long[] values) {
        var packed = new long[(int) Math.ceilDiv((long) size * width, Long.SIZE)];
        for (int i = 0; i < size; i++) {
            long bit = (long) i * width;
            int word = (int) (bit >>> 6);
            int shift = (int) (bit & 63);
            long distance = values[i] - base;
            packed[word] |= distance << shift;
            if (shift + width > Long.SIZE) packed[word + 1] = distance >>> (Long.SIZE - shift);
        }
        return packed;
    }

    public int size() {
        return size;
    }

    public long get(int i) {
        Objects.checkIndex(i, size);
        if (width == 0) return base;
        long bit = (long) i * width;
        int word = (int) (bit >>> 6);
        int shift = (int) (bit & 63);
        long distance = words[word] >>> shift;
        if (shift + width > Long.SIZE) distance |= words[word + 1] << (Long.SIZE - shift);
        return base + (distance & (-1L >>> (Long.SIZE - width)));
    }

    public long[] toArray() {
        var values = new long[size];
        for (int i = 0; i < size; i++) values[i] = get(i);
        return values;
    }
}
