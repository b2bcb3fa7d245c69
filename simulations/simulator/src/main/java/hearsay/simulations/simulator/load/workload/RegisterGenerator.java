package hearsay.simulations.simulator.load.workload;

import hearsay.simulations.simulator.judge.history.ClientCall;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// A workload of SET with unique values, and GET. One write in ten also returns the previous value,
/// and one in ten is a compare-and-set using WATCH.
final class RegisterGenerator implements OperationGenerator {

    private static final byte[] SET = ValueCodec.ascii("SET");
    private static final byte[] GETSET = ValueCodec.ascii("GETSET");
    private static final byte[] GET = ValueCodec.ascii("GET");

    private final KeyNames keys;
    private final UniqueValues values;

    RegisterGenerator(KeyNames keys, UniqueValues values) {
        this.keys = keys;
        this.values = values;
    }

    @Override
    public PendingOperation next(OperationExecutor worker, RandomGenerator rng) {
        int key = keys.choose(rng);
        var name = keys.name(key);
        var bytes = keys.bytes(key);
        if (keys.shouldRead(rng))
            return new PendingOperation(worker, name, ClientCall.GET, 0, GET, bytes);
        long value = values.next();
        var text = ValueCodec.number(value, keys.valueSize());
        int variant = rng.nextInt(10);
        if (variant == 0)
            return new PendingOperation(
                    worker, name, ClientCall.GETSET, value, GETSET, bytes, text);
        // WATCH state is per connection, so a pipeline or a second transaction would interfere.
        if (variant == 1 && keys.canWatch() && !worker.isWatching())
            return new CompareAndSet(worker, name, bytes, value, text);
        return new PendingOperation(worker, name, ClientCall.SET, value, SET, bytes, text);
    }

    @Override
    public @Nullable PendingOperation readBackOperation(OperationExecutor worker, String key) {
        return keys.owns(key)
                ? new PendingOperation(worker, key, ClientCall.GET, 0, GET, ValueCodec.ascii(key))
                : null;
    }
}
