package hearsay.simulations.dev.experiment.compare;

import hearsay.gossip.model.NodeId;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/// A real or simulated cluster with one replica per master, as a [GossipTrial] controls and polls
/// it. Nodes are numbered from 0.
interface PolledCluster {

    /// A node's view of the other nodes.
    interface View {

        /// Returns the master of a replica, or null for a master.
        @Nullable NodeId masterOf(NodeId node);

        /// Returns whether the node is flagged FAIL.
        boolean isFailed(NodeId node);
    }

    int nodeCount();

    NodeId id(int node) throws IOException;

    View view(int node) throws IOException;

    /// Returns the reply to CLUSTER INFO.
    String info(int node) throws IOException;

    /// Sends CLUSTER REPLICATE.
    void replicate(int node, NodeId master) throws IOException;

    void crash(int node) throws IOException;

    void restart(int node);

    /// Returns the time on a monotonic clock.
    double nowMillis();

    /// Lets the cluster run.
    void advance(long millis) throws InterruptedException;
}
