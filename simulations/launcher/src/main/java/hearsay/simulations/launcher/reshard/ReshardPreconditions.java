package hearsay.simulations.launcher.reshard;

import hearsay.gossip.model.SlotRange;
import hearsay.gossip.model.SlotSet;
import hearsay.simulations.console.ProgramName;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/// Checks that must pass before slots are moved. An open slot may belong to another operator's
/// running reshard or to an interrupted one; only `fix` handles those.
public final class ReshardPreconditions {

    private ReshardPreconditions() {}

    static void check(MergedTopology topology) {
        for (ClusterNodesLine unresponsive : topology.unresponsiveMasters())
            throw new InvalidPlanException(
                    "The master %s serves %s slots and does not answer."
                            .formatted(unresponsive.address(), unresponsive.slots().size()));
        SlotSet open = topology.openSlots();
        if (!open.isEmpty())
            throw new InvalidPlanException(
                    "%s: another reshard is running, or one was interrupted. %s cluster fix repairs the latter. To end a held migration, use reshard --finish or --roll-back."
                            .formatted(
                                    describeSlots(open, "is half moved", "are half moved"),
                                    ProgramName.NAME));
        if (!topology.contestedSlots().isEmpty())
            throw new InvalidPlanException(
                    describeSlots(topology.contestedSlots(), "is claimed", "are claimed")
                            + " by more than one master. "
                            + ProgramName.NAME
                            + " cluster fix repairs that.");
        for (Map.Entry<String, SlotSet> staleView : topology.staleViews().entrySet())
            throw new InvalidPlanException(
                    "%s does not know yet which master owns %s. Wait a moment; if that does not help, %s cluster fix repairs it."
                            .formatted(
                                    topology.addressOf(staleView.getKey()),
                                    formatRanges(staleView.getValue()),
                                    ProgramName.NAME));
    }

    /// @throws InvalidPlanException if the node is a replica or does not answer
    static void checkMaster(MergedTopology topology, ClusterNodesLine node) {
        if (!node.isMaster())
            throw new InvalidPlanException(
                    "%s is a replica of %s: only masters serve slots."
                            .formatted(node.address(), topology.addressOf(node.masterId())));
        if (!topology.isResponsive(node))
            throw new InvalidPlanException(node.address() + " does not answer.");
    }

    public static String describeSlots(SlotSet set, String singular, String plural) {
        return set.size() == 1
                ? "Slot " + formatRanges(set) + " " + singular
                : "Slots " + formatRanges(set) + " " + plural;
    }

    static String formatRanges(SlotSet set) {
        List<SlotRange> ranges = set.ranges();
        String shown =
                ranges.stream().limit(20).map(SlotRange::toString).collect(Collectors.joining(" "));
        return ranges.size() > 20 ? shown + " ..." : shown;
    }
}
