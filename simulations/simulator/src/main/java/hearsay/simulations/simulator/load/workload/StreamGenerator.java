package hearsay.simulations.simulator.load.workload;

import hearsay.client.connection.Connection;
import hearsay.client.connection.Reply;
import hearsay.simulations.simulator.judge.history.ClientCall;
import hearsay.simulations.simulator.judge.history.OperationOutcome;
import hearsay.simulations.simulator.judge.history.RedisReply;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// A workload of XADD with a unique number per message, consumed by a [GroupReader]. The read-back
/// reads the whole stream.
final class StreamGenerator implements OperationGenerator {

    static final byte[] FIELD = ValueCodec.ascii("n");

    private static final byte[] XADD = ValueCodec.ascii("XADD");
    private static final byte[] XRANGE = ValueCodec.ascii("XRANGE");
    private static final byte[] AUTO_ID = ValueCodec.ascii("*");
    private static final byte[] MIN_ID = ValueCodec.ascii("-");
    private static final byte[] MAX_ID = ValueCodec.ascii("+");

    private final KeyNames keys;
    private final UniqueValues values;

    StreamGenerator(KeyNames keys, UniqueValues values) {
        this.keys = keys;
        this.values = values;
    }

    @Override
    public PendingOperation next(OperationExecutor worker, RandomGenerator rng) {
        int key = keys.choose(rng);
        long value = values.next();
        var text = ValueCodec.number(value, keys.valueSize());
        return new XaddOperation(
                worker, keys.name(key), value, XADD, keys.bytes(key), AUTO_ID, FIELD, text);
    }

    @Override
    public @Nullable PendingOperation readBackOperation(OperationExecutor worker, String key) {
        return keys.owns(key)
                ? new XrangeOperation(
                        worker,
                        key,
                        ClientCall.XRANGE,
                        XRANGE,
                        ValueCodec.ascii(key),
                        MIN_ID,
                        MAX_ID)
                : null;
    }

    /// An XADD that ignores the returned ID.
    private static final class XaddOperation extends PendingOperation {

        XaddOperation(OperationExecutor worker, String key, long value, byte[]... args) {
            super(worker, key, ClientCall.XADD, value, args);
        }

        @Override
        void onSuccess(Connection from, Reply reply) {
            complete(OperationOutcome.Ok.DONE, from);
        }
    }

    private static final class XrangeOperation extends PendingOperation {

        XrangeOperation(OperationExecutor worker, String key, ClientCall call, byte[]... args) {
            super(worker, key, call, 0, args);
        }

        @Override
        void onSuccess(Connection from, Reply reply) {
            var messages = StreamMessage.parseAll(reply);
            var numbers = messages.stream().mapToLong(StreamMessage::number).toArray();
            complete(new OperationOutcome.Ok(new RedisReply.Numbers(numbers)), from);
        }
    }
}
