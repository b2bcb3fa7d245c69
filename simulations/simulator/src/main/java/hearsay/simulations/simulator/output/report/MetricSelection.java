package hearsay.simulations.simulator.output.report;

import hearsay.simulations.simulator.judge.metric.MetricId;
import java.util.Comparator;
import java.util.List;

/// Selects the metrics that a comparison of two runs shows without `--all`.
final class MetricSelection {

    private static final int MAX_ROWS = 5;

    /// The metrics that are selected first, most important first.
    private static final List<MetricId> PREFERRED =
            List.of(
                    MetricId.FAILOVER,
                    MetricId.TIME_TO_FIRST_WRITE,
                    MetricId.OUTAGE,
                    MetricId.LOST_WRITES,
                    MetricId.EMPTIED_SHARDS,
                    MetricId.UNREADABLE_KEYS,
                    MetricId.EVICTED_OR_LOST,
                    MetricId.EVICTED_KEYS,
                    MetricId.REPEATED_EXECUTIONS,
                    MetricId.CLIENT_FAULT_HITS,
                    MetricId.RECOVERY_TIME,
                    MetricId.PEAK_BACKLOG,
                    MetricId.OOM_KILLS,
                    MetricId.PEAK_MEMORY_SHARE,
                    MetricId.PROBE_KILLS,
                    MetricId.FULL_SYNCS,
                    MetricId.ROLLING_UPDATE,
                    MetricId.DRAIN,
                    MetricId.FAILOVERS,
                    MetricId.REFUSED_OPERATIONS,
                    MetricId.UNANSWERED_OPERATIONS,
                    MetricId.P99_LATENCY);

    /// The metrics that describe the load and the checks rather than the outcome.
    private static final List<MetricId> BACKGROUND =
            List.of(
                    MetricId.OPERATIONS,
                    MetricId.OTHER_SHARDS_OUTAGE,
                    MetricId.CLUSTERDOWN_REPLIES,
                    MetricId.ACKNOWLEDGED_WRITES,
                    MetricId.CONFIRMED_WRITES,
                    MetricId.LINEARIZABILITY_KEYS,
                    MetricId.FORGOTTEN_EPOCHS);

    private MetricSelection() {}

    /// Returns the most important metrics, in their original order.
    static List<MetricId> of(List<MetricId> metrics) {
        List<MetricId> best =
                metrics.stream()
                        .filter(metric -> !BACKGROUND.contains(metric))
                        .sorted(Comparator.comparingInt(MetricSelection::rank))
                        .limit(MAX_ROWS)
                        .toList();
        return metrics.stream().filter(best::contains).toList();
    }

    private static int rank(MetricId metric) {
        // The answer has a sentence about redirects where they matter.
        if (MetricId.REDIRECTS.contains(metric)) return Integer.MAX_VALUE;
        int index = PREFERRED.indexOf(metric);
        return index < 0 ? PREFERRED.size() : index;
    }
}
