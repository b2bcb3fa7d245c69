package hearsay.simulations.junit;

import hearsay.simulations.testkit.hosting.ClusterGroup;

/// A node of a [Cluster], identified by its port across all restarts and role changes.
public final class ClusterNode extends RedisNode {

    private final ClusterGroup group;

    ClusterNode(Nodes nodes, ClusterGroup group, int port) {
        super(nodes, port);
        this.group = group;
    }

    /// Returns the node's 40-character ID, as shown by CLUSTER NODES.
    public String id() {
        return group.id(port());
    }
}
