package hearsay.simulations.simulator.judge.belief;

/// The state of a node's process, as seen from outside.
public enum ProcessCondition {
    UP,
    PAUSED,
    DOWN,

    /// The node has left the cluster permanently.
    REMOVED
}
