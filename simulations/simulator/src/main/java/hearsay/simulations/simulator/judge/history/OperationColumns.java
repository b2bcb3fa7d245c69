package hearsay.simulations.simulator.judge.history;

import hearsay.simulations.simulator.judge.column.DictionaryColumn;
import hearsay.simulations.simulator.judge.column.LongColumn;
import hearsay.simulations.simulator.judge.history.OperationOutcome.Ok;
import hearsay.simulations.simulator.world.scheduler.HeapGuard;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.RandomAccess;
import org.jspecify.annotations.Nullable;

/// An append-only list of operations, with one packed column per field. An operation takes about 13
/// bytes here, and 90 as an object.
public final class OperationColumns extends AbstractList<Operation> implements RandomAccess {

    /// The size up to which operations are kept as objects once they have been read, because the
    /// checks and the metrics each read them several times. They take about 5 MB.
    public static final int MAX_CACHED = 50_000;

    private static final ClientCall[] CALLS = ClientCall.values();

    /// The forms of an outcome, which determine the meaning of its entry in `replies`.
    private static final int DONE = 0;

    private static final int NIL = 1;
    private static final int NUMBER = 2;
    private static final int ARRAY = 3;
    private static final int FAILURE = 4;

    /// The duration of an operation that never completed. It is close to the others.
    private static final long ENDLESS = -1;

    private final LongColumn clients = new LongColumn();
    private final DictionaryColumn<String> keys = new DictionaryColumn<>();
    private final LongColumn calls = new LongColumn();
    private final LongColumn arguments = new LongColumn();
    private final LongColumn invokedNanos = new LongColumn();
    private final LongColumn durationNanos = new LongColumn();
    private final DictionaryColumn<String> nodes = new DictionaryColumn<>();
    private final LongColumn forms = new LongColumn();

    /// The number in a reply, or an index in `arrays` or `failures`.
    private final LongColumn replies = new LongColumn();

    private final List<OperationOutcome> arrays = new ArrayList<>();
    private final DictionaryColumn<OperationOutcome> failures = new DictionaryColumn<>();
    private int failureCount;

    private @Nullable Operation[] cache = {};

    @Override
    public boolean add(Operation operation) {
        clients.add(operation.client());
        keys.add(operation.key());
        calls.add(operation.call().ordinal());
        arguments.add(operation.argument());
        invokedNanos.add(operation.invokedNanos());
        durationNanos.add(
                operation.completedNanos() == Operation.NEVER
                        ? ENDLESS
                        : operation.completedNanos() - operation.invokedNanos());
        nodes.add(operation.node());
        addOutcome(operation.outcome());
        return true;
    }

    private void addOutcome(OperationOutcome outcome) {
        if (!(outcome instanceof Ok ok)) {
            addReply(FAILURE, failureCount++);
            failures.add(outcome);
            return;
        }
        switch (ok.reply()) {
            case RedisReply.Number(long value) -> addReply(NUMBER, value);
            case RedisReply.Done _ -> addReply(DONE, 0);
            case RedisReply.Nil _ -> addReply(NIL, 0);
            case RedisReply.Numbers _ -> {
                addReply(ARRAY, arrays.size());
                arrays.add(outcome);
            }
        }
    }

    private void addReply(int form, long reply) {
        forms.add(form);
        replies.add(reply);
    }

    @Override
    public int size() {
        return clients.size();
    }

    @Override
    public Operation get(int i) {
        Operation cached = i < cache.length ? cache[i] : null;
        if (cached != null) return cached;
        Operation operation = read(i);
        if (size() <= MAX_CACHED) {
            if (i >= cache.length) cache = Arrays.copyOf(cache, Math.max(size(), 2 * cache.length));
            cache[i] = operation;
        }
        return operation;
    }

    private Operation read(int i) {
        // The checks at the end of a run fill the heap too, and all of them read operations.
        if (i % HeapGuard.POLL_INTERVAL == 0) HeapGuard.requireNoThrashing();
        long invoked = invokedNanos(i);
        return new Operation(
                client(i),
                key(i),
                call(i),
                argument(i),
                invoked,
                completedNanos(i, invoked),
                outcome(i),
                nodes.get(i));
    }

    DictionaryColumn<String> keys() {
        return keys;
    }

    public String key(int i) {
        return keys.get(i);
    }

    public int client(int i) {
        return clients.getInt(i);
    }

    public ClientCall call(int i) {
        return CALLS[calls.getInt(i)];
    }

    public long argument(int i) {
        return arguments.get(i);
    }

    long invokedNanos(int i) {
        return invokedNanos.get(i);
    }

    public long completedNanos(int i) {
        return completedNanos(i, invokedNanos(i));
    }

    private long completedNanos(int i, long invoked) {
        long duration = durationNanos.get(i);
        return duration == ENDLESS ? Operation.NEVER : invoked + duration;
    }

    OperationOutcome outcome(int i) {
        return switch (forms.getInt(i)) {
            case DONE -> Ok.DONE;
            case NIL -> Ok.NIL;
            case NUMBER -> Ok.number(replies.get(i));
            case ARRAY -> arrays.get(replies.getInt(i));
            default -> failures.get(replies.getInt(i));
        };
    }
}
