package hearsay.simulations.simulator.judge.history;

import hearsay.simulations.simulator.judge.column.PackedLongs;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// A Redis reply, reduced to what the invariants need. For errors, see [OperationOutcome].
public sealed interface RedisReply {

    /// The `+OK` reply.
    RedisReply DONE = new Done();

    /// The nil reply.
    RedisReply NIL = new Nil();

    record Done() implements RedisReply {
        @Override
        public String toString() {
            return "OK";
        }
    }

    record Nil() implements RedisReply {
        @Override
        public String toString() {
            return "nil";
        }
    }

    record Number(long value) implements RedisReply {
        @Override
        public String toString() {
            return Long.toString(value);
        }
    }

    /// An array reply, in the order received. It is packed, because the reads of a growing
    /// collection fill most of a history.
    final class Numbers implements RedisReply {
        private final PackedLongs values;

        public Numbers(long... values) {
            this.values = new PackedLongs(values);
        }

        public int size() {
            return values.size();
        }

        /// Returns a new array.
        public long[] values() {
            return values.toArray();
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Numbers that && Arrays.equals(values(), that.values());
        }

        @Override
        public int hashCode() {
            return Arrays.hashCode(values());
        }

        @Override
        public String toString() {
            return Arrays.toString(values());
        }
    }
}
