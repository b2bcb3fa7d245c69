package hearsay.simulations.check;

import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;

/// Column-oriented storage for operations in insertion order, with one array per field.
///
/// As separate objects they would be scattered among a run's garbage: the collector would copy each
/// one, and each access would be a cache miss.
final class OperationColumns {

    private static final int INITIAL_CAPACITY = 1024;

    private int[] clients = new int[INITIAL_CAPACITY];
    private String[] keys = new String[INITIAL_CAPACITY];
    private ClientCall[] calls = new ClientCall[INITIAL_CAPACITY];
    private long[] arguments = new long[INITIAL_CAPACITY];
    private long[] invokedNanos = new long[INITIAL_CAPACITY];
    private long[] completedNanos = new long[INITIAL_CAPACITY];
    private OperationOutcome[] outcomes = new OperationOutcome[INITIAL_CAPACITY];
    private String[] nodes = new String[INITIAL_CAPACITY];
    private int size;

    /// One instance of each failure, because an outage repeats a few messages many times.
    private final Map<OperationOutcome, OperationOutcome> failures =
            new HashMap<>(); // never iterated

    void add(Operation operation) {
        if (size == clients.length) grow();
        clients[size] = operation.client();
        keys[size] = operation.key();
        calls[size] = operation.call();
        arguments[size] = operation.argument();
        invokedNanos[size] = operation.invokedNanos();
        completedNanos[size] = operation.completedNanos();
        outcomes[size] =
                operation.isOk()
                        ? operation.outcome()
                        : failures.computeIfAbsent(operation.outcome(), first -> first);
        nodes[size] = operation.node();
        size++;
    }

    int size() {
        return size;
    }

    Operation get(int i) {
        if (i >= size) throw new IndexOutOfBoundsException(i + " of " + size);
        return new Operation(
                clients[i],
                keys[i],
                calls[i],
                arguments[i],
                invokedNanos[i],
                completedNanos[i],
                outcomes[i],
                nodes[i]);
    }

    String key(int i) {
        return keys[i];
    }

    int client(int i) {
        return clients[i];
    }

    ClientCall call(int i) {
        return calls[i];
    }

    long invokedNanos(int i) {
        return invokedNanos[i];
    }

    long completedNanos(int i) {
        return completedNanos[i];
    }

    OperationOutcome outcome(int i) {
        return outcomes[i];
    }

    private void grow() {
        int capacity = size < 1 << 16 ? 4 * size : 2 * size;
        clients = Arrays.copyOf(clients, capacity);
        keys = Arrays.copyOf(keys, capacity);
        calls = Arrays.copyOf(calls, capacity);
        arguments = Arrays.copyOf(arguments, capacity);
        invokedNanos = Arrays.copyOf(invokedNanos, capacity);
        completedNanos = Arrays.copyOf(completedNanos, capacity);
        outcomes = Arrays.copyOf(outcomes, capacity);
        nodes = Arrays.copyOf(nodes, capacity);
    }
}
