package hearsay.simulations.network;

import java.util.Arrays;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Links of one node that are open and by which nothing was said yet. In the first second of a
/// world of two thousand nodes there are four million, and in its first minute most are never used:
/// so that they have no sockets before they are.
final class UnusedLinks {

    /// Links with greater numbers are made as usual: they are not those of the start.
    private static final int MOST = 1 << 16;

    /// By number, the machine at the other end.
    private @Nullable Place[] ends = new @Nullable Place[16];

    /// By the number of the machine at the other end; 0 for none.
    private int[] numbers = new int[16];

    static boolean takes(long id) {
        return id > 0 && id < MOST;
    }

    void add(long id, Place there) {
        int number = (int) id;
        int place = there.number();
        if (number >= ends.length) ends = Arrays.copyOf(ends, 2 * number);
        if (place >= numbers.length) numbers = Arrays.copyOf(numbers, 2 * place);
        ends[number] = there;
        numbers[place] = number;
    }

    /// Removes a link; null if it is not here.
    @Nullable Place take(long id) {
        if (id <= 0 || id >= ends.length) return null;
        var there = ends[(int) id];
        if (there == null) return null;
        ends[(int) id] = null;
        if (numbers[there.number()] == id) numbers[there.number()] = 0;
        return there;
    }

    /// The number of the link to that machine, 0 for none.
    long to(Place there) {
        return there.number() < numbers.length ? numbers[there.number()] : 0;
    }

    /// The numbers of those that lead to such a machine.
    long[] all(Predicate<Place> which) {
        var found = new long[ends.length];
        int count = 0;
        for (int id = 1; id < ends.length; id++) {
            var there = ends[id];
            if (there != null && which.test(there)) found[count++] = id;
        }
        return Arrays.copyOf(found, count);
    }
}
