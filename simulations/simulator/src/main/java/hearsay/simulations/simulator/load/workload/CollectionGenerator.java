package hearsay.simulations.simulator.load.workload;

import hearsay.simulations.simulator.judge.history.ClientCall;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// A workload of RPUSH and LRANGE, or SADD and SMEMBERS, with unique numbers. Shows which elements
/// were added and, for a list, in which order.
final class CollectionGenerator implements OperationGenerator {

    enum Kind {
        LIST(ClientCall.RPUSH, ClientCall.LRANGE, "0", "-1"),
        SET(ClientCall.SADD, ClientCall.SMEMBERS);

        private final ClientCall add;
        private final ClientCall read;
        private final byte[] addCommand;
        private final byte[][] readTemplate;

        /// @param range the arguments after the key in the command that reads all elements
        Kind(ClientCall add, ClientCall read, String... range) {
            this.add = add;
            this.read = read;
            addCommand = ValueCodec.ascii(add.name());
            readTemplate = new byte[2 + range.length][];
            readTemplate[0] = ValueCodec.ascii(read.name());
            for (int i = 0; i < range.length; i++) readTemplate[2 + i] = ValueCodec.ascii(range[i]);
        }

        byte[][] readCommand(byte[] key) {
            var args = readTemplate.clone();
            args[1] = key;
            return args;
        }
    }

    private final KeyNames keys;
    private final UniqueValues values;
    private final Kind kind;

    CollectionGenerator(KeyNames keys, UniqueValues values, Kind kind) {
        this.keys = keys;
        this.values = values;
        this.kind = kind;
    }

    @Override
    public PendingOperation next(OperationExecutor worker, RandomGenerator rng) {
        int key = keys.choose(rng);
        var name = keys.name(key);
        var bytes = keys.bytes(key);
        if (keys.shouldRead(rng))
            return new PendingOperation(worker, name, kind.read, 0, kind.readCommand(bytes));
        long value = values.next();
        var text = ValueCodec.number(value, keys.valueSize());
        return new PendingOperation(worker, name, kind.add, value, kind.addCommand, bytes, text);
    }

    @Override
    public @Nullable PendingOperation readBackOperation(OperationExecutor worker, String key) {
        if (!keys.owns(key)) return null;
        return new PendingOperation(
                worker, key, kind.read, 0, kind.readCommand(ValueCodec.ascii(key)));
    }
}
