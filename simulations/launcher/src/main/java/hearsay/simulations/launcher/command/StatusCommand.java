package hearsay.simulations.launcher.command;

import hearsay.simulations.console.JsonOption;
import hearsay.simulations.console.JsonReport;
import hearsay.simulations.console.ProgramName;
import hearsay.simulations.launcher.packets.DirectedLink;
import hearsay.simulations.launcher.packets.NetworkPlanFormatter;
import hearsay.simulations.launcher.process.ArmedFaults;
import hearsay.simulations.launcher.process.ClusterOverview;
import hearsay.simulations.launcher.process.OpenSlots;
import hearsay.simulations.launcher.process.PartitionManager;
import hearsay.simulations.launcher.process.PrivateNetwork;
import hearsay.simulations.launcher.process.StateFile;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.List;
import java.util.SortedSet;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/// `hearsay status`: shows the state that each node reports.
@Command(
        name = "status",
        mixinStandardHelpOptions = true,
        description =
                "Shows every node: role, slots, health, and how many bytes a replica is behind.",
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:all nodes are healthy",
            "1:a node is not healthy",
            "3:there is no cluster"
        },
        footer = {
            "",
            "Examples:",
            "  ${ROOT-COMMAND-NAME} status",
            "  ${ROOT-COMMAND-NAME} status --json"
        })
public final class StatusCommand implements Callable<Integer> {

    @Spec private CommandSpec spec = CommandSpec.create();

    @Mixin JsonOption jsonOption = new JsonOption();
    @Mixin private LaunchedCluster cluster = new LaunchedCluster();

    @Override
    public Integer call() throws IOException {
        PrintWriter out = spec.commandLine().getOut();
        StateFile state = cluster.state();
        ClusterOverview overview = cluster.overview(state);
        out.print(overview.table());
        ClusterJson.putNodes(out, overview);
        ClusterJson.printAkka(out, overview);
        printOpenSlots(OpenSlots.of(overview), out);
        SortedSet<DirectedLink> cuts = cluster.activeCuts(state);
        ClusterJson.putCuts(out, cuts);
        List<String> partitions = PartitionManager.describe(cuts);
        if (!partitions.isEmpty())
            out.println(
                    "\nPartition: %s Undo it: %s heal%s"
                            .formatted(
                                    String.join(" ", partitions),
                                    ProgramName.NAME,
                                    cluster.dirOption()));
        PrivateNetwork.of(cluster.directory()).ifPresent(this::printNetworkStatus);
        printClientFaults(out);
        boolean isPrimaryHealthy = ManagedOptions.printStatus(cluster, out);
        if (cluster.hostedCluster().isPresent())
            for (String warning :
                    new MachineLossAssessment(overview, cluster.dirOption()).warnings()) {
                out.println("\n" + warning);
                JsonReport.add(out, "warnings", warning);
            }
        List<Integer> conflictingMasters = overview.conflictingMasters();
        if (!conflictingMasters.isEmpty())
            out.printf(
                    "%nSeveral masters accept writes: %s. Those that the Sentinels have not chosen will lose them.%n",
                    conflictingMasters.stream()
                            .map(String::valueOf)
                            .collect(Collectors.joining(", ")));
        out.flush();
        boolean isHealthy =
                overview.isHealthy() && conflictingMasters.isEmpty() && isPrimaryHealthy;
        JsonReport.put(out, "conflictingMasters", conflictingMasters);
        JsonReport.put(out, "healthy", isHealthy);
        return isHealthy ? 0 : 1;
    }

    private void printOpenSlots(List<OpenSlots> open, PrintWriter out) {
        JsonReport.put(out, "openSlots", open.stream().map(OpenSlots::toJson).toList());
        if (open.isEmpty()) return;
        out.println();
        for (var slots : open) out.println(slots.describe());
        out.println(
                open.stream().allMatch(OpenSlots::isOpenOnBoth)
                        ? HeldMigrationActions.describeEndings(cluster.dirOption())
                        : "Repair it: " + ProgramName.NAME + " cluster fix" + cluster.dirOption());
    }

    private void printClientFaults(PrintWriter out) throws IOException {
        ArmedFaults armed = cluster.updateFaultLedger();
        JsonReport.put(out, "faults", armed.toJson());
        if (!armed.faults().isEmpty())
            out.println(
                    "\nClient faults:\n%sUndo them: %s heal%s"
                            .formatted(armed.table(), ProgramName.NAME, cluster.dirOption()));
        ClusterJson.warn(out, armed.warnings());
    }

    private void printNetworkStatus(PrivateNetwork network) {
        PrintWriter out = spec.commandLine().getOut();
        String heal = ProgramName.NAME + " heal" + cluster.dirOption();
        if (!network.isRelayRunning())
            out.println(
                    "\nThe relay between the nodes has exited, so they cannot reach each other. Start it again: "
                            + heal);
        List<String> sentences = NetworkPlanFormatter.describe(network.plan());
        JsonReport.put(out, "network", sentences);
        if (!sentences.isEmpty())
            out.println("\n%s Undo it: %s".formatted(String.join(" ", sentences), heal));
    }
}
