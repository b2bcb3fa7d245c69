package hearsay.simulations.simulator.judge.metric;

import static hearsay.simulations.simulator.judge.metric.Evidence.MEMORY_PEAK;
import static hearsay.simulations.simulator.judge.metric.Evidence.REQUESTS;
import static hearsay.simulations.simulator.judge.metric.Evidence.WHOLE_RUN;
import static hearsay.simulations.simulator.judge.metric.Evidence.WRITES;
import static hearsay.simulations.simulator.judge.metric.MetricId.Direction.HIGH;
import static hearsay.simulations.simulator.judge.metric.MetricId.Direction.LOW;
import static hearsay.simulations.simulator.judge.metric.Unit.COUNT;
import static hearsay.simulations.simulator.judge.metric.Unit.MEGABYTES;
import static hearsay.simulations.simulator.judge.metric.Unit.MILLIS;
import static hearsay.simulations.simulator.judge.metric.Unit.PERCENT;
import static hearsay.simulations.simulator.judge.metric.Unit.SHARE;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;

/// Identifies a quantity that runs measure. Code refers to a metric by one of these constants, and
/// only output and `StandardMetrics.parse` use its name.
///
/// The names are released: they appear in JSON and CSV files, and users type them in claim files.
///
/// @param worse the end of the scale at which the bad runs are
/// @param needs the evidence without which a run cannot rule out worse values, besides
///   [Evidence#WHOLE_RUN]
public record MetricId(String name, Unit unit, Direction worse, Evidence needs) {

    public enum Direction {
        HIGH,
        LOW
    }

    private static final Map<String, MetricId> STANDARD = new LinkedHashMap<>();

    private static final String LOST_BY = "lost by ";

    // spotless:off
    // Failovers.
    public static final MetricId FAILOVER              = register(MILLIS,    HIGH, WHOLE_RUN,   "failover");
    public static final MetricId FIRST_FAILOVER        = register(MILLIS,    HIGH, WHOLE_RUN,   "first failover");
    public static final MetricId TIME_TO_FIRST_WRITE   = register(MILLIS,    HIGH, WHOLE_RUN,   "time to first write");
    public static final MetricId FAILOVERS             = register(COUNT,     HIGH, WHOLE_RUN,   "failovers");
    public static final MetricId NEEDLESS_FAILOVERS    = register(COUNT,     HIGH, WHOLE_RUN,   "needless failovers");
    public static final MetricId ELECTIONS             = register(COUNT,     HIGH, WHOLE_RUN,   "elections");
    public static final MetricId REFUSED_VOTES         = register(COUNT,     HIGH, WHOLE_RUN,   "refused votes");
    public static final MetricId RULE_CALLS            = register(COUNT,     HIGH, WHOLE_RUN,   "calls of custom rules");

    // Clients.
    public static final MetricId OPERATIONS            = register(COUNT,     LOW,  WHOLE_RUN,   "operations");
    public static final MetricId REFUSED_OPERATIONS    = register(COUNT,     HIGH, REQUESTS,    "refused operations");
    public static final MetricId UNANSWERED_OPERATIONS = register(COUNT,     HIGH, REQUESTS,    "operations without answer");
    public static final MetricId OUTAGE                = register(MILLIS,    HIGH, REQUESTS,    "outage");
    public static final MetricId OTHER_SHARDS_OUTAGE   = register(MILLIS,    HIGH, REQUESTS,    "outage of other shards");
    public static final MetricId CLIENT_OUTAGE         = register(MILLIS,    HIGH, REQUESTS,    "client outage");
    public static final MetricId MISSED_MESSAGES       = register(COUNT,     HIGH, REQUESTS,    "missed messages");
    public static final MetricId AVAILABILITY          = register(SHARE,     LOW,  REQUESTS,    "availability");
    public static final MetricId MEDIAN_LATENCY        = register(MILLIS,    HIGH, REQUESTS,    "latency median");
    public static final MetricId P99_LATENCY           = register(MILLIS,    HIGH, REQUESTS,    "latency p99");
    public static final MetricId MAX_LATENCY           = register(MILLIS,    HIGH, REQUESTS,    "latency longest");
    public static final MetricId MOVED_REPLIES         = register(COUNT,     HIGH, REQUESTS,    "MOVED replies");
    public static final MetricId ASK_REPLIES           = register(COUNT,     HIGH, REQUESTS,    "ASK replies");
    public static final MetricId TRYAGAIN_REPLIES      = register(COUNT,     HIGH, REQUESTS,    "TRYAGAIN replies");
    public static final MetricId CLUSTERDOWN_REPLIES   = register(COUNT,     HIGH, REQUESTS,    "CLUSTERDOWN replies");
    public static final MetricId CLIENT_FAULT_HITS     = register(COUNT,     HIGH, WHOLE_RUN,   "hits of client faults");
    public static final MetricId REPEATED_EXECUTIONS   = register(COUNT,     HIGH, REQUESTS,    "repeated executions");

    // Lost writes.
    public static final MetricId ACKNOWLEDGED_WRITES   = register(COUNT,     LOW,  WHOLE_RUN,   "acknowledged writes");
    public static final MetricId LOST_WRITES           = register(COUNT,     HIGH, WRITES,      "lost acknowledged writes");
    public static final MetricId LOST_WRITES_PERCENT   = register(PERCENT,   HIGH, WRITES,      "lost of what was acknowledged");
    public static final MetricId MEDIAN_LOST_WRITE_AGE = register(MILLIS,    HIGH, WRITES,      "lost before the failover, median");
    public static final MetricId MAX_LOST_WRITE_AGE    = register(MILLIS,    HIGH, WRITES,      "lost before the failover, at most");
    public static final MetricId STALE_MASTER_WRITES   = register(COUNT,     HIGH, WHOLE_RUN,   "acknowledged after the failover by the old master");
    public static final MetricId LOST_CONFIRMED_WRITES = register(COUNT,     HIGH, WRITES,      "lost although WAIT confirmed them");
    public static final MetricId CONFIRMED_WRITES      = register(COUNT,     LOW,  WHOLE_RUN,   "writes confirmed by WAIT");
    public static final MetricId UNREADABLE_KEYS       = register(COUNT,     HIGH, WHOLE_RUN,   "keys that could not be read back");
    public static final MetricId EVICTED_KEYS          = register(COUNT,     HIGH, WHOLE_RUN,   "keys evicted at maxmemory");
    public static final MetricId EVICTED_OR_LOST       = register(COUNT,     HIGH, WHOLE_RUN,   "writes evicted or lost");
    public static final MetricId AMBIGUOUS_KEYS        = register(COUNT,     HIGH, WHOLE_RUN,   "keys that may hide a loss");

    // Declared data and Kubernetes.
    public static final MetricId FULL_SYNCS            = register(COUNT,     HIGH, WHOLE_RUN,   "full syncs");
    public static final MetricId PARTIAL_SYNCS         = register(COUNT,     HIGH, WHOLE_RUN,   "partial syncs");
    public static final MetricId TIME_WITHOUT_REPLICA  = register(MILLIS,    HIGH, WHOLE_RUN,   "time without a synced replica");
    public static final MetricId TIME_WITH_OPEN_SLOT   = register(MILLIS,    HIGH, WHOLE_RUN,   "time with an open slot");
    public static final MetricId UNFINISHED_FULL_SYNCS = register(COUNT,     HIGH, WHOLE_RUN,   "unfinished full syncs");
    public static final MetricId LONGEST_FULL_SYNC     = register(MILLIS,    HIGH, WHOLE_RUN,   "longest full sync");
    public static final MetricId PEAK_REPLICATION_LAG  = register(MILLIS,    HIGH, WHOLE_RUN,   "peak replication lag");
    public static final MetricId LONGEST_LOAD          = register(MILLIS,    HIGH, WHOLE_RUN,   "longest load");
    public static final MetricId LONGEST_FORK          = register(MILLIS,    HIGH, WHOLE_RUN,   "longest fork");
    public static final MetricId EMPTIED_SHARDS        = register(COUNT,     HIGH, WHOLE_RUN,   "shards that lost their declared data");
    public static final MetricId PROBE_KILLS           = register(COUNT,     HIGH, WHOLE_RUN,   "kills by probes");
    public static final MetricId GRACE_PERIOD_KILLS    = register(COUNT,     HIGH, WHOLE_RUN,   "kills after the grace period");
    public static final MetricId CONTAINER_RESTARTS    = register(COUNT,     HIGH, WHOLE_RUN,   "container restarts");
    public static final MetricId REFUSED_EVICTIONS     = register(COUNT,     HIGH, WHOLE_RUN,   "refused evictions");
    public static final MetricId MOST_PODS_UNAVAILABLE = register(COUNT,     HIGH, WHOLE_RUN,   "most pods unavailable at once");
    public static final MetricId ROLLING_UPDATE        = register(MILLIS,    HIGH, WHOLE_RUN,   "rolling update");
    public static final MetricId DRAIN                 = register(MILLIS,    HIGH, WHOLE_RUN,   "drain");

    // Memory.
    public static final MetricId PEAK_MEMORY           = register(MEGABYTES, HIGH, MEMORY_PEAK, "peak memory");
    public static final MetricId PEAK_MEMORY_SHARE     = register(SHARE,     HIGH, MEMORY_PEAK, "peak memory share");
    public static final MetricId OOM_KILLS             = register(COUNT,     HIGH, WHOLE_RUN,   "oom kills");
    public static final MetricId MEMORY_NEED           = register(PERCENT,   HIGH, WHOLE_RUN,   "memory needed by killed nodes");
    public static final MetricId RISING_MEMORY         = register(COUNT,     HIGH, WHOLE_RUN,   "nodes whose memory still rose");

    // Capacity.
    public static final MetricId RECOVERY_TIME         = register(MILLIS,    HIGH, WHOLE_RUN,   "recovery time");
    public static final MetricId RECOVERY_AT_HALF      = register(MILLIS,    HIGH, WHOLE_RUN,   "recovery time at half capacity");
    public static final MetricId RECOVERY_AT_TWICE     = register(MILLIS,    HIGH, WHOLE_RUN,   "recovery time at twice the capacity");
    public static final MetricId CAPACITY_MARGIN       = register(PERCENT,   LOW,  WHOLE_RUN,   "capacity margin");
    public static final MetricId SHARDS_DOWN           = register(COUNT,     HIGH, WHOLE_RUN,   "shards that stay down");
    public static final MetricId BACKLOG_DURATION      = register(MILLIS,    HIGH, REQUESTS,    "backlog duration");
    public static final MetricId PEAK_BACKLOG          = register(COUNT,     HIGH, REQUESTS,    "peak backlog");
    public static final MetricId USEFUL_SHARE          = register(SHARE,     LOW,  REQUESTS,    "useful share");

    // Other invariants.
    public static final MetricId LOST_ACCOUNT_SETS     = register(COUNT,     HIGH, WHOLE_RUN,   "counts of accounts that were lost altogether");
    public static final MetricId VIEW_CONVERGENCE      = register(MILLIS,    HIGH, WHOLE_RUN,   "views agree after the last fault healed");
    public static final MetricId SENTINEL_CONVERGENCE  = register(MILLIS,    HIGH, WHOLE_RUN,   "agreed after healing");
    public static final MetricId LINEARIZABILITY_KEYS  = register(COUNT,     LOW,  WHOLE_RUN,   "keys checked for linearizability");
    public static final MetricId NONLINEARIZABLE_KEYS  = register(COUNT,     HIGH, WHOLE_RUN,   "keys not linearizable");
    public static final MetricId COUNTER_REGRESSIONS   = register(COUNT,     HIGH, WHOLE_RUN,   "counters that ran backwards over a failover");
    public static final MetricId FORGOTTEN_EPOCHS      = register(COUNT,     HIGH, WHOLE_RUN,   "current epochs that were only heard and forgotten in a crash");
    public static final MetricId TILTS                 = register(COUNT,     HIGH, WHOLE_RUN,   "times that a Sentinel went into TILT");
    public static final MetricId SLOT_CONFLICTS        = register(COUNT,     HIGH, WHOLE_RUN,   "slots claimed twice under one epoch");
    public static final MetricId CONCURRENT_RESYNCS    = register(COUNT,     HIGH, WHOLE_RUN,   "replicas that resynchronised at once");
    public static final MetricId REDELIVERIES          = register(COUNT,     HIGH, WHOLE_RUN,   "messages delivered again over a failover");
    // spotless:on

    public static final List<MetricId> REDIRECTS =
            List.of(MOVED_REPLIES, ASK_REPLIES, TRYAGAIN_REPLIES);

    /// Returns the ID of a count that a worker or an experiment defines for itself.
    public static MetricId count(String name) {
        return named(name, COUNT);
    }

    public static MetricId millis(String name) {
        return named(name, MILLIS);
    }

    public static MetricId percent(String name) {
        return named(name, PERCENT);
    }

    /// Restores an ID from the two parts that a [Metric] stores.
    static MetricId named(String name, Unit unit) {
        MetricId standard = STANDARD.get(name);
        if (standard != null && standard.unit.symbol().equals(unit.symbol())) return standard;
        return new MetricId(name, unit, HIGH, name.startsWith(LOST_BY) ? WRITES : WHOLE_RUN);
    }

    /// Returns the ID of the metric that counts the acknowledged writes lost to one kind of event.
    ///
    /// @param cause an event type of the event log, such as `partition`
    public static MetricId lostBy(String cause) {
        return count(LOST_BY + cause);
    }

    /// Returns the ID of the metric that counts violations of an invariant.
    public static MetricId violationsOf(String invariant) {
        return count("breaches of " + invariant);
    }

    /// Returns the ID of the metric that counts the entries that workers recorded with a label.
    public static MetricId workerEvents(String label) {
        return count("a worker " + label);
    }

    /// Returns the constants.
    public static List<MetricId> constants() {
        return List.copyOf(STANDARD.values());
    }

    private static MetricId register(Unit unit, Direction worse, Evidence needs, String name) {
        var id = new MetricId(name, unit, worse, needs);
        STANDARD.put(name, id);
        return id;
    }

    /// Returns whether the worst run is the one with the lowest value.
    public boolean isLowWorse() {
        return worse == LOW;
    }

    /// Returns whether a reading's value may stand for it, because its bad end is close by.
    public boolean isNarrow(Reading reading) {
        if (reading.isExact()) return true;
        // A share that should be high matters by its distance from the whole.
        if (isLowWorse()) return reading.value() == reading.low();
        return reading.high() - reading.value() <= unit.resolutionAt(reading.value());
    }

    /// Formats a reading that has a value: as one number if it is narrow, and otherwise as its
    /// range.
    public String format(Reading reading) {
        if (isNarrow(reading)) return unit.format(reading.value());
        return reading.low() < 0
                ? "at most " + unit.format(reading.value())
                : unit.formatRange(reading);
    }

    /// Returns a measurement of this metric.
    public Metric of(double value) {
        return new Metric(name, value, unit.symbol());
    }

    public Metric of(Reading reading) {
        return new Metric(name, reading.seen(), unit.symbol(), Optional.of(reading));
    }

    /// Returns this metric's reading among the metrics of a run.
    public Reading read(Collection<Metric> metrics) {
        return metrics.stream()
                .filter(metric -> metric.name().equals(name))
                .map(Metric::reading)
                .findFirst()
                .orElseGet(Reading::unmeasured);
    }

    /// Returns this metric's value among the metrics of a run, or empty if the run has none.
    public OptionalDouble find(Collection<Metric> metrics) {
        return metrics.stream()
                .filter(metric ->
                        metric.name().equals(name)
                                && metric.unit().equals(unit.symbol())
                                && metric.wasSeen())
                .mapToDouble(Metric::value)
                .findFirst();
    }

    /// Returns this metric's value among the metrics of a run.
    ///
    /// @throws IllegalStateException if the run has none
    public double require(Collection<Metric> metrics) {
        return find(metrics)
                .orElseThrow(() -> new IllegalStateException("the run has no metric " + title()));
    }

    /// Returns the name with its unit, such as `failover (ms)`.
    public String title() {
        return unit == COUNT ? name : name + " (" + unit.symbol() + ")";
    }
}
