package hearsay.simulations.simulator.world.network;

import hearsay.simulations.faults.fault.ArgumentChecks;
import java.time.Duration;

/// The timing of name resolution.
///
/// @param ttl how long the resolver that all machines share caches an answer, even a negative one
/// @param clientTtl how long each client caches an address in addition, as a JVM does
/// @param delay the time of a query to the resolver
/// @param propagation the time until the resolver sees a changed record
public record DnsPlan(Duration ttl, Duration clientTtl, Duration delay, Duration propagation) {

    /// The TTL is that of CoreDNS as kubeadm configures it.
    public static final DnsPlan DEFAULT =
            new DnsPlan(
                    Duration.ofSeconds(30), Duration.ZERO, Duration.ZERO, Duration.ofSeconds(1));

    public DnsPlan {
        ArgumentChecks.requireNonNegative("ttl", ttl);
        ArgumentChecks.requireNonNegative("client-ttl", clientTtl);
        ArgumentChecks.requireNonNegative("delay", delay);
        ArgumentChecks.requireNonNegative("propagation", propagation);
    }
}
