package hearsay.simulations.simulator.load.workload;

import hearsay.simulations.faults.fault.ArgumentChecks;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.DoubleStream;

/// The specification of a group of identical clients.
///
/// @param kind the commands to send
/// @param clients the number of clients; each has one connection per node and one operation (or
///   pipeline) in flight
/// @param rate the total operations per virtual second across all clients, or 0 for no pauses.
///   Operations that become due while a client awaits a reply are sent as soon as it arrives
/// @param keys the number of distinct keys
/// @param distribution the distribution of accesses over the keys
/// @param pipeline the number of operations that a client sends at once
/// @param reads the fraction of operations that are reads, from 0 to 1
/// @param waitReplicas the number of replicas to WAIT for after each write; 0 for no WAIT
/// @param waitTimeout the timeout of WAIT
/// @param timeout the time after which a client abandons an operation, including all retries, and
///   continues. With `retry`, it applies to each attempt
/// @param valueSize the size in bytes to which values are padded
/// @param start the start time, relative to the start of the scenario
/// @param end the end time, relative to the start of the scenario; operations in flight are
///   completed
/// @param connection the behaviour of the client library
/// @param queue with independent arrivals, how many operations may be pending in all clients
///   together; otherwise 0
/// @param retry empty to leave retries to the client library
/// @param rateChanges the later steps of `rate`, in order of time
public record Workload(
        Kind kind,
        int clients,
        double rate,
        int keys,
        KeyDistribution distribution,
        int pipeline,
        double reads,
        int waitReplicas,
        Duration waitTimeout,
        Duration timeout,
        int valueSize,
        Duration start,
        Duration end,
        ConnectionOptions connection,
        int queue,
        Optional<RetryOptions> retry,
        List<RateChange> rateChanges) {

    /// The `queue` of a workload that never drops an operation.
    public static final int UNBOUNDED_QUEUE = Integer.MAX_VALUE;

    /// The default operation timeout, typical of most clients.
    public static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(2);

    private static final int MAX_CLIENTS = 10_000_000;
    private static final int MAX_KEYS = 1_000_000_000;
    private static final int MAX_PIPELINE = 1_000_000;

    /// The commands that a workload runs on its keys.
    public enum Kind {
        /// INCR, GET: every acknowledged increment counts.
        COUNTERS,
        /// SET with unique values, GET: single-key linearizability.
        REGISTERS,
        /// RPUSH of numbers, LRANGE: what was appended, and in which order.
        LISTS,
        /// SADD of numbers, SMEMBERS.
        SETS,
        /// MULTI of a DECRBY and an INCRBY under one hash tag, MGET: totals must not change.
        TRANSFERS,
        /// Transfers performed by a script.
        SCRIPTS,
        /// PUBLISH of numbers, and subscribers on other connections.
        PUBSUB,
        /// XADD, and readers of one group with XREADGROUP and XACK.
        STREAMS
    }

    public Workload {
        Objects.requireNonNull(kind);
        Objects.requireNonNull(distribution);
        if (clients < 1) throw new IllegalArgumentException("a workload needs at least one client");
        ArgumentChecks.requireAtMost("clients", clients, MAX_CLIENTS);
        ArgumentChecks.requireAtMost("keys", keys, MAX_KEYS);
        ArgumentChecks.requireAtMost("pipeline", pipeline, MAX_PIPELINE);
        if (!(rate >= 0 && rate <= 1e9))
            throw new IllegalArgumentException("a rate must be from 0 to 1000000000 per second");
        if (keys < 1) throw new IllegalArgumentException("a workload needs at least one key");
        if (pipeline < 1) throw new IllegalArgumentException("a pipeline depth must be at least 1");
        ArgumentChecks.requireProbability(reads);
        if (queue > 0 && rate == 0)
            throw new IllegalArgumentException("independent arrivals need a rate");
        if (waitReplicas < 0)
            throw new IllegalArgumentException("WAIT's replicas cannot be negative");
        ArgumentChecks.requireNonNegative("WAIT's timeout", waitTimeout);
        if (waitReplicas > 0 && waitTimeout.isZero())
            throw new IllegalArgumentException("WAIT without a timeout would block forever");
        if (timeout.toMillis() < 1)
            throw new IllegalArgumentException("a client's timeout must be at least 1ms");
        if (valueSize < 1 || valueSize > 1 << 20)
            throw new IllegalArgumentException("a value size must be from 1 to 1048576 bytes");
        ArgumentChecks.requireNonNegative("a workload's start time", start);
        if (end.compareTo(start) <= 0)
            throw new IllegalArgumentException("a workload must end after it starts");
        rateChanges = List.copyOf(rateChanges);
        if (rate == 0 && !rateChanges.isEmpty())
            throw new IllegalArgumentException("rate-changes need a rate above 0 to start from");
        if (waitReplicas > 0 && !connection.isShared())
            throw new IllegalArgumentException(
                    "WAIT must follow its write on one connection; expected connection.mode = shared");
    }

    /// Creates a workload with the default connection options.
    public Workload(
            Kind kind,
            int clients,
            double rate,
            int keys,
            KeyDistribution distribution,
            int pipeline,
            double reads,
            int waitReplicas,
            Duration waitTimeout,
            Duration timeout,
            int valueSize,
            Duration start,
            Duration end) {
        this(
                kind,
                clients,
                rate,
                keys,
                distribution,
                pipeline,
                reads,
                waitReplicas,
                waitTimeout,
                timeout,
                valueSize,
                start,
                end,
                ConnectionOptions.DEFAULT,
                0,
                Optional.empty(),
                List.of());
    }

    /// Returns whether operations are sent when they are due, even if earlier ones have no reply
    /// yet.
    public boolean hasIndependentArrivals() {
        return queue > 0;
    }

    /// Returns for how long the application waits for a request, with its retries and its WAIT.
    public long timeLimitNanos() {
        Duration call =
                connection.library().map(library -> library.timeLimit(timeout)).orElse(timeout);
        long nanos = retry.map(each -> each.totalNanos(call)).orElse(timeout.toNanos());
        // The cap leaves room to add a due time.
        return Math.min(nanos, Long.MAX_VALUE / 4) + (waitReplicas > 0 ? waitTimeout.toNanos() : 0);
    }

    /// Returns the time from which the workload runs at its final rate.
    public Duration lastChange() {
        var last = rateChanges.isEmpty() ? start : rateChanges.getLast().at();
        return last.compareTo(start) > 0 ? last : start;
    }

    /// Returns whether the workload models overload, so that the client library must not hold back
    /// any of its requests.
    boolean isUnthrottled() {
        return retry.isPresent() || !connection.isShared() || queue == UNBOUNDED_QUEUE;
    }

    /// Returns a copy with other start and end times.
    public Workload withInterval(Duration newStart, Duration newEnd) {
        return new Workload(
                kind,
                clients,
                rate,
                keys,
                distribution,
                pipeline,
                reads,
                waitReplicas,
                waitTimeout,
                timeout,
                valueSize,
                newStart,
                newEnd,
                connection,
                queue,
                retry,
                rateChanges.stream().filter(change -> change.at().compareTo(newEnd) < 0).toList());
    }

    /// Returns a copy with another client count, rate and key count.
    public Workload withSize(int newClients, double newRate, int newKeys) {
        return new Workload(
                kind,
                newClients,
                newRate,
                newKeys,
                distribution,
                pipeline,
                reads,
                waitReplicas,
                waitTimeout,
                timeout,
                valueSize,
                start,
                end,
                connection,
                queue,
                retry,
                rateChanges);
    }

    /// Returns the rate at the start, and that after each change.
    public DoubleStream rates() {
        return DoubleStream.concat(
                DoubleStream.of(rate), rateChanges.stream().mapToDouble(RateChange::rate));
    }

    /// Returns the operations that become due before a time relative to the start of the scenario.
    public double countUntil(Duration time) {
        long untilNanos = Math.min(time.toNanos(), end.toNanos());
        if (rate == 0 || untilNanos <= start.toNanos()) return 0;
        return (double) clients
                * pipeline
                * new ArrivalSchedule(this, start.toNanos())
                        .countBetween(start.toNanos(), untilNanos);
    }

    /// Returns a copy whose rates and queue are divided by a factor.
    public Workload scaledDown(int factor, int newClients, ConnectionOptions newConnection) {
        return new Workload(
                kind,
                newClients,
                rate / factor,
                keys,
                distribution,
                pipeline,
                reads,
                waitReplicas,
                waitTimeout,
                timeout,
                valueSize,
                start,
                end,
                newConnection,
                queue == UNBOUNDED_QUEUE ? queue : Math.ceilDiv(queue, factor),
                retry,
                rateChanges.stream()
                        .map(change -> new RateChange(change.at(), change.rate() / factor))
                        .toList());
    }

    /// Returns a copy without pipelining and with another key distribution.
    public Workload withoutPipelining(KeyDistribution newDistribution) {
        return new Workload(
                kind,
                clients,
                rate,
                keys,
                newDistribution,
                1,
                reads,
                waitReplicas,
                waitTimeout,
                timeout,
                valueSize,
                start,
                end,
                connection,
                queue,
                retry,
                rateChanges);
    }
}
