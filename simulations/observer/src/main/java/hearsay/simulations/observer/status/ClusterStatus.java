package hearsay.simulations.observer.status;

import hearsay.gossip.member.NodesConf;
import hearsay.gossip.model.NodeId;
import hearsay.gossip.model.SlotSet;
import org.jspecify.annotations.Nullable;

/// A cluster node's own view of the cluster.
public interface ClusterStatus {

    NodeId id();

    boolean isMaster();

    /// Returns the master that the node replicates, or null.
    @Nullable NodeId master();

    SlotSet slots();

    long configEpoch();

    /// Returns whether `cluster_state` is ok.
    boolean isOk();

    /// Returns all known nodes and the epochs.
    NodesConf conf();
}
