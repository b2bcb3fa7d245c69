package hearsay.simulations.simulator.output.report;

import hearsay.simulations.console.JsonObject;
import hearsay.simulations.faults.fault.Quantities;
import hearsay.simulations.simulator.experiment.runner.Variant;
import hearsay.simulations.simulator.experiment.runner.VariantResults;
import hearsay.simulations.simulator.judge.measure.MemoryMetrics;
import hearsay.simulations.simulator.judge.metric.MetricId;
import hearsay.simulations.simulator.output.page.Question;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;

/// The data from which a page plots every run of a sweep against its last setting.
final class SweepPlot {

    private SweepPlot() {}

    /// Gives each point its tick, its position, and the series of the other settings. Positions are
    /// in proportion if all values are numbers, times or sizes.
    static JsonObject axisOf(List<VariantResults> points) {
        Variant first = points.getFirst().variant();
        String name =
                List.copyOf((first.choice().isEmpty() ? first.settings() : first.choice()).keySet())
                        .getLast();
        List<String> ticks =
                points.stream()
                        .map(point -> point.variant().settings().getOrDefault(name, ""))
                        .toList();
        List<String> series =
                points.stream().map(point -> seriesOf(point.variant(), name)).toList();
        return new JsonObject()
                .put("name", name)
                .put("ticks", ticks)
                .put("positions", positionsOf(ticks))
                .put("series", series);
    }

    private static String seriesOf(Variant variant, String axis) {
        return variant.settings().entrySet().stream()
                .filter(entry -> !entry.getKey().equals(axis))
                .map(Object::toString)
                .collect(Collectors.joining(" "));
    }

    private static List<Double> positionsOf(List<String> ticks) {
        List<ToDoubleFunction<String>> parsers =
                List.of(
                        text -> Quantities.parseNumber(text.replaceFirst("%$", "")),
                        text -> Quantities.parseDuration(text).toNanos(),
                        Quantities::parseBytes);
        for (var parser : parsers)
            try {
                return ticks.stream().map(parser::applyAsDouble).toList();
            } catch (IllegalArgumentException _) {
                // The next parser may read them.
            }
        List<String> distinct = ticks.stream().distinct().toList();
        return ticks.stream().map(tick -> (double) distinct.indexOf(tick)).toList();
    }

    static JsonObject toJson(MetricId metric, List<VariantResults> points) {

        return new JsonObject()
                .put("name", metric.name())
                .put("unit", metric.unit().symbol())
                .put("points", points.stream().map(point -> toJson(metric, point)).toList());
    }

    private static JsonObject toJson(MetricId metric, VariantResults point) {
        double[] values = point.neededValuesOf(metric);
        List<String> remarks = new ArrayList<>();
        addCount(remarks, DoubleStream.of(values).filter(Double::isInfinite).count(), "never");
        addCount(remarks, DoubleStream.of(values).filter(Double::isNaN).count(), "not measured");
        addCount(remarks, point.runs().size() - values.length, "not needed");
        if (metric.equals(MetricId.PEAK_MEMORY) || metric.equals(MetricId.PEAK_MEMORY_SHARE))
            addCount(
                    remarks,
                    point.rows().stream()
                            .filter(row -> MemoryMetrics.hasKills(row.readings()))
                            .count(),
                    "killed");
        point.verdict()
                .incompleteOperation()
                .ifPresent(operation ->
                        addCount(remarks, operation.count(), operation.state().status().label()));
        return new JsonObject()
                .put("values", DoubleStream.of(values).filter(Double::isFinite).boxed().toList())
                .put("limits", new Question(point.scenario()).limitsOn(metric))
                .put("remarks", remarks);
    }

    private static void addCount(List<String> remarks, long count, String word) {
        if (count > 0)
            remarks.add("%s (%s)".formatted(word, count == 1 ? "1 run" : count + " runs"));
    }
}
