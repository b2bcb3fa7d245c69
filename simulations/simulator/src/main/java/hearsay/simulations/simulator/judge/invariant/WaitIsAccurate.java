package hearsay.simulations.simulator.judge.invariant;

import hearsay.simulations.observer.eventlog.EventLogEntry;
import hearsay.simulations.observer.status.InspectedNode;
import hearsay.simulations.simulator.judge.history.ClientCall;
import hearsay.simulations.simulator.judge.history.History;
import hearsay.simulations.simulator.judge.history.Operation;
import hearsay.simulations.simulator.judge.history.OperationColumns;
import hearsay.simulations.simulator.judge.history.OperationOutcome;
import hearsay.simulations.simulator.judge.history.RedisReply.Number;
import hearsay.simulations.simulator.judge.history.WriteAccounting;
import hearsay.simulations.simulator.judge.metric.MetricId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/// Checks that when WAIT reports N replicas, at least N nodes other than the master have the write
/// at the moment when the client gets the reply. A node is assumed to have it if it is not running,
/// or has exited since the write.
///
/// Source: Redis documentation, "WAIT".
final class WaitIsAccurate extends InvariantCheck {

    static final Invariant INVARIANT =
            new Invariant(
                    "wait-is-true",
                    "A write that WAIT confirmed is on at least as many replicas as WAIT returned.");

    /// The number of consecutive register values that share an array of acknowledgement times.
    private static final int PAGE_SIZE = 256;

    private static final long UNACKNOWLEDGED = Long.MIN_VALUE;

    /// A write that fewer replicas had than WAIT reported.
    private record Shortfall(Operation write, Operation confirmation, String text) {}

    private final InvariantContext context;
    private final List<Shortfall> shortfalls = new ArrayList<>();
    private final OperationColumns writes = new OperationColumns();

    /// The writes after those. A short run without WAIT never takes the time to pack them.
    private final List<Operation> unpackedWrites = new ArrayList<>();

    /// The acknowledgement time of each register value, used to tell older values from newer ones.
    /// It covers the first `indexedCount` writes, because most runs have no WAIT and never need it.
    private final Map<Long, long[]> acknowledgementPages = new HashMap<>(); // never iterated

    private int indexedCount;

    /// When each node last exited.
    private final Map<String, Long> exitNanos = new HashMap<>(); // never iterated

    private @Nullable Operation lastUnanswered;

    private int confirmedCount;

    WaitIsAccurate(InvariantContext context) {
        super(INVARIANT, EventKind.OPERATIONS, EventKind.EVENT_LOG);
        this.context = context;
    }

    @Override
    void onLogEntry(EventLogEntry entry) {
        if (Incidents.isTermination(entry.type())) exitNanos.put(entry.source(), entry.nanos());
    }

    @Override
    void onOperation(Operation operation) {
        // An unanswered attempt may overwrite any later value, even if its retry was acknowledged.
        if (operation.outcome() instanceof OperationOutcome.Unknown) lastUnanswered = operation;
        if (!operation.isOk()) return;
        if (isRetriedRegisterWrite(operation)) acknowledge(operation.argument(), Operation.NEVER);
        if (operation.call().writes()) unpackedWrites.add(operation);
        boolean isWait = operation.call() == ClientCall.WAIT;
        if (isWait || unpackedWrites.size() == OperationColumns.MAX_CACHED) {
            writes.addAll(unpackedWrites);
            unpackedWrites.clear();
        }
        if (isWait) checkWait(operation);
    }

    /// Relies on [History], which reports the attempts of an operation one after another.
    private boolean isRetriedRegisterWrite(Operation write) {
        return (write.call() == ClientCall.SET || write.call() == ClientCall.GETSET)
                && lastUnanswered != null
                && lastUnanswered.call() == write.call()
                && lastUnanswered.argument() == write.argument();
    }

    private void acknowledge(long value, long nanos) {
        long[] page = pageOf(value);
        int i = Math.floorMod(value, PAGE_SIZE);
        page[i] = Math.max(page[i], nanos);
    }

    private long acknowledgedNanos(long value) {
        for (; indexedCount < writes.size(); indexedCount++) {
            ClientCall call = writes.call(indexedCount);
            if (call == ClientCall.SET || call == ClientCall.GETSET)
                acknowledge(writes.argument(indexedCount), writes.completedNanos(indexedCount));
        }
        long nanos = pageOf(value)[Math.floorMod(value, PAGE_SIZE)];
        return nanos == UNACKNOWLEDGED ? Operation.NEVER : nanos;
    }

    private long[] pageOf(long value) {
        return acknowledgementPages.computeIfAbsent(
                Math.floorDiv(value, PAGE_SIZE),
                _ -> LongStream.generate(() -> UNACKNOWLEDGED).limit(PAGE_SIZE).toArray());
    }

    /// Returns the write that a WAIT has followed, which is among the latest.
    private @Nullable Operation findWrite(Operation wait) {
        for (int i = writes.size() - 1; i >= 0; i--)
            if (writes.client(i) == wait.client()
                    && writes.argument(i) == wait.argument()
                    && writes.key(i).equals(wait.key())) return writes.get(i);
        return null;
    }

    private void checkWait(Operation wait) {
        if (!(wait.outcome() instanceof OperationOutcome.Ok(Number(long replicas))) || replicas < 1)
            return;
        var write = findWrite(wait);
        if (write == null
                || !WriteAccounting.isAccountable(write.call())
                || !write.node().equals(wait.node())) return;
        confirmedCount++;
        // The view of a replica shows neither messages nor single transfers.
        if (write.call() == ClientCall.XADD || write.call() == ClientCall.TRANSFER) return;
        examined();
        int replicasWithWrite = 0;
        for (var node : context.nodes()) {
            if (node.name().equals(wait.node())) continue;
            boolean hasExited =
                    exitNanos.getOrDefault(node.name(), Long.MIN_VALUE) >= write.invokedNanos();
            if (!node.isRunning() || hasExited || hasWrite(node, write)) replicasWithWrite++;
        }
        if (replicasWithWrite >= replicas) return;
        shortfalls.add(
                new Shortfall(
                        write,
                        wait,
                        "%s reports that %s replicas have %s, but %s have it"
                                .formatted(wait.node(), replicas, write, replicasWithWrite)));
    }

    private boolean hasWrite(InspectedNode node, Operation write) {
        return switch (write.call()) {
            case RPUSH, SADD -> node.contains(write.key(), write.argument());
            case INCR -> {
                var stored = node.numericValue(write.key());
                yield stored != null
                        && write.outcome() instanceof OperationOutcome.Ok(Number(long sum))
                        && stored >= sum;
            }
            default -> {
                // A different value also counts, unless it is older.
                var stored = node.numericValue(write.key());
                if (stored == null) yield false;
                if (stored == write.argument()) yield true;
                yield acknowledgedNanos(stored) > write.invokedNanos();
            }
        };
    }

    @Override
    void onEnd(History history, Incidents incidents) {
        for (var shortfall : shortfalls) {
            if (history.operatorWrites().mayPrecede(shortfall.confirmation)) continue;
            Operation write = shortfall.write;
            long nanos = shortfall.confirmation.completedNanos();
            if (history.evictions().mayHaveEvicted(write.key(), write.invokedNanos(), nanos))
                reportHiddenByEviction();
            else reportViolation(nanos, write.node(), shortfall.text);
        }
        addMetric(MetricId.CONFIRMED_WRITES.of(confirmedCount));
    }
}
