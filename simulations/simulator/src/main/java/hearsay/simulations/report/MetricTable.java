package hearsay.simulations.report;

import hearsay.simulations.check.Metric;
import hearsay.simulations.check.MetricId;
import hearsay.simulations.check.Reading;
import hearsay.simulations.console.Table;
import hearsay.simulations.runner.SeedResult;
import hearsay.simulations.statistics.Distribution;
import hearsay.simulations.statistics.Sample;
import hearsay.simulations.text.Durations;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;

/// A table of metrics over many seeds: median, tail percentiles, and the seed with the worst value.
public final class MetricTable {

    private final List<SeedResult> runs;

    public MetricTable(List<SeedResult> runs) {
        this.runs = runs;
    }

    /// Returns what was seen of the metrics that depend on the seed, in the order first reported.
    public Map<MetricId, Distribution> varyingMetrics() {
        var varying = distributionsOf(Reading::seen);
        varying.values().removeIf(Distribution::isConstant);
        return varying;
    }

    private Map<MetricId, Distribution> distributionsOf(ToDoubleFunction<Reading> part) {
        Map<MetricId, Distribution> distributions = new LinkedHashMap<>();
        for (SeedResult run : runs)
            for (Metric metric : run.metrics()) {
                double value = part.applyAsDouble(metric.reading());
                if (!Double.isNaN(value))
                    distributions
                            .computeIfAbsent(metric.id(), id -> new Distribution())
                            .add(value, run.seed());
            }
        return distributions;
    }

    /// Formats the table. A metric that only some runs have shows the number of those runs.
    ///
    /// @param showAll true to include metrics that are zero in all runs
    public String format(boolean showAll) {
        return format(showAll, /* isBrief= */ false);
    }

    /// Formats the table, with only the main metrics if `isBrief` is true.
    public String format(boolean showAll, boolean isBrief) {
        var distributions = distributionsOf(Reading::value);
        List<MetricId> ids =
                distributions.entrySet().stream()
                        .filter(entry -> showAll || !isAlwaysZero(entry.getValue()))
                        .map(Map.Entry::getKey)
                        .toList();
        var selection = MetricSelection.of(ids, isBrief);
        var table = new Table("metric", "median", "p90", "p99", "worst", "seed", "runs");
        distributions.forEach((id, distribution) -> {
            if (!selection.shown().contains(id)) return;

            boolean isLowWorse = id.isLowWorse();
            var worst = isLowWorse ? distribution.sorted().getFirst() : distribution.max();
            Sample sample = distribution.sample();
            table.addRow(
                    id.title(),
                    formatNumber(sample.median()),
                    formatNumber(sample.percentile(isLowWorse ? 10 : 90)),
                    formatNumber(sample.percentile(isLowWorse ? 1 : 99)),
                    formatNumber(worst.value()),
                    distribution.isConstant() ? "any" : Long.toString(worst.seed()),
                    sample.size() == runs.size() ? "all" : Integer.toString(sample.size()));
        });
        return table + selection.footer();
    }

    private static boolean isAlwaysZero(Distribution distribution) {
        return distribution.isConstant() && distribution.sample().max() == 0;
    }

    static String formatNumber(double number) {
        if (Double.isInfinite(number)) return "never";
        if (number == Math.rint(number) && Math.abs(number) < 1e15)
            return Long.toString((long) number);
        return Durations.formatDecimal(number, Math.abs(number) < 10 ? 3 : 1);
    }
}
