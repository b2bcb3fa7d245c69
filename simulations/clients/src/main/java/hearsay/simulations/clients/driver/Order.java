package hearsay.simulations.clients.driver;

import hearsay.simulations.console.JsonObject;
import java.util.List;

/// A request to a driver.
///
/// @param fields the members of the JSON line besides `id`, `session` and `op`
/// @param writes the increments that it asks for
/// @param subject the channel, job or list that it concerns; otherwise empty
public record Order(Op op, JsonObject fields, List<Write> writes, String subject) {

    public enum Op {
        CONNECT,
        INCR,
        PIPELINE,
        TRANSACTION,
        SCRIPT,
        SCRIPT_PIPELINE,
        CANCEL,
        POP,
        SUBSCRIBE,
        ENQUEUE,
        WORK,
        PING,
        CLOSE
    }

    /// An INCRBY. No two have the same amount, which identifies it in the command log and makes its
    /// reply differ from all others.
    public record Write(String key, long amount) {}

    public static Order of(Op op, JsonObject fields) {
        return new Order(op, fields, List.of(), "");
    }

    public static Order about(Op op, String field, String subject, JsonObject fields) {
        return new Order(op, fields.put(field, subject), List.of(), subject);
    }

    public static Order single(Op op, Write write, JsonObject fields) {
        return new Order(
                op,
                fields.put("key", write.key()).put("amount", write.amount()),
                List.of(write),
                "");
    }

    public static Order batch(Op op, List<Write> writes, JsonObject fields) {
        fields.put("keys", writes.stream().map(Write::key).toList());
        fields.put("amounts", writes.stream().map(Write::amount).toList());
        return new Order(op, fields, writes, "");
    }

    public boolean isBatch() {
        return fields.members().containsKey("keys");
    }
}
