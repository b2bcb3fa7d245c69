package hearsay.simulations.launcher.command;

import hearsay.gossip.topology.ClusterPlan;
import hearsay.gossip.topology.ClusterPlan.PlannedNode;
import hearsay.node.host.FreePorts;
import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.console.ProgramName;
import java.util.Optional;

/// Checks that a planned cluster's ports are free before anything is started.
///
/// @param dirOption the `--dir` option as the user gave it, for suggested commands
record PortChecker(String host, String dirOption, ClusterPlan plan, LaunchProgress progress) {

    /// Reserves consecutive free ports until this process exits, and returns the first. Their bus
    /// ports are free too, and lie below the ephemeral range.
    static int reserveFree(int count) {
        try {
            return FreePorts.reserveRangeWithBuses(count);
        } catch (IllegalStateException e) {
            throw new CommandFailedException(e.getMessage() + " Name the first one with --port.");
        }
    }

    /// Checks the nodes' client ports and bus ports.
    void checkFree(JvmAssignment assignment) {
        for (PlannedNode node : plan.nodes()) {
            checkFree(node.port(), "");
            if (!(plan.cluster() || assignment.overAkka()) || !assignment.ownsBusPort(node))
                continue;
            checkFree(assignment.busPort(node), node.port(), "its bus");
        }
    }

    /// Returns a warning if a bus port is one that the system also gives to outgoing connections.
    /// One of those can take the port while its node is down.
    static Optional<String> ephemeralWarning(JvmAssignment assignment) {
        if (!assignment.plan().cluster()) return Optional.empty();
        return assignment.plan().nodes().stream()
                .filter(assignment::ownsBusPort)
                .map(assignment::busPort)
                .filter(port -> port >= FreePorts.FIRST_EPHEMERAL_PORT)
                .findFirst()
                .map(port ->
                        ("Warning: the bus port %s is in the ephemeral range, so an outgoing connection may take it and"
                                        + " keep a node from restarting. A lower --port avoids that.")
                                .formatted(port));
    }

    private void checkFree(int port, int node, String purpose) {
        if (port > 65535)
            throw new CommandFailedException(
                    "The node on port %s needs port %s for %s, but the highest port is 65535. Choose a lower --port."
                            .formatted(node, port, purpose));
        checkFree(port, ", which the node on port %s needs for %s,".formatted(node, purpose));
    }

    /// @param description a description inserted after the port number in the error message
    void checkFree(int port, String description) {
        if (PortInspector.isFree(host, port)) {
            PortInspector.sharedPortWarning(port).ifPresent(progress::warn);
            return;
        }
        throw new CommandFailedException(
                """
                Port %s%s is taken by %s.
                Stop that process, or choose other ports: %s up%s --port %s\
                """
                        .formatted(
                                port,
                                description,
                                PortInspector.describeOwner(port),
                                ProgramName.NAME,
                                dirOption,
                                plan.lastPort() + 100));
    }
}
