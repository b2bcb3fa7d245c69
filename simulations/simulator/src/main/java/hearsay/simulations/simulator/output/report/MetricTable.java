package hearsay.simulations.simulator.output.report;

import hearsay.simulations.console.Table;
import hearsay.simulations.console.statistics.Distribution;
import hearsay.simulations.console.statistics.Sample;
import hearsay.simulations.simulator.experiment.runner.SeedResult;
import hearsay.simulations.simulator.judge.metric.Metric;
import hearsay.simulations.simulator.judge.metric.MetricId;
import hearsay.simulations.simulator.judge.metric.Reading;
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
                            .computeIfAbsent(metric.id(), _ -> new Distribution())
                            .add(value, run.seed());
            }
        return distributions;
    }

    /// A metric that only some runs have shows the number of those runs.
    public Table toTable() {
        var table = new Table("metric", "median", "p90", "p99", "worst", "seed", "runs");
        distributionsOf(Reading::value)
                .forEach((id, distribution) -> {
                    boolean isLowWorse = id.isLowWorse();
                    var worst = isLowWorse ? distribution.sorted().getFirst() : distribution.max();
                    Sample sample = distribution.sample();
                    table.addRow(
                            id.name(),
                            id.unit().format(sample.median()),
                            id.unit().format(sample.percentile(isLowWorse ? 10 : 90)),
                            id.unit().format(sample.percentile(isLowWorse ? 1 : 99)),
                            id.unit().format(worst.value()),
                            distribution.isConstant() ? "any" : Long.toString(worst.seed()),
                            sample.size() == runs.size() ? "all" : Integer.toString(sample.size()));
                });
        return table;
    }
}
