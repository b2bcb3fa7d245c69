package hearsay.simulations.simulator.judge.invariant;

import hearsay.simulations.simulator.judge.history.ClientCall;
import hearsay.simulations.simulator.judge.history.Mix64;
import hearsay.simulations.simulator.judge.history.Operation;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntToLongFunction;

/// Searches for a linearization of the operations on one key: an order in which every reply is
/// correct and which respects real time, so that an operation that completed before another was
/// invoked comes first.
///
/// The search tries each operation that may come next, and backtracks when none fits. A
/// configuration that was a dead end is not visited again. An operation without a reply may take
/// effect at any time after its invocation, or never; see [SequentialModel] for when it is tried.
///
/// Source: Wing and Gong, "Testing and verifying concurrent objects" (1993), with the memoization
/// of Lowe, "Testing for linearizability" (2017), as in Porcupine.
final class LinearizationSearch {

    enum Outcome {
        FOUND,
        IMPOSSIBLE,
        GAVE_UP
    }

    private record Request(ClientCall call, long argument) {}

    /// Number of pending operations whose scan counts as a step, so that the budget bounds time.
    private static final int SCANS_PER_STEP = 64;

    /// Number of operations reported before the one that cannot be placed.
    private static final int TAIL_LENGTH = 6;

    /// The sentinel node of the event list.
    private static final int HEAD = 0;

    private final List<Operation> operations;
    private final SequentialModel model;
    private final DeadEndSet visited;

    // A circular doubly linked list of invocation and completion events, in time order. Entry 0 is
    // the head.
    private final int[] next;
    private final int[] previous;
    private final int[] operation;
    private final boolean[] isInvocation;
    private final int[] completionOf; // maps an invocation event to its completion event
    private final long[] time;

    /// Operations without a reply, in invocation order.
    private final int[] pending;

    /// The previous identical pending operation, or -1. Identical operations are tried only in
    /// invocation order.
    private final int[] previousIdentical;

    private final boolean[] used;

    /// All pending operations before this one are used.
    private int firstUnused;

    // The search stack. An entry is an invocation event, or a pending operation as `-1 - index`.
    private int[] stack = new int[64];
    private long[] stateBefore = new long[64];
    private int depth;
    private int remaining;

    private long state;
    private long hashHigh;
    private long hashLow;
    private long stepCount;

    // The furthest point that the search has reached.
    private int minRemaining = Integer.MAX_VALUE;
    private int stuckOperation = -1;
    private int[] tail = {};
    private int[] concurrent = {};

    /// @param operations must not include refused operations or reads without a reply
    LinearizationSearch(List<Operation> operations, SequentialModel model, DeadEndSet visited) {
        this.operations = operations;
        this.model = model;
        this.visited = visited;
        var completed = sortedIndices(true);
        remaining = completed.length;
        int eventCount = 1 + 2 * completed.length;
        next = new int[eventCount];
        previous = new int[eventCount];
        operation = new int[eventCount];
        isInvocation = new boolean[eventCount];
        completionOf = new int[eventCount];
        time = new long[eventCount];
        buildEventList(completed);
        pending = withoutUnneeded(sortedIndices(false));
        used = new boolean[pending.length];
        previousIdentical = new int[pending.length];
        linkIdentical();
    }

    long stepCount() {
        return stepCount;
    }

    /// Returns the operation that could not be placed. Valid after [Outcome#IMPOSSIBLE].
    int stuckOperation() {
        return stuckOperation;
    }

    /// Returns the last operations placed before the stuck one, in order. Valid after
    /// [Outcome#IMPOSSIBLE].
    int[] tail() {
        return tail;
    }

    /// Returns the operations concurrent with the stuck one. Valid after [Outcome#IMPOSSIBLE].
    int[] concurrent() {
        return concurrent;
    }

    /// @param budget number of steps after which the search gives up
    Outcome run(long budget) {
        visited.clear();
        state = model.initialState();
        int event = next[HEAD];
        int nextPending = 0; // the next pending operation to try, when no other fits
        while (remaining > 0) {
            if (++stepCount > budget) return Outcome.GAVE_UP;
            if (isInvocation[event]) {
                if (tryPush(operation[event], event)) {
                    removeFromList(event);
                    event = next[HEAD];
                } else event = next[event];
                continue;
            }
            int candidate = findEnablingPending(Math.max(nextPending, firstUnused), event);
            if (candidate >= 0) {
                nextPending = candidate + 1;
                if (tryPush(pending[candidate], -1 - candidate)) {
                    used[candidate] = true;
                    while (firstUnused < used.length && used[firstUnused]) firstUnused++;
                    nextPending = 0;
                    event = next[HEAD];
                }
                continue;
            }
            recordFurthest(event);
            if (depth == 0) return Outcome.IMPOSSIBLE;
            int last = leave();
            if (last < 0) {
                nextPending = -last; // resume at the next pending operation
                used[-1 - last] = false;
                firstUnused = Math.min(firstUnused, -1 - last);
                event = firstCompletion();
            } else {
                nextPending = 0;
                restoreToList(last);
                event = next[last];
            }
        }
        return Outcome.FOUND;
    }

    /// Places an operation if it fits and does not lead to a known dead end.
    private boolean tryPush(int index, int stackEntry) {
        long nextState = model.apply(state, index);
        if (nextState == SequentialModel.INVALID) return false;
        long newHigh = hashHigh ^ Mix64.of(index);
        long newLow = hashLow ^ Mix64.secondaryHash(index);
        if (visited.contains(
                newHigh ^ Mix64.secondaryHash(nextState), newLow ^ Mix64.of(nextState)))
            return false;
        if (depth == stack.length) {
            stack = Arrays.copyOf(stack, depth * 2);
            stateBefore = Arrays.copyOf(stateBefore, depth * 2);
        }
        stack[depth] = stackEntry;
        stateBefore[depth++] = state;
        if (nextState != state) model.onStateChanged(index);
        state = nextState;
        hashHigh = newHigh;
        hashLow = newLow;
        return true;
    }

    /// Backtracks from the last [#tryPush], records the dead end, and returns the popped stack
    /// entry.
    private int leave() {
        visited.add(hashHigh ^ Mix64.secondaryHash(state), hashLow ^ Mix64.of(state));
        int stackEntry = stack[--depth];
        int index = indexOf(stackEntry);
        if (stateBefore[depth] != state) model.onStateChanged(index);
        state = stateBefore[depth];
        hashHigh ^= Mix64.of(index);
        hashLow ^= Mix64.secondaryHash(index);
        return stackEntry;
    }

    private int indexOf(int stackEntry) {
        return stackEntry < 0 ? pending[-1 - stackEntry] : operation[stackEntry];
    }

    private void removeFromList(int event) {
        unlink(event);
        unlink(completionOf[event]);
        remaining--;
    }

    private void unlink(int event) {
        next[previous[event]] = next[event];
        previous[next[event]] = previous[event];
    }

    private void restoreToList(int event) {
        link(completionOf[event]);
        link(event);
        remaining++;
    }

    private void link(int event) {
        next[previous[event]] = event;
        previous[next[event]] = event;
    }

    private int firstCompletion() {
        int event = next[HEAD];
        while (isInvocation[event]) event = next[event];
        return event;
    }

    /// Returns the first pending operation from `from` on that would help a candidate operation to
    /// fit, or -1.
    private int findEnablingPending(int from, int firstCompletion) {
        for (int p = from; p < pending.length; p++) {
            if ((p - from + 1) % SCANS_PER_STEP == 0) stepCount++;
            if (operations.get(pending[p]).invokedNanos() >= time[firstCompletion]) return -1;
            if (used[p] || (previousIdentical[p] >= 0 && !used[previousIdentical[p]])) continue;
            for (int m = next[HEAD]; m != firstCompletion; m = next[m]) {
                if (model.canEnable(state, pending[p], operation[m])) return p;
            }
        }
        return -1;
    }

    private void recordFurthest(int firstCompletion) {
        if (remaining >= minRemaining) return;
        minRemaining = remaining;
        stuckOperation = operation[firstCompletion];
        tail = new int[Math.min(depth, TAIL_LENGTH)];
        for (int i = 0; i < tail.length; i++) tail[i] = indexOf(stack[depth - tail.length + i]);
        int count = 0;
        for (int m = next[HEAD]; m != firstCompletion; m = next[m]) count++;
        concurrent = new int[count];
        for (int m = next[HEAD], i = 0; m != firstCompletion; m = next[m])
            concurrent[i++] = operation[m];
    }

    // ---- Setup. ----

    private int[] sortedIndices(boolean completed) {
        var matches = new int[operations.size()];
        int count = 0;
        for (int i = 0; i < matches.length; i++) {
            if (operations.get(i).isOk() == completed) matches[count++] = i;
        }
        matches = Arrays.copyOf(matches, count);
        sort(matches, i -> operations.get(i).invokedNanos());
        return matches;
    }

    /// Insertion sort: the input is nearly sorted, because few operations on one key overlap.
    private static void sort(int[] indices, IntToLongFunction time) {
        for (int i = 1; i < indices.length; i++) {
            int index = indices[i];
            long key = time.applyAsLong(index);
            int at = i;
            for (; at > 0 && time.applyAsLong(indices[at - 1]) > key; at--)
                indices[at] = indices[at - 1];
            indices[at] = index;
        }
    }

    /// Builds the event list. At equal times a completion precedes an invocation, because messages
    /// take time.
    private void buildEventList(int[] byInvocation) {
        var byCompletion = byInvocation.clone();
        sort(byCompletion, this::completionNanos);
        var invocationEvent = new int[operations.size()];
        int event = 1;
        int q = 0;
        for (int index : byCompletion) {
            long at = completionNanos(index);
            while (q < byInvocation.length && operations.get(byInvocation[q]).invokedNanos() < at) {
                int invoked = byInvocation[q++];
                isInvocation[event] = true;
                operation[event] = invoked;
                time[event] = operations.get(invoked).invokedNanos();
                invocationEvent[invoked] = event++;
            }
            operation[event] = index;
            time[event] = at;
            completionOf[invocationEvent[index]] = event++;
        }
        for (int m = 0; m < event; m++) {
            next[m] = (m + 1) % event;
            previous[(m + 1) % event] = m;
        }
    }

    /// Returns the completion time, at least one nanosecond after the invocation.
    private long completionNanos(int index) {
        var operation = operations.get(index);
        return Math.max(operation.completedNanos(), operation.invokedNanos() + 1);
    }

    private int[] withoutUnneeded(int[] unanswered) {
        Map<Request, Integer> counts = new HashMap<>(); // never iterated
        int kept = 0;
        for (int index : unanswered)
            if (counts.merge(requestOf(index), 1, Integer::sum) <= model.maxUses(index))
                unanswered[kept++] = index;
        return Arrays.copyOf(unanswered, kept);
    }

    private void linkIdentical() {
        Map<Request, Integer> latest = new HashMap<>(); // never iterated
        for (int p = 0; p < pending.length; p++) {
            Integer earlier = latest.put(requestOf(pending[p]), p);
            previousIdentical[p] = earlier == null ? -1 : earlier;
        }
    }

    private Request requestOf(int index) {
        return new Request(operations.get(index).call(), operations.get(index).argument());
    }
}
