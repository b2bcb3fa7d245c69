package hearsay.simulations.simulator.judge.invariant;

import hearsay.simulations.simulator.judge.history.ClientCall;
import hearsay.simulations.simulator.judge.history.Operation;
import hearsay.simulations.simulator.judge.history.OperationOutcome;
import hearsay.simulations.simulator.judge.history.RedisReply;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;

/// Checks linearizability by trying every order of a few operations on one key: slow, but obviously
/// correct.
final class BruteForceChecker {

    private BruteForceChecker() {}

    static boolean isLinearizable(List<Operation> operations) {
        var relevant =
                operations.stream()
                        .filter(operation ->
                                !(operation.outcome() instanceof OperationOutcome.Refused))
                        .toList();
        return canExtend(new ArrayList<>(), relevant);
    }

    private static boolean canExtend(List<Operation> order, List<Operation> remaining) {
        if (!isValidOrder(order)) return false;
        if (remaining.stream().noneMatch(Operation::isOk)) return true;
        for (var next : remaining) {
            if (remaining.stream()
                    .anyMatch(operation -> operation.isOk() && endsBefore(operation, next)))
                continue;
            var extended = new ArrayList<>(order);
            extended.add(next);
            var rest = new ArrayList<>(remaining);
            rest.remove(next);
            if (canExtend(extended, rest)) return true;
        }
        return false;
    }

    private static boolean endsBefore(Operation earlier, Operation later) {
        return earlier.completedNanos() <= later.invokedNanos();
    }

    /// Executes the operations in order and compares the replies.
    private static boolean isValidOrder(List<Operation> order) {
        var redis = new SingleKeyModel();
        for (var operation : order) {
            var expected = redis.run(operation.call(), operation.argument());
            if (operation.outcome() instanceof OperationOutcome.Ok(var recorded)
                    && !isEqual(recorded, expected)) {
                return false;
            }
        }
        return true;
    }

    private static boolean isEqual(RedisReply recorded, RedisReply expected) {
        return recorded.equals(expected);
    }

    /// A sequential model of Redis with a single key.
    static final class SingleKeyModel {
        private @org.jspecify.annotations.Nullable Long number;
        private final List<Long> list = new ArrayList<>();
        private final TreeSet<Long> set = new TreeSet<>();

        RedisReply run(ClientCall call, long argument) {
            return switch (call) {
                case GET -> currentValue();
                case SET -> {
                    number = argument;
                    yield RedisReply.DONE;
                }
                case GETSET -> {
                    var previous = currentValue();
                    number = argument;
                    yield previous;
                }
                case INCR -> {
                    number = (number == null ? 0 : number) + argument;
                    yield currentValue();
                }
                case RPUSH -> {
                    list.add(argument);
                    yield new RedisReply.Number(list.size());
                }
                case LRANGE -> toReply(list);
                case SADD -> new RedisReply.Number(set.add(argument) ? 1 : 0);
                case SREM -> new RedisReply.Number(set.remove(argument) ? 1 : 0);
                case SMEMBERS -> toReply(new ArrayList<>(set));
                default -> throw new IllegalArgumentException(call.name());
            };
        }

        private RedisReply currentValue() {
            return number == null ? RedisReply.NIL : new RedisReply.Number(number);
        }

        private static RedisReply toReply(List<Long> values) {
            return new RedisReply.Numbers(values.stream().mapToLong(v -> v).toArray());
        }
    }
}
