package hearsay.simulations.simulator.load.workload;

import hearsay.simulations.simulator.judge.history.ClientCall;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// A workload that publishes unique numbers, which a [ChannelSubscriber] receives.
final class PublishGenerator implements OperationGenerator {

    private static final byte[] PUBLISH = ValueCodec.ascii("PUBLISH");

    private final KeyNames keys;
    private final UniqueValues values;

    PublishGenerator(KeyNames keys, UniqueValues values) {
        this.keys = keys;
        this.values = values;
    }

    @Override
    public PendingOperation next(OperationExecutor worker, RandomGenerator rng) {
        int key = keys.choose(rng);
        long value = values.next();
        var text = ValueCodec.number(value, keys.valueSize());
        return new PendingOperation(
                worker, keys.name(key), ClientCall.PUBLISH, value, PUBLISH, keys.bytes(key), text);
    }

    /// Returns null, because a channel stores nothing.
    @Override
    public @Nullable PendingOperation readBackOperation(OperationExecutor worker, String key) {
        return null;
    }
}
