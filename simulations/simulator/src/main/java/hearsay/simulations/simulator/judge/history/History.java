package hearsay.simulations.simulator.judge.history;

import hearsay.client.routing.ErrorKind;
import hearsay.simulations.simulator.judge.column.Selection;
import hearsay.simulations.simulator.judge.recovery.Series;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// The append-only history of all client operations in a run.
///
/// An operation is added when its outcome is known; operations without a reply are added last.
///
/// A retried operation has one position, and lasts from its first attempt to its last. The
/// invariants judge Redis, so [#of] and the listener split it into its [Attempts].
public final class History {

    /// The most operations that are kept as objects for [#of], which several checks call for each
    /// key. They take about 10 MB.
    private static final int MAX_CACHED = 100_000;

    private final Map<ErrorKind, Long> handledErrors = new EnumMap<>(ErrorKind.class);
    private final OperationColumns operations = new OperationColumns();
    private final Set<ClientCall> issuedCalls = EnumSet.noneOf(ClientCall.class);
    private Consumer<Operation> listener = _ -> {};
    private final RequestLog requests = new RequestLog(operations);
    private final List<Subscription> subscriptions = new ArrayList<>();

    /// The attempts by position. The list ends at the last retried operation.
    private final List<@Nullable Attempts> retries = new ArrayList<>();

    private final Series dropped = new Series();
    private final Set<Operation> unconfirmed = new HashSet<>(); // never iterated
    private boolean modelsOverload;

    private long hash = 0x9E3779B97F4A7C15L;

    private Map<String, List<Operation>> cacheByKey = new HashMap<>(); // never iterated

    /// The size of the history when the cache was filled.
    private int cachedSize;

    private final WorkerRecords workerRecords = new WorkerRecords();
    private final Evictions evictions = new Evictions();
    private final ValueLineage lineage = new ValueLineage();
    private final OperatorWrites operatorWrites = new OperatorWrites();
    private final Map<String, RedisReply> inspectedValues = new HashMap<>(); // never iterated
    private Optional<OtherWrites> otherWrites = Optional.empty();
    private Optional<RecordedCommands> commands = Optional.empty();

    public void add(Operation operation) {
        add(operation, null);
    }

    /// Returns the requests of the application. They are not part of the hash.
    public RequestLog requests() {
        return requests;
    }

    /// Returns the unsent operations of clients with independent arrivals, by their due time.
    public Series dropped() {
        return dropped;
    }

    /// @param attempts null if the operation was not retried
    public void add(Operation operation, @Nullable Attempts attempts) {
        operations.add(operation);
        issuedCalls.add(operation.call());
        mix(operation);
        if (attempts == null) {
            listener.accept(operation);
            return;
        }
        while (retries.size() < size() - 1) retries.add(null);
        retries.add(attempts);
        mix(attempts.count());
        attempts.split(operation, listener);
    }

    /// Returns how many attempts a workload's `retry` made for an operation; 1 without `retry`.
    public int attemptCount(int i) {
        var attempts = attemptsOf(i);
        return attempts == null ? 1 : attempts.count();
    }

    /// Returns when an attempt of an operation began. The first has the number 0.
    public long attemptNanos(int i, int attempt) {
        var attempts = attemptsOf(i);
        return attempts == null ? invokedNanos(i) : attempts.startNanos(attempt);
    }

    /// Returns whether an operation is a write that was retried after an unanswered attempt.
    public boolean isResentWrite(int i) {
        var attempts = attemptsOf(i);
        return attempts != null
                && call(i).writes()
                && attempts.hasUnansweredBefore(attempts.count() - 1);
    }

    /// Records that the WAIT of a write has failed, or returned too few replicas.
    public void setUnconfirmed(int position) {
        var attempts = attemptsOf(position);
        if (attempts == null) unconfirmed.add(get(position));
        else attempts.split(get(position), unconfirmed::add);
    }

    /// Returns whether the application took an operation of [#of] for done. A write with WAIT is
    /// done only if WAIT has confirmed it.
    public boolean isAcknowledged(Operation operation) {
        return operation.isOk() && (unconfirmed.isEmpty() || !unconfirmed.contains(operation));
    }

    /// Declares that a workload models overload, in which many unanswered writes are executed.
    public void setModelsOverload() {
        modelsOverload = true;
    }

    public boolean modelsOverload() {
        return modelsOverload;
    }

    private @Nullable Attempts attemptsOf(int i) {
        return i < retries.size() ? retries.get(i) : null;
    }

    /// Returns the entries recorded by workers that run user code.
    public WorkerRecords workerRecords() {
        return workerRecords;
    }

    /// Returns what the nodes have evicted. It is not part of the hash.
    public Evictions evictions() {
        return evictions;
    }

    /// Returns the versions of the strings on modelled nodes. They are not part of the hash.
    public ValueLineage lineage() {
        return lineage;
    }

    /// Returns the final value of a key that no client could read; null if the nodes do not show it
    /// either. It is not part of the hash.
    @Nullable RedisReply inspectedValue(String key) {
        return inspectedValues.get(key);
    }

    void setInspectedValue(String key, RedisReply value) {
        inspectedValues.put(key, value);
    }

    /// Returns what the scenario itself has done to the keys. It is not part of the hash.
    public OperatorWrites operatorWrites() {
        return operatorWrites;
    }

    /// Returns the fate of the writes that are no operations of a workload; empty on real servers,
    /// which do not show it. It is not part of the hash.
    public Optional<OtherWrites> otherWrites() {
        return otherWrites;
    }

    void setOtherWrites(OtherWrites writes) {
        otherWrites = Optional.of(writes);
    }

    /// Returns the command log, if the run has one. It is not part of the hash.
    public Optional<RecordedCommands> commands() {
        return commands;
    }

    public void setCommands(RecordedCommands recorded) {
        commands = Optional.of(recorded);
    }

    /// Sets the listener that receives each operation added from now on.
    public void setListener(Consumer<Operation> newListener) {
        listener = newListener;
    }

    public int size() {
        return operations.size();
    }

    public Operation get(int i) {
        return operations.get(i);
    }

    /// Returns the keys in order of first appearance.
    public List<String> keys() {
        return List.copyOf(operations.keys().distinctValues());
    }

    boolean containsKey(String name) {
        return operations.keys().contains(name);
    }

    /// Returns the positions of the operations on a key, in ascending order; empty if there are
    /// none.
    public int[] positionsOf(String name) {
        return operations.keys().positionsOf(name);
    }

    /// Returns the operations on a key, in the order in which their outcomes became known. A
    /// retried operation is split into its attempts. The list must not be modified.
    public List<Operation> of(String name) {
        List<Operation> whole = wholeOperationsOf(name);
        if (retries.isEmpty()) return whole;
        int[] positions = positionsOf(name);
        if (Arrays.stream(positions).allMatch(i -> attemptsOf(i) == null)) return whole;
        List<Operation> requests =
                positions.length > MAX_CACHED ? new OperationColumns() : new ArrayList<>();
        for (int i = 0; i < positions.length; i++) {
            var attempts = attemptsOf(positions[i]);
            if (attempts == null) requests.add(whole.get(i));
            else attempts.split(whole.get(i), requests::add);
        }
        return requests;
    }

    /// A short history caches all keys, and a long one only the latest.
    private List<Operation> wholeOperationsOf(String name) {
        boolean isCached = cachedSize == size() && cacheByKey.containsKey(name);
        // The list of a key takes as much memory as two operations.
        boolean isLong = size() + 2L * operations.keys().distinctValues().size() > MAX_CACHED;
        if (!isCached && (cachedSize != size() || isLong)) cacheByKey = new HashMap<>();
        cachedSize = size();
        return cacheByKey.computeIfAbsent(name, this::readOperationsOf);
    }

    private List<Operation> readOperationsOf(String name) {
        int[] positions = positionsOf(name);
        if (positions.length > MAX_CACHED) {
            var view = new Selection<>(operations::get);
            for (int position : positions) view.select(position);
            return view;
        }
        List<Operation> copy = new ArrayList<>(positions.length);
        for (int position : positions) copy.add(operations.get(position));
        return copy;
    }

    /// Returns the position of the last successful operation on a key.
    OptionalInt lastSuccessOf(String name) {
        return operations.keys().findLast(name, i -> reply(i) != null);
    }

    /// Returns whether any client issued this type of call.
    public boolean containsCall(ClientCall call) {
        return issuedCalls.contains(call);
    }

    public int client(int i) {
        return operations.client(i);
    }

    public ClientCall call(int i) {
        return operations.call(i);
    }

    public long invokedNanos(int i) {
        return operations.invokedNanos(i);
    }

    /// Returns an operation's reply, or null if it is not known to have succeeded.
    public @Nullable RedisReply reply(int i) {
        return operations.outcome(i) instanceof OperationOutcome.Ok(var answer) ? answer : null;
    }

    /// Returns a 64-bit hash of all operations and their order. Runs with the same hash are
    /// indistinguishable to their clients.
    public long hash() {
        return workerRecords.isEmpty() ? hash : Long.rotateLeft(hash, 21) ^ workerRecords.hash();
    }

    private void mix(Operation operation) {
        mix(operation.client());
        mix(operation.key().hashCode());
        mix(operation.call().ordinal());
        mix(operation.argument());
        mix(operation.invokedNanos());
        mix(operation.completedNanos());
        mix(operation.node().hashCode());
        switch (operation.outcome()) {
            case OperationOutcome.Ok(RedisReply.Done _) -> mix(1);
            case OperationOutcome.Ok(RedisReply.Nil _) -> mix(2);
            case OperationOutcome.Ok(RedisReply.Number(long value)) -> mix(value);
            case OperationOutcome.Ok(RedisReply.Numbers numbers) -> {
                mix(numbers.size());
                for (long value : numbers.values()) mix(value);
            }
            case OperationOutcome.Refused(_) -> mix(-1);
            case OperationOutcome.Unknown(_) -> mix(-2);
        }
    }

    /// One step of the finalizer of MurmurHash3.
    private void mix(long word) {
        long mixed = (hash ^ word) * 0xFF51AFD7ED558CCDL;
        hash = (mixed ^ (mixed >>> 33)) * 0xC4CEB9FE1A85EC53L + 0x52DCE729L;
    }

    /// Adds the errors that a client has handled by itself, which its operations do not show.
    public void addHandledErrors(Map<ErrorKind, Long> counts) {
        counts.forEach((kind, count) -> handledErrors.merge(kind, count, Long::sum));
    }

    public long handledErrorCount(ErrorKind kind) {
        return handledErrors.getOrDefault(kind, 0L);
    }

    public void addSubscription(Subscription subscription) {
        subscriptions.add(subscription);
    }

    public List<Subscription> subscriptions() {
        return List.copyOf(subscriptions);
    }
}
