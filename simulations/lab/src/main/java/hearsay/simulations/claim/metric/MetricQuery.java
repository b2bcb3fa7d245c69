package hearsay.simulations.claim.metric;

import hearsay.simulations.check.MetricId;
import hearsay.simulations.check.StandardMetrics;
import hearsay.simulations.check.Unit;
import hearsay.simulations.limit.Aggregate;
import hearsay.simulations.scenario.LoadMetrics;
import hearsay.simulations.statistics.Sample;
import hearsay.simulations.text.Durations;
import java.util.List;
import java.util.Locale;
import java.util.OptionalDouble;

/// A metric, and how its values in several runs are combined, such as `most failover` for the
/// longest failover.
///
/// @param isTally whether the metric is 0 in a run that lacks it; see [RunMetrics]
public record MetricQuery(Aggregate aggregate, MetricId id, boolean isTally) {

    /// Returns the aggregate, or empty if too few runs have the metric.
    public OptionalDouble evaluate(List<RunMetrics> runs) {
        double[] values = values(runs);
        if (values.length < aggregate.minRunCount()) return OptionalDouble.empty();
        boolean countsMissing =
                StandardMetrics.isTimeToRecovery(id) || LoadMetrics.TIMES.contains(id);
        return OptionalDouble.of(
                aggregate.of(
                        countsMissing
                                ? Sample.of(
                                        runs, run -> run.find(id).orElse(Double.POSITIVE_INFINITY))
                                : Sample.of(values)));
    }

    /// Returns one value for each run that has the metric.
    public double[] values(List<RunMetrics> runs) {
        return runs.stream()
                .map(run -> run.find(id))
                .filter(value -> isTally || value.isPresent())
                .mapToDouble(value -> value.orElse(0))
                .toArray();
    }

    /// Formats a number in the metric's unit, such as `4.2 s`.
    public String format(double number) {
        if (Double.isInfinite(number)) return "never";
        if (id.unit() == Unit.MILLIS) return Durations.formatMillis(number);
        return (formatNumber(number) + " " + id.unit().symbol()).strip();
    }

    /// Formats a number with a precision that suits its size: `0.81`, `4.2`, `1,024`.
    public static String formatNumber(double number) {
        boolean isWhole = number == Math.rint(number) || Math.abs(number) >= 100;
        String pattern = isWhole ? "%,.0f" : Math.abs(number) < 1 ? "%.2f" : "%.1f";
        return String.format(Locale.ROOT, pattern, number);
    }
}
