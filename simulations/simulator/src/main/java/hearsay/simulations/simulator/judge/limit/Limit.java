package hearsay.simulations.simulator.judge.limit;

import hearsay.simulations.simulator.judge.metric.MetricId;
import hearsay.simulations.simulator.judge.metric.Reading;
import hearsay.simulations.simulator.judge.metric.Unit;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalDouble;

/// A bound that the runs of a scenario must meet.
///
/// @param text as it was written
public record Limit(String text, Aggregate aggregate, MetricId metric, Bound bound) {

    /// @throws IllegalArgumentException if the text is not a bound on a standard metric
    public static Limit parse(String text) {
        return LimitSyntax.parse(text);
    }

    /// Judges the statistic of these readings, one from each run.
    public Judgement judge(List<Reading> readings) {
        List<Reading> needed = readings.stream().filter(Reading::needed).toList();
        if (needed.isEmpty()) return Judgement.UNDECIDED;
        Judgement judgement = bound.judge(statisticOf(needed));
        if (judgement != Judgement.HOLDS) return judgement;
        Reading counted = statisticOf(readings.stream().filter(this::counts).toList());
        return bound.judge(counted) == Judgement.HOLDS ? Judgement.HOLDS : Judgement.UNDECIDED;
    }

    /// Combines at least one reading into the one that the bound is about.
    public Reading statisticOf(List<Reading> readings) {
        return aggregate.equals(Aggregate.EVERY_RUN)
                ? Collections.max(readings, Comparator.comparing(bound::judge))
                : aggregate.of(readings);
    }

    /// A run that needed no failover counts only if it has waited for longer than the bound allows.
    public boolean counts(Reading reading) {
        return reading.needed()
                || (bound.excludesHighValues() && bound.judge(reading) == Judgement.UNDECIDED);
    }

    /// Returns the share of runs that may be beyond the bound; empty unless the statistic is a
    /// percentile.
    public OptionalDouble allowedShare() {
        return aggregate.quantile().stream()
                .map(below ->
                        Math.min(
                                bound.excludesHighValues() ? 1 - below : 1,
                                bound.excludesLowValues() ? below : 1))
                .findFirst();
    }

    /// Returns whether one run beyond the bound settles it, whatever further seeds give.
    public boolean isBrokenByOneRun() {
        if (aggregate.equals(Aggregate.EVERY_RUN)) return true;
        if (aggregate.equals(Aggregate.MINIMUM)) return bound.excludesLowValues();
        return bound.excludesHighValues()
                && (aggregate.equals(Aggregate.MAXIMUM)
                        || aggregate.equals(Aggregate.SUM)
                        || bound.limit() == 0);
    }

    /// Returns whether the bound says anything about one run. That of a sum of counts does not.
    public boolean appliesToEachRun() {
        return !aggregate.equals(Aggregate.SUM)
                || metric.unit() != Unit.COUNT
                || bound.limit() == 0;
    }
}
