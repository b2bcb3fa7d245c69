package hearsay.simulations.simulator.world;

import hearsay.gossip.model.Slot;

/// The members of a world, and the way in which a failed master is replaced.
public sealed interface WorldTopology {

    default int masters() {
        return 1;
    }

    /// Returns the number of replicas per master.
    int replicas();

    /// Masters that share the slots, and elect each other's successors.
    record Cluster(int masters, int replicas) implements WorldTopology {
        public Cluster {
            checkCounts(masters, replicas);
        }
    }

    /// Independent masters, which the same Sentinels monitor.
    record Monitored(int masters, int replicas, SentinelPlan sentinels) implements WorldTopology {
        public Monitored {
            checkCounts(masters, replicas);
        }
    }

    /// A master behind the fixed address of a service that replaces it.
    record Managed(int replicas, ManagedPlan service) implements WorldTopology {
        public Managed {
            checkCounts(1, replicas);
        }
    }

    /// A master that nothing replaces.
    record Standalone(int replicas) implements WorldTopology {
        public Standalone {
            checkCounts(1, replicas);
        }
    }

    private static void checkCounts(int masters, int replicas) {
        if (masters < 1) throw new IllegalArgumentException("a cluster has at least one master");
        if (masters > Slot.COUNT)
            throw new IllegalArgumentException(
                    "there are only " + Slot.COUNT + " slots: too many masters");
        if (replicas < 0) throw new IllegalArgumentException("replicas cannot be negative");
    }
}
