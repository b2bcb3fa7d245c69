package hearsay.node.keyspace;

import hearsay.gossip.model.Slot;
import hearsay.gossip.routing.HashSlot;
import hearsay.node.encoding.Heap;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// The keys of each hash slot, as intrusive linked lists of entries.
public final class SlotKeys {

    static final long MEMORY_BYTES =
            Heap.referenceArraySize(Slot.COUNT) + Heap.byteArraySize(4 * Slot.COUNT);

    /// Shared by all empty instances and never written, because a simulation may have thousands of
    /// nodes.
    private static final Entry.@Nullable SlotEntry[] NO_KEYS = new Entry.SlotEntry[Slot.COUNT];

    private static final int[] NO_COUNTS = new int[Slot.COUNT];

    private Entry.@Nullable SlotEntry[] heads = NO_KEYS;
    private int[] counts = NO_COUNTS;

    public int count(int slot) {
        return counts[slot];
    }

    public void forEach(int slot, int maxCount, Consumer<Entry> visitor) {
        int visited = 0;
        for (var e = heads[slot]; e != null && visited < maxCount; visited++) {
            var next = e.nextInSlot;
            visitor.accept(e);
            e = next;
        }
    }

    /// Returns a copy of a slot's first `maxCount` entries.
    public List<Entry> entries(int slot, int maxCount) {
        var entries = new ArrayList<Entry>(Math.min(maxCount, count(slot)));
        forEach(slot, maxCount, entries::add);
        return entries;
    }

    void add(Entry.SlotEntry entry) {
        if (counts == NO_COUNTS) {
            heads = new Entry.SlotEntry[Slot.COUNT];
            counts = new int[Slot.COUNT];
        }
        int slot = HashSlot.of(entry.key(), 0, entry.key().length);
        var head = heads[slot];
        entry.nextInSlot = head;
        if (head != null) head.previousInSlot = entry;
        heads[slot] = entry;
        counts[slot]++;
    }

    void remove(Entry.SlotEntry entry) {
        int slot = HashSlot.of(entry.key(), 0, entry.key().length);
        var previous = entry.previousInSlot;
        var next = entry.nextInSlot;
        if (next != null) next.previousInSlot = previous;
        if (previous != null) {
            previous.nextInSlot = next;
        } else {
            heads[slot] = next;
        }
        entry.nextInSlot = null;
        entry.previousInSlot = null;
        counts[slot]--;
    }

    void clear() {
        heads = NO_KEYS;
        counts = NO_COUNTS;
    }
}
