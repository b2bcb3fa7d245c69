package hearsay.simulations.dev.benchmark;

import hearsay.node.host.HeapSize;
import hearsay.simulations.claims.measure.AofThroughputMeasurement;
import hearsay.simulations.claims.measure.MeasuredNode;
import hearsay.simulations.claims.measure.Measurement;
import hearsay.simulations.claims.measure.MemoryMeasurement;
import hearsay.simulations.claims.measure.PauseMeasurement;
import hearsay.simulations.claims.measure.RankMeasurement;
import hearsay.simulations.claims.measure.Readings;
import hearsay.simulations.claims.measure.ScriptMeasurement;
import hearsay.simulations.claims.measure.SnapshotMeasurement;
import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.console.JsonObject;
import hearsay.simulations.console.JsonReport;
import hearsay.simulations.console.Table;
import hearsay.simulations.launcher.program.NodeKind;
import hearsay.simulations.run.option.ExperimentOptions;
import hearsay.simulations.run.realtime.WorldKind;
import hearsay.simulations.simulator.world.binary.ServerException;
import hearsay.simulations.simulator.world.preload.PreloadedProgram;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/// `hearsay dev measure`: compares memory, speed and pauses with redis-server.
@Command(
        name = "measure",
        sortOptions = false,
        mixinStandardHelpOptions = true,
        header = "Compares memory, speed and pauses with redis-server.",
        description = {
            "Loads the same data into a Hearsay node and into the redis-server on the PATH, and compares them. The tls and"
                    + " greedy measurements alternate between the two; the others run on one after the other.",
            "",
            "  memory     used_memory for a million small values and for 10,000 scripts",
            "  ranks      CPU time of ZADD and ZRANK in sorted sets of 10,000 members and more",
            "  pauses     maximum PING latency while millions of keys are added and deleted",
            "  greedy     maximum PING latency while one client sends an expensive request",
            "  scripts    scripts per second, with redis-benchmark",
            "  tls        requests and connections per second over TLS",
            "  aof        SETs per second with an append-only file",
            "  rdb        time to save and load five million keys, and the effect on clients",
            "  log        cost of the command log in serve, a node and the proxy; time to list it",
            "  simulator  speed of virtual time by number of nodes; needs no redis-server",
            "  binaries   speed of virtual time with the real server; only if named, and on Linux",
            ""
        },
        footer = {"", "Example:", "  ${ROOT-COMMAND-NAME} dev measure --scale 10 --heap 1gb"})
public final class MeasureCommand implements Callable<Integer> {

    /// The available measurements.
    enum MeasurementKind {
        MEMORY,
        RANKS,
        PAUSES,
        GREEDY,
        SCRIPTS,
        TLS,
        AOF,
        RDB,
        LOG,
        SIMULATOR,
        BINARIES;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    private static final String GROWING_HEAP = "grows";

    @Spec private CommandSpec spec = CommandSpec.create();

    @Parameters(
            arity = "0..*",
            paramLabel = "WHAT",
            description = "${COMPLETION-CANDIDATES} (default: all but binaries).")
    private List<MeasurementKind> selectedKinds = List.of();

    @Option(
            names = "--scale",
            paramLabel = "PERCENT",
            defaultValue = "100",
            description = "Size of the data set, in percent (default: ${DEFAULT-VALUE}).")
    private int scalePercent;

    @Option(
            names = "--heap",
            paramLabel = "SIZE",
            defaultValue = "6g",
            description =
                    "Heap size of the Hearsay node (default: ${DEFAULT-VALUE}); "
                            + GROWING_HEAP
                            + " lets it grow with the data.")
    private String heapSize = "6g";

    @Option(
            names = "--jvm",
            paramLabel = "OPTION",
            description = "An additional JVM option for the Hearsay node; may be repeated.")
    private List<String> jvmOptions = new ArrayList<>();

    @Mixin
    private ExperimentOptions options =
            new ExperimentOptions().withWorlds("both", WorldKind.JVMS, WorldKind.REDIS_SERVER);

    @Option(
            names = "--write",
            description =
                    "Also write the tables into docs/results/benchmarks.md of a checkout, elsewhere into ./figures.md.")
    private boolean writeResults;

    @Override
    public Integer call() {
        var out = spec.commandLine().getOut();
        if (!heapSize.equals(GROWING_HEAP) && !HeapSize.isValidSize(heapSize)) {
            throw new CommandFailedException(
                    "'%s' is not a valid heap size. Use --heap 512m, --heap 4g or --heap %s."
                            .formatted(heapSize, GROWING_HEAP));
        }
        for (var selected :
                selectedKinds.isEmpty()
                        ? List.copyOf(EnumSet.complementOf(EnumSet.of(MeasurementKind.BINARIES)))
                        : selectedKinds) {
            switch (selected) {
                case MEMORY -> show(out, "Memory", new MemoryMeasurement(scalePercent));
                case RANKS -> show(out, "Ranks", new RankMeasurement(scalePercent));
                case PAUSES -> show(out, "Pauses", new PauseMeasurement(scalePercent));
                case GREEDY ->
                        show(
                                out,
                                "One greedy client, " + describeHeap(),
                                new GreedyClientMeasurement(scalePercent));
                case SCRIPTS -> {
                    show(out, "New scripts", new UncachedScriptMeasurement());
                    show(out, "Scripts", new ScriptMeasurement(scalePercent));
                }
                case TLS -> show(out, "TLS", new TlsMeasurement(scalePercent));
                case AOF ->
                        show(out, "Append-only file", new AofThroughputMeasurement(scalePercent));
                case RDB -> show(out, "Snapshots", new SnapshotMeasurement(scalePercent));
                case LOG -> showCommandLog(out);
                case SIMULATOR -> show(out);
                case BINARIES -> showRealServer(out);
            }
        }
        return 0;
    }

    private void show(PrintWriter out, String name, Measurement measurement) {
        List<Readings> columns = new ArrayList<>();
        List<String> versions = new ArrayList<>(List.of("JDK " + Runtime.version()));
        for (var kind : nodeKinds()) {
            try (var node = startNode(kind)) {
                if (!kind.isHearsay()) versions.add(kind + " " + node.version());
                columns.add(
                        Readings.of(
                                measurement,
                                node,
                                step -> printProgress(out, kind.toString(), step)));
            }
        }
        var table =
                buildTable(
                        columns.getFirst().rows(), columns.stream().map(Readings::values).toList());
        show(out, name, measurement.title(), String.join(", ", versions), table);
    }

    private void show(PrintWriter out, String name, InterleavedMeasurement comparison) {
        List<String> versions = new ArrayList<>(List.of("JDK " + Runtime.version()));
        var nodes = new ArrayList<MeasuredNode>();
        try {
            for (var kind : nodeKinds()) {
                var node = startNode(kind);
                nodes.add(node);
                if (!kind.isHearsay()) versions.add(kind + " " + node.version());
            }
            var columns = comparison.of(nodes, step -> printProgress(out, "alternating", step));
            var table = buildTable(comparison.rows(), columns);
            show(out, name, comparison.title(), String.join(", ", versions), table);
        } finally {
            nodes.forEach(MeasuredNode::close);
        }
    }

    private String describeHeap() {
        return heapSize.equals(GROWING_HEAP) ? "a heap that grows" : "a heap of " + heapSize;
    }

    private List<NodeKind> nodeKinds() {
        return options.worlds().stream().map(WorldKind::nodeKind).toList();
    }

    private MeasuredNode startNode(NodeKind kind) {
        var allOptions = new ArrayList<String>();
        if (!heapSize.equals(GROWING_HEAP)) allOptions.addAll(HeapSize.options(heapSize));
        allOptions.addAll(jvmOptions);
        return MeasuredNode.start(kind, allOptions);
    }

    private void show(PrintWriter out, String name, String title, String versions, Table table) {
        out.println();
        out.println(title);
        out.println(table);
        JsonReport.add(
                out,
                "measurements",
                new JsonObject()
                        .put("name", name)
                        .put("title", title)
                        .put("versions", versions)
                        .put("rows", table.toJson()));
        if (writeResults) {
            var page = MetricsPage.locate();
            page.write(name, title, commandLine(), versions, table);
            out.println("Written to " + page + ", section \"" + name + "\"");
            out.println();
        }
        out.flush();
    }

    /// Returns the user's command line without `--write`.
    private String commandLine() {
        var args = new ArrayList<>(List.of("./hearsay"));
        args.addAll(spec.root().commandLine().getParseResult().originalArgs());
        args.remove("--write");
        return String.join(" ", args);
    }

    /// Measures the simulator, which has no counterpart to compare with.
    private void show(PrintWriter out) {
        var measurement = new SimulatorBenchmark(step -> printProgress(out, "simulator", step));
        var table = measurement.measure(2000 * scalePercent / 100);
        show(out, "Simulator", measurement.title(), "JDK " + Runtime.version(), table);
    }

    private void showRealServer(PrintWriter out) {
        try {
            var program = PreloadedProgram.find("redis-server");
            var table =
                    new RealServerBenchmark(program, step -> printProgress(out, "binaries", step))
                            .measure();
            show(
                    out,
                    "Real servers in the simulator",
                    RealServerBenchmark.TITLE,
                    "JDK " + Runtime.version() + ", " + program.describe(),
                    table);
        } catch (ServerException e) {
            throw new CommandFailedException(String.valueOf(e.getMessage()));
        }
    }

    /// Compares the command log on and off, instead of comparing with redis-server.
    private void showCommandLog(PrintWriter out) {
        var measurement =
                new CommandLogMeasurement(scalePercent, step -> printProgress(out, "log", step));
        measurement.run();
        var versions = "JDK " + Runtime.version();
        show(out, "Command log", CommandLogMeasurement.TITLE, versions, measurement.throughput());
        show(
                out,
                "Listing the command log",
                CommandLogMeasurement.LISTING_TITLE,
                versions,
                measurement.listing());
    }

    private Table buildTable(List<String> rows, List<List<Double>> columns) {
        var headings = new ArrayList<>(List.of(""));
        for (NodeKind kind : nodeKinds()) headings.add(kind.toString());
        if (columns.size() == 2) headings.add("ratio");
        var table = new Table(headings.toArray(new String[0]));
        for (int row = 0; row < rows.size(); row++) {
            var cells = new ArrayList<>(List.of(rows.get(row)));
            for (var column : columns) cells.add(formatNumber(column.get(row)));
            if (columns.size() == 2) {
                cells.add(
                        String.format(
                                Locale.ROOT,
                                "%.2f",
                                columns.getFirst().get(row) / columns.getLast().get(row)));
            }
            table.addRow(cells.toArray(new String[0]));
        }
        return table;
    }

    private static String formatNumber(double value) {
        return String.format(Locale.ROOT, value < 100 ? "%.2f" : "%.0f", value);
    }

    private static void printProgress(PrintWriter out, String kind, String step) {
        out.printf(Locale.ROOT, "  %-12s  %s%n", kind, step);
        out.flush();
    }
}
