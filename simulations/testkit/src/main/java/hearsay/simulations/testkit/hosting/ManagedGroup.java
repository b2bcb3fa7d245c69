package hearsay.simulations.testkit.hosting;

/// A master and its replicas behind a primary and a reader address. [#ports] lists only the nodes.
public interface ManagedGroup extends ServerGroup {

    int primaryPort();

    int readerPort();

    /// Moves the primary address to a replica.
    ///
    /// @param oldConnections `close`, `readonly`, `silent` or `dropped`
    /// @return the port of the new master
    /// @throws IllegalStateException if no replica can take over
    int failover(String oldConnections);
}
