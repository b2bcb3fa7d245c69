package hearsay.simulations.simulator.judge.limit;

import hearsay.simulations.console.statistics.Sample;
import hearsay.simulations.simulator.judge.metric.MetricId;
import hearsay.simulations.simulator.judge.metric.Unit;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import org.apache.commons.statistics.descriptive.Variance;
import org.apache.commons.statistics.distribution.TDistribution;

/// A median or a mean, with its 95 % confidence interval. With too few runs, the interval has no
/// ends.
public record Estimate(double value, double low, double high) {

    public static final int MIN_RUN_COUNT = 6;

    /// Times have a median, which a run that never recovers does not make infinite. Counts have a
    /// mean, because rare events must not vanish.
    public static boolean isMedian(MetricId metric) {
        return metric.unit() == Unit.MILLIS;
    }

    public static Estimate of(MetricId metric, double[] values) {
        Sample sample = Sample.of(values);
        double value = isMedian(metric) ? sample.median() : sample.mean();
        if (values.length < MIN_RUN_COUNT)
            return new Estimate(value, Double.NEGATIVE_INFINITY, Double.POSITIVE_INFINITY);
        if (isMedian(metric)) {
            var interval =
                    MedianConfidenceInterval.of(DoubleStream.of(values).boxed().toList())
                            .orElseThrow();
            return new Estimate(value, interval.lower(), interval.to());
        }
        double variance = Variance.of(values).getAsDouble();
        double margin =
                TDistribution.of(values.length - 1).inverseCumulativeProbability(0.975)
                        * Math.sqrt(variance / values.length);
        return new Estimate(value, value - margin, value + margin);
    }

    /// Estimates the change between two settings, from runs with the same seeds.
    public static Estimate ofChange(MetricId metric, double[] before, double[] after) {
        return of(
                metric,
                IntStream.range(0, before.length)
                        .mapToDouble(i -> before[i] == after[i] ? 0 : after[i] - before[i])
                        .toArray());
    }

    public boolean excludesZero() {
        return low > 0 || high < 0;
    }
}
