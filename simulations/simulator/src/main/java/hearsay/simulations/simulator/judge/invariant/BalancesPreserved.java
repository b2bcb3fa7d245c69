package hearsay.simulations.simulator.judge.invariant;

import hearsay.simulations.observer.eventlog.EventLogEntry;
import hearsay.simulations.simulator.judge.history.ClientCall;
import hearsay.simulations.simulator.judge.history.History;
import hearsay.simulations.simulator.judge.history.Operation;
import hearsay.simulations.simulator.judge.history.OperationOutcome;
import hearsay.simulations.simulator.judge.history.RedisReply.Numbers;
import hearsay.simulations.simulator.judge.metric.MetricId;
import java.util.Arrays;
import java.util.List;
import java.util.TreeSet;

/// Checks that transfers between accounts preserve the total: every read finds the initial sum. A
/// transaction is replicated atomically, so this also holds across failovers. Only all accounts
/// together can be lost, along with the write that created them.
///
/// Source: Redis documentation, "Transactions".
final class BalancesPreserved extends InvariantCheck {

    static final Invariant INVARIANT =
            new Invariant(
                    "sums-stay",
                    "The accounts under one hash tag always add up to their initial total.");

    private final AffectedShards affectedShards;
    private int lostAccountSetCount;

    BalancesPreserved(InvariantContext context) {
        super(INVARIANT, EventKind.EVENT_LOG);
        affectedShards = new AffectedShards(context.nodes());
    }

    @Override
    void onLogEntry(EventLogEntry entry) {
        affectedShards.onLogEntry(entry);
    }

    @Override
    void onEnd(History history, Incidents incidents) {
        if (!history.containsCall(ClientCall.MSET)) return;
        for (var key : history.keys()) checkKey(history.of(key), incidents, history);
        if (lostAccountSetCount > 0) addMetric(MetricId.LOST_ACCOUNT_SETS.of(lostAccountSetCount));
    }

    private void checkKey(List<Operation> operations, Incidents incidents, History history) {
        var initialSums = new TreeSet<Long>();
        long createdNanos = Long.MAX_VALUE;
        for (var operation : operations) {
            if (operation.call() != ClientCall.MSET
                    || operation.outcome() instanceof OperationOutcome.Refused) continue;
            initialSums.add(operation.argument());
            if (operation.isOk()) createdNanos = Math.min(createdNanos, operation.completedNanos());
        }
        if (initialSums.isEmpty()) return;
        for (var operation : operations) {
            if (operation.call() != ClientCall.MGET
                    || !(operation.outcome() instanceof OperationOutcome.Ok(Numbers numbers))) {
                continue;
            }
            long sum = Arrays.stream(numbers.values()).sum();
            if (sum != 0) examined();
            if (initialSums.contains(sum) || history.operatorWrites().mayPrecede(operation))
                continue;
            if (history.evictions().mayPrecede(operation)) {
                reportHiddenByEviction();
                continue;
            }
            boolean beforeCreation = operation.invokedNanos() < createdNanos;
            if (sum == 0
                    && (beforeCreation
                            || incidents.hasChangeInShard(0, operation, affectedShards))) {
                if (!beforeCreation) lostAccountSetCount++;
                continue;
            }
            reportViolation(
                    operation.completedNanos(),
                    operation.key(),
                    "%s adds up to %s, but the initial total was %s"
                            .formatted(operation, sum, initialSums));
        }
    }
}
