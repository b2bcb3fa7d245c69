package hearsay.simulations.dev.experiment;

import static hearsay.simulations.run.option.NumberOption.NODE_TIMEOUT;

import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.console.JsonObject;
import hearsay.simulations.console.JsonReport;
import hearsay.simulations.console.Table;
import hearsay.simulations.faults.text.Durations;
import hearsay.simulations.run.ExperimentPage;
import hearsay.simulations.run.option.ExperimentOptions;
import hearsay.simulations.simulator.command.sim.HeartbeatsOption;
import hearsay.simulations.simulator.output.page.CurvesData;
import hearsay.simulations.simulator.output.page.CurvesData.Curve;
import hearsay.simulations.simulator.output.page.CurvesData.Plot;
import hearsay.simulations.simulator.output.page.ReportOption;
import hearsay.simulations.simulator.run.MemoryEstimate;
import hearsay.simulations.simulator.world.HeartbeatMode;
import hearsay.simulations.simulator.world.WorldPlan;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/// Base class for experiments that simulate clusters of several sizes. Prints one table row per
/// size and plots the results in the HTML report.
@Command
abstract class ClusterSizeCommand implements Callable<Integer> {

    @Spec private CommandSpec spec = CommandSpec.create();

    @Option(
            names = "--nodes",
            paramLabel = "N,...",
            split = ",",
            defaultValue = "6,30,100,300",
            description =
                    "Cluster sizes; half of the nodes are replicas (default: ${DEFAULT-VALUE}).")
    private List<Integer> sizes = List.of();

    @Mixin
    private ExperimentOptions options =
            new ExperimentOptions().withOption(NODE_TIMEOUT, 15_000).withSeed();

    @Mixin private HeartbeatsOption heartbeatsOption = new HeartbeatsOption();

    @Mixin private ReportOption report = new ReportOption();

    /// A metric that is measured for each cluster size.
    ///
    /// @param heading the column heading
    /// @param plotTitle a metric with its unit; columns with the same title share a plot
    /// @param curveName the name of the curve in that plot
    /// @param sourceUrl the URL where the values were published; empty if they are measured here
    record Column(
            String heading, int decimals, String plotTitle, String curveName, String sourceUrl) {

        static Column measured(String heading, int decimals) {
            return new Column(heading, decimals, heading, "virtual time", "");
        }

        private String format(double number) {
            if (Double.isInfinite(number)) return "never";
            return Durations.formatDecimal(number, decimals);
        }
    }

    /// Returns the question that the experiment answers, in one sentence.
    abstract String question();

    abstract List<Column> columns();

    /// @param plan a cluster with as many replicas as masters
    /// @return one value per column
    abstract List<Double> measure(WorldPlan plan, long seed);

    @Override
    public final Integer call() throws IOException {
        validate();
        PrintWriter out = spec.commandLine().getOut();
        var rows = new TreeMap<Integer, List<Double>>();
        for (int nodeCount : new TreeSet<>(sizes)) {
            out.println(nodeCount + " nodes");
            out.flush();
            rows.put(nodeCount, measure(plan(nodeCount), options.seed()));
        }
        out.println();
        out.print(table(rows));
        rows.forEach((nodeCount, values) -> JsonReport.add(out, "runs", toJson(nodeCount, values)));
        fastHeartbeatNotice().ifPresent(out::println);
        out.flush();
        report.write(curves(rows), out);
        return 0;
    }

    private JsonObject toJson(int nodeCount, List<Double> values) {
        var figures = new JsonObject();
        for (int i = 0; i < values.size(); i++) {
            Double value = values.get(i);
            figures.put(columns().get(i).heading(), Double.isFinite(value) ? value : null);
        }
        return new JsonObject()
                .put("nodes", nodeCount)
                .put("fastHeartbeats", plan(nodeCount).heartbeatMode() == HeartbeatMode.FAST)
                .put("figures", figures);
    }

    private WorldPlan plan(int nodeCount) {
        var timeout = Duration.ofMillis(options.get(NODE_TIMEOUT));
        return heartbeatsOption.applyTo(WorldPlan.of(nodeCount / 2, 1, timeout));
    }

    private Optional<String> fastHeartbeatNotice() {
        return sizes.stream()
                .filter(nodeCount -> plan(nodeCount).heartbeatMode() == HeartbeatMode.FAST)
                .min(Integer::compare)
                .map(nodeCount ->
                        "From %s nodes: %s".formatted(nodeCount, HeartbeatMode.FAST_NOTICE));
    }

    private Table table(Map<Integer, List<Double>> rows) {
        var heading = new ArrayList<>(List.of("nodes"));
        for (var column : columns()) heading.add(column.heading());
        var table = new Table(heading.toArray(String[]::new));
        rows.forEach((nodeCount, numbers) -> {
            var cells = new ArrayList<>(List.of(nodeCount.toString()));
            for (int i = 0; i < numbers.size(); i++)
                cells.add(columns().get(i).format(numbers.get(i)));
            table.addRow(cells.toArray(String[]::new));
        });
        return table;
    }

    private CurvesData curves(Map<Integer, List<Double>> rows) {
        var plots = new LinkedHashMap<String, Plot>();
        for (int i = 0; i < columns().size(); i++) {
            var points = new TreeMap<Double, Double>();
            for (var row : rows.entrySet())
                points.put((double) row.getKey(), row.getValue().get(i));
            var column = columns().get(i);
            plots.computeIfAbsent(column.plotTitle(), metric -> new Plot(metric, new ArrayList<>()))
                    .curves()
                    .add(new Curve(column.curveName(), column.sourceUrl(), points));
        }
        return new CurvesData(
                spec.name(),
                question() + fastHeartbeatNotice().map(notice -> " " + notice).orElse(""),
                ExperimentPage.reproduceCommand(spec),
                "nodes",
                List.copyOf(plots.values()));
    }

    private void validate() {
        if (!report.validationError().isEmpty())
            throw CommandFailedException.usage(report.validationError());

        for (int nodeCount : sizes) {
            if (nodeCount < 6 || nodeCount % 2 != 0)
                throw CommandFailedException.usage(
                        "--nodes must be even and at least 6, because each master has a replica, but was %s."
                                .formatted(nodeCount));
            MemoryEstimate.forCurrentJvm().maxWorlds(spec.name(), nodeCount);
        }
    }
}
