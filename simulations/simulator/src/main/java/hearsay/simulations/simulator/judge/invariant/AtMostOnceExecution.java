package hearsay.simulations.simulator.judge.invariant;

import hearsay.simulations.simulator.judge.history.ClientCall;
import hearsay.simulations.simulator.judge.history.History;
import hearsay.simulations.simulator.judge.history.Operation;
import hearsay.simulations.simulator.judge.history.OperationOutcome;
import hearsay.simulations.simulator.judge.history.RedisReply.Number;
import hearsay.simulations.simulator.judge.history.RedisReply.Numbers;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Checks that no write is executed twice and that no refused write is executed.
///
/// Redis guarantees this under any fault, as long as clients do not retry operations that may have
/// succeeded.
final class AtMostOnceExecution extends InvariantCheck {

    static final Invariant INVARIANT =
            new Invariant(
                    "nothing-twice",
                    "No write is applied twice: no counter exceeds the increments sent, and no list has"
                            + " a duplicate or rejected element.");

    AtMostOnceExecution() {
        super(INVARIANT);
    }

    @Override
    void onEnd(History history, Incidents incidents) {
        for (var key : history.keys())
            if (!history.operatorWrites().mayHaveAddedTo(key)) checkKey(key, history.of(key));
    }

    private void checkKey(String key, List<Operation> operations) {
        for (var operation : operations)
            if (operation.call() == ClientCall.SET || operation.call() == ClientCall.GETSET) return;
        long maxValue = 0;
        Map<Long, Integer> pushCounts = new LinkedHashMap<>();
        for (var operation : operations) {
            if (operation.outcome() instanceof OperationOutcome.Refused) continue;
            if (operation.call() == ClientCall.INCR) maxValue += Math.max(0, operation.argument());
            if (operation.call() == ClientCall.RPUSH)
                pushCounts.merge(operation.argument(), 1, Integer::sum);
        }
        for (var operation : operations) {
            if (!(operation.outcome() instanceof OperationOutcome.Ok(var answer))) continue;
            boolean isCounter =
                    operation.call() == ClientCall.INCR || operation.call() == ClientCall.GET;
            if (isCounter ? answer instanceof Number : operation.call() == ClientCall.LRANGE)
                examined();
            if (isCounter && answer instanceof Number(long value) && value > maxValue) {
                reportViolation(
                        operation.completedNanos(),
                        key,
                        "%s, but the increments that were not rejected add up to only %s"
                                .formatted(operation, maxValue));
            }
            if (operation.call() == ClientCall.LRANGE && answer instanceof Numbers numbers) {
                checkElements(operation, numbers, pushCounts);
            }
        }
    }

    private void checkElements(Operation read, Numbers numbers, Map<Long, Integer> pushCounts) {
        Map<Long, Integer> readCounts = new LinkedHashMap<>();
        for (long value : numbers.values()) {
            int occurrences = readCounts.merge(value, 1, Integer::sum);
            if (occurrences <= pushCounts.getOrDefault(value, 0)) continue;
            reportViolation(
                    read.completedNanos(),
                    read.key(),
                    "%s contains %s at least %s times, more often than it was pushed"
                            .formatted(read.key(), value, occurrences));
        }
    }
}
