package hearsay.simulations.junit;

import java.time.Duration;
import java.util.function.DoubleFunction;

/// A quantity that the runs of an [Experiment] measure, with the type of its values.
public final class Metric<T> {

    /// The time of a recovery that never came. It is longer than any other.
    public static final Duration NEVER = Duration.ofNanos(Long.MAX_VALUE);

    /// The longest time for which a shard accepted no writes.
    public static final Metric<Duration> OUTAGE = time("outage");

    /// The time until the first master that failed was replaced.
    public static final Metric<Duration> FAILOVER = time("failover");

    /// The longest time until a master that failed was replaced.
    public static final Metric<Duration> FIRST_FAILOVER = time("first failover");

    /// The 99th percentile of the requests' latencies within one run.
    public static final Metric<Duration> LATENCY_P99 = time("latency p99");

    /// The time until every shard served again under load, in a world with a capacity.
    public static final Metric<Duration> RECOVERY_TIME = time("recovery time");

    /// The operations that succeeded, in percent.
    public static final Metric<Double> AVAILABILITY = named("availability");

    /// The number of times that a master was replaced.
    public static final Metric<Double> FAILOVERS = named("failovers");

    /// The automatic replacements of a master that would have served again by itself.
    public static final Metric<Double> NEEDLESS_FAILOVERS = named("needless failovers");

    /// The number of acknowledged writes that were discarded.
    public static final Metric<Double> LOST_WRITES = named("lost acknowledged writes");

    private final String name;
    private final DoubleFunction<T> converter;

    private Metric(String name, DoubleFunction<T> converter) {
        this.name = name;
        this.converter = converter;
    }

    /// Returns any metric that a limit can name. Times are then in milliseconds, and infinite for a
    /// recovery that never came.
    public static Metric<Double> named(String name) {
        return new Metric<>(name, value -> value);
    }

    private static Metric<Duration> time(String name) {
        return new Metric<>(name, millis -> Duration.ofNanos(Math.round(millis * 1e6)));
    }

    T convert(double value) {
        return converter.apply(value);
    }

    /// Returns the name.
    @Override
    public String toString() {
        return name;
    }
}
