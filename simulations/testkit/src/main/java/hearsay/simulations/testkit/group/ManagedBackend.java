package hearsay.simulations.testkit.group;

import hearsay.node.proxy.ManagedPrimary;
import hearsay.node.proxy.NodeAddress;
import hearsay.node.proxy.OldConnections;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/// A backend whose nodes are behind the two addresses of a [ManagedPrimary].
public interface ManagedBackend extends Backend {

    int primaryPort();

    int readerPort();

    /// Returns the service's view, or null while it is not running.
    ManagedPrimary.@Nullable Status status();

    /// Orders a failover, and completes with the new master.
    CompletableFuture<NodeAddress> failover(OldConnections oldConnections);
}
