package hearsay.simulations.simulator.load.workload;

import hearsay.client.connection.Connection;
import hearsay.client.connection.Reply;
import hearsay.simulations.simulator.judge.history.ClientCall;
import hearsay.simulations.simulator.judge.history.History;
import hearsay.simulations.simulator.judge.history.OperationOutcome;
import hearsay.simulations.simulator.judge.history.RedisReply;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;

/// A consumer in a group that all readers of a workload share. Reads new messages, acknowledges
/// them, and occasionally claims messages that another consumer left pending. One time in twenty it
/// skips the acknowledgement, as if it had crashed.
///
/// Its blocking reads delay no other client, because it has its own connections.
///
/// Source: Redis documentation, "Redis Streams", "Consumer groups".
final class GroupReader extends AbstractClient {

    private static final byte[] GROUP = ValueCodec.ascii("readers");
    private static final byte[] BATCH_COUNT = ValueCodec.ascii("10");
    private static final long BLOCK_MILLIS = 200;
    private static final long MIN_BLOCK_MILLIS = 10;
    private static final byte[] IDLE_MILLIS = ValueCodec.ascii("1000");
    private static final double SKIP_ACK_PROBABILITY = 0.05;
    private static final double CLAIM_PROBABILITY = 0.1;

    /// Delay after a request that returned nothing, to avoid polling too often during a fault.
    private static final long EMPTY_POLL_DELAY_NANOS = 20_000_000;

    private static final long TIMEOUT_NANOS = 5_000_000_000L;

    private final List<byte[]> keys;
    private final byte[] consumerName;
    private final long startNanos;
    private long endNanos;
    private final boolean[] groupCreated;
    private final byte[] blockMillis;
    private int currentStream;
    private int emptyPolls;

    /// @param keys the streams to read, round-robin
    GroupReader(
            int number,
            List<byte[]> keys,
            long startNanos,
            long endNanos,
            ClientEnvironment environment,
            History history,
            RandomGenerator rng,
            RandomGenerator clientRng) {
        super(number, environment, history, rng, clientRng);
        this.keys = keys;
        this.startNanos = startNanos;
        this.endNanos = endNanos;
        groupCreated = new boolean[keys.size()];
        long block = Math.max(MIN_BLOCK_MILLIS, BLOCK_MILLIS / keys.size());
        blockMillis = ValueCodec.number(block, 1);
        consumerName = ValueCodec.ascii("reader-" + number);
    }

    @Override
    void onConnected() {
        var _ = schedule(startNanos - nanos(), this::poll);
    }

    /// Keeps reading after the end of the workload until all streams are drained, or until the
    /// timeout if the cluster is not serving.
    @Override
    void onIdle() {
        long overdueNanos = nanos() - endNanos;
        if (overdueNanos >= 0
                && emptyPolls > (overdueNanos < TIMEOUT_NANOS ? 2 * keys.size() : 0)) {
            close();
            return;
        }
        var _ = schedule(emptyPolls > 0 ? EMPTY_POLL_DELAY_NANOS : 0, this::poll);
    }

    private void poll() {
        if (isClosed()) return;
        emptyPolls++;
        currentStream = (currentStream + 1) % keys.size();
        if (!groupCreated[currentStream]) {
            createGroup(currentStream);
        } else if (rng().nextDouble() < CLAIM_PROBABILITY) {
            run(
                    new FetchOperation(
                            ClientCall.XAUTOCLAIM,
                            args(
                                    "XAUTOCLAIM",
                                    keys.get(currentStream),
                                    GROUP,
                                    consumerName,
                                    IDLE_MILLIS,
                                    "0-0")));
        } else {
            run(
                    new FetchOperation(
                            ClientCall.XREADGROUP,
                            args(
                                    "XREADGROUP",
                                    "GROUP",
                                    GROUP,
                                    consumerName,
                                    "COUNT",
                                    BATCH_COUNT,
                                    "BLOCK",
                                    blockMillis,
                                    "STREAMS",
                                    keys.get(currentStream),
                                    ">")));
        }
    }

    /// Creates the group unless it exists, starting at the first message.
    private void createGroup(int stream) {
        var args = args("XGROUP", "CREATE", keys.get(stream), GROUP, "0", "MKSTREAM");
        redis().send(args)
                .whenComplete((reply, _) -> {
                    if (isClosed()) return;
                    groupCreated[stream] =
                            reply != null
                                    && (!(reply instanceof Reply.Failure error)
                                            || error.code().equals("BUSYGROUP"));
                    onIdle();
                });
    }

    private void acknowledge(String key, List<StreamMessage> messages) {
        var operations = new ArrayList<PendingOperation>();
        for (var message : messages)
            operations.add(
                    new PendingOperation(
                            this,
                            key,
                            ClientCall.XACK,
                            message.number(),
                            args("XACK", keys.get(currentStream), GROUP, message.id())));
        run(operations);
    }

    /// An XREADGROUP or XAUTOCLAIM, followed by the acknowledgement of the messages received.
    private final class FetchOperation extends PendingOperation {

        private final int stream = currentStream;

        FetchOperation(ClientCall call, byte[][] args) {
            super(GroupReader.this, ValueCodec.text(keys.get(currentStream)), call, 0, args);
        }

        @Override
        void onSuccess(Connection from, Reply reply) {
            var messages =
                    call == ClientCall.XREADGROUP
                            ? StreamMessage.fromReadGroup(reply)
                            : StreamMessage.fromAutoClaim(reply);
            var numbers = messages.stream().mapToLong(StreamMessage::number).toArray();
            if (!messages.isEmpty()) {
                emptyPolls = 0;
                if (rng().nextDouble() >= SKIP_ACK_PROBABILITY) acknowledge(key, messages);
            }
            complete(new OperationOutcome.Ok(new RedisReply.Numbers(numbers)), from);
        }

        /// The group may have been lost in a failover.
        @Override
        void onErrorReply(Reply.Failure failure) {
            if (failure.code().equals("NOGROUP")) groupCreated[stream] = false;
        }
    }

    private static byte[][] args(Object... args) {
        var bytes = new byte[args.length][];
        for (int i = 0; i < args.length; i++)
            bytes[i] = args[i] instanceof byte[] raw ? raw : ValueCodec.ascii((String) args[i]);
        return bytes;
    }

    @Override
    void finish() {
        endNanos = Math.min(endNanos, nanos());
    }

    @Override
    boolean isBusy() {
        return isConnected() && !isClosed() && nanos() >= startNanos;
    }
}
