package hearsay.simulations.faults.fault;

import java.time.Duration;

/// The nodes that a runtime is to start: masters, then replicas, then Sentinels.
///
/// @param replicas per master
/// @param timeout the time without a reply after which a master counts as failed
public record Topology(Kind kind, int masters, int replicas, int sentinels, Duration timeout) {

    /// The way in which a master is replaced, and in which clients find it.
    public enum Kind {
        /// Nothing replaces the master.
        STANDALONE,
        CLUSTER,
        SENTINEL,
        /// One address leads to the current master.
        MANAGED
    }

    public static Topology cluster(int masters, int replicas, Duration nodeTimeout) {
        return new Topology(Kind.CLUSTER, masters, replicas, 0, nodeTimeout);
    }

    /// Returns a master with replicas, which has no timeout.
    public static Topology standalone(int replicas) {
        return new Topology(Kind.STANDALONE, 1, replicas, 0, Duration.ofMillis(1));
    }

    public static Topology sentinel(int replicas, int sentinels, Duration downAfter) {
        return new Topology(Kind.SENTINEL, 1, replicas, sentinels, downAfter);
    }

    public static Topology managed(int replicas, Duration downAfter) {
        return new Topology(Kind.MANAGED, 1, replicas, 0, downAfter);
    }

    public int dataNodeCount() {
        return masters * (1 + replicas);
    }

    public int nodeCount() {
        return dataNodeCount() + sentinels;
    }
}
