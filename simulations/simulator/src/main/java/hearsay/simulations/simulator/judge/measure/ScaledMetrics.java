package hearsay.simulations.simulator.judge.measure;

import hearsay.simulations.simulator.judge.metric.Evidence;
import hearsay.simulations.simulator.judge.metric.Metric;
import hearsay.simulations.simulator.judge.metric.MetricId;
import hearsay.simulations.simulator.judge.metric.Reading;
import hearsay.simulations.simulator.judge.metric.Unit;
import java.util.List;
import java.util.Set;

/// Converts the metrics of a scaled run to the real load. Such a run has seen a sample of the
/// requests, so its readings are ranges. [LoadMetrics] are in real requests already.
public final class ScaledMetrics {

    /// The counts of requests that need no evidence of their own.
    private static final Set<MetricId> REQUEST_COUNTS =
            Set.of(
                    MetricId.OPERATIONS,
                    MetricId.ACKNOWLEDGED_WRITES,
                    MetricId.STALE_MASTER_WRITES,
                    MetricId.EVICTED_OR_LOST);

    private static final Set<MetricId> SHARES =
            Set.of(MetricId.AVAILABILITY, MetricId.LOST_WRITES_PERCENT);
    private static final Set<MetricId> LATENCIES =
            Set.of(MetricId.MEDIAN_LATENCY, MetricId.P99_LATENCY, MetricId.MAX_LATENCY);

    /// The longest wait that coarser requests cause by themselves. A longer one is a backlog.
    private static final double QUEUEING_MILLIS = 100;

    private final int factor;
    private final List<Metric> simulated;
    private final boolean hadFaults;
    private final boolean grows;
    private final String why;

    /// @param grows whether the stored data grows with the number of requests
    public ScaledMetrics(int factor, List<Metric> simulated, boolean hadFaults, boolean grows) {
        this.factor = factor;
        this.simulated = List.copyOf(simulated);
        this.hadFaults = hadFaults || MetricId.FAILOVERS.find(simulated).orElse(0) > 0;
        this.grows = grows;
        why =
                "only 1 in %s requests was simulated; set world.capacity.scale = 1 for all"
                        .formatted(factor);
    }

    public Metric convert(Metric metric) {
        MetricId id = metric.id();
        Reading seen = metric.reading();
        if (!seen.isMeasured() || seen.isNever()) return metric;
        if (countsRequests(id))
            return id.of(
                    between(
                            seen,
                            factor * seen.seen(),
                            factor * fewest(seen.low()),
                            factor * most(seen.high())));
        if (SHARES.contains(id)) return id.of(share(id, seen));
        if (LATENCIES.contains(id))
            return id.of(
                    between(
                            seen,
                            seen.seen(),
                            Math.max(seen.low() / factor, seen.low() - QUEUEING_MILLIS),
                            seen.high()));
        if (grows && id.needs() == Evidence.MEMORY_PEAK)
            return id.of(between(seen, seen.seen(), seen.low(), Double.POSITIVE_INFINITY));
        return metric;
    }

    /// Returns whether a metric becomes a range in a scaled run.
    public static boolean isSampled(MetricId id) {
        return countsRequests(id)
                || SHARES.contains(id)
                || LATENCIES.contains(id)
                || LoadMetrics.TIMES.contains(id);
    }

    private static boolean countsRequests(MetricId id) {
        boolean needsClients = id.needs() == Evidence.REQUESTS || id.needs() == Evidence.WRITES;
        return REQUEST_COUNTS.contains(id)
                || (needsClients && id.unit() == Unit.COUNT && !id.equals(MetricId.PEAK_BACKLOG));
    }

    /// A share is as uncertain as the count of its harmed requests.
    private Reading share(MetricId id, Reading seen) {
        MetricId whole = id.isLowWorse() ? MetricId.OPERATIONS : MetricId.ACKNOWLEDGED_WRITES;
        double perPercent = Math.max(1, whole.find(simulated).orElse(0)) / 100;
        double harmLow = id.isLowWorse() ? 100 - seen.high() : seen.low();
        double harmHigh = id.isLowWorse() ? 100 - seen.low() : seen.high();
        double low = fewest(Math.max(0, harmLow) * perPercent) / perPercent;
        double high = Math.min(100, most(harmHigh * perPercent) / perPercent);
        return id.isLowWorse()
                ? between(seen, seen.seen(), 100 - high, 100 - low)
                : between(seen, seen.seen(), low, high);
    }

    /// The lower end of a Poisson count's 95 % interval. The simulated requests are real ones too.
    private double fewest(double count) {
        return Math.max(count / factor, Math.floor(count - 2 * Math.sqrt(count)));
    }

    /// The upper end. A fault can harm a few requests without hitting a simulated one.
    private double most(double count) {
        return count == 0 && !hadFaults ? 0 : Math.ceil(count + 2 * Math.sqrt(count) + 3);
    }

    private Reading between(Reading original, double seen, double low, double high) {
        return Reading.between(seen, low, high, original.isExact() ? why : original.why());
    }
}
