package hearsay.simulations.simulator.world;

import java.time.Duration;
import java.util.Collections;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.SortedMap;
import java.util.TreeMap;

/// The declared time that a node needs for its work.
///
/// @param commands the requests that it serves in a second; empty if they take no time
/// @param connection the time to accept a connection; empty for [#CONNECTION_REQUESTS]
/// @param durations by a command's full name, such as `keys` or `cluster|slots`
/// @param scripts the durations by a script's SHA-1 or a function's name, in lower case
/// @param queueLimit the number of unread requests above which the run ends
/// @param scale the real requests for each simulated one; empty to choose that from the load
public record CapacityPlan(
        OptionalDouble commands,
        Optional<Duration> connection,
        SortedMap<String, Duration> durations,
        SortedMap<String, Duration> scripts,
        Optional<Long> queueLimit,
        Optional<Integer> scale) {

    public static final long DEFAULT_QUEUE_LIMIT = 1_000_000;

    /// The requests whose time an application's connection takes by default. On Redis 7.2 without
    /// TLS, accepting and closing one takes the CPU time of about four GETs.
    static final int CONNECTION_REQUESTS = 4;

    /// A plan that declares nothing.
    public static final CapacityPlan NONE = of(OptionalDouble.empty());

    public CapacityPlan {
        durations = Collections.unmodifiableSortedMap(new TreeMap<>(durations));
        scripts = Collections.unmodifiableSortedMap(new TreeMap<>(scripts));
    }

    public static CapacityPlan of(OptionalDouble commands) {
        return new CapacityPlan(
                commands,
                Optional.empty(),
                new TreeMap<>(),
                new TreeMap<>(),
                Optional.empty(),
                Optional.empty());
    }

    /// Returns whether any work has a declared time.
    public boolean hasCosts() {
        return commands.isPresent()
                || connection.isPresent()
                || !durations.isEmpty()
                || !scripts.isEmpty();
    }

    /// Returns whether the plan has settings that only make sense with costs.
    public boolean needsCosts() {
        return queueLimit.isPresent() || scale.isPresent();
    }

    /// Returns the time that an application's connection takes.
    public long connectionNanos() {
        return connection
                .map(Duration::toNanos)
                .orElseGet(() -> Math.round(1e9 * shareOf(CONNECTION_REQUESTS)));
    }

    /// Returns the share of a node's time that so many requests a second take.
    public double shareOf(double rate) {
        return rate / commands.orElse(Double.POSITIVE_INFINITY);
    }

    /// Returns this plan with the values that a node's own plan sets.
    CapacityPlan overriddenBy(CapacityPlan own) {
        var allDurations = new TreeMap<>(durations);
        allDurations.putAll(own.durations);
        var allScripts = new TreeMap<>(scripts);
        allScripts.putAll(own.scripts);
        return new CapacityPlan(
                own.commands.isPresent() ? own.commands : commands,
                own.connection.or(() -> connection),
                allDurations,
                allScripts,
                own.queueLimit.or(() -> queueLimit),
                scale);
    }

    /// Returns the plan of a node that does everything this many times as fast.
    CapacityPlan times(double factor) {
        return new CapacityPlan(
                commands.stream().map(rate -> rate * factor).findAny(),
                connection.map(time -> divide(time, factor)),
                divide(durations, factor),
                divide(scripts, factor),
                queueLimit,
                scale);
    }

    private static SortedMap<String, Duration> divide(
            SortedMap<String, Duration> times, double factor) {
        var result = new TreeMap<>(times);
        result.replaceAll((_, time) -> divide(time, factor));
        return result;
    }

    private static Duration divide(Duration time, double factor) {
        return Duration.ofNanos(Math.round(time.toNanos() / factor));
    }
}
