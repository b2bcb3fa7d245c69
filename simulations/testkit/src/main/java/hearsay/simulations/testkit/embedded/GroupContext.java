package hearsay.simulations.testkit.embedded;

import hearsay.node.fault.ClientFaults;
import hearsay.node.remote.Jvm;

/// The resources that the nodes of a group share.
///
/// @param jvm runs their actors, each on its own event loop
/// @param nodeCount the number of nodes
record GroupContext(
        Jvm jvm,
        int nodeCount,
        BusExchange exchange,
        PartitionTable partitions,
        GroupEventLog eventLog,
        ClientFaults clientFaults,
        AccessSettings access) {

    private static final int MAX_SMALL_GROUP = 12;

    /// Returns whether the group is too large for work per message or tick that a small one can
    /// afford. The messages per second grow with the square of the number of nodes.
    boolean isLarge() {
        return nodeCount > MAX_SMALL_GROUP;
    }
}
