package hearsay.simulations.testkit.group;

import hearsay.node.parts.NodeComponents;

/// A snapshot of a non-cluster Redis server's state.
///
/// @param masterPort the port of its master; 0 for a master
public record ServerView(int masterPort, boolean isInSync, long offset, int blockedClients)
        implements ProcessView {

    /// Takes a snapshot. Must be called on the node's own thread.
    public static ServerView of(NodeComponents components) {
        var link = components.replication().master();
        return new ServerView(
                link == null ? 0 : link.port(),
                link != null && link.isUp(),
                components.replication().offset(),
                components.server().blockedClients().count());
    }

    @Override
    public boolean isMaster() {
        return masterPort == 0;
    }

    @Override
    public String toString() {
        if (isMaster()) return "master";
        return "replica of " + masterPort + (isInSync ? "" : ", not in sync");
    }
}
