package hearsay.simulations.simulator.world.memory;

import java.util.OptionalLong;

/// The memory limit of the nodes' containers.
///
/// @param limit in bytes, for each node that has no limit of its own
public record MemoryPlan(OptionalLong limit, Victim victim) {

    public static final MemoryPlan NONE = new MemoryPlan(OptionalLong.empty(), Victim.CONTAINER);

    /// The processes that the kernel kills at the limit.
    public enum Victim {
        /// The server and its child.
        CONTAINER,
        /// The child, and the server only if that does not free enough.
        CHILD
    }
}
