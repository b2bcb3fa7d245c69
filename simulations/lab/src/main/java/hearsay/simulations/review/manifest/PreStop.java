package hearsay.simulations.review.manifest;

/// The effect of a master's preStop hook.
public enum PreStop {
    /// There is no hook, or it starts no failover within the grace period.
    NO_FAILOVER,
    /// Starts a failover, but SIGTERM may arrive before it completes.
    UNAWAITED_FAILOVER,
    /// Fails over while the old master still accepts writes, which are then lost.
    LOSSY_FAILOVER,
    FAILOVER,
    /// The hook cannot be interpreted.
    UNKNOWN
}
