package hearsay.simulations.limit;

import hearsay.simulations.check.MetricId;
import hearsay.simulations.check.Reading;
import hearsay.simulations.check.Unit;
import java.util.List;
import java.util.Optional;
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
        Judgement judgement = bound.judge(aggregate.of(needed));
        if (judgement != Judgement.HOLDS) return judgement;
        Reading counted = aggregate.of(readings.stream().filter(this::counts).toList());
        return bound.judge(counted) == Judgement.HOLDS ? Judgement.HOLDS : Judgement.UNDECIDED;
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

    /// Returns why meeting this limit may mean less than its author thinks.
    ///
    /// @param hasRunsBeyond whether some run is beyond the bound
    public Optional<String> findWeakness(boolean hasRunsBeyond) {
        double quantile = aggregate.quantile().orElse(0.5);
        boolean isAtGoodEnd =
                metric.isLowWorse()
                        ? quantile > 0.5 && bound.excludesLowValues()
                        : quantile < 0.5 && bound.excludesHighValues();
        if (isAtGoodEnd)
            return Optional.of(
                    "%s is at the good end of %s. Write p%s or worst for the bad runs"
                            .formatted(
                                    aggregate.name(),
                                    metric.name(),
                                    Share.formatPercent(1 - quantile)));
        if (!hasRunsBeyond || !appliesToEachRun()) return Optional.empty();
        if (aggregate.equals(Aggregate.UNNAMED))
            return Optional.of(
                    "it names no statistic over the runs, so only their median counts. Write %s before it for every run, or median to accept the others"
                            .formatted(wordForEveryRun()));
        if (List.of(Aggregate.MAXIMUM, Aggregate.MINIMUM, Aggregate.SUM).contains(aggregate))
            return Optional.of(
                    "only the %s counts. Write %s for every run"
                            .formatted(aggregate.name(), wordForEveryRun()));
        return Optional.empty();
    }

    private String wordForEveryRun() {
        if (!bound.excludesHighValues()) return metric.isLowWorse() ? "worst" : "min";
        if (!bound.excludesLowValues() || bound.limit() == 0)
            return metric.isLowWorse() ? "max" : "worst";
        return "min and max, in two limits,";
    }
}
