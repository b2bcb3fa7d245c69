package hearsay.simulations.launcher.command;

import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.console.JsonOption;
import hearsay.simulations.console.JsonReport;
import hearsay.simulations.console.ProgramName;
import hearsay.simulations.faults.nemesis.NodeControl;
import hearsay.simulations.launcher.packets.DirectedLink;
import hearsay.simulations.launcher.process.ClusterOverview;
import hearsay.simulations.launcher.process.ClusterOverview.Row;
import hearsay.simulations.launcher.process.NodeSelector;
import hearsay.simulations.launcher.process.PartitionManager;
import hearsay.simulations.launcher.process.StateFile;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.channels.FileLock;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/// `hearsay partition`: cuts running nodes off from each other.
@Command(
        name = "partition",
        aliases = "isolate",
        mixinStandardHelpOptions = true,
        description = {
            "Cuts nodes off from all others, or from those after the word from. This blocks"
                    + " gossip, replication, MIGRATE and Sentinel traffic; clients still reach every"
                    + " node. Partitions accumulate and survive restarts; heal removes them.",
            ""
        },
        footer = {
            "",
            "Examples:",
            "  ${ROOT-COMMAND-NAME} partition master of slot 0",
            "  ${ROOT-COMMAND-NAME} partition 7000,7003 from 7001,7002",
            "  ${ROOT-COMMAND-NAME} partition 7000 --one-way",
            "  ${ROOT-COMMAND-NAME} partition machine b"
        })
public final class PartitionCommand implements Callable<Integer> {

    @Spec private CommandSpec spec = CommandSpec.create();

    @Mixin JsonOption jsonOption = new JsonOption();
    @Mixin private LaunchedCluster cluster = new LaunchedCluster();

    @Parameters(
            paramLabel = "NODE",
            arity = "1..*",
            description =
                    "Targets, as for kill, separated by commas or spaces. The word from separates two sides.")
    private List<String> targets = List.of();

    @Option(
            names = "--one-way",
            description =
                    "Drops only what the first nodes send; they still receive from the others.")
    private boolean oneWay;

    @Override
    public Integer call() throws IOException {
        PrintWriter out = spec.commandLine().getOut();
        try (FileLock lock = cluster.lock()) {
            assert lock.isValid();
            StateFile state = cluster.state();
            ClusterOverview overview = cluster.overview(state);
            var partitions = new PartitionManager(cluster.directory(), state);
            List<SortedSet<Integer>> sides = resolveSides(overview, partitions);
            cluster.expectFailover(
                    overview,
                    overview.rows().stream()
                            .filter(row -> sides.getFirst().contains(row.member().port()))
                            .toList());
            Set<String> warnings = new LinkedHashSet<>();
            var testbed =
                    ProcessTestbed.silent(
                            cluster, ProcessTestbed.Completion.AWAITED, warnings::addAll);
            NodeControl.of(testbed).partition(sides, oneWay);
            SortedSet<DirectedLink> cuts = cluster.activeCuts(cluster.state());
            for (String sentence : PartitionManager.describe(cuts)) out.println(sentence);
            for (String warning : warnings) out.println(warning);
            ClusterJson.putCuts(out, cuts);
            JsonReport.put(out, "warnings", List.copyOf(warnings));
            out.println(
                    "Clients reach all of them. Undo it: "
                            + ProgramName.NAME
                            + " heal"
                            + cluster.dirOption());
        }
        out.flush();
        return 0;
    }

    /// Returns the sides of the partition, at least two.
    private List<SortedSet<Integer>> resolveSides(
            ClusterOverview overview, PartitionManager partitions) {
        List<SortedSet<Integer>> sides = new NodeSelector(overview).resolveSides(targets);
        if (sides.size() == 1) sides.add(complement(sides.getFirst(), overview));
        if (sides.getLast().isEmpty())
            throw new CommandFailedException(
                    "The target matches all nodes. Name only the nodes of one side.");
        for (Row row : overview.rows())
            if (sides.stream().anyMatch(side -> side.contains(row.member().port())))
                partitions
                        .unsupportedReason(row.member())
                        .ifPresent(reason -> {
                            throw new CommandFailedException(reason);
                        });
        return sides;
    }

    private static SortedSet<Integer> complement(
            SortedSet<Integer> side, ClusterOverview overview) {
        var others = new TreeSet<Integer>();
        for (Row row : overview.rows())
            if (!side.contains(row.member().port())) others.add(row.member().port());
        return others;
    }
}
