package hearsay.simulations.simulator.judge.invariant;

/// How a violation of an invariant is treated.
public enum Severity {
    /// Always an error: Redis guarantees the invariant under any fault.
    VIOLATION,

    /// An error only in a run without faults. After a failover, partition or crash, it is
    /// documented Redis behaviour and is reported as a metric.
    ///
    /// Source: Redis Cluster specification, "Write safety".
    VIOLATION_WHILE_CALM
}
