package hearsay.simulations.simulator.judge.history;

import hearsay.client.connection.Reply;
import hearsay.simulations.simulator.judge.history.RequestFailure.Kind;

/// The outcome of an operation, as known to its client.
public sealed interface OperationOutcome {

    /// No node has replied yet.
    OperationOutcome PENDING = new Unknown(RequestFailure.of(Kind.UNFINISHED, "no answer"));

    OperationOutcome CONFLICT =
            new Refused(RequestFailure.of(Kind.CONFLICT, "another client was faster"));

    /// Returns whether the service did its job. Losing an optimistic transaction is part of that.
    default boolean isServed() {
        return this instanceof Ok || equals(CONFLICT);
    }

    /// The operation was executed.
    record Ok(RedisReply reply) implements OperationOutcome {
        public static final Ok DONE = new Ok(RedisReply.DONE);
        public static final Ok NIL = new Ok(RedisReply.NIL);

        /// Cached instances for small numbers, because a history holds tens of thousands of
        /// outcomes.
        private static final Ok[] NUMBERS = new Ok[4096];

        static {
            for (int i = 0; i < NUMBERS.length; i++) NUMBERS[i] = new Ok(new RedisReply.Number(i));
        }

        public static Ok number(long value) {
            return value >= 0 && value < NUMBERS.length
                    ? NUMBERS[(int) value]
                    : new Ok(new RedisReply.Number(value));
        }

        public static Ok numbers(long... values) {
            return new Ok(new RedisReply.Numbers(values));
        }
    }

    /// The operation was definitely not executed.
    record Refused(RequestFailure failure) implements OperationOutcome {
        public Refused(Reply.Failure error) {
            this(RequestFailure.of(error));
        }
    }

    /// The outcome is indeterminate: the operation may have been executed, may still be, or may
    /// never be.
    record Unknown(RequestFailure failure) implements OperationOutcome {}
}
