package hearsay.gossip.migration;

import hearsay.gossip.model.SlotRange;
import hearsay.gossip.model.SlotSet;
import java.util.List;
import java.util.stream.Collectors;

/// The identity of a migration, which both sides and the target's replicas share.
///
/// @param name 40 random characters
/// @param ranges the slots, in the order in which the operator gave them
public record MigrationSpec(String name, List<SlotRange> ranges) {

    public MigrationSpec {
        ranges = List.copyOf(ranges);
    }

    public SlotSet slots() {
        var slots = new SlotSet.Builder();
        for (var range : ranges)
            for (int slot = range.first(); slot <= range.last(); slot++) slots.add(slot);
        return slots.build();
    }

    /// Returns the ranges as in `0-99 200-200`.
    public String rangesText() {
        return ranges.stream()
                .map(range -> range.first() + "-" + range.last())
                .collect(Collectors.joining(" "));
    }
}
