package hearsay.gossip.view;

import hearsay.gossip.model.SlotSet;
import hearsay.gossip.version.Difference;
import org.jspecify.annotations.Nullable;

/// Applies a master's slot claims to the view and determines the consequences for this node.
///
/// "Last failover wins": a slot goes to the claimant with the greater config epoch, or to any
/// claimant if it is unclaimed. In Redis a slot that this node is importing is left to the
/// operator. A slot that its owner stops claiming stays bound to it but is no longer propagated: a
/// stale answer costs a client one redirect, whereas no answer is an outage.
///
/// Source: Redis Cluster specification, "Hash slots configuration propagation", "How nodes rejoin
/// the cluster", "Replica migration".
public final class SlotClaims {

    private SlotClaims() {}

    /// The result of applying a claim.
    ///
    /// @param rebound slots that moved to the claimant
    /// @param lost the subset that this node owned; if it remains a master, their keys must be
    ///   deleted
    /// @param newMaster the node to replicate from now on, or null for no change
    /// @param subReplica true if `newMaster` is set because this node's master became a replica
    public record ClaimResult(
            SlotSet rebound, SlotSet lost, @Nullable Node newMaster, boolean subReplica) {}

    /// Applies a master's claim to slots.
    ///
    /// @param claimant a master other than this node
    /// @param allowReplicaMigration if false, this node follows the claimant only if it appears to
    ///   be the result of a failover
    public static ClaimResult merge(
            ClusterView view,
            Node claimant,
            long epoch,
            SlotSet claimed,
            boolean allowReplicaMigration) {
        var self = view.self();
        var myMaster = self.isMaster() ? self : self.master();
        var rebound = new SlotSet.Builder();
        var lost = new SlotSet.Builder();
        int takenFromShard = 0;
        var newlyClaimed = claimed.minus(claimant.slots());
        for (int slot = newlyClaimed.next(0); slot >= 0; slot = newlyClaimed.next(slot + 1)) {
            if (!isClaimAccepted(view, slot, claimant, epoch)) continue;
            var owner = view.slots.owner(slot);
            if (owner == self) lost.add(slot);
            if (owner != null && owner == myMaster) takenFromShard++;
            rebound.add(slot);
        }
        var gained = rebound.build();
        view.bind(claimant, gained);
        boolean releasesSlots = view.rules.isReleasedSlotClaimable();
        view.slots.markClaims(claimant, releasesSlots ? claimed : claimed.union(claimant.slots()));

        if (takenFromShard > 0 && myMaster != null && myMaster.slots().isEmpty()) {
            boolean isFailover =
                    view.rules.has(Difference.SHARD_ID_DECIDES_FOLLOWING)
                            ? claimant.shardId().equals(self.shardId())
                            : claimed.size() == takenFromShard;
            if (allowReplicaMigration || isFailover) {
                return new ClaimResult(gained, SlotSet.EMPTY, claimant, false);
            }
            if (view.rules.has(Difference.EMPTY_MASTER_KEEPS_KEYS)
                    && !view.rules.has(Difference.EMPTY_MASTER_DELETES_KEYS))
                return new ClaimResult(gained, SlotSet.EMPTY, null, false);
        }
        if (replacesEmptyMaster(view, claimant, epoch, claimed))
            return new ClaimResult(gained, SlotSet.EMPTY, claimant, false);
        var grandmaster =
                view.rules.has(Difference.SUB_REPLICA_FOLLOWS_ROLE_CHANGE)
                        ? null
                        : grandmaster(self);
        if (grandmaster != null) return new ClaimResult(gained, SlotSet.EMPTY, grandmaster, true);
        return new ClaimResult(gained, lost.build(), null, false);
    }

    /// Returns whether the claimant has won an election in this node's shard, which has no slots.
    private static boolean replacesEmptyMaster(
            ClusterView view, Node claimant, long epoch, SlotSet claimed) {
        var myMaster = view.self().shardMaster();
        return view.rules.has(Difference.EMPTY_SHARDS_FAIL_OVER)
                && claimed.isEmpty()
                && myMaster != claimant
                && myMaster.slots().isEmpty()
                && myMaster.configEpoch() < epoch
                && claimant.shardId().equals(view.self().shardId());
    }

    private static boolean isClaimAccepted(ClusterView view, int slot, Node claimant, long epoch) {
        var slots = view.slots;
        var owner = slots.owner(slot);
        if (view.openSlots.isImporting(slot) && !view.rules.has(Difference.CLAIMS_END_IMPORTS))
            return false;
        return owner == null
                || slots.isUnclaimed(slot)
                || view.grantedSlots.contains(slot)
                || view.rules.outranks(epoch, owner.configEpoch());
    }

    /// Returns the master's master, which exists when this node's master has lost its last slot.
    /// Returns null if that is this node, as can happen after a TAKEOVER.
    public static @Nullable Node grandmaster(Node self) {
        var master = self.master();
        var grandmaster = master == null ? null : master.master();
        return grandmaster == self ? null : grandmaster;
    }

    /// Returns a node that owns one of the slots claimed by `sender` at a newer epoch, or null. If
    /// there is one, the sender needs an UPDATE.
    public static @Nullable Node newerOwner(
            ClusterView view, Node sender, long epoch, SlotSet claimed) {
        for (int slot = claimed.next(0); slot >= 0; slot = claimed.next(slot + 1)) {
            var owner = view.slots.owner(slot);
            if (owner == null || owner == sender || view.slots.isUnclaimed(slot)) continue;
            if (owner.configEpoch() > epoch) return owner;
        }
        return null;
    }
}
