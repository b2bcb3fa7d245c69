package hearsay.simulations.report;

import hearsay.simulations.answer.Outcome;
import hearsay.simulations.answer.RunRow;
import hearsay.simulations.runner.VariantResults;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Writes `runs.csv`, with one row for each run: its settings, seed, verdict and metrics.
public final class RunsCsv {
    public static final String FILE = "runs.csv";

    private RunsCsv() {}

    public static void write(List<VariantResults> points, Path directory) throws IOException {
        List<String> metrics =
                points.stream()
                        .flatMap(point -> point.rows().stream())
                        .flatMap(run -> run.values().keySet().stream())
                        .distinct()
                        .toList();
        try (var out = Files.newBufferedWriter(directory.resolve(FILE))) {
            out.write(
                    line(
                            Stream.of(
                                    settingsOf(points.getFirst()).keySet(),
                                    List.of("seed", "verdict"),
                                    metrics,
                                    List.of(
                                            "failover state",
                                            "operation",
                                            "verdict on all seeds"))));
            for (VariantResults point : points)
                for (RunRow run : point.rows()) {
                    List<String> values =
                            metrics.stream().map(name -> format(run.values().get(name))).toList();
                    String operation =
                            run.incomplete()
                                    .map(result -> result.state().status().label())
                                    .orElse(
                                            point.verdict().operations().isEmpty()
                                                            || run.outcome() == Outcome.INCONCLUSIVE
                                                            || run.values().isEmpty()
                                                    ? ""
                                                    : "completed");
                    out.write(
                            line(
                                    Stream.of(
                                            settingsOf(point).values(),
                                            List.of(
                                                    Long.toString(run.seed()),
                                                    run.outcome().label()),
                                            values,
                                            List.of(
                                                    run.uncertainty().failover().label(),
                                                    operation,
                                                    point.verdict().outcome().label()))));
                }
        }
    }

    private static Map<String, String> settingsOf(VariantResults point) {
        Map<String, String> swept = point.variant().settings();
        return swept.isEmpty() ? point.scenario().parameters() : swept;
    }

    private static String format(@Nullable Double value) {
        if (value == null || value.isNaN()) return "";
        return value.isInfinite()
                ? "inf"
                : BigDecimal.valueOf(value).stripTrailingZeros().toPlainString();
    }

    private static String line(Stream<Collection<String>> parts) {
        return parts.flatMap(Collection::stream)
                .map(RunsCsv::escape)
                .collect(Collectors.joining(",", "", "\n"));
    }

    /// A spreadsheet evaluates text that starts like a formula, unless an apostrophe comes first.
    static String escape(String cell) {
        String text =
                cell.matches("(?s)\\s*[-+=@].*") && !cell.matches("-[0-9.]+") ? "'" + cell : cell;
        return text.matches("[^\",;\t\r\n]*") ? text : '"' + text.replace("\"", "\"\"") + '"';
    }
}
