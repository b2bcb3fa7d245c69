package hearsay.simulations.answer;

import hearsay.simulations.check.MetricId;
import hearsay.simulations.check.StandardMetrics;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Stream;

/// The metrics of one run, as limits and comparisons see them.
///
/// @param values by the metric's name; infinite for a recovery that never came
public record RunRow(long seed, Outcome outcome, Map<String, Double> values) {



    /// Returns NaN if the run has not measured the metric, as when it is inconclusive.
    public double valueOf(MetricId metric) {
        if (outcome == Outcome.INCONCLUSIVE || values.isEmpty()) return Double.NaN;
        // The writes to a key that could not be read back may be lost.
        if (metric.equals(MetricId.LOST_WRITES)
                && values.getOrDefault(MetricId.UNREADABLE_KEYS.name(), 0.0) > 0) return Double.NaN;
        if (metric.name().startsWith("lost ")
                && values.getOrDefault(MetricId.ACKNOWLEDGED_WRITES.name(), 0.0) == 0)
            return Double.NaN;
        Double value = values.get(metric.name());
        if (value != null) return value;
        if (metric.equals(MetricId.LONGEST_FAILOVER)) return valueOf(MetricId.FAILOVER);
        if (StandardMetrics.isTimeToRecovery(metric)) return Double.POSITIVE_INFINITY;
        return StandardMetrics.lossDetails().contains(metric)
                        && values.containsKey(MetricId.LOST_WRITES.name())
                ? 0
                : Double.NaN;
    }
}
