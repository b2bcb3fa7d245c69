package hearsay.simulations.launcher.reshard;

import hearsay.simulations.console.ProgramName;
import java.util.List;
import java.util.Map;

/// Finds the migrations that are held halfway.
public final class HeldMigration {
    private HeldMigration() {}

    /// Returns the move of each open slot.
    ///
    /// @throws InvalidPlanException if there is none, or if a slot is not open on just its owner
    ///   and one target
    public static List<SlotMove> find(MergedTopology topology) {
        for (var master : topology.unresponsiveMasters())
            ReshardPreconditions.checkMaster(topology, master);
        var moves =
                SlotState.needingRepair(topology, Map.of()).stream()
                        .filter(SlotState::isOpen)
                        .map(HeldMigration::moveOf)
                        .toList();
        if (moves.isEmpty())
            throw new InvalidPlanException(
                    "No slot is half moved. reshard --hold leaves slots so.");
        return moves;
    }

    private static SlotMove moveOf(SlotState state) {
        if (state.claimants().size() == 1 && state.importing().size() == 1) {
            String from = state.claimants().getFirst();
            String to = state.importing().firstKey();
            if (state.migrating().equals(Map.of(from, to))
                    && from.equals(state.importing().get(to)))
                return new SlotMove(state.slot(), from, to);
        }
        throw new InvalidPlanException(
                "The nodes disagree about the migration of slot %s, as they do after a failover. %s cluster fix repairs that."
                        .formatted(state.slot(), ProgramName.NAME));
    }
}
