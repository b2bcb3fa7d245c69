package hearsay.simulations.simulator.judge.belief;

/// The state of a node's process, as seen from outside.
public enum ProcessCondition {
    UP,
    /// It runs, and has not answered since its start.
    STARTING,
    /// It runs, but does not answer.
    SILENT,
    /// It runs, but refuses the observer's login.
    LOCKED,
    PAUSED,
    DOWN,

    /// The node has left the cluster permanently.
    REMOVED;

    /// Returns the condition that the operating system reports.
    public ProcessCondition ofProcess() {
        return this == STARTING || this == SILENT || this == LOCKED ? UP : this;
    }
}
