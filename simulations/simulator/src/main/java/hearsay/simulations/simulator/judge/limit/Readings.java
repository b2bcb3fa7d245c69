package hearsay.simulations.simulator.judge.limit;

import hearsay.simulations.simulator.judge.invariant.StandardMetrics;
import hearsay.simulations.simulator.judge.metric.Evidence;
import hearsay.simulations.simulator.judge.metric.Metric;
import hearsay.simulations.simulator.judge.metric.MetricId;
import hearsay.simulations.simulator.judge.metric.Reading;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/// The readings of one run, as every judge and output gets them. A metric whose [Evidence] the run
/// lacks is unbounded on its bad side, and one that the run has not reported is unknown.
public final class Readings {

    private static final Set<MetricId> LOSS_COUNTS = Set.copyOf(StandardMetrics.lossDetails());
    private static final Set<MetricId> LOSS_AGES =
            Set.of(MetricId.MEDIAN_LOST_WRITE_AGE, MetricId.MAX_LOST_WRITE_AGE);

    private final List<Metric> metrics;
    private final Collection<Evidence> evidence;
    private final Function<MetricId, Reading> unreported;

    public Readings(List<Metric> metrics, Collection<Evidence> evidence) {
        this(metrics, evidence, _ -> Reading.unmeasured());
    }

    /// @param unreported supplies the readings that follow from other results of the run
    public Readings(
            List<Metric> metrics,
            Collection<Evidence> evidence,
            Function<MetricId, Reading> unreported) {
        this.metrics = metrics;
        this.evidence = evidence;
        this.unreported = unreported;
    }

    /// Returns the metrics that the run has reported, in their order.
    public List<MetricId> ids() {
        return metrics.stream().map(Metric::id).toList();
    }

    public boolean has(MetricId id) {
        return metrics.stream().anyMatch(metric -> metric.name().equals(id.name()));
    }

    public Reading of(MetricId id) {
        Reading reading = has(id) ? id.read(metrics) : derive(id);
        for (Evidence needed : List.of(Evidence.WHOLE_RUN, id.needs()))
            if (!evidence.contains(needed)) return unbounded(reading, id, needed.whyMissing());
        return reading;
    }

    /// Returns the number for a table of runs. It is NaN if no client was there to be harmed.
    public double valueOf(MetricId id) {
        Reading reading = of(id);
        boolean isBlind = id.needs() == Evidence.REQUESTS && !evidence.contains(id.needs());
        return isBlind && !reading.isNever() ? Double.NaN : reading.value();
    }

    /// Runs leave out the metrics that would only repeat another one.
    private Reading derive(MetricId id) {
        if (id.equals(MetricId.FIRST_FAILOVER)) return MetricId.FAILOVER.read(metrics);
        Reading lost = MetricId.LOST_WRITES.read(metrics);
        if (LOSS_AGES.contains(id) && lost.high() == 0) return Reading.notNeeded();
        if (!LOSS_COUNTS.contains(id) || !lost.hasValue()) return unreported.apply(id);
        return id.needs() == Evidence.WRITES && evidence.contains(Evidence.WRITES)
                ? Reading.between(0, 0, lost.high() - lost.value(), lost.why())
                : Reading.exact(0);
    }

    private static Reading unbounded(Reading reading, MetricId id, String why) {
        double low = id.isLowWorse() ? Math.min(0, reading.low()) : reading.low();
        double high = id.isLowWorse() ? reading.high() : Double.POSITIVE_INFINITY;
        return low == reading.low() && high == reading.high()
                ? reading
                : new Reading(reading.seen(), low, high, why, reading.needed());
    }

    /// Returns the released label that says whether the run has the time of a failover.
    public String failoverState() {
        Reading failover = of(MetricId.FAILOVER);
        if (failover.isNever()) return "never";
        if (!failover.needed()) return "not needed";
        return failover.hasValue() ? "measured" : "not measured";
    }
}
