package hearsay.simulations.simulator.judge.history;

import hearsay.simulations.simulator.judge.column.Selection;
import hearsay.simulations.simulator.judge.history.RedisReply.Number;
import hearsay.simulations.simulator.judge.history.RedisReply.Numbers;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Determines which acknowledged writes were discarded.
///
/// The final read of a list, set or stream shows that for each element. For strings, the
/// [ValueLineage] of a modelled world shows it. Without one, the replies prove only these losses:
///
/// ```
///   SET, GETSET   the final value was definitely written earlier
///   INCR          later replies do not include it
///   TRANSFER      none
/// ```
///
/// A write is not lost if its key still held it when it was evicted or when the scenario deleted
/// it; see [Evictions] and [OperatorWrites].
public final class WriteAccounting {

    private final History history;
    private final List<Operation> lostWrites = new ArrayList<>();
    private final List<Operation> kept = new OperationColumns();
    private final Map<Operation, Operation> duplicates = new HashMap<>(); // never iterated
    private final List<String> verifiedKeys = new ArrayList<>();
    private final List<Operation> evictedOrLost = new OperationColumns();
    private final Set<Operation> evictedIncrements = new HashSet<>(); // never iterated
    private final List<Operation> coveredWrites = new OperationColumns();
    private final List<String> untracedKeys = new ArrayList<>();
    private final List<Operation> unreadWrites = new OperationColumns();
    private final Map<String, List<Operation>> waitsByKey = new HashMap<>(); // never iterated
    private long acknowledgedCount;
    private long verifiedCount;

    private int unreadKeyCount;

    private WriteAccounting(History history) {
        this.history = history;
    }

    public static WriteAccounting of(History history) {
        var accounting = new WriteAccounting(history);
        for (var key : history.keys()) accounting.accountKey(history.of(key));
        return accounting;
    }

    /// Returns the lost writes, ordered by key and then by reply.
    public List<Operation> lostWrites() {
        return lostWrites;
    }

    /// Returns the writes for which an eviction cannot be told from a loss. They are not among the
    /// [#lostWrites].
    public List<Operation> evictedOrLostWrites() {
        return evictedOrLost;
    }

    /// Returns the list and set writes whose elements survived, ordered by key and then by reply.
    public List<Operation> survivingWrites() {
        return kept;
    }

    /// Returns a surviving increment that got the same sum as this lost one, and so could be the
    /// lost one instead. Null if there is none.
    public @Nullable Operation duplicateOf(Operation write) {
        return duplicates.get(write);
    }

    /// Returns the number of acknowledged writes to the keys whose final value is known.
    public long acknowledgedCount() {
        return acknowledgedCount;
    }

    /// Returns the writes whose fate a later write or a deletion has covered up; see
    /// `HiddenLosses`.
    public List<Operation> coveredWrites() {
        return coveredWrites;
    }

    /// Returns the registers and counters that were judged by their replies alone.
    public List<String> untracedKeys() {
        return untracedKeys;
    }

    /// Returns the acknowledged writes to the keys whose final value is not known.
    public List<Operation> unreadWrites() {
        return unreadWrites;
    }

    /// Returns the writes that were checked, lost or not.
    public Stream<Operation> verifiedWrites() {
        return verifiedKeys.stream().flatMap(key -> accountableIn(history.of(key)).stream());
    }

    public long verifiedCount() {
        return verifiedCount;
    }

    /// Returns the number of keys with acknowledged writes that were not read at the end.
    public int unreadKeyCount() {
        return unreadKeyCount;
    }

    private void accountKey(List<Operation> operations) {
        var writes = accountableIn(operations);
        if (writes.isEmpty()) return;
        var finalValue = finalRead(operations);
        if (finalValue == null) {
            unreadKeyCount++;
            finalValue = history.inspectedValue(writes.getFirst().key());
        }
        if (finalValue == null) {
            unreadWrites.addAll(writes);
            return;
        }
        acknowledgedCount += writes.size();
        switch (writes.getFirst().call()) {
            case RPUSH, SADD, XADD -> accountElements(operations, writes, finalValue);
            default -> accountString(operations, writes, finalValue);
        }
    }

    private void accountString(
            List<Operation> operations, List<Operation> writes, RedisReply finalValue) {
        Operation first = writes.getFirst();
        var discarded = history.lineage().findDiscarded(writes);
        if (discarded.isPresent()) {
            addVerified(writes);
            for (var write : discarded.get()) addMissing(write, mayBeEvicted(write));
        } else if (first.call() == ClientCall.TRANSFER
                || history.operatorWrites().mayPrecede(operations.getLast())) {
            coveredWrites.addAll(writes);
        } else {
            addVerified(writes);
            untracedKeys.add(first.key());
            if (first.call() == ClientCall.INCR) accountCounter(operations, writes, finalValue);
            else accountRegister(operations, writes, finalValue);
        }
    }

    private void addVerified(List<Operation> writes) {
        verifiedKeys.add(writes.getFirst().key());
        verifiedCount += writes.size();
    }

    private List<Operation> accountableIn(List<Operation> operations) {
        return Selection.of(
                operations, each -> history.isAcknowledged(each) && isAccountable(each.call()));
    }

    public static boolean isAccountable(ClientCall call) {
        return switch (call) {
            case SET, GETSET, INCR, RPUSH, SADD, XADD, TRANSFER -> true;
            case GET, LRANGE, SREM, SMEMBERS, MSET, MGET -> false;
            case XREADGROUP, XAUTOCLAIM, XACK, XRANGE, PUBLISH, MESSAGE, WAIT -> false;
        };
    }

    public static @Nullable RedisReply finalRead(List<Operation> operations) {
        for (var operation : operations.reversed()) {
            if (operation.client() != Operation.READ_BACK || operation.call() == ClientCall.WAIT)
                continue;
            if (operation.outcome() instanceof OperationOutcome.Ok(var answer)) return answer;
        }
        return null;
    }

    private void accountElements(
            List<Operation> operations, List<Operation> writes, RedisReply finalValue) {
        var present = finalValue instanceof Numbers numbers ? numbers.values() : new long[0];
        Arrays.sort(present);
        addVerified(writes);
        var removed = argumentsOf(operations, ClientCall.SREM);
        removed.addAll(history.operatorWrites().removedFrom(writes.getFirst().key()));
        for (var evicted : history.evictions().valuesOf(writes.getFirst().key()))
            removed.addAll(evicted.numbers());
        // An eviction takes the whole key, so it cannot have spared an older element.
        long oldestKeptNanos = Operation.NEVER;
        for (var write : writes) {
            boolean isPresent = Arrays.binarySearch(present, write.argument()) >= 0;
            if (isPresent) {
                if (write.call() != ClientCall.XADD) kept.add(write);
                oldestKeptNanos = Math.min(oldestKeptNanos, write.completedNanos());
            } else if (!removed.contains(write.argument())) {
                addMissing(write, write.invokedNanos() < oldestKeptNanos && mayBeEvicted(write));
            }
        }
    }

    private boolean mayBeEvicted(Operation write) {
        return history.evictions().hasUntracedSince(write.key(), write.invokedNanos());
    }

    private void addMissing(Operation write, boolean mayBeEvicted) {
        if (history.operatorWrites().mayHaveRemoved(write)) coveredWrites.add(write);
        else (mayBeEvicted ? evictedOrLost : lostWrites).add(write);
    }

    private static Set<Long> argumentsOf(List<Operation> operations, ClientCall call) {
        var values = new LinkedHashSet<Long>();
        for (var operation : operations)
            if (operation.call() == call) values.add(operation.argument());
        return values;
    }

    /// Marks as lost the writes that began after the surviving value's write was acknowledged.
    private void accountRegister(
            List<Operation> operations, List<Operation> writes, RedisReply finalValue) {
        long survivorCompletedNanos =
                finalValue instanceof Number(long value)
                        ? acknowledgementOf(value, operations)
                        : evictedUntilNanos(operations);
        // An eviction cannot bring back an older value.
        boolean isAbsent = !(finalValue instanceof Number);
        for (var write : writes) {
            if (write.invokedNanos() >= survivorCompletedNanos)
                addMissing(write, isAbsent && mayBeEvicted(write));
            else if (!finalValue.equals(new Number(write.argument()))) coveredWrites.add(write);
        }
    }

    /// Returns when the write of a register's value was acknowledged; `Long.MIN_VALUE` if no client
    /// wrote it. An unanswered attempt may be executed at any time, whatever became of its retry.
    public static long acknowledgementOf(long value, List<Operation> operations) {
        long nanos = Long.MIN_VALUE;
        for (var operation : operations)
            if ((operation.call() == ClientCall.SET || operation.call() == ClientCall.GETSET)
                    && operation.argument() == value)
                nanos =
                        Math.max(
                                nanos,
                                operation.isOk() ? operation.completedNanos() : Operation.NEVER);
        return nanos;
    }

    /// Returns the time before which a register's writes were evicted, or overwritten by one that
    /// was.
    private long evictedUntilNanos(List<Operation> operations) {
        long until = Long.MIN_VALUE;
        for (var evicted : history.evictions().valuesOf(operations.getFirst().key()))
            for (long value : evicted.numbers())
                until =
                        Math.max(
                                until,
                                Math.min(
                                        evicted.nanos() + 1, acknowledgementOf(value, operations)));
        return until;
    }

    /// A counter starts from zero after each eviction, so each evicted value accounts for
    /// increments as the final value does.
    private void accountCounter(
            List<Operation> operations, List<Operation> writes, RedisReply finalValue) {
        var evictedValues = history.evictions().valuesOf(writes.getFirst().key());
        var remaining = new ArrayList<>(writes);
        for (var evicted : evictedValues) {
            var earlier =
                    remaining.stream()
                            .filter(write -> write.invokedNanos() <= evicted.nanos())
                            .toList();

            long value = evicted.numbers().isEmpty() ? 0 : evicted.numbers().getFirst();
            var included = without(earlier, findMissingIncrements(earlier, value));
            accountJump(operations, included, value);
            evictedIncrements.addAll(included);
            remaining.removeIf(evictedIncrements::contains);
        }
        long last = finalValue instanceof Number(long value) ? value : 0;
        var missing = findMissingIncrements(remaining, last);
        // Increments are anonymous, so those that seem to be missing may stand for earlier ones.
        for (var write : missing) addMissing(write, mayBeEvicted(writes.getFirst()));
        if (!evictedValues.isEmpty()) accountJump(operations, without(remaining, missing), last);
    }

    private static List<Operation> without(List<Operation> writes, Collection<Operation> excluded) {
        var lookup = new HashSet<>(excluded); // never iterated
        return writes.stream().filter(write -> !lookup.contains(write)).toList();
    }

    /// If a failover or a crash loses an eviction, the counter jumps back up to its old value. The
    /// sums then still increase, although the increments since that eviction are gone.
    private void accountJump(List<Operation> operations, List<Operation> included, long last) {
        if (included.size() >= last) return;
        long unanswered =
                operations.stream()
                        .filter(each -> each.call() == ClientCall.INCR)
                        .filter(each ->
                                each.outcome() instanceof OperationOutcome.Unknown
                                        || (each.isOk() && !history.isAcknowledged(each)))
                        .count();

        long later = unanswered;
        for (var write : List.of(inExecutionOrder(included)).reversed()) {
            if (write.sum() + later < last) evictedOrLost.add(write);
            later += write.argument();
        }
    }

    /// The returned sums increase as long as nothing is lost. Otherwise, returns the fewest
    /// increments that explain the rest; of two with the same sum, the earlier one.
    private List<Operation> findMissingIncrements(List<Operation> writes, long last) {
        if (isStrictlyIncreasing(writes, last)) return List.of();
        var ordered = inExecutionOrder(writes);
        var kept =
                longestIncreasing(Arrays.stream(ordered).mapToLong(Operation::sum).toArray(), last);
        Map<Long, Operation> keptBySum = new HashMap<>(); // never iterated
        for (int i = 0; i < kept.length; i++)
            if (kept[i]) keptBySum.put(ordered[i].sum(), ordered[i]);
        List<Operation> missing = new ArrayList<>();
        for (int i = 0; i < kept.length; i++) {
            if (kept[i]) continue;
            missing.add(ordered[i]);
            var duplicate = keptBySum.get(ordered[i].sum());
            if (duplicate != null) duplicates.putIfAbsent(ordered[i], duplicate);
        }
        return missing;
    }

    /// Returns whether the final value of a counter can include all of these acknowledged
    /// increments.
    public boolean canAllSurvive(String key, List<Operation> increments) {
        long last = finalRead(history.of(key)) instanceof Number(long value) ? value : 0;
        var remaining = without(increments, evictedIncrements);
        return isStrictlyIncreasing(List.of(inExecutionOrder(remaining)), last);
    }

    private static Operation[] inExecutionOrder(List<Operation> increments) {
        var ordered = increments.toArray(Operation[]::new);
        for (int i = 1; i < ordered.length; i++) insertBySum(ordered, i);
        return ordered;
    }

    /// Returns whether the sums strictly increase and do not exceed the final value, which is the
    /// common case.
    private static boolean isStrictlyIncreasing(List<Operation> writes, long last) {
        long previous = Long.MIN_VALUE;
        for (var write : writes) {
            if (write.sum() <= previous) return false;
            previous = write.sum();
        }
        return previous <= last;
    }

    /// Orders concurrent increments by their sums.
    private static void insertBySum(Operation[] ordered, int from) {
        var write = ordered[from];
        int at = from;
        while (at > 0
                && ordered[at - 1].completedNanos() > write.invokedNanos()
                && ordered[at - 1].sum() > write.sum()) {
            ordered[at] = ordered[at - 1];
            at--;
        }
        ordered[at] = write;
    }

    /// Marks the longest increasing subsequence that does not exceed `last`. Scans backwards, so
    /// that later elements win ties.
    private static boolean[] longestIncreasing(long[] numbers, long last) {
        var tails = new int[numbers.length]; // start index of the best subsequence of each length
        var next = new int[numbers.length];
        int longest = 0;
        for (int i = numbers.length - 1; i >= 0; i--) {
            if (numbers[i] > last) continue;
            int low = 0;
            int high = longest;
            while (low < high) {
                int middle = (low + high) >>> 1;
                if (numbers[tails[middle]] > numbers[i]) low = middle + 1;
                else high = middle;
            }
            next[i] = low == 0 ? -1 : tails[low - 1];
            if (low == longest) longest++;
            else if (numbers[tails[low]] >= numbers[i]) continue;
            tails[low] = i;
        }
        var kept = new boolean[numbers.length];
        for (int i = longest == 0 ? -1 : tails[longest - 1]; i >= 0; i = next[i]) kept[i] = true;
        return kept;
    }

    /// Returns whether WAIT confirmed to the client that a replica has this write.
    public boolean isConfirmed(Operation write) {
        if (!history.containsCall(ClientCall.WAIT)) return false;
        var waits = waitsByKey.computeIfAbsent(write.key(), this::answeredWaitsOf);
        for (var wait : waits.subList(countBefore(write.completedNanos(), waits), waits.size())) {
            if (wait.client() == write.client()
                    && wait.argument() == write.argument()
                    && wait.invokedNanos() >= write.completedNanos()
                    && wait.node().equals(write.node())
                    && wait.outcome() instanceof OperationOutcome.Ok(Number(long replicas))) {
                // Increments and transfers repeat their arguments, so a later WAIT is that of
                // another write.
                return replicas > 0;
            }
        }
        return false;
    }

    private List<Operation> answeredWaitsOf(String key) {
        var waits = new Selection<>(history::get);
        for (int i : history.positionsOf(key))
            if (history.call(i) == ClientCall.WAIT && history.reply(i) != null) waits.select(i);
        return waits;
    }

    /// @param answered in the order of their replies
    private static int countBefore(long nanos, List<Operation> answered) {
        int low = 0;
        for (int high = answered.size(); low < high; ) {
            int middle = (low + high) >>> 1;
            if (answered.get(middle).completedNanos() < nanos) low = middle + 1;
            else high = middle;
        }
        return low;
    }

    /// Returns the node that answered the last successful operation on a key; "" if there was none.
    public static String finalReaderOf(String key, History history) {
        var last = history.lastSuccessOf(key);
        return last.isPresent() ? history.get(last.getAsInt()).node() : "";
    }
}
