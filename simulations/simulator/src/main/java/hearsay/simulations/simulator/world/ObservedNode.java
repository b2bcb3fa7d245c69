package hearsay.simulations.simulator.world;

import hearsay.gossip.member.NodesConf;
import hearsay.gossip.model.Address;
import hearsay.gossip.model.NodeFlags;
import hearsay.gossip.model.NodeId;
import hearsay.gossip.model.SlotSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A node of a real cluster, which a world recreates with the same ID, epoch and slots, because
/// these determine which replica requests votes first.
///
/// @param master the ID of the node that it replicates; null for a master
/// @param isRunning whether its process is running
/// @param overrides its node-specific settings
public record ObservedNode(
        NodeId id,
        @Nullable NodeId master,
        SlotSet slots,
        long configEpoch,
        boolean isRunning,
        NodeOverrides overrides) {

    public boolean isMaster() {
        return master == null;
    }

    /// Returns the number of masters with slots, but at least 1.
    public static int masterCount(List<ObservedNode> nodes) {
        return Math.max(1, (int) nodes.stream().filter(node -> !node.slots().isEmpty()).count());
    }

    /// Returns 1 if there are any replicas, otherwise 0.
    public static int replicasPerMaster(List<ObservedNode> nodes) {
        return nodes.stream().allMatch(ObservedNode::isMaster) ? 0 : 1;
    }

    /// Returns the index of the master at the root of a node's replication chain.
    static int shardOf(int number, List<ObservedNode> nodes) {
        int index = number;
        for (int steps = 0; steps < nodes.size(); steps++) {
            var master = nodes.get(index).master();
            if (master == null) return index;
            for (int i = 0; i < nodes.size(); i++) if (nodes.get(i).id().equals(master)) index = i;
        }
        return index;
    }

    /// Returns this node's entry for a nodes.conf.
    ///
    /// @param shard the ID of the master at the root of its replication chain
    /// @param isMyself whether the file belongs to this node
    public NodesConf.Entry toConfEntry(Address address, NodeId shard, boolean isMyself) {
        int role = isMaster() ? NodeFlags.MASTER : NodeFlags.REPLICA;
        return new NodesConf.Entry(
                id,
                address,
                "",
                shard,
                role | (isMyself ? NodeFlags.MYSELF : 0),
                master,
                0,
                0,
                configEpoch,
                isMyself,
                slots,
                List.of());
    }
}
