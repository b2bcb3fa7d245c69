package hearsay.simulations.scenario;

import hearsay.simulations.check.ClientCall;
import hearsay.simulations.check.History;
import hearsay.simulations.check.Metric;
import hearsay.simulations.check.MetricId;
import hearsay.simulations.check.Operation;
import hearsay.simulations.check.OperationOutcome;
import hearsay.simulations.statistics.Sample;
import java.util.ArrayList;
import java.util.List;

/// Client-side metrics: operation counts by outcome, latencies, and the time for which a shard
/// served no operation.
final class ClientMetrics {

    private static final double NANOS_PER_MILLI = 1e6;

    private int operationCount;
    private int refusedCount;
    private int unknown;
    private final long[] latenciesNanos;
    private int successCount;

    private ClientMetrics(int capacity) {
        latenciesNanos = new long[capacity];
    }

    static List<Metric> of(History history, long outageNanos) {
        var metrics = new ClientMetrics(history.size());
        for (int i = 0; i < history.size(); i++)
            metrics.add(history.get(i), history.latencyNanos(i));
        return metrics.metrics(outageNanos, history.unsentCount());
    }

    private void add(Operation operation, long latencyNanos) {
        boolean isRequest =
                operation.client() != Operation.READ_BACK && operation.call() != ClientCall.MESSAGE;
        if (!isRequest) return;
        latenciesNanos[operationCount++] = latencyNanos;
        if (operation.isOk()) successCount++;
        else if (operation.outcome() instanceof OperationOutcome.Refused) refusedCount++;
        else unknown++;
    }

    private List<Metric> metrics(long outageNanos, long unsentCount) {
        List<Metric> metrics = new ArrayList<>();
        if (operationCount == 0) return metrics;
        metrics.add(MetricId.OPERATIONS.of(operationCount));
        metrics.add(MetricId.REFUSED_OPERATIONS.of(refusedCount));
        metrics.add(MetricId.UNANSWERED_OPERATIONS.of(unknown));
        metrics.add(MetricId.OUTAGE.of(outageNanos / NANOS_PER_MILLI));
        metrics.add(
                MetricId.AVAILABILITY.of(100.0 * successCount / (operationCount + unsentCount)));
        if (successCount == 0) return metrics;
        metrics.add(latency(MetricId.MEDIAN_LATENCY, 50));
        metrics.add(latency(MetricId.P99_LATENCY, 99));
        metrics.add(latency(MetricId.MAX_LATENCY, 100));
        return metrics;
    }

    private Metric latency(MetricId id, int percent) {
        double nanos =
                Sample.percentile(
                        percent,
                        operationCount,
                        index -> QuickSelect.select((int) index, latenciesNanos, operationCount));
        return id.of(nanos / NANOS_PER_MILLI);
    }
}
