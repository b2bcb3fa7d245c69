package hearsay.simulations.simulator.load.workload;

import hearsay.client.connection.Connection;
import hearsay.client.connection.Reply;
import hearsay.client.routing.RequestOptions;
import hearsay.client.routing.Script;
import hearsay.simulations.simulator.judge.history.ClientCall;
import hearsay.simulations.simulator.judge.history.OperationOutcome;
import hearsay.simulations.simulator.judge.history.RedisReply;
import hearsay.simulations.simulator.judge.history.RequestFailure;
import hearsay.simulations.simulator.judge.history.StoredKeys;
import java.util.List;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// A bank workload with four accounts under one hash tag. MULTI, DECRBY, INCRBY and EXEC, or a
/// script, transfer money, and MGET reads the balances. The total must remain what MSET
/// initialized.
///
/// The history uses the tag as the key; the accounts are `{accounts:3}0` to `{accounts:3}3`.
final class TransferGenerator implements OperationGenerator {

    private static final int ACCOUNT_COUNT = StoredKeys.ACCOUNT_COUNT;
    private static final long INITIAL_BALANCE = 1_000;
    private static final int MAX_AMOUNT = 100;

    private static final byte[] MSET = ValueCodec.ascii("MSET");
    private static final byte[] MGET = ValueCodec.ascii("MGET");
    private static final byte[] DECRBY = ValueCodec.ascii("DECRBY");
    private static final byte[] INCRBY = ValueCodec.ascii("INCRBY");

    private static final Script TRANSFER_SCRIPT =
            Script.of(
                    """
                    redis.call('DECRBY', KEYS[1], ARGV[1])
                    return redis.call('INCRBY', KEYS[2], ARGV[1])
                    """);

    private final KeyNames keys;
    private final boolean usesScript;

    TransferGenerator(KeyNames keys, boolean usesScript) {
        this.keys = keys;
        this.usesScript = usesScript;
    }

    @Override
    public @Nullable PendingOperation setupOperation(OperationExecutor worker, int number) {
        if (number >= keys.size()) return null;
        var name = keys.name(number);
        var args = new byte[1 + 2 * ACCOUNT_COUNT][];
        args[0] = MSET;
        for (int i = 0; i < ACCOUNT_COUNT; i++) {
            args[1 + 2 * i] = accountKey(name, i);
            args[2 + 2 * i] = ValueCodec.number(INITIAL_BALANCE, 1);
        }
        return new InitAccountsOperation(worker, name, args);
    }

    @Override
    public PendingOperation next(OperationExecutor worker, RandomGenerator rng) {
        var name = keys.name(keys.choose(rng));
        if (keys.shouldRead(rng)) return readBalances(worker, name);
        int from = rng.nextInt(ACCOUNT_COUNT);
        int to = (from + 1 + rng.nextInt(ACCOUNT_COUNT - 1)) % ACCOUNT_COUNT;
        long amount = 1 + rng.nextInt(MAX_AMOUNT);
        return usesScript
                ? new ScriptedTransfer(worker, name, from, to, amount)
                : new Transfer(worker, name, from, to, amount);
    }

    @Override
    public @Nullable PendingOperation readBackOperation(OperationExecutor worker, String key) {
        return keys.owns(key) ? readBalances(worker, key) : null;
    }

    private static PendingOperation readBalances(OperationExecutor worker, String name) {
        var args = new byte[1 + ACCOUNT_COUNT][];
        args[0] = MGET;
        for (int i = 0; i < ACCOUNT_COUNT; i++) args[1 + i] = accountKey(name, i);
        return new PendingOperation(worker, name, ClientCall.MGET, 0, args);
    }

    private static byte[] accountKey(String tag, int number) {
        return ValueCodec.ascii(StoredKeys.account(tag, number));
    }

    /// Initializes the accounts. Idempotent as long as no client has started transferring.
    private static final class InitAccountsOperation extends PendingOperation {

        private final byte[][] args;

        InitAccountsOperation(OperationExecutor worker, String name, byte[][] args) {
            super(worker, name, ClientCall.MSET, ACCOUNT_COUNT * INITIAL_BALANCE);
            this.args = args;
        }

        @Override
        void send() {
            sendCommand(RequestOptions.NONE.asIdempotent(), args);
        }
    }

    private static final class ScriptedTransfer extends PendingOperation {

        private final List<String> accounts;

        ScriptedTransfer(OperationExecutor worker, String name, int from, int to, long amount) {
            super(worker, name, ClientCall.TRANSFER, amount);
            accounts = List.of(StoredKeys.account(name, from), StoredKeys.account(name, to));
        }

        @Override
        void send() {
            var amount = Long.toString(argument);
            sendScript(TRANSFER_SCRIPT, accounts, amount);
        }

        /// The reply is a new balance, which is not checked.
        @Override
        void onSuccess(Connection node, Reply reply) {
            complete(new OperationOutcome.Ok(RedisReply.DONE), node);
        }
    }

    private static final class Transfer extends PendingOperation {

        private final int from;
        private final int to;

        Transfer(OperationExecutor worker, String name, int from, int to, long amount) {
            super(worker, name, ClientCall.TRANSFER, amount);
            this.from = from;
            this.to = to;
        }

        @Override
        void send() {
            var amount = ValueCodec.number(argument, 1);
            var debit = new byte[][] {DECRBY, accountKey(key, from), amount};
            var credit = new byte[][] {INCRBY, accountKey(key, to), amount};
            sendTransaction(debit, credit);
        }

        /// EXEC returns the two new balances, which are not checked.
        @Override
        void onSuccess(Connection node, Reply reply) {
            complete(
                    reply instanceof Reply.Array
                            ? new OperationOutcome.Ok(RedisReply.DONE)
                            : new OperationOutcome.Refused(
                                    RequestFailure.of(
                                            RequestFailure.Kind.REPORTED, reply.pretty())),
                    node);
        }
    }
}
