package hearsay.simulations.clients.situation;

import hearsay.node.net.PacketFilter;
import hearsay.node.proxy.OldConnections;
import hearsay.simulations.faults.fault.Fault;
import hearsay.simulations.faults.fault.Topology;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// One row of the table.
///
/// @param source the argument of `--situation` that selects it
/// @param expected the right behaviour, in words
/// @param usesDns whether clients know a managed primary by a name, which moves instead of its
///   address
/// @param lasts the least time for which clients are watched after the first fault
/// @param runsOnRealServers false if the proxy would hide the fault
public record Situation(
        String name,
        String source,
        String about,
        String expected,
        Topology topology,
        boolean usesDns,
        List<ClientWorkload> workloads,
        List<TimedFault> faults,
        Set<Requirement> requires,
        Duration lasts,
        boolean runsOnRealServers) {

    /// The port by which a file knows its first node. Masters come first, then replicas and
    /// Sentinels.
    public static final int FIRST_PORT = 7000;

    /// The topologies that situations and drivers can have.
    public static final List<Topology.Kind> KINDS =
            List.of(Topology.Kind.CLUSTER, Topology.Kind.SENTINEL, Topology.Kind.MANAGED);

    /// A demand on clients that is fair only in some situations.
    public enum Requirement {
        /// No call fails because of MOVED or ASK.
        REDIRECTS,
        /// No call fails because of an injected error reply.
        RETRIES,
        /// Connections and commands stay below a rate until the servers are ready.
        BACKOFF
    }

    /// Returns the workload for a job queue or for a client library, if there is one.
    public Optional<ClientWorkload> workloadFor(boolean isQueue) {
        return workloads.stream()
                .filter(workload -> workload.kind() != ClientWorkload.Kind.APPLICATION)
                .filter(workload -> (workload.kind() == ClientWorkload.Kind.JOBS) == isQueue)
                .findFirst();
    }

    /// Returns whether a failover treats the old connections in this way.
    public boolean hasFailoverWith(OldConnections fate) {
        return faults.stream()
                .anyMatch(each -> each.fault().equals(new Fault.ManagedFailover(fate)));
    }

    /// Returns why this machine cannot stage the situation.
    public Optional<String> findObstacle() {
        try {
            if (hasFailoverWith(OldConnections.DROPPED)) PacketFilter.checkAvailable();
            return Optional.empty();
        } catch (IOException e) {
            return Optional.of("packets cannot be dropped here: " + e.getMessage());
        }
    }

    public boolean suitsApplications() {
        return workloads.stream()
                .anyMatch(workload -> workload.kind() == ClientWorkload.Kind.APPLICATION);
    }

    /// Returns whether a client fault stays in force for all clients, and so for a probe too.
    public boolean hitsEveryClientForGood() {
        return faults.stream()
                .anyMatch(fault ->
                        fault.isClientFault()
                                && !fault.isPerClient()
                                && fault.request().duration().isEmpty());
    }

    /// Returns whether each client needs servers of its own, because the fault depends on the
    /// client, or because refused connections, which name no user, must be counted.
    public boolean needsOwnServers() {
        return faults.stream()
                .anyMatch(fault ->
                        fault.targetsSubscriber()
                                || fault.sparesNewConnections()
                                || (fault.refusesConnections()
                                        && requires.contains(Requirement.BACKOFF)));
    }
}
