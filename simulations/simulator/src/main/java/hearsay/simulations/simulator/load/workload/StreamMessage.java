package hearsay.simulations.simulator.load.workload;

import hearsay.client.connection.Reply;
import java.util.ArrayList;
import java.util.List;

/// A stream message as returned by XRANGE, XREADGROUP and XAUTOCLAIM: `[id, [n, number]]`.
record StreamMessage(byte[] id, long number) {

    /// Parses an array of messages, skipping deleted ones, which are nil.
    static List<StreamMessage> parseAll(Reply messages) {
        var parsed = new ArrayList<StreamMessage>();
        if (messages instanceof Reply.Nil) return parsed;
        for (var message : messages.items()) {
            if (!(message instanceof Reply.Array(List<Reply> parts))) continue;
            if (parts.get(0) instanceof Reply.Bulk id
                    && parts.get(1) instanceof Reply.Array(List<Reply> fields)
                    && fields.get(1) instanceof Reply.Bulk number)
                parsed.add(new StreamMessage(id.bytes(), ValueCodec.number(number.bytes())));
        }
        return parsed;
    }

    /// Parses the reply of an XREADGROUP for a single stream, in RESP3 or RESP2.
    static List<StreamMessage> fromReadGroup(Reply reply) {
        return switch (reply) {
            case Reply.Map map when !map.pairs().isEmpty() ->
                    parseAll(map.pairs().getFirst().value());
            case Reply.Array(List<Reply> streams) when !streams.isEmpty() ->
                    parseAll(streams.getFirst().items().get(1));
            default -> List.of();
        };
    }

    /// Parses the messages in XAUTOCLAIM's reply, `[cursor, messages, deleted]`.
    static List<StreamMessage> fromAutoClaim(Reply reply) {
        return parseAll(reply.items().get(1));
    }
}
