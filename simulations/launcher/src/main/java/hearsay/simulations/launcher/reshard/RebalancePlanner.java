package hearsay.simulations.launcher.reshard;

import hearsay.gossip.model.Slot;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Plans the fewest slot moves that give every master its share.
///
/// A master of weight 2 gets twice as many slots as one of weight 1, and a master of weight 0 gives
/// up all of its slots. A master without slots takes part only on request, since it may be new and
/// not meant to serve yet.
public final class RebalancePlanner {

    private RebalancePlanner() {}

    /// @param weights by node ID; the default is 1
    /// @param useEmpty true to give slots to masters that have none
    /// @param thresholdPercent nothing moves if all masters are this close to their share, as in
    ///   redis-cli, where it is 2
    /// @return empty if nothing needs to move
    public static List<SlotMove> of(
            MergedTopology topology,
            Map<String, Double> weights,
            boolean useEmpty,
            double thresholdPercent) {
        ReshardPreconditions.check(topology);
        List<ClusterNodesLine> masters =
                topology.masters().stream().filter(m -> useEmpty || !m.slots().isEmpty()).toList();
        checkWeights(topology, weights, masters);
        int total = masters.stream().mapToInt(master -> master.slots().size()).sum();
        Map<String, Integer> shares = computeShares(masters, weights, total);
        if (isWithinThreshold(masters, shares, thresholdPercent)) return List.of();
        return planMoves(masters, shares);
    }

    /// Distributes all slots of one master over the other masters that have slots. The smallest are
    /// filled first, so that the result is as even as possible without moving other slots.
    public static List<SlotMove> planDrain(MergedTopology topology, ClusterNodesLine node) {
        ReshardPreconditions.check(topology);
        ReshardPreconditions.checkMaster(topology, node);
        Map<String, Integer> sizes = new LinkedHashMap<>();
        for (ClusterNodesLine master : topology.masters())
            if (!master.id().equals(node.id()) && !master.slots().isEmpty())
                sizes.put(master.id(), master.slots().size());
        if (sizes.isEmpty()) throw new InvalidPlanException("No other master serves slots.");
        Map<String, Integer> gains = new LinkedHashMap<>();
        for (int i = 0; i < node.slots().size(); i++) {
            String smallest = "";
            for (var size : sizes.entrySet())
                if (smallest.isEmpty() || size.getValue() < sizes.getOrDefault(smallest, 0))
                    smallest = size.getKey();
            sizes.merge(smallest, 1, Integer::sum);
            gains.merge(smallest, 1, Integer::sum);
        }
        List<SlotMove> moves = new ArrayList<>();
        int slot = -1;
        for (var share : gains.entrySet())
            for (int i = 0; i < share.getValue(); i++) {
                slot = node.slots().next(slot + 1);
                moves.add(new SlotMove(slot, node.id(), share.getKey()));
            }
        return moves;
    }

    private static void checkWeights(
            MergedTopology topology, Map<String, Double> weights, List<ClusterNodesLine> masters) {
        weights.forEach((id, weight) -> {
            ClusterNodesLine node =
                    topology.byId(id)
                            .orElseThrow(() -> new InvalidPlanException("There is no node " + id));
            ReshardPreconditions.checkMaster(topology, node);
            if (weight < 0 || !Double.isFinite(weight))
                throw new InvalidPlanException(
                        "A weight must be 0 or more, but was " + weight + ".");
            if (!masters.contains(node) && weight > 0)
                throw new InvalidPlanException(
                        "%s has no slots: it gets some only with --use-empty-masters."
                                .formatted(node.address()));
        });
        if (masters.stream().allMatch(m -> weights.getOrDefault(m.id(), 1.0) == 0))
            throw new InvalidPlanException(
                    "All masters have weight 0, but one must serve the slots.");
    }

    /// Computes shares that add up to the total by the largest remainder method.
    private static Map<String, Integer> computeShares(
            List<ClusterNodesLine> masters, Map<String, Double> weights, int total) {
        double sum = 0;
        for (ClusterNodesLine master : masters) sum += weights.getOrDefault(master.id(), 1.0);
        Map<String, Integer> shares = new LinkedHashMap<>();
        Map<String, Double> remainders = new LinkedHashMap<>();
        int remaining = total;
        for (ClusterNodesLine master : masters) {
            double exact = total * weights.getOrDefault(master.id(), 1.0) / sum;
            int whole = (int) Math.floor(exact);
            shares.put(master.id(), whole);
            remainders.put(master.id(), exact - whole);
            remaining -= whole;
        }
        List<String> byRemainder = new ArrayList<>(shares.keySet());
        byRemainder.sort(Comparator.comparingDouble(id -> -remainders.getOrDefault(id, 0.0)));
        for (int i = 0; i < remaining; i++) shares.merge(byRemainder.get(i), 1, Integer::sum);
        return shares;
    }

    private static boolean isWithinThreshold(
            List<ClusterNodesLine> masters, Map<String, Integer> shares, double thresholdPercent) {
        for (ClusterNodesLine master : masters) {
            int targetCount = shares.getOrDefault(master.id(), 0);
            int deviation = Math.abs(master.slots().size() - targetCount);
            if (targetCount == 0
                    ? deviation > 0
                    : deviation * 100.0 / targetCount > thresholdPercent) return false;
        }
        return true;
    }

    private static List<SlotMove> planMoves(
            List<ClusterNodesLine> masters, Map<String, Integer> shares) {
        Deque<SlotMove> surplusSlots = new ArrayDeque<>();
        for (ClusterNodesLine master : masters) {
            int surplus = master.slots().size() - shares.getOrDefault(master.id(), 0);
            int slot = -1;
            for (int i = 0; i < surplus; i++) {
                slot = master.slots().next(slot + 1);
                assert Slot.isValid(slot);
                surplusSlots.add(new SlotMove(slot, master.id(), ""));
            }
        }
        List<SlotMove> moves = new ArrayList<>();
        for (ClusterNodesLine master : masters) {
            int missing = shares.getOrDefault(master.id(), 0) - master.slots().size();
            for (int i = 0; i < missing; i++) {
                SlotMove surplusSlot = surplusSlots.removeFirst();
                moves.add(new SlotMove(surplusSlot.slot(), surplusSlot.from(), master.id()));
            }
        }
        return moves;
    }
}
