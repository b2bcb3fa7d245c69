package hearsay.simulations.simulator.judge.history;

import hearsay.simulations.simulator.judge.column.Selection;
import hearsay.simulations.simulator.judge.history.RedisReply.Number;
import java.util.List;
import java.util.function.BiPredicate;

/// Finds the keys on which unanswered attempts may hide the loss of an acknowledged write.
///
/// A counter is acknowledged up to 10, a failover sets it back to 7, and the new master executes
/// five increments whose clients have given up. The next reply is 13, as if nothing had been lost
/// and only two of the five had run. Likewise, a register that ends with an old value has either
/// lost the newer ones or executed an attempt late. The elements of lists, sets and streams are
/// unique, so nothing hides their loss.
public final class UnansweredAttempts {

    private UnansweredAttempts() {}

    /// @param operations the operations on a register or a counter
    /// @param mayBeLostBefore whether a fault can have lost a write before a later operation
    public static boolean mayHideLoss(
            List<Operation> operations, BiPredicate<Operation, Operation> mayBeLostBefore) {
        if (!(WriteAccounting.finalRead(operations) instanceof Number(long last))) return false;
        var writes = Selection.of(operations, each -> each.call().writes());
        if (writes.stream().noneMatch(UnansweredAttempts::isUnanswered)) return false;
        if (writes.getFirst().call() != ClientCall.INCR) return mayBeOverwrittenLate(writes, last);
        // A counter that includes every attempt has lost none.
        if (writes.stream().filter(each -> each.isOk() || isUnanswered(each)).count() <= last)
            return false;
        Operation previous = null;
        for (var operation : operations) {
            boolean isIncrement = operation.call() == ClientCall.INCR;
            if (!operation.isOk() || !(isIncrement || operation.client() == Operation.READ_BACK))
                continue;
            if (previous != null && mayBeLostBefore.test(previous, operation)) return true;
            if (isIncrement) previous = operation;
        }
        return false;
    }

    /// Returns a bound for a key that [#mayHideLoss]. Each unanswered increment can replace one
    /// lost increment, and a late SET can cover any number of writes.
    public static long mostHiddenLosses(List<Operation> operations) {
        return operations.stream()
                .filter(each -> each.call().writes())
                .filter(each -> each.call() == ClientCall.INCR ? isUnanswered(each) : each.isOk())
                .count();
    }

    private static boolean mayBeOverwrittenLate(List<Operation> writes, long last) {
        var attempts = writes.stream().filter(each -> each.argument() == last).toList();
        if (attempts.stream().noneMatch(UnansweredAttempts::isUnanswered)) return false;
        Operation latest = attempts.getLast();
        long sinceNanos = latest.isOk() ? latest.completedNanos() : latest.invokedNanos();
        return writes.stream().anyMatch(each -> each.isOk() && each.invokedNanos() >= sinceNanos);
    }

    public static boolean isUnanswered(Operation operation) {
        return operation.outcome() instanceof OperationOutcome.Unknown;
    }
}
