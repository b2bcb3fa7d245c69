package hearsay.simulations.launcher.command;

import hearsay.node.fault.ClientFaults;
import hearsay.node.fault.FaultControl;
import hearsay.simulations.console.JsonReport;
import hearsay.simulations.launcher.process.ArmedFaults;
import hearsay.simulations.launcher.process.FaultEndpoint;
import hearsay.simulations.launcher.process.PrivateNetwork;
import hearsay.simulations.launcher.process.StateFile;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/// Ends the network and client faults that earlier commands have left in a launched cluster.
final class InheritedFaults {

    private InheritedFaults() {}

    /// The caller must hold the cluster's lock.
    static void heal(LaunchedCluster cluster, PrintWriter out)
            throws IOException, InterruptedException {
        ClusterJson.putCuts(out, List.of());
        boolean hadFaults = removeClientFaults(cluster, out);
        ManagedOptions.startIfStopped(cluster, out);
        Optional<PrivateNetwork> network = PrivateNetwork.of(cluster.directory());
        if (network.isPresent() && !network.get().isHealthy()) {
            network.get().heal();
            out.println("All nodes reach each other again, without packet loss or delay.");
            return;
        }
        StateFile state = cluster.state();
        if (cluster.activeCuts(state).isEmpty()) {
            if (!hadFaults) out.println("There is no partition.");
            return;
        }
        ClusterJson.warn(out, cluster.setCuts(new TreeSet<>(), state));
        out.println("All nodes reach each other again.");
    }

    private static boolean removeClientFaults(LaunchedCluster cluster, PrintWriter out)
            throws IOException {
        ArmedFaults armed = cluster.updateFaultLedger();
        JsonReport.put(out, "removed", armed.toJson());
        if (armed.faults().isEmpty() && armed.warnings().isEmpty()) return false;
        List<FaultEndpoint> endpoints = FaultEndpoint.of(cluster.state(), cluster.directory());
        List<String> failures = FaultEndpoint.callAll(endpoints, FaultControl.clearRequest());
        for (ClientFaults.Status fault : armed.faults())
            out.println(ArmedFaults.describeRemoval(fault));
        ClusterJson.warn(
                out,
                failures.stream()
                        .map(failure -> failure + " It keeps its client faults.")
                        .toList());
        return true;
    }
}
