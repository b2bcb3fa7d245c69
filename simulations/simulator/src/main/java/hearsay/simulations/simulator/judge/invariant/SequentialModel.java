package hearsay.simulations.simulator.judge.invariant;

import hearsay.simulations.simulator.judge.history.ClientCall;
import hearsay.simulations.simulator.judge.history.Mix64;
import hearsay.simulations.simulator.judge.history.Operation;
import hearsay.simulations.simulator.judge.history.OperationOutcome;
import hearsay.simulations.simulator.judge.history.RedisReply;
import hearsay.simulations.simulator.judge.history.RedisReply.Nil;
import hearsay.simulations.simulator.judge.history.RedisReply.Number;
import hearsay.simulations.simulator.judge.history.RedisReply.Numbers;
import java.util.Arrays;
import java.util.BitSet;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The sequential specification of a key of some type. The key's contents are encoded as one
/// number, the state, and operations are identified by index.
///
/// An operation with an unknown outcome fits anywhere. It needs to be tried only directly before an
/// operation that does not fit without it, because in any other position it could just as well come
/// later.
abstract class SequentialModel {

    /// The state of a missing key.
    static final long ABSENT = Long.MIN_VALUE;

    /// Returned instead of a state if the reply contradicts the key's contents.
    static final long INVALID = Long.MIN_VALUE + 1;

    /// Returns the initial state of the key.
    long initialState() {
        return ABSENT;
    }

    /// Returns the state after `operation`, or [#INVALID].
    abstract long apply(long state, int operation);

    /// Returns whether applying `pending` first moves the state towards what the reply to
    /// `operation` requires.
    abstract boolean canEnable(long state, int pending, int operation);

    /// Returns an upper bound on how many unanswered operations that equal `pending` the replies
    /// can require. The search leaves out the others, of which an overload produces millions.
    abstract int maxUses(int pending);

    /// Resets the model to its initial state.
    void reset() {}

    /// Called whenever a state change by `operation` is applied or undone.
    void onStateChanged(int operation) {}

    /// Returns the model for the operations on one key; null if no model supports them.
    static @Nullable SequentialModel of(List<Operation> operations) {
        if (usesOnly(
                operations, ClientCall.SET, ClientCall.GET, ClientCall.GETSET, ClientCall.INCR)) {
            return new RegisterModel(operations);
        }
        if (usesOnly(operations, ClientCall.RPUSH, ClientCall.LRANGE))
            return new AppendOnlyListModel(operations);
        if (usesOnly(operations, ClientCall.SADD, ClientCall.SREM, ClientCall.SMEMBERS))
            return new SetModel(operations);
        return null;
    }

    private static boolean usesOnly(List<Operation> operations, ClientCall... calls) {
        var allowed = EnumSet.copyOf(List.of(calls));
        for (var operation : operations) if (!allowed.contains(operation.call())) return false;
        return true;
    }

    static @Nullable RedisReply replyOf(Operation operation) {
        return operation.outcome() instanceof OperationOutcome.Ok(var answer) ? answer : null;
    }

    /// A register or a counter.
    private static final class RegisterModel extends SequentialModel {
        /// The operation accepts any previous value.
        private static final long ANY = Long.MIN_VALUE + 2;

        private final ClientCall[] call;
        private final long[] argument;

        /// The previous value that each operation's reply implies.
        private final long[] expectedPrevious;

        private final Set<Long> observed = new HashSet<>(); // never iterated
        private boolean adds;
        private boolean hasDecrements;

        RegisterModel(List<Operation> operations) {
            int n = operations.size();
            call = new ClientCall[n];
            argument = new long[n];
            expectedPrevious = new long[n];
            for (int i = 0; i < n; i++) {
                var operation = operations.get(i);
                call[i] = operation.call();
                argument[i] = operation.argument();
                expectedPrevious[i] = impliedPreviousValue(operation);
                if (call[i] == ClientCall.INCR) {
                    adds = true;
                    hasDecrements |= argument[i] < 0;
                }
            }
        }

        private static long impliedPreviousValue(Operation operation) {
            RedisReply reply = replyOf(operation);
            ClientCall call = operation.call();
            if (reply instanceof Number(long value))
                return call == ClientCall.INCR ? value - operation.argument() : value;
            if (reply == null) return ANY;
            if (reply instanceof Nil && call != ClientCall.INCR) return ABSENT;
            return reply instanceof RedisReply.Done && call == ClientCall.SET ? ANY : INVALID;
        }

        @Override
        long apply(long state, int i) {
            if (expectedPrevious[i] != ANY && expectedPrevious[i] != effectiveValue(state, call[i]))
                return INVALID;
            return switch (call[i]) {
                case SET, GETSET -> argument[i];
                case INCR -> effectiveValue(state, ClientCall.INCR) + argument[i];
                default -> state;
            };
        }

        @Override
        int maxUses(int pending) {
            if (adds) return Integer.MAX_VALUE;
            if (observed.isEmpty()) for (long value : expectedPrevious) observed.add(value);
            return observed.contains(argument[pending]) ? Integer.MAX_VALUE : 0;
        }

        /// INCR treats a missing key as 0.
        private static long effectiveValue(long state, ClientCall call) {
            return state == ABSENT && call == ClientCall.INCR ? 0 : state;
        }

        @Override
        boolean canEnable(long state, int pending, int i) {
            if (expectedPrevious[i] == ANY
                    || expectedPrevious[i] == ABSENT
                    || expectedPrevious[i] == INVALID) return false;
            long current = effectiveValue(state, call[i]);
            if (current == expectedPrevious[i]) return false;
            if (call[pending] == ClientCall.INCR) {
                return hasDecrements
                        || effectiveValue(state, ClientCall.INCR) + argument[pending]
                                <= expectedPrevious[i];
            }
            return argument[pending] == expectedPrevious[i] || adds;
        }
    }

    /// An append-only list. The longest read fixes the order of the elements, so the state is just
    /// the length.
    private static final class AppendOnlyListModel extends SequentialModel {
        private static final long[] NONE = {};

        private final boolean[] isPush;
        private final long[] element;

        /// The length after each operation, according to its reply; -1 if unknown, [#INVALID] if
        /// the reply is invalid.
        private final long[] length;

        private final long[] longestRead;
        private final Map<Long, Integer> occurrences = new HashMap<>(); // never iterated

        /// The number of elements that replies prove to exist beyond the longest read.
        private long unreadCount;

        AppendOnlyListModel(List<Operation> operations) {
            int n = operations.size();
            isPush = new boolean[n];
            element = new long[n];
            length = new long[n];
            longestRead = findLongestRead(operations);
            for (int i = 0; i < n; i++) {
                var operation = operations.get(i);
                isPush[i] = operation.call() == ClientCall.RPUSH;
                element[i] = operation.argument();
                length[i] = length(operation);
                if (length[i] > longestRead.length)
                    unreadCount = Math.max(unreadCount, length[i] - longestRead.length);
            }
        }

        private static long[] findLongestRead(List<Operation> operations) {
            var longestRead = NONE;
            for (var operation : operations) {
                if (replyOf(operation) instanceof Numbers numbers
                        && numbers.size() > longestRead.length) {
                    longestRead = numbers.values();
                }
            }
            return longestRead;
        }

        private long length(Operation operation) {
            boolean push = operation.call() == ClientCall.RPUSH;
            return switch (replyOf(operation)) {
                case null -> -1;
                case Number(long value) when push -> value;
                case Nil _ when !push -> 0;
                case Numbers numbers when !push && isPrefix(numbers.values()) -> numbers.size();
                default -> INVALID;
            };
        }

        @Override
        int maxUses(int pending) {
            if (occurrences.isEmpty())
                for (long value : longestRead) occurrences.merge(value, 1, Integer::sum);
            return Math.clamp(
                    occurrences.getOrDefault(element[pending], 0) + unreadCount,
                    0,
                    Integer.MAX_VALUE);
        }

        private boolean isPrefix(long[] values) {
            return Arrays.equals(values, 0, values.length, longestRead, 0, values.length);
        }

        @Override
        long initialState() {
            return 0;
        }

        @Override
        long apply(long state, int i) {
            long size = isPush[i] ? state + 1 : state;
            if (length[i] != -1 && length[i] != size) return INVALID;
            if (isPush[i] && state < longestRead.length && longestRead[(int) state] != element[i]) {
                return INVALID;
            }
            return size;
        }

        @Override
        boolean canEnable(long state, int pending, int i) {
            return (isPush[i] ? state + 1 : state) < length[i];
        }
    }

    /// A set. The state is a hash of its members, which are tracked separately.
    private static final class SetModel extends SequentialModel {
        private static final int ALL = -1;
        private static final int[] NONE = {};

        private final Map<Long, Integer> numbers = new HashMap<>(); // never iterated
        private final boolean[] adds;
        private final int[] member;

        /// Each operation's reply: 1 or 0, or the state for SMEMBERS; -1 if unknown.
        private final long[] replies;

        /// The members that each SMEMBERS returned, sorted.
        private final int[][] membersRead;

        private final boolean[] present;
        private final BitSet observed = new BitSet();
        private boolean removes;

        SetModel(List<Operation> operations) {
            int n = operations.size();
            adds = new boolean[n];
            member = new int[n];
            replies = new long[n];
            membersRead = new int[n][];
            for (int i = 0; i < n; i++) {
                var operation = operations.get(i);
                adds[i] = operation.call() == ClientCall.SADD;
                boolean readsAll = operation.call() == ClientCall.SMEMBERS;
                member[i] = readsAll ? ALL : memberIndex(operation.argument());
                membersRead[i] = NONE;
                replies[i] = encodeReply(operation, i);
                removes |= operation.call() == ClientCall.SREM;
                if (operation.isOk() && !readsAll) observed.set(member[i]);
                for (int read : membersRead[i]) observed.set(read);
            }
            present = new boolean[numbers.size()];
        }

        @Override
        int maxUses(int pending) {
            if (removes) return Integer.MAX_VALUE;
            return observed.get(member[pending]) ? 1 : 0;
        }

        private int memberIndex(long value) {
            return numbers.computeIfAbsent(value, _ -> numbers.size());
        }

        private long encodeReply(Operation operation, int i) {
            return switch (replyOf(operation)) {
                case null -> -1;
                case Number(long value) when member[i] != ALL && (value == 0 || value == 1) ->
                        value;
                case Numbers returned when member[i] == ALL -> {
                    membersRead[i] =
                            Arrays.stream(returned.values()).mapToInt(this::memberIndex).toArray();
                    Arrays.sort(membersRead[i]);
                    long state = initialState();
                    for (int m : membersRead[i]) state ^= memberHash(m);
                    yield state;
                }
                default -> INVALID;
            };
        }

        @Override
        long initialState() {
            return 0;
        }

        private static long memberHash(int member) {
            return Mix64.of(member) >>> 1; // states are not negative
        }

        @Override
        long apply(long state, int i) {
            if (replies[i] == INVALID) return INVALID;
            if (member[i] == ALL) return replies[i] == -1 || replies[i] == state ? state : INVALID;
            boolean changesSet = present[member[i]] != adds[i];
            if (replies[i] != -1 && replies[i] != (changesSet ? 1 : 0)) return INVALID;
            return changesSet ? state ^ memberHash(member[i]) : state;
        }

        @Override
        boolean canEnable(long state, int pending, int i) {
            int m = member[pending];
            if (m == ALL || present[m] == adds[pending]) return false;
            if (member[i] == ALL) {
                boolean isExpected = Arrays.binarySearch(membersRead[i], m) >= 0;
                return replies[i] != state && isExpected == adds[pending];
            }
            boolean changesSet = present[m] != adds[i];
            return member[i] == m && replies[i] != (changesSet ? 1 : 0);
        }

        @Override
        void reset() {
            Arrays.fill(present, false);
        }

        @Override
        void onStateChanged(int i) {
            present[member[i]] = !present[member[i]];
        }
    }
}
