package hearsay.simulations.simulator.judge.invariant;

import hearsay.simulations.observer.eventlog.ScenarioClock;
import hearsay.simulations.simulator.judge.column.Selection;
import hearsay.simulations.simulator.judge.history.ClientCall;
import hearsay.simulations.simulator.judge.history.History;
import hearsay.simulations.simulator.judge.history.Operation;
import hearsay.simulations.simulator.judge.history.OperationOutcome;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// Checks single-key linearizability: every operation on a key appears, to all clients, to take
/// effect at one instant between its invocation and its reply.
///
/// Redis guarantees this while one master serves the key. It does not across a failover:
/// acknowledged writes may be lost, and a stale master may return old values.
///
/// Registers and counters (SET, GET, GETSET, INCR), append-only lists (RPUSH, LRANGE) and sets
/// (SADD, SREM, SMEMBERS) are checked. Keys with other operations are skipped, and so is WAIT. The
/// history must not contain reads from replicas.
public final class LinearizabilityChecker {

    /// The default step budget: enough for half a million operations with little overlap, and a few
    /// seconds at most.
    public static final long DEFAULT_BUDGET = 30_000_000;

    /// @param operation the operation that cannot be linearized under any order of its predecessors
    /// @param context the surrounding operations, in the order of their invocations
    public record Violation(String key, Operation operation, List<Operation> context) {
        /// Draws the surrounding operations, one per line.
        public String timeline(ScenarioClock clock) {
            return TimelineRenderer.of(context, operation, clock);
        }
    }

    /// @param keyCount number of keys checked, including those with violations
    /// @param stepCount number of attempts to place an operation
    /// @param violations at most one per key, in order of the keys' first appearance
    /// @param unknown why the search gave up on a key; null if it never did
    public record Result(
            int keyCount,
            long operations,
            long stepCount,
            List<Violation> violations,
            @Nullable String unknown) {
        public Result {
            violations = List.copyOf(violations);
        }

        public boolean holds() {
            return violations.isEmpty() && unknown == null;
        }
    }

    /// Ties the memory of a search to its budget: 4 MB for 3 million steps.
    private static final int STEPS_PER_DEAD_END = 24;

    private final long budget;
    private final DeadEndSet visited;
    private final List<Violation> violations = new ArrayList<>();
    private int keyCount;
    private long operations;
    private long stepCount;
    private @Nullable String unknown;

    private LinearizabilityChecker(long budget) {
        this.budget = budget;
        visited = new DeadEndSet(budget / STEPS_PER_DEAD_END);
    }

    public static Result of(History history) {
        return of(history, DEFAULT_BUDGET);
    }

    /// @param budget total steps for all keys, after which the remaining keys are unknown
    public static Result of(History history, long budget) {
        var check = new LinearizabilityChecker(budget);
        for (var key : history.keys()) check.checkKey(key, history.of(key));
        return new Result(
                check.keyCount, check.operations, check.stepCount, check.violations, check.unknown);
    }

    private void checkKey(String key, List<Operation> keyOperations) {
        var relevant = Selection.of(keyOperations, LinearizabilityChecker::isRelevant);
        var model = SequentialModel.of(relevant);
        if (model == null || relevant.isEmpty()) return;
        keyCount++;
        operations += relevant.size();
        if (relevant.size() <= budget - stepCount
                && (isValidOrder(relevant, model, false) || isValidGrowingSet(relevant))) {
            stepCount += relevant.size();
            return;
        }
        model.reset();
        var search = new LinearizationSearch(relevant, model, visited);
        var outcome = search.run(budget - stepCount);
        stepCount += search.stepCount();
        switch (outcome) {
            case FOUND -> {}
            case IMPOSSIBLE -> violations.add(toViolation(key, relevant, search));
            case GAVE_UP -> {
                if (unknown == null) unknown = describeBudgetExhaustion(key, relevant);
            }
        }
    }

    private static boolean isValidGrowingSet(List<Operation> operations) {
        if (!GrowingSetOrder.supports(operations)) return false;
        var order = GrowingSetOrder.of(operations);
        var model = SequentialModel.of(order);
        return model != null && isValidOrder(order, model, true);
    }

    /// Fast path: returns whether the given order is a valid linearization. Completion order
    /// usually is, since few operations on one key overlap.
    ///
    /// @param appliesUnanswered whether the operations without a reply are assumed to have happened
    private static boolean isValidOrder(
            List<Operation> operations, SequentialModel model, boolean appliesUnanswered) {
        long state = model.initialState();
        long lastInvokedNanos = Long.MIN_VALUE;
        for (int i = 0; i < operations.size(); i++) {
            var operation = operations.get(i);
            if (!operation.isOk() && !appliesUnanswered) continue;
            // It completed before an operation that precedes it in this order was invoked.
            if (operation.completedNanos() <= lastInvokedNanos) return false;
            lastInvokedNanos = Math.max(lastInvokedNanos, operation.invokedNanos());
            long after = model.apply(state, i);
            if (after == SequentialModel.INVALID) return false;
            if (after != state) model.onStateChanged(i);
            state = after;
        }
        return true;
    }

    /// Returns whether an operation matters: a refused one had no effect, and a read without a
    /// reply carries no information.
    private static boolean isRelevant(Operation operation) {
        if (operation.isOk()) return operation.call() != ClientCall.WAIT;
        return operation.outcome() instanceof OperationOutcome.Unknown && operation.call().writes();
    }

    private String describeBudgetExhaustion(String key, List<Operation> candidates) {
        long unanswered = candidates.stream().filter(o -> !o.isOk()).count();
        return String.format(
                Locale.ROOT,
                "undecided after %,d search steps: key %s has %,d operations, %,d of them without a reply",
                budget,
                key,
                candidates.size(),
                unanswered);
    }

    private static Violation toViolation(
            String key, List<Operation> candidates, LinearizationSearch search) {
        var stuck = candidates.get(search.stuckOperation());
        var context = new LinkedHashSet<Operation>();
        for (int i : search.tail()) context.add(candidates.get(i));
        for (int i : search.concurrent()) context.add(candidates.get(i));
        context.add(stuck);
        var sorted =
                context.stream().sorted(Comparator.comparingLong(Operation::invokedNanos)).toList();
        return new Violation(key, stuck, sorted);
    }
}
