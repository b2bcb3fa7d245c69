package hearsay.simulations.simulator.judge.measure;

import hearsay.client.routing.ErrorKind;
import hearsay.simulations.console.statistics.Sample;
import hearsay.simulations.simulator.judge.history.History;
import hearsay.simulations.simulator.judge.history.OperationOutcome;
import hearsay.simulations.simulator.judge.history.Request;
import hearsay.simulations.simulator.judge.metric.Metric;
import hearsay.simulations.simulator.judge.metric.MetricId;
import hearsay.simulations.simulator.judge.metric.Reading;
import hearsay.simulations.simulator.judge.shard.RangeHistory;
import hearsay.simulations.simulator.judge.shard.ServiceHistory;
import hearsay.simulations.simulator.world.WorldPlan;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import org.apache.commons.numbers.arrays.Selection;

/// Measures the service that the application got: its requests, their latency, and the outages.
public final class ClientMetrics {

    private static final double NANOS_PER_MILLI = 1e6;

    private final ServiceHistory service;
    private final double[] latenciesNanos;
    private final double[] servedLatenciesNanos;
    private int servedCount;
    private int sentCount;
    private int refusedCount;
    private int unansweredCount;
    private final long dueCount;
    private long succeededCount;

    /// The number of requests that failed or were never sent, and so have no latency of a reply.
    private long cutOffCount;

    private ClientMetrics(ServiceHistory service) {
        this.service = service;
        dueCount = service.dueCount();
        latenciesNanos = new double[service.requests().size()];
        servedLatenciesNanos = new double[latenciesNanos.length];
        service.requests().forEach(this::add);
    }

    public static List<Metric> of(ServiceHistory service, History history, WorldPlan world) {
        if (service.requests().isEmpty()) return List.of();
        List<Metric> metrics = new ClientMetrics(service).metrics();
        if (!world.isCluster()) return metrics;
        metrics.add(MetricId.MOVED_REPLIES.of(history.handledErrorCount(ErrorKind.MOVED)));
        metrics.add(MetricId.ASK_REPLIES.of(history.handledErrorCount(ErrorKind.ASK)));
        metrics.add(MetricId.TRYAGAIN_REPLIES.of(history.handledErrorCount(ErrorKind.TRYAGAIN)));
        metrics.add(
                MetricId.CLUSTERDOWN_REPLIES.of(history.handledErrorCount(ErrorKind.CLUSTERDOWN)));
        return metrics;
    }

    private void add(Request request) {
        if (request.succeeded()) succeededCount++;
        boolean isServed = request.outcome().isServed();
        if (!isServed) cutOffCount += request.count();
        if (!request.wasSent()) return;
        latenciesNanos[sentCount++] = (double) (request.endNanos() - request.dueNanos());
        if (isServed)
            servedLatenciesNanos[servedCount++] =
                    (double) (request.endNanos() - request.dueNanos());
        else if (request.outcome() instanceof OperationOutcome.Refused) refusedCount++;
        else unansweredCount++;
    }

    private List<Metric> metrics() {
        List<Reading> outages = outagesByShard();
        List<Metric> metrics = new ArrayList<>();
        metrics.add(MetricId.OPERATIONS.of(sentCount));
        metrics.add(MetricId.REFUSED_OPERATIONS.of(refusedCount));
        metrics.add(MetricId.UNANSWERED_OPERATIONS.of(unansweredCount));
        metrics.add(MetricId.OUTAGE.of(longestOf(outages)));
        metrics.add(
                MetricId.CLIENT_OUTAGE.of(
                        longestOf(
                                List.of(longestOf(outages), service.clientFailures().longest()))));
        metrics.add(MetricId.AVAILABILITY.of(100.0 * succeededCount / dueCount));
        if (servedCount > 0) {
            metrics.add(MetricId.MEDIAN_LATENCY.of(latency(50)));
            metrics.add(MetricId.P99_LATENCY.of(latency(99)));
            metrics.add(MetricId.MAX_LATENCY.of(latency(100)));
        }
        if (outages.size() > 1)
            metrics.add(
                    MetricId.OTHER_SHARDS_OUTAGE.of(longestOf(outages.subList(1, outages.size()))));
        return metrics;
    }

    /// Returns the longest outage of each shard, longest first.
    private List<Reading> outagesByShard() {
        List<Reading> outages = new ArrayList<>();
        for (List<RangeHistory> ranges : service.rangesByShard())
            outages.add(
                    longestOf(ranges.stream().map(range -> range.downtime().longest()).toList()));
        outages.sort(
                Comparator.comparingDouble(Reading::value)
                        .thenComparingDouble(Reading::seen)
                        .reversed());
        return outages;
    }

    private static Reading longestOf(List<Reading> readings) {
        Reading highest = Collections.max(readings, Comparator.comparingDouble(Reading::high));
        return Reading.between(
                readings.stream().mapToDouble(Reading::seen).max().orElseThrow(),
                readings.stream().mapToDouble(Reading::low).max().orElseThrow(),
                highest.high(),
                highest.why());
    }

    /// A quick error must not improve a percentile, so its upper bound ranks all failures last.
    private Reading latency(int percent) {
        double millis = percentileMillis(percent, latenciesNanos, sentCount);
        double high =
                100 * cutOffCount > (100 - percent) * dueCount
                        ? Double.POSITIVE_INFINITY
                        : percentileMillis(percent, servedLatenciesNanos, servedCount);
        return Reading.between(
                millis,
                millis,
                high,
                "too many operations failed, and their latency ends with their error or timeout");
    }

    /// Returns a percentile of all sent requests, of which only `count` have a finite latency.
    private double percentileMillis(int percent, double[] nanos, int count) {
        return Sample.percentile(
                        percent,
                        sentCount,
                        index ->
                                index < count
                                        ? select((int) index, nanos, count)
                                        : Double.POSITIVE_INFINITY)
                / NANOS_PER_MILLI;
    }

    /// Returns the value that would be at an index if the first `count` were sorted.
    private static double select(int index, double[] values, int count) {
        Selection.select(values, 0, count, index);
        return values[index];
    }
}
