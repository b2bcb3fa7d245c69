package hearsay.simulations.simulator.judge.invariant;

import hearsay.simulations.observer.eventlog.EventLogEntry;
import hearsay.simulations.simulator.judge.history.ClientCall;
import hearsay.simulations.simulator.judge.history.Evictions;
import hearsay.simulations.simulator.judge.history.History;
import hearsay.simulations.simulator.judge.history.Operation;
import hearsay.simulations.simulator.judge.history.OperationOutcome;
import hearsay.simulations.simulator.judge.history.RedisReply.Number;
import hearsay.simulations.simulator.judge.metric.MetricId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/// Checks that an increment-only counter never decreases for one client at one master.
///
/// A decrease across a crash or role change in its shard is counted as a metric, not as a
/// violation.
final class MonotonicCounters extends InvariantCheck {

    static final Invariant INVARIANT =
            new Invariant(
                    "monotonic-counters", "No counter decreases for one client at one master.");

    private record Reader(int client, String node) {}

    private final AffectedShards affectedShards;
    private final List<EventLogEntry> fullSyncs = new ArrayList<>();
    private int regressionCount;

    MonotonicCounters(InvariantContext context) {
        super(INVARIANT, EventKind.EVENT_LOG);
        affectedShards = new AffectedShards(context.nodes());
    }

    @Override
    void onLogEntry(EventLogEntry entry) {
        affectedShards.onLogEntry(entry);
        if (entry.serverEvent().replacesData()) fullSyncs.add(entry);
    }

    @Override
    void onEnd(History history, Incidents incidents) {
        for (var key : history.keys()) {
            var operations = history.of(key);
            if (!isCounter(operations)) continue;
            examined(countValues(operations));
            if (!isGloballyMonotonic(operations)) checkKey(operations, incidents, history);
        }
        addMetric(MetricId.COUNTER_REGRESSIONS.of(regressionCount));
    }

    /// Fast path for the common case: if the replies to all clients together never decrease, no
    /// single client saw a decrease.
    private static boolean isGloballyMonotonic(List<Operation> operations) {
        long last = Long.MIN_VALUE;
        for (var operation : operations) {
            if (operation.call() == ClientCall.WAIT || !operation.isOk()) continue;
            if (value(operation) < last) return false;
            last = value(operation);
        }
        return true;
    }

    private static int countValues(List<Operation> operations) {
        int count = 0;
        for (var operation : operations)
            if (operation.call() != ClientCall.WAIT && value(operation) > 0) count++;
        return count;
    }

    private static boolean isCounter(List<Operation> operations) {
        for (var operation : operations) if (!isCounterOperation(operation)) return false;
        return true;
    }

    private static boolean isCounterOperation(Operation operation) {
        return (operation.call() == ClientCall.INCR && operation.argument() >= 0)
                || operation.call() == ClientCall.GET
                || operation.call() == ClientCall.WAIT;
    }

    /// Checks one key. Operations are in completion order, and concurrent ones do not constrain
    /// each other.
    private void checkKey(List<Operation> operations, Incidents incidents, History history) {
        Evictions evictions = history.evictions();
        Map<Reader, Operation> highestRead = new HashMap<>(); // never iterated
        for (var operation : operations) {
            if (operation.call() == ClientCall.WAIT || !operation.isOk()) continue;
            var reader = new Reader(operation.client(), operation.node());
            var previous = highestRead.get(reader);
            if (previous == null || value(operation) >= value(previous)) {
                highestRead.put(reader, operation);
                continue;
            }
            if (operation.invokedNanos() < previous.completedNanos()) continue;
            highestRead.put(reader, operation);
            if (evictions.wasEvicted(
                    operation.key(), previous.invokedNanos(), operation.completedNanos())) continue;
            if (incidents.hasChangeInShard(previous.invokedNanos(), operation, affectedShards)
                    || hasResynced(previous, operation)) regressionCount++;
            else if (evictions.mayPrecede(operation)) reportHiddenByEviction();
            else if (!history.operatorWrites().mayPrecede(operation))
                reportRegression(operation, previous);
        }
    }

    /// A client may go on reading from a demoted master, which drops its last writes only when it
    /// syncs.
    private boolean hasResynced(Operation earlier, Operation later) {
        return fullSyncs.stream()
                .filter(sync -> sync.isFrom(later.node()))
                .anyMatch(sync ->
                        sync.nanos() >= earlier.invokedNanos()
                                && sync.nanos() <= later.completedNanos());
    }

    private static long value(Operation operation) {
        return operation.outcome() instanceof OperationOutcome.Ok(Number(long value)) ? value : 0;
    }

    private void reportRegression(Operation operation, Operation previous) {
        reportViolation(
                operation.completedNanos(),
                operation.key(),
                String.format(
                        Locale.ROOT,
                        "client %s got %s from %s at %s s, and %s at %s s",
                        operation.client(),
                        value(previous),
                        operation.node(),
                        clock().formatMicros(previous.completedNanos()),
                        value(operation),
                        clock().formatMicros(operation.completedNanos())));
    }
}
