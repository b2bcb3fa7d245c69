package hearsay.simulations.simulator.world;

/// The load of a node with a capacity. Its totals include the node's earlier processes.
///
/// @param servedCommands the applications' requests whose time has passed, including rejected ones
/// @param chargedCommands the applications' requests that have begun and had a cost
/// @param backlog the applications' requests that have arrived and are not yet served
/// @param oldestWaitNanos the age of the oldest of those
/// @param busyNanos the declared time that has passed
public record NodeLoad(
        long servedCommands,
        long chargedCommands,
        long backlog,
        long oldestWaitNanos,
        long busyNanos,
        boolean isAcceptQueueFull) {

    public static final NodeLoad NONE = new NodeLoad(0, 0, 0, 0, 0, false);

    /// Adds the totals of this load to those of a later process.
    NodeLoad followedBy(NodeLoad later) {
        return new NodeLoad(
                servedCommands + later.servedCommands,
                chargedCommands + later.chargedCommands,
                later.backlog,
                later.oldestWaitNanos,
                busyNanos + later.busyNanos,
                later.isAcceptQueueFull);
    }
}
