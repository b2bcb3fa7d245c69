package hearsay.simulations.simulator.world;

import hearsay.node.proxy.ManagedPrimary;
import hearsay.node.proxy.OldConnections;
import hearsay.simulations.faults.fault.Quantities;
import java.time.Duration;
import java.util.Objects;

/// The service that keeps a master and its replicas behind one fixed address.
///
/// @param downAfter how long the master may be unresponsive before the service replaces it
/// @param oldConnections what happens to the connections to the old master in a failover
/// @param usesDns true if the primary endpoint is a name that resolves to the master itself, false
///   if it is the address of a relay
public record ManagedPlan(Duration downAfter, OldConnections oldConnections, boolean usesDns) {

    public ManagedPlan {
        long minMillis = ManagedPrimary.Config.MIN_DOWN_AFTER_MILLIS;
        if (downAfter.toMillis() < minMillis)
            throw new IllegalArgumentException(
                    "down-after must be at least %sms, but was %s"
                            .formatted(minMillis, Quantities.of(downAfter)));
        Objects.requireNonNull(oldConnections);
        checkMode(oldConnections, usesDns);
    }

    /// @throws IllegalArgumentException if the mode cannot take effect
    public static void checkMode(OldConnections oldConnections, boolean usesDns) {
        if (oldConnections == OldConnections.DROPPED)
            throw new IllegalArgumentException(
                    "old-connections = dropped needs real sockets, which the test kit, serve, up and check clients have; expected close, readonly or silent");
        if (usesDns && oldConnections != OldConnections.CLOSE)
            throw new IllegalArgumentException(
                    "old-connections needs endpoint = relay; with dns, connections stay with the old master");
    }
}
