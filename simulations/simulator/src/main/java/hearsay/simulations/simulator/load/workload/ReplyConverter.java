package hearsay.simulations.simulator.load.workload;

import hearsay.client.connection.Reply;
import hearsay.simulations.simulator.judge.history.OperationOutcome;
import java.util.List;

/// Converts Redis replies to the outcomes that invariants check.
final class ReplyConverter {

    private ReplyConverter() {}

    /// Converts a reply to a number, a list of numbers, nil or a plain acknowledgement.
    ///
    /// @throws IllegalStateException if the reply has an unexpected type
    static OperationOutcome.Ok toOutcome(Reply reply) {
        return switch (reply) {
            case Reply.Nil _ -> OperationOutcome.Ok.NIL;
            case Reply.Int(long value) -> OperationOutcome.Ok.number(value);
            case Reply.Bulk bulk -> OperationOutcome.Ok.number(ValueCodec.number(bulk.bytes()));
            case Reply.Status _ -> OperationOutcome.Ok.DONE;
            case Reply.Array(List<Reply> items) -> OperationOutcome.Ok.numbers(toNumbers(items));
            case Reply.Set(List<Reply> items) -> OperationOutcome.Ok.numbers(toNumbers(items));
            default -> throw new IllegalStateException("no answer: " + reply.pretty());
        };
    }

    /// Converts the items to numbers, treating nil as 0.
    private static long[] toNumbers(List<Reply> items) {
        var numbers = new long[items.size()];
        for (int i = 0; i < numbers.length; i++) {
            numbers[i] =
                    switch (items.get(i)) {
                        case Reply.Bulk bulk -> ValueCodec.number(bulk.bytes());
                        case Reply.Int(long value) -> value;
                        case Reply.Nil _ -> 0;
                        default ->
                                throw new IllegalStateException(
                                        "no number: " + items.get(i).pretty());
                    };
        }
        return numbers;
    }
}
