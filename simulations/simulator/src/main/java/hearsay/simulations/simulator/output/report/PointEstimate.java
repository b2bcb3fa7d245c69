package hearsay.simulations.simulator.output.report;

import hearsay.simulations.console.JsonObject;
import hearsay.simulations.simulator.experiment.runner.VariantResults;
import hearsay.simulations.simulator.judge.limit.Aggregate;
import hearsay.simulations.simulator.judge.limit.Estimate;
import hearsay.simulations.simulator.judge.metric.MetricId;
import hearsay.simulations.simulator.judge.metric.Reading;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The estimate of a metric at one point of a sweep.
///
/// @param baseline the nearest earlier point that differs in one setting
record PointEstimate(MetricId metric, VariantResults point, Optional<VariantResults> baseline) {

    static List<PointEstimate> of(MetricId metric, List<VariantResults> points) {
        List<PointEstimate> estimates = new ArrayList<>();
        for (VariantResults point : points) {
            var earlier = points.subList(0, estimates.size()).reversed().stream();
            estimates.add(
                    new PointEstimate(
                            metric,
                            point,
                            earlier.filter(other -> areNeighbours(point, other)).findFirst()));
        }
        return estimates;
    }

    private static boolean areNeighbours(VariantResults first, VariantResults second) {
        if (!first.variant().eachCase().equals(second.variant().eachCase())) return false;
        var settings = first.variant().settings().entrySet();
        return second.variant().settings().entrySet().stream()
                        .filter(entry -> !settings.contains(entry))
                        .count()
                == 1;
    }

    static String headingOf(MetricId metric) {
        return (Estimate.isMedian(metric) ? "median " : "mean ") + metric.name();
    }

    List<String> cells() {
        Optional<Estimate> estimate = point.estimate(metric);
        boolean isNeverNeeded = !point.runs().isEmpty() && point.neededValuesOf(metric).length == 0;
        return List.of(
                point.label(),
                estimate.map(each ->
                                metric.unit().format(each.value())
                                        + (isNarrow(point) ? "" : " or worse"))
                        .orElse(isNeverNeeded ? "not needed" : "not measured"),
                estimate.filter(_ -> isNarrow(point)).map(this::describeInterval).orElse(""),
                point.runs().isEmpty() || isNeverNeeded
                        ? "-"
                        : Long.toString(point.worstSeed(metric)),
                baseline.filter(other -> estimate.isPresent() && other.estimate(metric).isPresent())
                        .map(this::describeChange)
                        .orElse(""));
    }

    JsonObject toJson() {
        return new JsonObject()
                .put("value", finite(Estimate::value))
                .put("low", finite(Estimate::low))
                .put("high", finite(Estimate::high))
                .put("mayBeWorse", !isNarrow(point))
                .put("cells", cells());
    }

    private @Nullable Double finite(Function<Estimate, Double> part) {
        return point.estimate(metric).map(part).filter(Double::isFinite).orElse(null);
    }

    /// An interval or a difference covers the seeds, but not the range of a reading.
    private boolean isNarrow(VariantResults results) {
        List<Reading> readings = results.readingsOf(metric);
        var statistic = new Aggregate(Estimate.isMedian(metric) ? "median " : "mean ");
        return readings.isEmpty() || metric.isNarrow(statistic.of(readings));
    }

    private String describeInterval(Estimate estimate) {
        if (estimate.low() == Double.NEGATIVE_INFINITY) return "needs 6 seeds";
        if (estimate.low() == estimate.high() && !Estimate.isMedian(metric))
            return "all runs equal";
        double high =
                metric.unit().symbol().equals("%")
                        ? Math.min(100, estimate.high())
                        : estimate.high();
        return metric.unit().format(Math.max(0, estimate.low()))
                + " to "
                + metric.unit().format(high);
    }

    private String describeChange(VariantResults other) {
        double[] before = other.valuesOf(metric);
        double[] after = point.valuesOf(metric);
        long neverBefore = DoubleStream.of(before).filter(Double::isInfinite).count();
        long neverAfter = DoubleStream.of(after).filter(Double::isInfinite).count();
        if (neverBefore != neverAfter)
            return "never in %s runs, against %s with %s"
                    .formatted(neverAfter, neverBefore, other.label());
        if (after.length < Estimate.MIN_RUN_COUNT
                || !isNarrow(point)
                || !isNarrow(other)
                || Stream.of(before, after)
                        .flatMapToDouble(DoubleStream::of)
                        .anyMatch(Double::isNaN)) return "";
        Estimate change = Estimate.ofChange(metric, before, after);
        if (!change.excludesZero()) return "no difference shown from " + other.label();
        String size =
                Double.isFinite(change.value())
                        ? metric.unit().format(Math.abs(change.value())) + " "
                        : "";
        return size + (change.low() > 0 ? "more than " : "less than ") + other.label();
    }
}
