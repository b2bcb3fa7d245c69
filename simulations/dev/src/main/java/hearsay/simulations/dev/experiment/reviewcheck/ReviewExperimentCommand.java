package hearsay.simulations.dev.experiment.reviewcheck;

import static hearsay.simulations.run.option.NumberOption.AT_ONCE;
import static hearsay.simulations.run.option.NumberOption.NODE_TIMEOUT;
import static hearsay.simulations.run.option.NumberOption.PORT;
import static hearsay.simulations.run.option.NumberOption.RUNS;
import static hearsay.simulations.run.option.NumberOption.SEEDS;
import static hearsay.simulations.run.option.NumberOption.TIMEOUT;

import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.console.JsonReport;
import hearsay.simulations.launcher.command.LaunchPlan;
import hearsay.simulations.launcher.deployment.Deployment;
import hearsay.simulations.launcher.deployment.Setting;
import hearsay.simulations.launcher.deployment.input.InventoryReader;
import hearsay.simulations.launcher.process.ParallelTasks;
import hearsay.simulations.review.analysis.HealthCheck;
import hearsay.simulations.run.option.ExperimentOptions;
import hearsay.simulations.run.realtime.PortRangeAllocator;
import hearsay.simulations.run.realtime.ProcessGroup;
import hearsay.simulations.run.realtime.WorldKind;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/// `hearsay dev review`: checks a review's predictions for a cluster against redis-server.
@Command(
        name = "review",
        sortOptions = false,
        mixinStandardHelpOptions = true,
        header = "Checks a review's predictions for a cluster against redis-server.",
        description = {
            "Launches redis-servers with the topology of a cluster and fails its machines and zones, each in a new cluster."
                    + " Compares the outage with the one that a review predicts in virtual time. Of equivalent failures, only one is run.",
            ""
        },
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:the same failures are fatal in both",
            "1:a failure is fatal in only one",
            "2:invalid input or command line"
        },
        footer = {"", "Example:", "  ${ROOT-COMMAND-NAME} dev review nodes.txt"})
public final class ReviewExperimentCommand implements Callable<Integer> {

    @Spec private CommandSpec spec = CommandSpec.create();

    @Parameters(
            paramLabel = "FILE",
            description = "The cluster: its CLUSTER NODES, or another text as for review.")
    private String clusterFile = "";

    @Option(
            names = "--places",
            paramLabel = "FILE",
            description = "The machine and zone of each address, as for review.")
    private Optional<Path> placesFile = Optional.empty();

    @Mixin
    private ExperimentOptions options =
            new ExperimentOptions()
                    .withOption(NODE_TIMEOUT, 15_000)
                    .withOption(
                            RUNS,
                            10,
                            "Number of runs of each failure on redis-server; a fatal one runs once")
                    .withOption(SEEDS, 100)
                    .withOption(AT_ONCE, 4)
                    .withOption(PORT, 7000)
                    .withOption(TIMEOUT, 60);

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (options.seed() != 1)
            throw options.usageError("--seeds must begin with 1, because a review always does.");
        PrintWriter out = spec.commandLine().getOut();
        Deployment cluster = readCluster();
        List<SimulatedFailure> failures =
                SimulatedFailure.simulateAll(
                        cluster.with(
                                Setting.NODE_TIMEOUT, Integer.toString(options.get(NODE_TIMEOUT))),
                        options.get(SEEDS),
                        failure -> {
                            out.println(failure + ", in virtual time");
                            out.flush();
                        });
        if (failures.isEmpty())
            throw new CommandFailedException("No machine of this cluster has a master.");
        List<List<OptionalLong>> measured = runOnServers(cluster, failures, out);
        var comparison = new OutageComparison(failures, measured);
        out.println();
        out.println(comparison.table());
        out.println(comparison.summary());
        JsonReport.put(out, "failures", comparison.toJson());
        JsonReport.put(out, "agrees", comparison.agreesOnFatalFailures());
        out.flush();
        return comparison.agreesOnFatalFailures() ? 0 : 1;
    }

    private Deployment readCluster() {
        if (clusterFile.equals("-"))
            throw CommandFailedException.usage(
                    "The cluster must be given as a file, because each launch reads it again.");
        Deployment cluster =
                InventoryReader.readCluster(
                        InventoryReader.readText(clusterFile), clusterFile, placesFile);
        if (!HealthCheck.unhealthyMembers(cluster).isEmpty()
                || !cluster.unassignedSlots().isEmpty())
            throw CommandFailedException.usage(
                    "The cluster has failed nodes or unassigned slots. This experiment needs a healthy one.");
        try {
            WorldKind.REDIS_SERVER.requirePrograms(false);
        } catch (CommandFailedException e) {
            // Exit code 1 would mean that the review was wrong.
            throw CommandFailedException.usage(e.text());
        }
        return cluster;
    }

    /// @return for each failure, its outages in no particular order
    private List<List<OptionalLong>> runOnServers(
            Deployment cluster, List<SimulatedFailure> failures, PrintWriter out)
            throws IOException, InterruptedException {
        int concurrency = options.get(AT_ONCE);
        var ports = new PortRangeAllocator(options.get(PORT));
        BlockingQueue<Integer> freePorts = new ArrayBlockingQueue<>(concurrency);
        for (int i = 0; i < concurrency; i++)
            freePorts.add(ports.allocate(cluster.members().size()));
        List<List<OptionalLong>> measured = new ArrayList<>();
        List<Callable<Boolean>> tasks = new ArrayList<>();
        for (SimulatedFailure failure : failures) {
            List<OptionalLong> outages = new ArrayList<>();
            measured.add(outages);
            int runCount = failure.isFatal() ? 1 : options.get(RUNS);
            for (int run = 1; run <= runCount; run++) {
                String name = "%s, run %s of %s".formatted(failure.name(), run, runCount);
                tasks.add(() -> {
                    int firstPort = freePorts.take();
                    OptionalLong outage =
                            runOnce(failure.nodeIndexes(), failure.isFatal(), firstPort, out);
                    freePorts.add(firstPort);
                    synchronized (out) {
                        outages.add(outage);
                        out.println(name + ": " + OutageComparison.formatOutage(outage));
                        out.flush();
                    }
                    return true;
                });
            }
        }
        ParallelTasks.run(concurrency, tasks);
        return measured;
    }

    private OptionalLong runOnce(
            Set<Integer> failedNodes, boolean isFatal, int firstPort, PrintWriter out)
            throws IOException, InterruptedException {
        int nodeTimeoutMillis = options.get(NODE_TIMEOUT);
        var upArgs =
                WorldKind.REDIS_SERVER.configure(
                        LaunchPlan.like(
                                clusterFile,
                                placesFile,
                                false,
                                Duration.ofMillis(nodeTimeoutMillis)),
                        firstPort,
                        options.get(TIMEOUT));

        try (var cluster = new ProcessGroup(out)) {
            cluster.launch(upArgs);
            // Fail at a random point in the heartbeat cycle, as a real failure would.
            TimeUnit.MILLISECONDS.sleep(RandomGenerator.getDefault().nextLong(nodeTimeoutMillis));
            OptionalLong outage =
                    OutageTrial.run(
                            cluster,
                            failedNodes,
                            nodeTimeoutMillis / 4 + 500,
                            nodeTimeoutMillis * (isFatal ? 3L : 14L));
            cluster.markSucceeded();
            return outage;
        }
    }
}
