package hearsay.node.keyspace;

import hearsay.gossip.migration.MigrationSpec;
import hearsay.gossip.model.SlotSet;
import hearsay.gossip.routing.HashSlot;
import java.util.ArrayList;
import java.util.List;

/// The slots that an atomic migration is filling and that this shard does not own yet. Their keys
/// are hidden from commands that enumerate keys, and neither expire nor are evicted, because the
/// source still decides about them.
///
/// The imports are part of the dataset: a snapshot records them, so that whoever loads it knows
/// which keys are incomplete.
public final class ImportingSlots {

    private final List<MigrationSpec> imports = new ArrayList<>();
    private SlotSet slots = SlotSet.EMPTY;

    public List<MigrationSpec> imports() {
        return List.copyOf(imports);
    }

    public SlotSet slots() {
        return slots;
    }

    public boolean isEmpty() {
        return slots.isEmpty();
    }

    public boolean containsKey(byte[] key) {
        return !slots.isEmpty() && slots.contains(HashSlot.of(key, 0, key.length));
    }

    public void add(MigrationSpec spec) {
        imports.add(spec);
        slots = slots.union(spec.slots());
    }

    public void remove(MigrationSpec spec) {
        imports.remove(spec);
        slots = SlotSet.EMPTY;
        for (var remaining : imports) slots = slots.union(remaining.slots());
    }
}
