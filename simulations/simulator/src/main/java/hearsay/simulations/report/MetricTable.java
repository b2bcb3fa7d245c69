package hearsay.simulations.report;

import hearsay.simulations.answer.Uncertainty;
import hearsay.simulations.check.Metric;
import hearsay.simulations.check.MetricId;
import hearsay.simulations.check.StandardMetrics;
import hearsay.simulations.console.Table;
import hearsay.simulations.runner.SeedResult;
import hearsay.simulations.scenario.LoadMetrics;
import hearsay.simulations.statistics.Distribution;
import hearsay.simulations.statistics.Sample;
import hearsay.simulations.text.Durations;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/// A table of metrics over many seeds: median, tail percentiles, and the seed with the worst value.
public final class MetricTable {

    private final Map<MetricId, Distribution> distributions = new LinkedHashMap<>();
    private final int runCount;

    /// The seeds that ended in an outage.
    private final SortedSet<Long> unrecovered;

    /// The seeds in which a lost master was never replaced.
    private final List<Long> unreplaced;

    /// The seeds in which a time never ended, because the service stayed down.
    private final Map<MetricId, List<Long>> collapsed = new LinkedHashMap<>();

    public MetricTable(List<SeedResult> summaries) {
        runCount = summaries.size();
        unrecovered =
                summaries.stream()
                        .filter(each -> each.verdict().endsInOutage())
                        .map(SeedResult::seed)
                        .collect(Collectors.toCollection(TreeSet::new));
        unreplaced =
                summaries.stream()
                        .filter(each ->
                                each.toRow().uncertainty().failover()
                                        == Uncertainty.FailoverState.NEVER)
                        .map(SeedResult::seed)
                        .toList();
        for (SeedResult summary : summaries)
            for (Metric metric : summary.metrics())
                if (metric.wasSeen())
                    distributions
                            .computeIfAbsent(metric.id(), id -> new Distribution())
                            .add(metric.value(), summary.seed());
        summaries.forEach(this::addCollapse);
    }

    private void addCollapse(SeedResult run) {
        var times = run.toRow().recovery().map(LoadMetrics::timesOf).orElse(Map.of());
        times.forEach((id, millis) -> {
            if (millis.isInfinite())
                collapsed.computeIfAbsent(id, unused -> new ArrayList<>()).add(run.seed());
        });
    }

    /// Returns the metrics whose value depends on the seed, in the order first reported.
    public Map<MetricId, Distribution> varyingMetrics() {
        var varying = new LinkedHashMap<>(distributions);
        varying.values().removeIf(Distribution::isConstant);
        return varying;
    }

    /// Formats the table. A metric that only some runs have shows the number of those runs.
    ///
    /// @param showAll true to include metrics that are zero in all runs
    public String format(boolean showAll) {
        return format(showAll, /* isBrief= */ false);
    }

    /// Formats the table, with only the main metrics if `isBrief` is true.
    public String format(boolean showAll, boolean isBrief) {
        List<MetricId> ids =
                distributions.entrySet().stream()
                        .filter(entry ->
                                showAll
                                        || collapsed.containsKey(entry.getKey())
                                        || !isAlwaysZero(entry.getValue()))
                        .map(Map.Entry::getKey)
                        .toList();
        var selection = MetricSelection.of(ids, isBrief);
        var table = new Table("metric", "median", "p90", "p99", "worst", "seed", "runs");
        distributions.forEach((id, measured) -> {
            if (!selection.shown().contains(id)) return;
            Distribution distribution = withUnrecovered(id, measured);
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
                    sample.size() == runCount ? "all" : Integer.toString(sample.size()));
        });
        return table + selection.footer();
    }

    /// A run that never recovers is worse than any other.
    private Distribution withUnrecovered(MetricId id, Distribution measured) {
        boolean isOutage = id.equals(MetricId.OUTAGE);
        if (!isOutage && !StandardMetrics.isTimeToRecovery(id) && !collapsed.containsKey(id))
            return measured;
        var values = new TreeMap<Long, Double>();
        measured.sorted().forEach(point -> values.put(point.seed(), point.value()));
        for (long seed : isOutage ? unrecovered : collapsed.getOrDefault(id, unreplaced))
            values.put(seed, Double.POSITIVE_INFINITY);
        var all = new Distribution();
        values.forEach((seed, value) -> all.add(value, seed));
        return all;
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
