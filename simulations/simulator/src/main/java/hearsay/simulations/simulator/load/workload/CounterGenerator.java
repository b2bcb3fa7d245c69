package hearsay.simulations.simulator.load.workload;

import hearsay.simulations.simulator.judge.history.ClientCall;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// A workload of INCR and GET, in which every acknowledged increment must be counted.
final class CounterGenerator implements OperationGenerator {

    private static final byte[] INCR = ValueCodec.ascii("INCR");
    private static final byte[] GET = ValueCodec.ascii("GET");

    private final KeyNames keys;

    CounterGenerator(KeyNames keys) {
        this.keys = keys;
    }

    @Override
    public PendingOperation next(OperationExecutor worker, RandomGenerator rng) {
        int key = keys.choose(rng);
        return keys.shouldRead(rng)
                ? new PendingOperation(
                        worker, keys.name(key), ClientCall.GET, 0, GET, keys.bytes(key))
                : new PendingOperation(
                        worker, keys.name(key), ClientCall.INCR, 1, INCR, keys.bytes(key));
    }

    @Override
    public @Nullable PendingOperation readBackOperation(OperationExecutor worker, String key) {
        return keys.owns(key)
                ? new PendingOperation(worker, key, ClientCall.GET, 0, GET, ValueCodec.ascii(key))
                : null;
    }
}
