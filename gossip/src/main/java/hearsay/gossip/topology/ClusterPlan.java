package hearsay.gossip.topology;

import hearsay.gossip.model.Slot;
import hearsay.gossip.model.SlotRange;
import hearsay.gossip.model.SlotSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The planned layout of a new cluster: masters first, then their replicas, assigned round-robin.
///
/// The constructor throws [IllegalArgumentException] with a message for the user if the layout is
/// impossible.
///
/// @param cluster whether cluster mode is enabled; without it, replicas follow their master with
///   REPLICAOF
/// @param explicitNodes the nodes of a cluster whose masters differ in their slots or numbers of
///   replicas, on consecutive ports from `firstPort`; empty for a uniform cluster
public record ClusterPlan(
        int masters,
        int replicasPerMaster,
        int firstPort,
        boolean cluster,
        List<PlannedNode> explicitNodes) {

    /// A planned node.
    ///
    /// @param slots the slots that it will serve; empty for a replica, and without cluster mode
    /// @param masterPort the port of the master that it will follow; empty for a master
    /// @param configEpoch unique per node, so that no two nodes claim a slot with the same epoch
    public record PlannedNode(
            int port, SlotSet slots, Optional<Integer> masterPort, long configEpoch) {}

    private static final int MAX_PORT = 65535;

    public ClusterPlan {
        if (masters < 1) throw new IllegalArgumentException("A cluster has at least one master.");
        if (replicasPerMaster < 0)
            throw new IllegalArgumentException("--replicas cannot be negative.");
        if (masters > Slot.COUNT)
            throw new IllegalArgumentException(
                    "There are only " + Slot.COUNT + " slots: too many masters.");

        if (firstPort < 1 || firstPort + masters * (1L + replicasPerMaster) - 1 > MAX_PORT)
            throw new IllegalArgumentException(
                    "Ports run from 1 to " + MAX_PORT + ": choose another --port.");
        explicitNodes = List.copyOf(explicitNodes);
    }

    /// Creates a plan in which all masters have equal shares of the slots and the same number of
    /// replicas.
    public ClusterPlan(int masters, int replicasPerMaster, int firstPort, boolean cluster) {
        this(masters, replicasPerMaster, firstPort, cluster, List.of());
    }

    /// Returns a cluster plan for these nodes, whose ports must be consecutive.
    public static ClusterPlan of(List<PlannedNode> nodes) {
        int masters = (int) nodes.stream().filter(node -> node.masterPort().isEmpty()).count();
        return new ClusterPlan(
                masters, masters == nodes.size() ? 0 : 1, nodes.getFirst().port(), true, nodes);
    }

    public int size() {
        return explicitNodes.isEmpty() ? masters * (1 + replicasPerMaster) : explicitNodes.size();
    }

    public int lastPort() {
        return firstPort + size() - 1;
    }

    /// Returns all nodes, ordered by port.
    public List<PlannedNode> nodes() {
        if (!explicitNodes.isEmpty()) return explicitNodes;
        List<SlotRange> ranges = splitSlots(masters);
        List<PlannedNode> nodes = new ArrayList<>();
        for (int i = 0; i < size(); i++) {
            boolean master = i < masters;
            nodes.add(
                    new PlannedNode(
                            firstPort + i,
                            master && cluster ? toSlotSet(ranges.get(i)) : SlotSet.EMPTY,
                            master ? Optional.empty() : Optional.of(firstPort + i % masters),
                            i + 1L));
        }
        return List.copyOf(nodes);
    }

    private static SlotSet toSlotSet(SlotRange range) {
        return SlotSet.range(range.first(), range.last());
    }

    /// Splits the slots into one range per master, rounding as `redis-cli --cluster create` does.
    /// With thousands of masters that rounding would leave the last ones without slots, so each
    /// gets at least one.
    public static List<SlotRange> splitSlots(int masters) {
        List<SlotRange> ranges = new ArrayList<>();
        float slotsPerMaster = (float) Slot.COUNT / masters;
        float cursor = 0;
        int first = 0;
        for (int i = 0; i < masters; i++) {
            int last = i == masters - 1 ? Slot.COUNT - 1 : Math.round(cursor + slotsPerMaster - 1);
            last = Math.max(first, Math.min(last, Slot.COUNT - masters + i));
            ranges.add(new SlotRange(first, last));
            first = last + 1;
            cursor += slotsPerMaster;
        }
        return ranges;
    }
}
