package hearsay.simulations.claims.claim.metric;

import hearsay.simulations.faults.text.Durations;
import hearsay.simulations.simulator.judge.invariant.StandardMetrics;
import hearsay.simulations.simulator.judge.limit.Aggregate;
import hearsay.simulations.simulator.judge.limit.Bound;
import hearsay.simulations.simulator.judge.limit.Judgement;
import hearsay.simulations.simulator.judge.limit.Limit;
import hearsay.simulations.simulator.judge.metric.MetricId;
import hearsay.simulations.simulator.judge.metric.Reading;
import hearsay.simulations.simulator.judge.metric.Unit;
import java.util.List;
import java.util.Locale;

/// A metric, and how its values in several runs are combined, such as `most failover` for the
/// longest failover.
///
/// @param isTally whether the metric is 0 in a run that lacks it; see [RunMetrics]
public record MetricQuery(Aggregate aggregate, MetricId id, boolean isTally) {

    /// Returns the aggregate, which is unknown if too few runs have the metric.
    public Reading evaluate(List<RunMetrics> runs) {
        if (measuredCount(runs) < aggregate.minRunCount()) return Reading.unmeasured();
        return aggregate.of(readings(runs).stream().filter(Reading::needed).toList());
    }

    /// Judges a bound as a limit with the same words does.
    public Judgement judge(Bound bound, List<RunMetrics> runs) {
        if (!evaluate(runs).hasValue()) return Judgement.UNDECIDED;
        return new Limit(bound.metric(), aggregate, id, resolve(bound)).judge(readings(runs));
    }

    /// Reads a bound in the metric's unit. A claim's own metric may have its unit only in its name.
    ///
    /// @throws IllegalArgumentException if the bound has the wrong unit
    public Bound resolve(Bound bound) {
        return StandardMetrics.all().contains(id) ? bound.on(id) : bound;
    }

    /// Returns why the runs may leave a bound undecided.
    public String describeDoubt(List<RunMetrics> runs) {
        return aggregate.of(readings(runs)).why();
    }

    public long measuredCount(List<RunMetrics> runs) {
        return readings(runs).stream().filter(Reading::isMeasured).count();
    }

    private List<Reading> readings(List<RunMetrics> runs) {
        Reading absent = isTally ? Reading.exact(0) : Reading.notNeeded();
        return runs.stream().map(run -> run.find(id).orElse(absent)).toList();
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
