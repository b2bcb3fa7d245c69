package hearsay.simulations.launcher.reshard;

import hearsay.gossip.model.SlotSet;
import hearsay.simulations.console.Table;
import hearsay.simulations.faults.text.SlotText;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// A planned move of a slot from its owner to another master.
///
/// @param from the owner's ID
/// @param to the target's ID
public record SlotMove(int slot, String from, String to) {

    public SlotMove reversed() {
        return new SlotMove(slot, to, from);
    }

    /// Formats a plan as a table, with one row per source and target.
    public static String formatTable(List<SlotMove> moves, MergedTopology topology) {
        Map<List<String>, SlotSet.Builder> pairs = new LinkedHashMap<>();
        for (SlotMove move : moves)
            pairs.computeIfAbsent(List.of(move.from(), move.to()), _ -> new SlotSet.Builder())
                    .add(move.slot());
        var table = new Table("from", "to", "slots", "which");
        pairs.forEach((pair, slots) -> {
            SlotSet set = slots.build();
            table.addRow(
                    topology.addressOf(pair.get(0)),
                    topology.addressOf(pair.get(1)),
                    Integer.toString(set.size()),
                    SlotText.of(set));
        });
        return table.toString();
    }
}
