package hearsay.simulations.report;

import java.util.Map;
import hearsay.simulations.answer.RunRow;
import hearsay.simulations.runner.VariantResults;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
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
                            settingsOf(points.getFirst()).keySet(),
                            List.of("seed", "verdict"),
                            metrics));
            for (VariantResults point : points)
                for (RunRow run : point.rows())
                    out.write(
                            line(
                                    settingsOf(point).values(),
                                    List.of(Long.toString(run.seed()), run.outcome().label()),
                                    metrics.stream()
                                            .map(name -> format(run.values().get(name)))
                                            .toList()));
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

    private static String line(
            Collection<String> settings, List<String> run, List<String> metrics) {
        return Stream.of(settings, run, metrics)
                .flatMap(Collection::stream)
                .map(cell ->
                        cell.matches("[^\",\r\n]*") ? cell : '"' + cell.replace("\"", "\"\"") + '"')
                .collect(Collectors.joining(",", "", "\n"));
    }
}
