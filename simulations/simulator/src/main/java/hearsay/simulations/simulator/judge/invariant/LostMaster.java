package hearsay.simulations.simulator.judge.invariant;

import hearsay.gossip.model.NodeFlags;
import hearsay.gossip.model.NodeId;
import hearsay.simulations.observer.status.InspectedNode;
import java.util.List;

/// Decides whether a replica should have replaced a master that has left the cluster for good.
///
/// Source: Redis Cluster specification, "Replica election and promotion".
final class LostMaster {

    private LostMaster() {}

    /// Returns whether the master had slots that nobody serves, and a majority can vote. The answer
    /// is false if data can be too old, because a fault may have delayed the election beyond that.
    ///
    /// @param replica a member whose master is none of the members
    static boolean mustBeReplacedBy(
            InspectedNode replica, List<InspectedNode> members, InvariantContext context) {
        NodeId master = replica.master();
        if (master == null || context.maxDataAgeNanos() != Long.MAX_VALUE) return false;
        // A master that was forgotten, or reset with SOFT, keeps its ID and answers its replica.
        if (context.nodes().stream().anyMatch(node -> node.isRunning() && node.id().equals(master)))
            return false;
        boolean abstains =
                replica.viewOf(replica.id())
                        .filter(own -> (own.flags() & NodeFlags.NOFAILOVER) != 0)
                        .isPresent();
        var slots = replica.slotOwners().get(master);
        if (abstains || slots == null) return false;
        int voterCount = 0;
        int clusterSize = 0;
        for (InspectedNode member : members) {
            var owners = member.slotOwners();
            clusterSize = Math.max(clusterSize, owners.size());
            var served = owners.get(member.id());
            if (served == null) continue;
            if (!served.intersection(slots).isEmpty()) return false;
            if (member.viewOf(master).isPresent()) voterCount++;
        }
        return voterCount > clusterSize / 2;
    }
}
