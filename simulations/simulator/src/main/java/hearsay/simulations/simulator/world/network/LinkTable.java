package hearsay.simulations.simulator.world.network;

import org.jspecify.annotations.Nullable;

/// The links of one node, indexed by ID. This is a hash table with linear probing that stores only
/// the links themselves, because a thousand nodes have two million of them.
///
/// @param <L> the link type
final class LinkTable<L extends LinkTable.Identified> {

    interface Identified {

        long id();
    }

    private static final long GOLDEN_RATIO = 0x9E3779B97F4A7C15L;

    private @Nullable Identified[] table = new Identified[16];
    private int shift = Long.SIZE - 4;
    private int size;

    @SuppressWarnings("unchecked") // Only values of type L are added.
    @Nullable L get(long id) {
        for (int index = homeIndex(id); ; index = next(index)) {
            var candidate = table[index];
            if (candidate == null || candidate.id() == id) return (@Nullable L) candidate;
        }
    }

    /// Adds a link whose ID is not in use.
    void add(L link) {
        if (++size > table.length / 2) grow();
        put(link);
    }

    /// @return the removed link, or null if there was none
    @SuppressWarnings("unchecked") // Only values of type L are added.
    @Nullable L remove(long id) {
        int index = homeIndex(id);
        while (true) {
            var candidate = table[index];
            if (candidate == null) return null;
            if (candidate.id() == id) {
                size--;
                close(index);
                return (L) candidate;
            }
            index = next(index);
        }
    }

    /// Shifts later entries back into the gap where possible, because a probe must not hit an empty
    /// slot before reaching them.
    private void close(int removedIndex) {
        int gap = removedIndex;
        table[gap] = null;
        for (int index = next(gap); ; index = next(index)) {
            var link = table[index];
            if (link == null) return;
            if (distance(homeIndex(link.id()), index) >= distance(gap, index)) {
                table[gap] = link;
                table[index] = null;
                gap = index;
            }
        }
    }

    private void put(Identified link) {
        int index = homeIndex(link.id());
        while (table[index] != null) index = next(index);
        table[index] = link;
    }

    private void grow() {
        var oldTable = table;
        table = new Identified[oldTable.length * 2];
        shift--;
        for (var link : oldTable) if (link != null) put(link);
    }

    private int homeIndex(long id) {
        return (int) ((id * GOLDEN_RATIO) >>> shift);
    }

    private int next(int index) {
        return (index + 1) & (table.length - 1);
    }

    private int distance(int from, int to) {
        return (to - from) & (table.length - 1);
    }
}
