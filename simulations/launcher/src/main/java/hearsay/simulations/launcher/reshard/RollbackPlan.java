package hearsay.simulations.launcher.reshard;

import hearsay.gossip.model.SlotSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// The remaining steps of a rollback, in the order of the components.
///
/// A slot that was held between A and B passes through these states, and an interruption can leave
/// each slot in any of them:
///
/// ```
/// owner  open on   remaining steps
/// A      A and B   forward, back
/// B      A         close, back
/// B      neither   back
/// B      A         back            A is importing now
/// B      A and B   back
/// A      B         close
/// A      neither   none
/// ```
///
/// @param unclosed moves whose target owns the slot, while the source still has it open
/// @param forward the held moves that must be finished before they can be reversed
/// @param back the moves that return slots to their first owners
public record RollbackPlan(List<SlotMove> unclosed, List<SlotMove> forward, List<SlotMove> back) {

    /// @param held the moves that were open when the rollback first started
    /// @throws InvalidPlanException if something other than the rollback has changed the cluster
    public static RollbackPlan of(List<SlotMove> held, MergedTopology topology) {
        for (var master : topology.unresponsiveMasters())
            ReshardPreconditions.checkMaster(topology, master);
        requireNoOtherOpenSlots(held, topology);
        List<SlotMove> unclosed = new ArrayList<>();
        List<SlotMove> forward = new ArrayList<>();
        List<SlotMove> back = new ArrayList<>();
        for (SlotMove move : held) {
            var state = SlotState.of(move.slot(), topology, Map.of());
            if (!involvesOnly(move, state) || !isMaster(move.from(), topology))
                throw new InvalidPlanException(
                        "Slot %s is no longer between the masters %s and %s alone, as after a failover."
                                .formatted(
                                        move.slot(),
                                        topology.addressOf(move.from()),
                                        topology.addressOf(move.to())));
            if (state.claimants().contains(move.to())) {
                if (state.migrating().containsKey(move.from())) unclosed.add(move);
                back.add(move.reversed());
            } else if (state.isOpenOn(move.from()) || state.importing().containsKey(move.to())) {
                forward.add(move);
                back.add(move.reversed());
            } else if (state.isOpen()) {
                unclosed.add(move.reversed());
            }
        }
        requireSourcesKeepASlot(forward, topology);
        return new RollbackPlan(List.copyOf(unclosed), List.copyOf(forward), List.copyOf(back));
    }

    private static void requireNoOtherOpenSlots(List<SlotMove> held, MergedTopology topology) {
        var slots = new SlotSet.Builder();
        held.forEach(move -> slots.add(move.slot()));
        SlotSet others = topology.openSlots().minus(slots.build());
        if (!others.isEmpty())
            throw new InvalidPlanException(
                    ReshardPreconditions.describeSlots(others, "was", "were")
                            + " opened by another migration.");
    }

    private static boolean involvesOnly(SlotMove move, SlotState state) {
        var directions = Map.of(move.from(), move.to(), move.to(), move.from());
        return state.claimants().size() == 1
                && directions.containsKey(state.claimants().getFirst())
                && directions.entrySet().containsAll(state.migrating().entrySet())
                && directions.entrySet().containsAll(state.importing().entrySet());
    }

    private static boolean isMaster(String id, MergedTopology topology) {
        return topology.masters().stream().anyMatch(master -> master.id().equals(id));
    }

    private static void requireSourcesKeepASlot(List<SlotMove> moves, MergedTopology topology) {
        for (var master : topology.masters()) {
            long count = moves.stream().filter(move -> move.from().equals(master.id())).count();
            if (count > 0 && count == master.slots().size())
                throw new InvalidPlanException(
                        "All slots of %s are open, and it would become a replica during a rollback. Use reshard --finish."
                                .formatted(master.address()));
        }
    }
}
