package hearsay.simulations.run;

import hearsay.simulations.console.Table;
import hearsay.simulations.console.statistics.Sample;
import hearsay.simulations.run.realtime.Recovery;
import hearsay.simulations.run.realtime.WorldKind;
import hearsay.simulations.simulator.judge.limit.MedianConfidenceInterval;
import hearsay.simulations.simulator.judge.metric.MetricId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.apache.commons.statistics.inference.KolmogorovSmirnovTest;
import org.apache.commons.statistics.inference.KolmogorovSmirnovTest.TwoResult;
import org.apache.commons.statistics.inference.PValueMethod;

/// Compares one scenario across several worlds, metric by metric. Distances are measured from
/// virtual time or, if it was not run, from the first world.
public final class WorldComparison {

    /// The main metrics of a fault. The summary sentence uses the first one that was measured.
    private static final List<MetricId> MAIN_METRICS =
            List.of(
                    MetricId.TIME_TO_FIRST_WRITE,
                    MetricId.FAILOVER,
                    MetricId.OUTAGE,
                    MetricId.LOST_WRITES);

    /// Further rows of the table, which only real processes measure.
    private static final List<MetricId> RECOVERY_METRICS =
            List.of(
                    Recovery.FIRST_WRITE,
                    Recovery.AGREEMENT,
                    Recovery.FIRST_SENTINEL,
                    Recovery.LAST_SENTINEL,
                    Recovery.IN_SYNC);

    private final List<WorldMetrics> worlds;
    private final WorldMetrics reference;

    /// @param worlds at least two worlds
    public WorldComparison(List<WorldMetrics> worlds) {
        this.worlds = List.copyOf(worlds);
        reference =
                worlds.stream()
                        .filter(entry -> entry.isWorld(WorldKind.VIRTUAL))
                        .findFirst()
                        .orElse(worlds.getFirst());
    }

    /// Returns a table with one row per metric and world.
    public Table table() {
        var table =
                new Table(
                        "metric",
                        "world",
                        "runs",
                        "    median",
                        "95 % interval",
                        "       p90",
                        "       max",
                        "distance",
                        "p");
        List<MetricId> tableMetrics = new ArrayList<>(MAIN_METRICS);
        tableMetrics.addAll(RECOVERY_METRICS);
        tableMetrics.retainAll(commonMetrics());
        for (MetricId metric : tableMetrics)
            for (WorldMetrics world : worlds)
                table.addRow(row(world == worlds.getFirst() ? metric.title() : "", metric, world));
        return table;
    }

    private String[] row(String title, MetricId metric, WorldMetrics world) {
        List<Double> values = world.of(metric);
        Sample stats = Sample.of(values);
        var cells =
                new ArrayList<>(
                        List.of(
                                title,
                                world.world(),
                                Integer.toString(values.size()),
                                formatCell(stats.median()),
                                MedianConfidenceInterval.of(values)
                                        .map(WorldComparison::formatInterval)
                                        .orElse(""),
                                formatCell(stats.p90()),
                                formatCell(stats.max())));
        Optional<TwoResult> difference = differenceOf(world, metric);
        cells.add(difference.map(WorldComparison::formatDistance).orElse(""));
        cells.add(difference.map(WorldComparison::formatPValue).orElse(""));
        return cells.toArray(new String[0]);
    }

    /// Returns the Kolmogorov-Smirnov distance from the reference, which takes two runs of each.
    private Optional<TwoResult> differenceOf(WorldMetrics world, MetricId metric) {
        if (world == reference || world.of(metric).size() < 2 || reference.of(metric).size() < 2)
            return Optional.empty();
        return Optional.of(compare(reference.of(metric), world.of(metric)));
    }

    private static TwoResult compare(List<Double> first, List<Double> second) {
        return KolmogorovSmirnovTest.withDefaults()
                .with(PValueMethod.EXACT)
                .test(Sample.of(first).toArray(), Sample.of(second).toArray());
    }

    private static String formatDistance(TwoResult difference) {
        return String.format(Locale.ROOT, "%.2f", difference.getStatistic());
    }

    /// Formats a number to the width of the column heading.
    private static String formatCell(double number) {
        return String.format(Locale.ROOT, "%10.1f", number);
    }

    private static String formatInterval(MedianConfidenceInterval interval) {
        return String.format(Locale.ROOT, "%.0f to %.0f", interval.lower(), interval.to());
    }

    private static String formatPValue(TwoResult difference) {
        if (difference.getPValue() < 0.001) return "< 0.001";
        return String.format(Locale.ROOT, "%.3f", difference.getPValue());
    }

    /// Receives the distance from the reference world, for each metric and world.
    interface DistanceConsumer {
        void accept(String metric, String world, String distance);
    }

    void forEachDistance(DistanceConsumer distances) {
        for (MetricId metric : commonMetrics()) {
            for (WorldMetrics world : worlds) {
                Optional<TwoResult> difference = differenceOf(world, metric);
                if (difference.isEmpty()) continue;
                distances.accept(
                        metric.name(),
                        world.world(),
                        "%s (p %s)"
                                .formatted(
                                        formatDistance(difference.get()),
                                        formatPValue(difference.get())));
            }
        }
    }

    /// Returns a sentence on how accurate virtual time is for this scenario. The ground truth is
    /// redis-server if it was run, otherwise the last world.
    String summary() {
        WorldMetrics groundTruth =
                worlds.stream()
                        .filter(entry -> entry.isWorld(WorldKind.REDIS_SERVER))
                        .findFirst()
                        .orElse(worlds.getLast());
        for (MetricId metric : MAIN_METRICS) {
            List<Double> referenceValues = reference.of(metric);
            List<Double> truthValues = groundTruth.of(metric);
            boolean isMeasured = !referenceValues.isEmpty() && !truthValues.isEmpty();
            if (isMeasured && Sample.of(truthValues).median() > 0)
                return summary(metric, referenceValues, groundTruth, truthValues);
        }
        return "The accuracy of %s cannot be estimated: the scenario has no failover and no outage."
                .formatted(reference.displayName());
    }

    private String summary(
            MetricId metric,
            List<Double> referenceValues,
            WorldMetrics groundTruth,
            List<Double> truthValues) {
        Optional<MedianConfidenceInterval> interval = MedianConfidenceInterval.of(referenceValues);
        Optional<MedianConfidenceInterval> truthInterval = MedianConfidenceInterval.of(truthValues);
        if (interval.isEmpty() || truthInterval.isEmpty())
            return "There are too few runs to estimate the accuracy of %s. Use --runs 20 or more."
                    .formatted(reference.displayName());
        double difference =
                Sample.of(referenceValues).median() / Sample.of(truthValues).median() - 1;
        double maxError =
                Math.max(
                        Math.abs(interval.get().to() / truthInterval.get().lower() - 1),
                        Math.abs(interval.get().lower() / truthInterval.get().to() - 1));
        TwoResult ksTest = compare(referenceValues, truthValues);
        return String.format(
                Locale.ROOT,
                "For the %s, %s is accurate to within %.0f %%: its median is %.1f %% %s than on %s, and the distributions %s (p %s).",
                metric.name(),
                reference.displayName(),
                Math.ceil(100 * maxError),
                Math.abs(100 * difference),
                difference < 0 ? "lower" : "higher",
                groundTruth.displayName(),
                ksTest.getPValue() < 0.01 ? "differ" : "do not differ significantly",
                formatPValue(ksTest));
    }

    /// Returns the per-run values of all metrics common to all worlds, as JSON.
    ///
    /// @param scenario the scenario's name
    /// @param settings the values of the scenario's parameters
    Map<String, Object> toJson(String scenario, Map<String, String> settings) {
        var json = new LinkedHashMap<String, Object>();
        json.put("scenario", scenario);
        json.put("settings", settings);
        json.put("distanceTo", reference.world());
        var metrics = new ArrayList<Object>();
        for (MetricId metric : commonMetrics()) {
            var entry = new LinkedHashMap<String, Object>();
            entry.put("figure", metric.name());
            entry.put("unit", metric.unit().symbol());
            for (WorldMetrics world : worlds) entry.put(world.world(), toJson(metric, world));
            metrics.add(entry);
        }
        json.put("figures", metrics);
        json.put("verdict", summary());
        return json;
    }

    private Map<String, Object> toJson(MetricId metric, WorldMetrics world) {
        List<Double> values = world.of(metric);
        Sample stats = Sample.of(values);
        var json = new LinkedHashMap<String, Object>();
        json.put("median", stats.median());
        MedianConfidenceInterval.of(values)
                .ifPresent(interval ->
                        json.put("medianInterval", List.of(interval.lower(), interval.to())));
        json.put("p90", stats.p90());
        json.put("max", stats.max());
        differenceOf(world, metric)
                .ifPresent(difference -> {
                    json.put("distance", difference.getStatistic());
                    json.put("probability", difference.getPValue());
                });
        json.put("runs", values);
        return json;
    }

    /// Returns the distinct metrics that every world reports, in the order of the first world.
    private List<MetricId> commonMetrics() {
        return worlds.getFirst().ids().stream()
                .filter(metric -> worlds.stream().noneMatch(world -> world.of(metric).isEmpty()))
                .toList();
    }
}
