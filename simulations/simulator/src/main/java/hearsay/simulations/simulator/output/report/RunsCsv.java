package hearsay.simulations.simulator.output.report;

import hearsay.simulations.simulator.answer.RunRow;
import hearsay.simulations.simulator.experiment.runner.VariantResults;
import hearsay.simulations.simulator.judge.limit.Readings;
import hearsay.simulations.simulator.judge.metric.MetricId;
import hearsay.simulations.simulator.judge.metric.Reading;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.stream.Stream;

/// Writes `runs.csv`, with one row for each run: its settings, seed, verdict and metrics.
public final class RunsCsv {
    public static final String FILE = "runs.csv";

    private RunsCsv() {}

    public static void write(List<VariantResults> points, Path directory) throws IOException {
        List<MetricId> metrics =
                points.stream()
                        .flatMap(point -> point.rows().stream())
                        .flatMap(run -> idsWithValue(run.readings()))
                        .distinct()
                        .toList();
        try (var out = new CsvFile(directory.resolve(FILE))) {
            out.writeRow(
                    concatenate(
                            Stream.of(
                                    settingsOf(points.getFirst()).keySet(),
                                    List.of("seed", "verdict"),
                                    metrics.stream().map(MetricId::name).toList(),
                                    List.of(
                                            "failover state",
                                            "operation",
                                            "verdict on all seeds",
                                            "ranges"))));
            for (VariantResults point : points)
                for (RunRow run : point.rows()) {
                    List<String> values =
                            metrics.stream().map(id -> format(run.readings().valueOf(id))).toList();
                    String operation =
                            run.incomplete()
                                    .map(result -> result.state().status().label())
                                    .orElse(
                                            point.verdict().operations().isEmpty()
                                                            || run.hasGap()
                                                            || run.readings().ids().isEmpty()
                                                    ? ""
                                                    : "completed");
                    out.writeRow(
                            concatenate(
                                    Stream.of(
                                            settingsOf(point).values(),
                                            List.of(
                                                    Long.toString(run.seed()),
                                                    run.outcome().label()),
                                            values,
                                            List.of(
                                                    run.readings().failoverState(),
                                                    operation,
                                                    point.verdict().outcome().label(),
                                                    rangesOf(metrics, run.readings())))));
                }
        }
    }

    private static Map<String, String> settingsOf(VariantResults point) {
        Map<String, String> swept = point.variant().settings();
        return swept.isEmpty() ? point.scenario().parameters() : swept;
    }

    private static Stream<MetricId> idsWithValue(Readings run) {
        return run.ids().stream().filter(id -> run.of(id).isMeasured());
    }

    /// Lists the values that are not exact, as in `outage=200..inf|availability=0..99`.
    private static String rangesOf(List<MetricId> metrics, Readings run) {
        var ranges = new StringJoiner("|");
        for (MetricId id : metrics) {
            Reading reading = run.of(id);
            if (reading.isMeasured() && !reading.isExact())
                ranges.add(id.name() + "=" + format(reading.low()) + ".." + format(reading.high()));
        }
        return ranges.toString();
    }

    private static String format(double value) {
        if (Double.isNaN(value)) return "";
        return Double.isInfinite(value)
                ? "inf"
                : BigDecimal.valueOf(value).stripTrailingZeros().toPlainString();
    }

    private static List<String> concatenate(Stream<Collection<String>> parts) {
        return parts.flatMap(Collection::stream).toList();
    }
}
