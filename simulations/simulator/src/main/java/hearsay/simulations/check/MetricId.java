package hearsay.simulations.check;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;

/// Identifies a quantity that runs measure. Code refers to a metric by one of these constants, and
/// only output and [StandardMetrics#parse] use its name.
///
/// The names are released: they appear in JSON and CSV files, and users type them in claim files.
///
/// @param unit "" for a count, otherwise "ms", "s", "MB" or "%"
public record MetricId(String name, String unit) {

    private static final List<MetricId> STANDARD = new ArrayList<>();

    // spotless:off
    // Failovers.
    public static final MetricId FAILOVER              = register(millis("failover"));
    public static final MetricId LONGEST_FAILOVER      = register(millis("longest failover"));
    public static final MetricId TIME_TO_FIRST_WRITE   = register(millis("time to first write"));
    public static final MetricId FAILOVERS             = register(count("failovers"));
    public static final MetricId NEEDLESS_FAILOVERS    = register(count("needless failovers"));
    public static final MetricId ELECTIONS             = register(count("elections"));
    public static final MetricId REFUSED_VOTES         = register(count("refused votes"));
    public static final MetricId RULE_CALLS            = register(count("calls of custom rules"));

    // Clients.
    public static final MetricId OPERATIONS            = register(count("operations"));
    public static final MetricId REFUSED_OPERATIONS    = register(count("refused operations"));
    public static final MetricId UNANSWERED_OPERATIONS = register(count("operations without answer"));
    public static final MetricId OUTAGE                = register(millis("outage"));
    public static final MetricId AVAILABILITY          = register(percent("availability"));
    public static final MetricId MEDIAN_LATENCY        = register(millis("latency median"));
    public static final MetricId P99_LATENCY           = register(millis("latency p99"));
    public static final MetricId MAX_LATENCY           = register(millis("latency longest"));
    public static final MetricId MOVED_REPLIES         = register(count("MOVED replies"));
    public static final MetricId ASK_REPLIES           = register(count("ASK replies"));
    public static final MetricId TRYAGAIN_REPLIES      = register(count("TRYAGAIN replies"));
    public static final MetricId CLIENT_FAULT_HITS     = register(count("hits of client faults"));
    public static final MetricId REPEATED_EXECUTIONS   = register(count("repeated executions"));

    // Lost writes.
    public static final MetricId ACKNOWLEDGED_WRITES   = register(count("acknowledged writes"));
    public static final MetricId LOST_WRITES           = register(count("lost acknowledged writes"));
    public static final MetricId LOST_WRITES_PERCENT   = register(percent("lost of what was acknowledged"));
    public static final MetricId MEDIAN_LOST_WRITE_AGE = register(millis("lost before the failover, median"));
    public static final MetricId MAX_LOST_WRITE_AGE    = register(millis("lost before the failover, at most"));
    public static final MetricId STALE_MASTER_WRITES   = register(count("acknowledged after the failover by the old master"));
    public static final MetricId LOST_CONFIRMED_WRITES = register(count("lost although WAIT confirmed them"));
    public static final MetricId CONFIRMED_WRITES      = register(count("writes confirmed by WAIT"));
    public static final MetricId UNREADABLE_KEYS       = register(count("keys that could not be read back"));
    public static final MetricId EVICTED_KEYS          = register(count("keys evicted at maxmemory"));
    public static final MetricId EVICTED_OR_LOST       = register(count("writes evicted or lost"));
    public static final MetricId AMBIGUOUS_KEYS        = register(count("keys that may hide a loss"));

    // Declared data and Kubernetes.
    public static final MetricId FULL_SYNCS            = register(count("full syncs"));
    public static final MetricId UNFINISHED_FULL_SYNCS = register(count("unfinished full syncs"));
    public static final MetricId LONGEST_FULL_SYNC     = register(millis("longest full sync"));
    public static final MetricId PEAK_REPLICATION_LAG  = register(millis("peak replication lag"));
    public static final MetricId LONGEST_LOAD          = register(millis("longest load"));
    public static final MetricId LONGEST_FORK          = register(millis("longest fork"));
    public static final MetricId EMPTIED_SHARDS        = register(count("shards that lost their declared data"));
    public static final MetricId PROBE_KILLS           = register(count("kills by probes"));
    public static final MetricId GRACE_PERIOD_KILLS    = register(count("kills after the grace period"));
    public static final MetricId CONTAINER_RESTARTS    = register(count("container restarts"));
    public static final MetricId REFUSED_EVICTIONS     = register(count("refused evictions"));
    public static final MetricId MOST_PODS_UNAVAILABLE = register(count("most pods unavailable at once"));
    public static final MetricId ROLLING_UPDATE        = register(millis("rolling update"));
    public static final MetricId DRAIN                 = register(millis("drain"));

    // Memory.
    public static final MetricId PEAK_MEMORY           = register(new MetricId("peak memory", "MB"));
    public static final MetricId PEAK_MEMORY_SHARE     = register(percent("peak memory share"));
    public static final MetricId OOM_KILLS             = register(count("oom kills"));
    public static final MetricId MEMORY_NEED           = register(percent("memory needed by killed nodes"));
    public static final MetricId RISING_MEMORY         = register(count("nodes whose memory still rose"));

    // Capacity.
    public static final MetricId RECOVERY_TIME         = register(millis("recovery time"));
    public static final MetricId RECOVERY_AT_HALF      = register(millis("recovery time at half capacity"));
    public static final MetricId RECOVERY_AT_TWICE     = register(millis("recovery time at twice the capacity"));
    public static final MetricId SHARDS_DOWN           = register(count("shards that stay down"));
    public static final MetricId BACKLOG_DURATION      = register(millis("backlog duration"));
    public static final MetricId PEAK_BACKLOG          = register(count("peak backlog"));
    public static final MetricId USEFUL_SHARE          = register(percent("useful share"));

    // Other invariants.
    public static final MetricId LOST_ACCOUNT_SETS     = register(count("counts of accounts that were lost altogether"));
    public static final MetricId VIEW_CONVERGENCE      = register(millis("views agree after the last fault healed"));
    public static final MetricId SENTINEL_CONVERGENCE  = register(millis("agreed after healing"));
    public static final MetricId LINEARIZABILITY_KEYS  = register(count("keys checked for linearizability"));
    public static final MetricId NONLINEARIZABLE_KEYS  = register(count("keys not linearizable"));
    public static final MetricId COUNTER_REGRESSIONS   = register(count("counters that ran backwards over a failover"));
    public static final MetricId FORGOTTEN_EPOCHS      = register(count("current epochs that were only heard and forgotten in a crash"));
    public static final MetricId TILTS                 = register(count("times that a Sentinel went into TILT"));
    public static final MetricId SLOT_CONFLICTS        = register(count("slots claimed twice under one epoch"));
    public static final MetricId CONCURRENT_RESYNCS    = register(count("replicas that resynchronised at once"));
    public static final MetricId REDELIVERIES          = register(count("messages delivered again over a failover"));
    // spotless:on

    public static final List<MetricId> REDIRECTS =
            List.of(MOVED_REPLIES, ASK_REPLIES, TRYAGAIN_REPLIES);

    public static MetricId count(String name) {
        return new MetricId(name, "");
    }

    public static MetricId millis(String name) {
        return new MetricId(name, "ms");
    }

    public static MetricId percent(String name) {
        return new MetricId(name, "%");
    }

    /// Returns the ID of the metric that counts the acknowledged writes lost to one kind of event.
    ///
    /// @param cause an event type of the event log, such as `partition`
    public static MetricId lostBy(String cause) {
        return count("lost by " + cause);
    }

    /// Returns the ID of the metric that counts violations of an invariant.
    public static MetricId violationsOf(Invariant invariant) {
        return count("breaches of " + invariant.name());
    }

    /// Returns the ID of the metric that counts the entries that workers recorded with a label.
    public static MetricId workerEvents(String label) {
        return count("a worker " + label);
    }

    /// Returns the constants.
    static List<MetricId> constants() {
        return List.copyOf(STANDARD);
    }

    private static MetricId register(MetricId id) {
        STANDARD.add(id);
        return id;
    }

    /// Returns whether the worst run is the one with the lowest value.
    public boolean isLowWorse() {
        return List.of(
                        AVAILABILITY,
                        OPERATIONS,
                        USEFUL_SHARE,
                        ACKNOWLEDGED_WRITES,
                        CONFIRMED_WRITES,
                        LINEARIZABILITY_KEYS)
                .contains(this);
    }

    /// Returns a measurement of this metric.
    public Metric of(double value) {
        return new Metric(name, value, unit);
    }

    public Metric of(Reading reading) {
        return new Metric(name, reading.seen(), unit, Optional.of(reading));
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
                .filter(metric -> metric.id().equals(this) && metric.wasSeen())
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
        return unit.isEmpty() ? name : name + " (" + unit + ")";
    }
}
