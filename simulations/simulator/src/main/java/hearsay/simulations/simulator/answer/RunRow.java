package hearsay.simulations.simulator.answer;

import hearsay.simulations.simulator.judge.limit.Aggregate;
import hearsay.simulations.simulator.judge.limit.Readings;
import hearsay.simulations.simulator.judge.metric.MetricId;
import hearsay.simulations.simulator.judge.metric.Reading;
import hearsay.simulations.simulator.judge.recovery.RecoverySummary;
import hearsay.simulations.simulator.run.OperationResult;
import java.util.List;
import java.util.Optional;

/// One run, as limits and comparisons see it.
///
/// @param hasGap whether the run has tried something other than what was asked
/// @param incomplete an operation that the run has not completed
/// @param recovery empty in a world without a capacity
public record RunRow(
        long seed,
        Outcome outcome,
        boolean hasGap,
        Readings readings,
        Optional<OperationResult> incomplete,
        Optional<RecoverySummary> recovery,
        List<Breakdown> breakdowns) {

    public Reading reading(MetricId metric) {
        return hasGap ? Reading.unmeasured() : readings.of(metric);
    }

    /// Returns the number for a table, or NaN if the run has not measured the metric.
    public double valueOf(MetricId metric) {
        return hasGap ? Double.NaN : readings.valueOf(metric);
    }

    public boolean staysDown() {
        return recovery.filter(found -> found.downCount() > 0).isPresent();
    }

    /// Returns the worst reading of the runs that needed what the metric times, if it has a value.
    public static Optional<Reading> worst(MetricId metric, List<RunRow> rows) {
        List<Reading> readings =
                rows.stream().map(row -> row.reading(metric)).filter(Reading::needed).toList();
        if (readings.isEmpty()) return Optional.empty();
        Aggregate worst = metric.isLowWorse() ? Aggregate.MINIMUM : Aggregate.MAXIMUM;
        return Optional.of(worst.of(readings)).filter(Reading::hasValue);
    }
}
