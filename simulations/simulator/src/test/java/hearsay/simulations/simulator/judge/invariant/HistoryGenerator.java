package hearsay.simulations.simulator.judge.invariant;

import hearsay.simulations.simulator.judge.history.ClientCall;
import hearsay.simulations.simulator.judge.history.Operation;
import hearsay.simulations.simulator.judge.history.OperationOutcome;
import hearsay.simulations.simulator.judge.history.RedisReply;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.random.RandomGenerator;

/// Generates random histories of one key: valid ones, and corrupted ones.
final class HistoryGenerator {

    /// The operations for each type of key.
    enum Kind {
        REGISTER(ClientCall.SET, ClientCall.GET, ClientCall.GETSET),
        COUNTER(ClientCall.INCR, ClientCall.INCR, ClientCall.GET),
        MIXED(ClientCall.INCR, ClientCall.SET, ClientCall.GET),
        LIST(ClientCall.RPUSH, ClientCall.RPUSH, ClientCall.LRANGE),
        SET(ClientCall.SADD, ClientCall.SREM, ClientCall.SMEMBERS);

        private final ClientCall[] calls;

        Kind(ClientCall... calls) {
            this.calls = calls;
        }
    }

    private static final class PlannedOperation {
        final ClientCall call;
        final long argument;
        final long invoked;
        final long effectTime;
        final long completed;
        final int client;
        RedisReply reply = RedisReply.NIL;

        PlannedOperation(
                ClientCall call,
                long argument,
                int client,
                long invoked,
                long effectTime,
                long completed) {
            this.call = call;
            this.argument = argument;
            this.client = client;
            this.invoked = invoked;
            this.effectTime = effectTime;
            this.completed = completed;
        }
    }

    private final RandomGenerator rng;
    private final Kind kind;
    private final int clientCount;
    private final double unansweredFraction;

    /// @param clientCount number of concurrent clients
    /// @param unansweredFraction the fraction of operations whose replies are lost
    HistoryGenerator(RandomGenerator rng, Kind kind, int clientCount, double unansweredFraction) {
        this.rng = rng;
        this.kind = kind;
        this.clientCount = clientCount;
        this.unansweredFraction = unansweredFraction;
    }

    /// Generates a linearizable history.
    List<Operation> run(String key, int count) {
        var plan = planOperations(count);
        var model = new BruteForceChecker.SingleKeyModel();
        plan.stream()
                .sorted(Comparator.comparingLong(p -> p.effectTime))
                .forEach(p -> p.reply = model.run(p.call, p.argument));
        var operations = new ArrayList<Operation>();
        for (var p : plan) operations.add(toOperation(key, p));
        operations.sort(Comparator.comparingLong(Operation::completedNanos));
        return operations;
    }

    private List<PlannedOperation> planOperations(int count) {
        var plan = new ArrayList<PlannedOperation>();
        var freeAt = new long[clientCount];
        for (int i = 0; i < count; i++) {
            int client = i % clientCount;
            long invoked = freeAt[client] + rng.nextLong(20);
            long effectTime = invoked + 1 + rng.nextLong(20);
            long completed = effectTime + 1 + rng.nextLong(20);
            freeAt[client] = completed;
            var call = kind.calls[rng.nextInt(kind.calls.length)];
            plan.add(
                    new PlannedOperation(
                            call, argument(call, i), client, invoked, effectTime, completed));
        }
        return plan;
    }

    private long argument(ClientCall call, int i) {
        return switch (call) {
            case SADD, SREM -> rng.nextInt(4);
            case INCR -> kind == Kind.MIXED ? 1 + rng.nextInt(3) : 1;
            case SET, GETSET -> rng.nextInt(4) == 0 ? 5 : i;
            case RPUSH -> i;
            default -> 0;
        };
    }

    private Operation toOperation(String key, PlannedOperation p) {
        boolean isReplyLost = rng.nextDouble() < unansweredFraction;
        return new Operation(
                p.client,
                key,
                p.call,
                p.argument,
                p.invoked,
                isReplyLost ? Operation.NEVER : p.completed,
                isReplyLost ? OperationOutcome.PENDING : new OperationOutcome.Ok(p.reply),
                "7000");
    }

    /// Swaps the replies of two operations of the same type. The result is rarely linearizable.
    List<Operation> corrupt(List<Operation> operations) {
        var corrupted = new ArrayList<>(operations);
        for (int attempt = 0; attempt < 50; attempt++) {
            int a = rng.nextInt(corrupted.size());
            int b = rng.nextInt(corrupted.size());
            var first = corrupted.get(a);
            var second = corrupted.get(b);
            boolean canSwap =
                    first.call() == second.call() && !first.outcome().equals(second.outcome());
            if (!canSwap || !first.isOk() || !second.isOk()) continue;
            corrupted.set(a, withOutcome(first, second.outcome()));
            corrupted.set(b, withOutcome(second, first.outcome()));
            return corrupted;
        }
        return corrupted;
    }

    private static Operation withOutcome(Operation o, OperationOutcome outcome) {
        return new Operation(
                o.client(),
                o.key(),
                o.call(),
                o.argument(),
                o.invokedNanos(),
                o.completedNanos(),
                outcome,
                o.node());
    }
}
