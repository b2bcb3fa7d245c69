package hearsay.simulations.dev.experiment.compare;

import static hearsay.simulations.run.option.NumberOption.MASTERS;
import static hearsay.simulations.run.option.NumberOption.NODE_TIMEOUT;
import static hearsay.simulations.run.option.NumberOption.PORT;
import static hearsay.simulations.run.option.NumberOption.RUNS;
import static hearsay.simulations.run.option.NumberOption.SEEDS;
import static hearsay.simulations.run.option.NumberOption.TIMEOUT;

import hearsay.node.version.ServerVersion;
import hearsay.simulations.console.Table;
import hearsay.simulations.console.statistics.Sample;
import hearsay.simulations.dev.experiment.compare.GossipTrial.Metric;
import hearsay.simulations.faults.fault.Topology;
import hearsay.simulations.run.option.ExperimentOptions;
import hearsay.simulations.run.realtime.PortRangeAllocator;
import hearsay.simulations.run.realtime.ProcessGroup;
import hearsay.simulations.run.realtime.WorldKind;
import hearsay.simulations.simulator.judge.limit.MedianConfidenceInterval;
import hearsay.simulations.simulator.run.MemoryEstimate;
import hearsay.simulations.simulator.world.HeartbeatMode;
import hearsay.simulations.simulator.world.World;
import hearsay.simulations.simulator.world.WorldPlan;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/// `hearsay dev compare gossip`: compares real servers and both heartbeat modes of the simulator in
/// a [GossipTrial].
@Command(
        name = "gossip",
        sortOptions = false,
        mixinStandardHelpOptions = true,
        header = "Compares ping rates, the spread of a change, and failure detection.",
        description = {
            "Moves replicas to other masters, which is not broadcast, and then crashes one master after another. Virtual"
                    + " time follows the rules of Redis 7.2. The first world of --on is the baseline.",
            "",
            "The worlds run one after another. With the defaults, real processes take five minutes.",
            ""
        },
        footer = {"", "Example:", "  ${ROOT-COMMAND-NAME} dev compare gossip --seeds 3"})
final class GossipCommand implements Callable<Integer> {

    /// The samples of one world.
    private record Column(String name, Map<Metric, List<Double>> samples) {

        Column(String name) {
            this(name, new EnumMap<>(Metric.class));
        }

        void add(Metric metric, double value) {
            of(metric).add(value);
        }

        List<Double> of(Metric metric) {
            return samples.computeIfAbsent(metric, _ -> new ArrayList<>());
        }

        double median(Metric metric) {
            return Sample.of(of(metric)).median();
        }
    }

    @Spec private CommandSpec spec = CommandSpec.create();

    @Mixin
    private ExperimentOptions options =
            new ExperimentOptions()
                    .withWorlds(
                            "redis-server,virtual",
                            WorldKind.REDIS_SERVER,
                            WorldKind.JVMS,
                            WorldKind.VIRTUAL)
                    .withOption(MASTERS, 30, "Number of masters, each with a replica")
                    .withOption(NODE_TIMEOUT, 15_000)
                    .withOption(RUNS, 20, "Number of changes, and of crashes, in each cluster")
                    .withOption(SEEDS, 10, "Number of clusters in virtual time")
                    .withSeed()
                    .withOption(PORT, 7000)
                    .withOption(TIMEOUT, 120);

    @Option(
            names = "--heartbeats",
            paramLabel = "exact|fast",
            split = ",",
            defaultValue = "exact,fast",
            description = "The heartbeat modes of virtual time (default: ${DEFAULT-VALUE}).")
    private List<HeartbeatMode> modes = List.of();

    @Override
    public Integer call() throws IOException, InterruptedException {
        validate();
        PrintWriter out = spec.commandLine().getOut();
        var columns = new ArrayList<Column>();
        for (WorldKind world : options.worlds()) {
            if (world != WorldKind.VIRTUAL) columns.add(runReal(world, out));
            else for (var mode : new LinkedHashSet<>(modes)) columns.add(runVirtual(mode, out));
        }
        out.println();
        out.print(table(columns));
        out.flush();
        return 0;
    }

    private void validate() {
        int masterCount = options.get(MASTERS);
        if (masterCount < 3)
            throw options.usageError(
                    "--masters must be at least 3, so that a majority is left to vote, but was %s."
                            .formatted(masterCount));
        if (options.get(RUNS) > masterCount)
            throw options.usageError(
                    "--runs must be at most %s, because each master crashes only once, but was %s."
                            .formatted(masterCount, options.get(RUNS)));
        for (WorldKind world : options.worlds()) world.requirePrograms(false);
        if (options.worlds().contains(WorldKind.VIRTUAL))
            MemoryEstimate.forCurrentJvm().maxWorlds(spec.name(), 2L * masterCount);
    }

    /// Returns the cluster of all worlds. Replica migration would undo the moves, and a delayed
    /// synchronization would leave moved replicas without data.
    private WorldPlan plan() {
        return WorldPlan.of(options.get(MASTERS), 1, Duration.ofMillis(options.get(NODE_TIMEOUT)))
                .withDirective("cluster-allow-replica-migration", "no")
                .withDirective("repl-diskless-sync-delay", "0");
    }

    private Column runReal(WorldKind world, PrintWriter out)
            throws IOException, InterruptedException {
        var column = new Column(world.toString());
        var plan = plan();
        out.println("%s: %s nodes".formatted(column.name(), plan.nodeCount()));
        out.flush();
        int firstPort = new PortRangeAllocator(options.get(PORT)).allocate(plan);
        var up =
                world.plan(
                        Topology.cluster(
                                plan.masters(), 1, Duration.ofMillis(options.get(NODE_TIMEOUT))),
                        firstPort,
                        options.get(TIMEOUT));
        plan.directives().forEach(up::directive);
        try (var group = new ProcessGroup(out);
                var cluster = new PolledProcesses(group)) {
            group.launch(up);
            runTrial(cluster, column);
            group.markSucceeded();
        }
        return column;
    }

    private Column runVirtual(HeartbeatMode mode, PrintWriter out)
            throws IOException, InterruptedException {
        var column = new Column("virtual, heartbeats = " + mode);
        var version = ServerVersion.DEFAULT;
        var plan = plan().withHeartbeats(mode).withDirective("hearsay-version", version.id());
        for (int i = 0; i < options.get(SEEDS); i++) {
            long seed = options.seed() + i;
            out.println("%s: %s nodes, seed %s".formatted(column.name(), plan.nodeCount(), seed));
            out.flush();
            try (var world = new World(plan, seed)) {
                runTrial(new PolledWorld(world), column);
            }
        }
        return column;
    }

    private void runTrial(PolledCluster cluster, Column column)
            throws IOException, InterruptedException {
        new GossipTrial(cluster, options.get(NODE_TIMEOUT), column::add).run(options.get(RUNS));
    }

    private static Table table(List<Column> columns) {
        var table = new Table("metric", "on", "samples", "median", "95 % interval", "difference");
        var baseline = columns.getFirst();
        for (Metric metric : Metric.values()) {
            for (Column column : columns) {
                boolean isBaseline = column.name().equals(baseline.name());
                double percent = 100 * (column.median(metric) / baseline.median(metric) - 1);
                table.addRow(
                        isBaseline ? metric.title : "",
                        column.name(),
                        Integer.toString(column.of(metric).size()),
                        format(column.median(metric)),
                        MedianConfidenceInterval.of(column.of(metric))
                                .map(range -> format(range.lower()) + " to " + format(range.to()))
                                .orElse(""),
                        isBaseline ? "" : String.format(Locale.ROOT, "%+.1f %%", percent));
            }
        }
        return table;
    }

    private static String format(double value) {
        return String.format(Locale.ROOT, "%.2f", value);
    }
}
