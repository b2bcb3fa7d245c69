package hearsay.node.command.sort;

import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The ordering of SORT, numeric or alphabetic.
///
/// Sorting blocks other clients, so large inputs are sorted by a 64-bit key per element and
/// compared only where those keys are equal. See [RadixSort].
final class SortOrder {

    /// An element and its sort key.
    static final class Item {
        final byte[] element;
        double score;
        byte @Nullable [] weight;

        Item(byte[] element) {
            this.element = element;
        }
    }

    /// Minimum number of elements for which radix sort is faster than a comparison sort.
    private static final int RADIX_SORT_THRESHOLD = 1000;

    private final boolean alphabetic;
    private final boolean descending;
    private final Comparator<Item> comparator;

    /// @param alphabetic true to compare weights as text instead of scores
    /// @param comparesPastNul true to compare whole texts, false to stop at the first NUL byte as C
    ///   does
    SortOrder(boolean alphabetic, boolean descending, boolean comparesPastNul) {
        this.alphabetic = alphabetic;
        this.descending = descending;
        var ascending = alphabetic ? alphabeticComparator(comparesPastNul) : numericComparator();
        // Not reversed(): equal elements keep their order.
        comparator =
                descending
                        ? (first, second) -> -Integer.signum(ascending.compare(first, second))
                        : ascending;
    }

    private static Comparator<Item> numericComparator() {
        return (first, second) -> {
            if (first.score > second.score) return 1;
            if (first.score < second.score) return -1;
            return Arrays.compareUnsigned(first.element, second.element);
        };
    }

    private static Comparator<Item> alphabeticComparator(boolean comparesPastNul) {
        return (first, second) -> {
            var left = first.weight;
            var right = second.weight;
            if (left == null || right == null) {
                return Boolean.compare(left != null, right != null);
            }
            if (comparesPastNul) return Arrays.compareUnsigned(left, right);
            return Arrays.compareUnsigned(
                    left, 0, cStringLength(left), right, 0, cStringLength(right));
        };
    }

    /// Returns the length of a text as a C string.
    static int cStringLength(byte[] text) {
        int length = 0;
        while (length < text.length && text[length] != 0) length++;
        return length;
    }

    /// Sorts only the given range of the result.
    ///
    /// @param to the exclusive end of the range
    void sortRange(List<Item> items, int from, int to) {
        PartialSort.sort(items, comparator, from, to);
    }

    /// Returns all items in sorted order.
    List<Item> sorted(List<Item> items) {
        if (items.size() < RADIX_SORT_THRESHOLD) {
            items.sort(comparator);
            return items;
        }
        var keys = new RadixSort(radixKeys(items));
        var sorted = new Item[items.size()];
        int start = 0;
        for (int i = 0; i < sorted.length; i++) {
            sorted[i] = items.get(keys.originalIndex(i));
            boolean isLast = i + 1 == sorted.length;
            if (!isLast && keys.get(i + 1) == keys.get(start)) continue;
            if (i > start) Arrays.sort(sorted, start, i + 1, comparator);
            start = i + 1;
        }
        return Arrays.asList(sorted);
    }

    /// Returns an unsigned radix key for each item, non-decreasing in sort order.
    private long[] radixKeys(List<Item> items) {
        var keys = new long[items.size()];
        int prefixLength = alphabetic ? commonPrefixLength(items) : 0;
        for (int i = 0; i < keys.length; i++) {
            var item = items.get(i);
            long number =
                    alphabetic ? packPrefix(item.weight, prefixLength) : sortableBits(item.score);
            keys[i] = descending ? ~number : number;
        }
        return keys;
    }

    /// Maps a score to an order-preserving unsigned number, the same for 0 and -0.
    private static long sortableBits(double score) {
        long bits = Double.doubleToRawLongBits(score + 0.0);
        return bits < 0 ? ~bits : bits | Long.MIN_VALUE;
    }

    /// Returns the length of the prefix common to all weights. A shared `user:` does not affect
    /// their order.
    private static int commonPrefixLength(List<Item> items) {
        byte[] first = null;
        int prefixLength = 0;
        for (var item : items) {
            var text = item.weight;
            if (text == null) continue;
            if (first == null) {
                first = text;
                prefixLength = cStringLength(text);
            }
            int mismatch =
                    Arrays.mismatch(
                            first, 0, prefixLength, text, 0, Math.min(prefixLength, text.length));
            if (mismatch >= 0) prefixLength = mismatch;
        }
        return prefixLength;
    }

    /// Packs eight bytes of a text into a key, stopping at a NUL byte because not every ordering
    /// compares past it.
    private static long packPrefix(byte @Nullable [] text, int from) {
        if (text == null) return 0;
        long number = 0;
        int to = Math.min(text.length, from + Long.BYTES);
        for (int i = from, shift = 56; i < to && text[i] != 0; i++, shift -= 8) {
            number |= (text[i] & 0xffL) << shift;
        }
        return number;
    }
}
