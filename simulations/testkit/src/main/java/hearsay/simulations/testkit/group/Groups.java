package hearsay.simulations.testkit.group;

import hearsay.simulations.faults.fault.Topology;
import hearsay.simulations.testkit.hosting.Hosting;

/// Starts a [Topology] on a [Hosting], whose own methods take only types of the JDK, because they
/// are called across the test kit's class loader.
public final class Groups {

    private Groups() {}

    /// Returns when all slots are served and all replicas are in sync.
    ///
    /// @param masterName the name under which Sentinels monitor the master
    /// @param oldConnections for a managed primary: `close`, `readonly`, `silent` or `dropped`
    public static Group start(
            Hosting hosting,
            Topology topology,
            String masterName,
            String oldConnections,
            Hosting.Common common) {
        int replicas = topology.replicas();
        int millis = Math.toIntExact(topology.timeout().toMillis());
        return (Group)
                switch (topology.kind()) {
                    case CLUSTER ->
                            hosting.startCluster(topology.masters(), replicas, millis, common);
                    case STANDALONE, SENTINEL ->
                            hosting.startServers(
                                    replicas, topology.sentinels(), masterName, millis, common);
                    case MANAGED ->
                            hosting.startManagedPrimary(replicas, millis, oldConnections, common);
                };
    }
}
