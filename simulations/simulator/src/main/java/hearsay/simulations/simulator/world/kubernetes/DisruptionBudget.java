package hearsay.simulations.simulator.world.kubernetes;

/// A PodDisruptionBudget, and the decision of the Eviction API.
///
/// Source: Kubernetes documentation, "Specifying a Disruption Budget for your Application", with
/// the default `unhealthyPodEvictionPolicy`.
public record DisruptionBudget(Limit limit, int pods, Scope scope) {

    public enum Limit {
        MAX_UNAVAILABLE,
        MIN_AVAILABLE
    }

    /// The pods that one budget selects.
    public enum Scope {
        ALL,
        /// Each shard has a budget of its own.
        SHARD
    }

    public DisruptionBudget {
        if (pods < 0)
            throw new IllegalArgumentException("a budget must not be negative, but was " + pods);
    }

    /// Returns whether a running pod may be evicted.
    ///
    /// @param selected the number of pods that the budget selects
    /// @param healthy how many of them are ready and not being deleted
    /// @param isHealthy whether the pod is among those
    public boolean allowsEviction(int selected, int healthy, boolean isHealthy) {
        int required = limit == Limit.MIN_AVAILABLE ? pods : selected - pods;
        return healthy - (isHealthy ? 1 : 0) >= required;
    }
}
