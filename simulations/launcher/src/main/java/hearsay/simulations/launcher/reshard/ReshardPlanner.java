package hearsay.simulations.launcher.reshard;

import hearsay.gossip.model.SlotSet;
import hearsay.simulations.console.ProgramName;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Selects the slots that a reshard moves.
public final class ReshardPlanner {

    private ReshardPlanner() {}

    /// Selects a number of slots, from each source in proportion to its slot count. Like redis-cli,
    /// takes the lowest slots of each. The remainder comes from the sources with the largest
    /// fractional share.
    ///
    /// @param from the source masters; empty for all except the target
    public static List<SlotMove> byCount(
            MergedTopology topology, List<ClusterNodesLine> from, ClusterNodesLine to, int count) {
        ReshardPreconditions.check(topology);
        ReshardPreconditions.checkMaster(topology, to);
        List<ClusterNodesLine> sources = new ArrayList<>(from);
        if (from.isEmpty()) {
            sources.addAll(topology.masters());
            sources.remove(to);
            sources.removeIf(master -> master.slots().isEmpty());
        }
        for (ClusterNodesLine source : sources) checkSource(topology, source, to);
        int available = sources.stream().mapToInt(source -> source.slots().size()).sum();
        if (count < 1)
            throw new InvalidPlanException(
                    "The number of slots must be at least 1, but was " + count + ".");
        if (count > available)
            throw new InvalidPlanException(
                    "%s slots are too many: %s %s."
                            .formatted(
                                    count,
                                    sources.size() == 1
                                            ? sources.getFirst().address() + " has only"
                                            : "together the sources have only",
                                    available));
        return selectSlots(sources, to, count, available);
    }

    /// Moves exactly these slots from their current owners.
    ///
    /// @param from if not empty, the only owners allowed
    public static List<SlotMove> bySlots(
            MergedTopology topology,
            List<ClusterNodesLine> from,
            ClusterNodesLine to,
            SlotSet slots) {
        ReshardPreconditions.check(topology);
        ReshardPreconditions.checkMaster(topology, to);
        SlotSet unowned = slots.intersection(topology.unownedSlots());
        if (!unowned.isEmpty())
            throw new InvalidPlanException(
                    ReshardPreconditions.describeSlots(unowned, "is served", "are served")
                            + " by no master. "
                            + ProgramName.NAME
                            + " cluster fix assigns such slots"
                            + " to a master.");
        List<SlotMove> moves = new ArrayList<>();
        for (int slot = slots.next(0); slot >= 0; slot = slots.next(slot + 1)) {
            ClusterNodesLine owner = topology.owner(slot).orElseThrow();
            if (!from.isEmpty() && from.stream().noneMatch(s -> s.id().equals(owner.id())))
                throw new InvalidPlanException(
                        "Slot %s is served by %s, which is not among the sources."
                                .formatted(slot, owner.address()));
            if (owner.id().equals(to.id()))
                throw new InvalidPlanException(
                        "%s serves slot %s already.".formatted(to.address(), slot));
            moves.add(new SlotMove(slot, owner.id(), to.id()));
        }
        if (moves.isEmpty()) throw new InvalidPlanException("No slot was given.");
        return moves;
    }

    private static void checkSource(
            MergedTopology topology, ClusterNodesLine source, ClusterNodesLine to) {
        ReshardPreconditions.checkMaster(topology, source);
        if (source.id().equals(to.id()))
            throw new InvalidPlanException(
                    "%s cannot be both source and target.".formatted(to.address()));
    }

    private static List<SlotMove> selectSlots(
            List<ClusterNodesLine> sources, ClusterNodesLine to, int count, int available) {
        Map<String, Integer> shares = new LinkedHashMap<>();
        int remaining = count;
        for (ClusterNodesLine source : sources) {
            int share = (int) ((long) count * source.slots().size() / available);
            shares.put(source.id(), share);
            remaining -= share;
        }
        // Distribute the rest by the largest remainder method.
        List<ClusterNodesLine> byRemainder = new ArrayList<>(sources);
        byRemainder.sort(
                Comparator.comparingLong((ClusterNodesLine s) ->
                                -((long) count * s.slots().size() % available))
                        .thenComparingInt(s -> -s.slots().size())
                        .thenComparing(ClusterNodesLine::id));
        for (ClusterNodesLine source : byRemainder.subList(0, remaining))
            shares.merge(source.id(), 1, Integer::sum);
        List<SlotMove> moves = new ArrayList<>();
        for (ClusterNodesLine source : byRemainder) {
            int slot = -1;
            for (int i = 0; i < shares.getOrDefault(source.id(), 0); i++) {
                slot = source.slots().next(slot + 1);
                moves.add(new SlotMove(slot, source.id(), to.id()));
            }
        }
        return moves;
    }
}
