package hearsay.simulations.simulator.judge.measure;

import hearsay.simulations.simulator.judge.metric.Metric;
import hearsay.simulations.simulator.judge.metric.MetricId;
import hearsay.simulations.simulator.judge.metric.Reading;
import hearsay.simulations.simulator.judge.recovery.LoadReport;
import hearsay.simulations.simulator.judge.recovery.Margin;
import hearsay.simulations.simulator.judge.recovery.Recovery;
import hearsay.simulations.simulator.judge.recovery.RecoverySummary;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/// The metrics of a world with a capacity.
public final class LoadMetrics {

    private static final String BACKLOG_REMAINS = "the load ended before the backlog did";

    static final Set<MetricId> TIMES =
            Set.of(
                    MetricId.RECOVERY_TIME,
                    MetricId.RECOVERY_AT_HALF,
                    MetricId.RECOVERY_AT_TWICE,
                    MetricId.BACKLOG_DURATION);

    /// The factor by which scaled and full runs can differ in these times. See
    /// `docs/results/simulator-accuracy.md`.
    private static final double SCALE_ERROR = 2;

    private LoadMetrics() {}

    public static List<Metric> of(LoadReport load) {
        RecoverySummary summary = load.summary();
        Reading recovery = timeOf(summary.worst());
        List<Metric> metrics = new ArrayList<>(List.of(MetricId.RECOVERY_TIME.of(recovery)));
        summary.reruns()
                .ifPresent(reruns -> {
                    metrics.add(MetricId.RECOVERY_AT_HALF.of(timeOf(reruns.atHalf())));
                    metrics.add(MetricId.RECOVERY_AT_TWICE.of(timeOf(reruns.atTwice())));
                    metrics.add(
                            MetricId.CAPACITY_MARGIN.of(
                                    summary.margin().map(LoadMetrics::rangeOf).orElse(recovery)));
                });
        metrics.add(MetricId.BACKLOG_DURATION.of(backlogDuration(summary)));
        metrics.add(MetricId.SHARDS_DOWN.of(recovery.hasValue() ? shardsDown(summary) : recovery));
        double peak = summary.backlog().peak();
        metrics.add(
                MetricId.PEAK_BACKLOG.of(
                        summary.backlog().remains()
                                ? Reading.atLeast(peak, BACKLOG_REMAINS)
                                : Reading.exact(peak)));
        long offered = load.shards().stream().mapToLong(shard -> shard.offered().total()).sum();
        long served = load.shards().stream().mapToLong(shard -> shard.served().total()).sum();
        long useful = load.shards().stream().mapToLong(shard -> shard.useful().total()).sum();
        if (offered > 0 && served > 0)
            metrics.add(MetricId.USEFUL_SHARE.of(Math.min(100, 100.0 * useful / served)));
        if (summary.scale() > 1) metrics.replaceAll(LoadMetrics::withScaleError);
        return metrics;
    }

    private static Metric withScaleError(Metric metric) {
        Reading time = metric.reading();
        if (!TIMES.contains(metric.id()) || !time.hasValue() || time.isNever()) return metric;
        return metric.id()
                .of(
                        Reading.between(
                                time.seen(),
                                time.low() / SCALE_ERROR,
                                time.high() * SCALE_ERROR,
                                "a scaled run can recover sooner or later; set world.capacity.scale = 1"));
    }

    private static Reading rangeOf(Margin margin) {
        // The failing loss itself is outside the margin.
        double high =
                margin.failingPercent() == 0 ? 0 : Math.nextDown((double) margin.failingPercent());
        return Reading.between(
                margin.percent(),
                margin.percent(),
                high,
                "only 10, 25, 40 and 50 % less capacity are tried, and each run must show a recovery or a collapse");
    }

    private static Reading timeOf(Recovery recovery) {
        return switch (recovery.state()) {
            case KEEPS_UP, RECOVERS -> Reading.exact((double) recovery.millis());
            case NOT_TESTED, CANNOT_TELL -> Reading.unknown("the service " + recovery.describe());
            case STAYS_DOWN -> Reading.never(Double.NaN);
        };
    }

    private static Reading backlogDuration(RecoverySummary summary) {
        if (!summary.backlog().remains()) return Reading.exact((double) summary.backlog().millis());
        return summary.worst().staysDown()
                ? Reading.never(Double.NaN)
                : Reading.unknown(BACKLOG_REMAINS);
    }

    private static Reading shardsDown(RecoverySummary summary) {
        double down = summary.downCount();
        double notServing = summary.shards().stream().filter(shard -> !shard.serves()).count();
        return Reading.between(down, down, notServing, "other shards are not shown to recover");
    }
}
