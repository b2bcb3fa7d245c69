package hearsay.simulations.answer;

import hearsay.simulations.answer.Uncertainty.FailoverState;
import hearsay.simulations.check.MetricId;
import hearsay.simulations.check.Reading;
import hearsay.simulations.check.StandardMetrics;
import hearsay.simulations.memory.MemoryModel;
import hearsay.simulations.recovery.RecoverySummary;
import hearsay.simulations.scenario.OperationResult;
import hearsay.simulations.text.Durations;
import java.util.Map;
import java.util.Optional;

/// The metrics of one run, as limits and comparisons see them.
///
/// @param values by the metric's name; infinite for a recovery that never came
/// @param incomplete an operation that the run has not completed
/// @param recovery empty in a world without a capacity
public record RunRow(
        long seed,
        Outcome outcome,
        Map<String, Double> values,
        Uncertainty uncertainty,
        Optional<OperationResult> incomplete,
        Optional<RecoverySummary> recovery,
        Map<String, Reading> readings) {

    /// The share of operations that may fail before a latency says nothing about them, in percent.
    private static final Map<MetricId, Double> LATENCY_TAILS =
            Map.of(
                    MetricId.MEDIAN_LATENCY,
                    50.0,
                    MetricId.P99_LATENCY,
                    1.0,
                    MetricId.MAX_LATENCY,
                    0.0);

    public RunRow(
            long seed,
            Outcome outcome,
            Map<String, Double> values,
            Uncertainty uncertainty,
            Optional<OperationResult> incomplete) {
        this(seed, outcome, values, uncertainty, incomplete, Optional.empty(), Map.of());
    }

    public boolean staysDown() {
        return count(MetricId.SHARDS_DOWN) > 0;
    }

    /// Returns false for the time of a failover that the run did not need.
    public boolean needs(MetricId metric) {
        Reading reading = readings.get(metric.name());
        if (reading != null) return outcome == Outcome.INCONCLUSIVE || reading.needed();
        return outcome == Outcome.INCONCLUSIVE
                || !isFailoverTime(metric)
                || uncertainty.failover() != FailoverState.NOT_NEEDED;
    }

    /// Returns NaN if the run has not measured the metric, as when it is inconclusive.
    public double valueOf(MetricId metric) {
        if (outcome == Outcome.INCONCLUSIVE || values.isEmpty()) return Double.NaN;
        Reading reading = readings.get(metric.name());
        if (reading != null) return reading.value();
        if (isFailoverTime(metric) && uncertainty.failover() != FailoverState.MEASURED)
            return uncertainty.failover() == FailoverState.NEVER
                    ? Double.POSITIVE_INFINITY
                    : Double.NaN;
        // The writes to a key that could not be read back, or was perhaps evicted, may be lost.
        if (metric.name().startsWith("lost ")
                && (count(MetricId.UNREADABLE_KEYS) > 0
                        || count(MetricId.EVICTED_OR_LOST) > 0
                        || count(MetricId.AMBIGUOUS_KEYS) > 0
                        || count(MetricId.ACKNOWLEDGED_WRITES) == 0)) return Double.NaN;
        Double value = values.get(metric.name());
        if (value != null) return value;
        if (metric.equals(MetricId.LONGEST_FAILOVER)) return valueOf(MetricId.FAILOVER);
        if (metric.equals(MetricId.TIME_TO_FIRST_WRITE)
                && Double.isInfinite(count(MetricId.OUTAGE))) return Double.POSITIVE_INFINITY;
        return StandardMetrics.lossDetails().contains(metric)
                        && values.containsKey(MetricId.LOST_WRITES.name())
                ? 0
                : Double.NaN;
    }

    /// Returns the highest value that the run cannot rule out.
    double highestOf(MetricId metric) {
        Reading reading = readings.get(metric.name());
        if (reading != null) return reading.high();
        double value = needs(metric) ? valueOf(metric) : 0;
        if (isFailoverTime(metric)) return Math.max(value, uncertainty.unreplacedMillis());
        if (metric.equals(MetricId.OUTAGE))
            return Math.max(value, uncertainty.outageAtMostMillis());
        if (hasMissedPeak(metric)) return Double.POSITIVE_INFINITY;
        if (isMemoryPeak(metric)) return value / (1 - MemoryModel.MARGIN);
        if (metric.equals(MetricId.PEAK_BACKLOG)
                && recovery.filter(found -> found.backlog().remains()).isPresent())
            return Double.POSITIVE_INFINITY;
        return isCutOffByFailures(metric) ? Double.POSITIVE_INFINITY : value;
    }

    /// Returns whether the metric is a latency that errors or timeouts have kept low.
    public boolean isCutOffByFailures(MetricId metric) {
        double failedPercent = 100 - values.getOrDefault(MetricId.AVAILABILITY.name(), 100.0);
        return failedPercent > LATENCY_TAILS.getOrDefault(metric, 100.0);
    }

    /// Explains why [#highestOf] is above the measured value.
    String describeDoubt(MetricId metric) {
        Reading reading = readings.get(metric.name());
        if (reading != null) return reading.why();
        if (metric.equals(MetricId.PEAK_BACKLOG)) return "the load ended before the backlog did";
        if (isMemoryPeak(metric))
            return isPeakCutOff()
                    ? "a kill or the end of the run came before the peak"
                    : "it is too close to tell";
        if (isFailoverTime(metric))
            return "a master was away for %s without a failover"
                    .formatted(Durations.formatMillis(uncertainty.unreplacedMillis()));
        if (!metric.equals(MetricId.OUTAGE))
            return "too many operations failed, and their latency ends with their error or timeout";
        return Double.isInfinite(uncertainty.outageAtMostMillis())
                ? "the run ended in an outage, so raise lasts"
                : "the requests were too rare to rule out an outage of "
                        + Durations.formatMillis(uncertainty.outageAtMostMillis());
    }

    double count(MetricId metric) {
        return values.getOrDefault(metric.name(), 0.0);
    }

    /// Returns whether the metric is a peak of memory that the run did not reach.
    public boolean hasMissedPeak(MetricId metric) {
        return isMemoryPeak(metric) && isPeakCutOff();
    }

    private boolean isPeakCutOff() {
        return count(MetricId.OOM_KILLS) + count(MetricId.RISING_MEMORY) > 0;
    }

    private static boolean isMemoryPeak(MetricId metric) {
        return metric.equals(MetricId.PEAK_MEMORY) || metric.equals(MetricId.PEAK_MEMORY_SHARE);
    }

    private static boolean isFailoverTime(MetricId metric) {
        return StandardMetrics.isTimeToRecovery(metric) || metric.equals(MetricId.LONGEST_FAILOVER);
    }
}
