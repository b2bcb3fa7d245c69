package hearsay.simulations.launcher.reshard;

import hearsay.simulations.launcher.reshard.RepairStep.Announce;
import hearsay.simulations.launcher.reshard.RepairStep.BumpEpoch;
import hearsay.simulations.launcher.reshard.RepairStep.Claim;
import hearsay.simulations.launcher.reshard.RepairStep.Close;
import hearsay.simulations.launcher.reshard.RepairStep.Finish;
import hearsay.simulations.launcher.reshard.RepairStep.MoveKeys;
import hearsay.simulations.launcher.reshard.RepairStep.Release;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/// Plans the repair of a slot that is open, is claimed by several masters or by none, or has keys
/// on the wrong node. No step deletes a key.
///
/// - *Claimed by a master that is migrating it*: the migration is completed in its original
///   direction. Any other master with keys of the slot then hands them to the target. If the target
///   is no longer a master, but exactly one other node holds keys of the slot, that node is its
///   successor: a promoted replica knows nothing of the import, but has the keys.
/// - *Claimed by a master that is not migrating it*, for example after a failover of the source:
///   the slot stays, and keys elsewhere are moved back. (Going forward would do as well, but the
///   owner may since have served writes without an ASK redirect.) The owner is announced first. A
///   node that imports a slot ignores gossip about it, so it may still attribute the slot to the
///   dead master, consider the cluster down, and refuse to migrate anything.
/// - *Claimed by several*: the master with the most keys keeps it, with ties going to the highest
///   epoch. The others give it up and hand over their keys.
/// - *Claimed by none*: it goes to the master with the most keys, else to one that imports it, else
///   to the one with the fewest slots.
///
/// These are the cases of `redis-cli --cluster fix`, without those that it reports as unhandled.
public final class RepairPlanner {

    private RepairPlanner() {}

    /// @param topology shows which masters are reachable
    /// @param smallestMaster the master that gets unassigned slots without keys
    public static List<RepairStep> of(
            SlotState slotState, MergedTopology topology, String smallestMaster) {
        return switch (slotState.claimants().size()) {
            case 0 -> planUnowned(slotState, smallestMaster);
            case 1 -> planOwned(slotState, slotState.claimants().getFirst(), topology);
            default -> planContested(slotState);
        };
    }

    private static List<RepairStep> planUnowned(SlotState slotState, String smallestMaster) {
        String owner =
                nodeWithMostKeys(slotState, slotState.keys().keySet())
                        .or(() -> slotState.importing().keySet().stream().findFirst())
                        .orElse(smallestMaster);
        List<RepairStep> steps = new ArrayList<>();
        if (slotState.isOpenOn(owner)) steps.add(new Close(slotState.slot(), owner));
        steps.add(new Claim(slotState.slot(), owner));
        steps.add(new Announce(slotState.slot(), owner));
        collectStrayKeys(slotState, owner, steps);
        return steps;
    }

    private static List<RepairStep> planContested(SlotState slotState) {
        String owner =
                nodeWithMostKeys(slotState, slotState.claimants())
                        .orElseGet(() -> slotState.claimants().getFirst());
        List<RepairStep> steps = new ArrayList<>();
        if (slotState.isOpenOn(owner)) steps.add(new Close(slotState.slot(), owner));
        steps.add(new BumpEpoch(slotState.slot(), owner));
        for (String other : slotState.claimants())
            if (!other.equals(owner)) steps.add(new Release(slotState.slot(), other, owner));
        steps.add(new Announce(slotState.slot(), owner));
        collectStrayKeys(slotState, owner, steps);
        for (String other : slotState.claimants())
            if (!other.equals(owner) && !slotState.isOpenOn(other))
                steps.add(new Close(slotState.slot(), other));
        return steps;
    }

    private static List<RepairStep> planOwned(
            SlotState slotState, String owner, MergedTopology topology) {
        List<RepairStep> steps = new ArrayList<>();
        String target = slotState.migrating().get(owner);
        Optional<String> destination =
                target == null ? Optional.empty() : destination(slotState, owner, target, topology);
        if (destination.isPresent()) {
            steps.add(new Finish(slotState.slot(), owner, destination.get()));
            collectStrayKeys(slotState, owner, destination.get(), steps);
            steps.add(new Announce(slotState.slot(), destination.get()));
        } else {
            if (slotState.isOpenOn(owner)) steps.add(new Close(slotState.slot(), owner));
            steps.add(new Announce(slotState.slot(), owner));
            collectStrayKeys(slotState, owner, owner, steps);
        }
        return steps;
    }

    /// Returns the destination of a slot that its owner is migrating; empty if the slot should
    /// stay.
    private static Optional<String> destination(
            SlotState slotState, String owner, String target, MergedTopology topology) {
        boolean targetIsMaster = topology.masters().stream().anyMatch(m -> m.id().equals(target));
        if (targetIsMaster) return target.equals(owner) ? Optional.empty() : Optional.of(target);
        List<String> holders =
                slotState.keys().keySet().stream().filter(id -> !id.equals(owner)).toList();
        return holders.size() == 1 ? Optional.of(holders.getFirst()) : Optional.empty();
    }

    private static void collectStrayKeys(
            SlotState slotState, String owner, List<RepairStep> steps) {
        collectStrayKeys(slotState, owner, owner, steps);
    }

    /// Adds steps that move stray keys to the final owner, `finalOwner`, and close the slot on the
    /// other nodes.
    ///
    /// @param handled a node whose keys and open state are already handled
    private static void collectStrayKeys(
            SlotState slotState, String handled, String finalOwner, List<RepairStep> steps) {
        SortedSet<String> others = new TreeSet<>(slotState.keys().keySet());
        others.addAll(slotState.migrating().keySet());
        others.addAll(slotState.importing().keySet());
        others.remove(handled);
        others.remove(finalOwner);
        for (String other : others) {
            if (slotState.keyCountOn(other) > 0)
                steps.add(new MoveKeys(slotState.slot(), other, finalOwner));
            if (slotState.isOpenOn(other)) steps.add(new Close(slotState.slot(), other));
        }
    }

    private static Optional<String> nodeWithMostKeys(
            SlotState slotState, java.util.Collection<String> candidates) {
        // Ties go to the first candidate: claimants are sorted by descending epoch.
        return candidates.stream()
                .filter(id -> slotState.keyCountOn(id) > 0)
                .reduce((best, id) ->
                        slotState.keyCountOn(id) > slotState.keyCountOn(best) ? id : best);
    }

    /// Returns the master IDs by ascending slot count, the order in which they receive slots.
    public static List<String> mastersBySlotCount(MergedTopology topology) {
        return topology.masters().stream()
                .sorted(
                        Comparator.comparingInt((ClusterNodesLine master) -> master.slots().size())
                                .thenComparing(ClusterNodesLine::id))
                .map(ClusterNodesLine::id)
                .toList();
    }
}
