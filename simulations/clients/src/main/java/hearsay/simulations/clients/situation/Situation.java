package hearsay.simulations.clients.situation;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// One row of the table.
///
/// @param source the argument of `--situation` that selects it
/// @param expected the right behaviour, in words
/// @param lasts the least time for which clients are watched after the first fault
/// @param runsOnRealServers false if the proxy would hide the fault
public record Situation(
        String name,
        String source,
        String about,
        String expected,
        World world,
        List<Workload> workloads,
        List<Step> steps,
        Set<Requirement> requires,
        Duration lasts,
        boolean runsOnRealServers) {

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
    public Optional<Workload> workloadFor(boolean isQueue) {
        return workloads.stream()
                .filter(workload -> workload.kind() != Workload.Kind.APPLICATION)
                .filter(workload -> (workload.kind() == Workload.Kind.JOBS) == isQueue)
                .findFirst();
    }

    public boolean suitsApplications() {
        return workloads.stream()
                .anyMatch(workload -> workload.kind() == Workload.Kind.APPLICATION);
    }

    /// Returns whether each client needs servers of its own, because the fault depends on the
    /// client, or because refused connections, which name no user, must be counted.
    public boolean needsOwnServers() {
        return steps.stream()
                .anyMatch(step ->
                        step.target().equals(Step.SUBSCRIBER)
                                || step.options().containsKey(Step.CONNECTIONS)
                                || (step.keyword().equals("refuse-connections")
                                        && requires.contains(Requirement.BACKOFF)));
    }
}
