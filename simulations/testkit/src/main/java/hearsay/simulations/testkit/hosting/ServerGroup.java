package hearsay.simulations.testkit.hosting;

/// A master, its replicas, and the Sentinels that monitor them. [#ports] lists the initial master,
/// then its replicas, then the Sentinels.
public interface ServerGroup extends NodeGroup {

    /// Returns the port of the current master: the one that the Sentinels report, if there are any.
    int master();

    /// Asks the Sentinels to perform a failover.
    ///
    /// @return the port of the new master
    int failover();
}
