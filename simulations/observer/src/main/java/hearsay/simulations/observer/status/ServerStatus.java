package hearsay.simulations.observer.status;

import java.util.List;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/// The state of a running server or Sentinel, as INFO and CLUSTER NODES report it.
public interface ServerStatus {

    boolean isLoading();

    /// Returns the port of the master that the server replicates; empty if it replicates none.
    OptionalInt masterPort();

    /// Returns whether the server is a replica that is connected to its master and in sync.
    boolean isLinkUp();

    /// Returns the number of keys in all databases.
    long keyCount();

    /// Returns when the keys were counted. That is now, unless the status comes from polls.
    default long keysCountedNanos(long nowNanos) {
        return nowNanos;
    }

    /// Returns the replication offset.
    long offset();

    /// Returns the server's view of its cluster; null if it is not in cluster mode.
    @Nullable ClusterStatus cluster();

    /// Returns the masters that a Sentinel monitors; empty for any other server.
    List<MonitoredMaster> monitoredMasters();

    /// Returns the port that a Sentinel gives to clients as that of a master. During a failover
    /// that it leads, this changes earlier than [MonitoredMaster#port].
    OptionalInt advertisedPort(String masterName);

    /// Returns whether the server is a master, or a replica that is in sync.
    default boolean isInSync() {
        return masterPort().isEmpty() || isLinkUp();
    }
}
