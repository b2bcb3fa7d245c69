package hearsay.simulations.simulator.judge.history;

import hearsay.simulations.simulator.judge.column.DictionaryColumn;
import hearsay.simulations.simulator.judge.column.LongColumn;
import java.util.Arrays;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The requests of a run. It stores only what the [History]'s operations lack, in columns, because
/// a run may have millions.
public final class RequestLog {

    private final OperationColumns operations;

    // Each time is stored as its distance from another, which is nearly always the same.
    private final LongColumn positions = new LongColumn();
    private final LongColumn lagNanos = new LongColumn();
    private final LongColumn timeLimitNanos = new LongColumn();
    private final LongColumn waitNanos = new LongColumn();
    private final DictionaryColumn<Optional<OperationOutcome>> waitFailures =
            new DictionaryColumn<>();

    private final OperationColumns unsent = new OperationColumns();
    private final LongColumn unsentDueNanos = new LongColumn();
    private final LongColumn unsentTimeLimitNanos = new LongColumn();
    private final LongColumn unsentCounts = new LongColumn();

    /// The sent requests of a short run that have been read, because each metric reads them.
    private @Nullable Request[] cache = {};

    RequestLog(OperationColumns operations) {
        this.operations = operations;
    }

    /// @param position that of the request's operation in the history
    public void addSent(
            int position,
            long due,
            long deadline,
            long end,
            @Nullable OperationOutcome waitFailure) {
        positions.add(position);
        lagNanos.add(operations.invokedNanos(position) - due);
        timeLimitNanos.add(deadline - due);
        waitNanos.add(
                end
                        - lastNanos(
                                operations.invokedNanos(position),
                                operations.completedNanos(position)));
        waitFailures.add(Optional.ofNullable(waitFailure));
    }

    private static long lastNanos(long invokedNanos, long completedNanos) {
        return completedNanos == Operation.NEVER ? invokedNanos : completedNanos;
    }

    /// @param request one that has the outcome of its operation
    public void addUnsent(Request request) {
        unsent.add(request.operation());
        unsentDueNanos.add(request.dueNanos());
        unsentTimeLimitNanos.add(request.deadlineNanos() - request.dueNanos());
        unsentCounts.add(request.count());
    }

    public int size() {
        return positions.size() + unsent.size();
    }

    /// Returns a request. The sent ones come first, in the order in which they ended.
    public Request get(int i) {
        if (i >= positions.size()) return getUnsent(i - positions.size());
        if (positions.size() > OperationColumns.MAX_CACHED) return readSent(i);
        if (i >= cache.length)
            cache = Arrays.copyOf(cache, Math.max(positions.size(), 2 * cache.length));
        Request cached = cache[i];
        if (cached != null) return cached;
        Request request = readSent(i);
        cache[i] = request;
        return request;
    }

    private Request readSent(int i) {
        Operation operation = operations.get(positions.getInt(i));
        long due = operation.invokedNanos() - lagNanos.get(i);
        return new Request(
                operation,
                due,
                due + timeLimitNanos.get(i),
                lastNanos(operation.invokedNanos(), operation.completedNanos()) + waitNanos.get(i),
                waitFailures.get(i).orElse(operation.outcome()),
                1);
    }

    private Request getUnsent(int i) {
        Operation operation = unsent.get(i);
        long due = unsentDueNanos.get(i);
        return new Request(
                operation,
                due,
                due + unsentTimeLimitNanos.get(i),
                Operation.NEVER,
                operation.outcome(),
                unsentCounts.get(i));
    }

    /// Returns when a request's operation completed, without creating the request.
    public long completedNanos(int i) {
        return i < positions.size()
                ? operations.completedNanos(positions.getInt(i))
                : Operation.NEVER;
    }
}
