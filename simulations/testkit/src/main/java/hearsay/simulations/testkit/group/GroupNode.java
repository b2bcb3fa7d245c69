package hearsay.simulations.testkit.group;

import hearsay.gossip.model.NodeId;
import org.jspecify.annotations.Nullable;

/// A node of a group, identified by its port across all restarts and role changes.
public interface GroupNode {

    /// The address at which clients and other nodes reach every node.
    String HOST = "127.0.0.1";

    int port();

    /// Returns the node's ID in CLUSTER NODES, or its Sentinel ID.
    NodeId id();

    /// Returns whether the node has this ID, or had it before it lost its nodes.conf.
    boolean hasId(String hex);

    /// Returns the user as which the test kit authenticates.
    KitUser kitUser();

    boolean isUp();

    boolean isPaused();

    /// Returns the node's current view, or null while it is down.
    @Nullable ProcessView view();

    default String name() {
        return Integer.toString(port());
    }

    /// Returns whether the node is running and not paused.
    default boolean isResponsive() {
        return isUp() && !isPaused();
    }

    /// Returns the node's view as a cluster member, or null while it is down.
    default @Nullable MemberView memberView() {
        return (MemberView) view();
    }

    default boolean isMaster() {
        var currentView = view();
        return currentView != null && currentView.isMaster();
    }
}
