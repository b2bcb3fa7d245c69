package hearsay.client.routing;

import hearsay.client.connection.Endpoint;
import hearsay.client.connection.Reply;
import hearsay.gossip.model.Slot;
import org.jspecify.annotations.Nullable;

/// A parsed MOVED or ASK error: `MOVED 3999 127.0.0.1:6381`.
///
/// Source: Redis Cluster specification, "MOVED Redirection", "ASK redirection".
record Redirection(int slot, Endpoint endpoint) {

    /// Parses a redirection. Returns null if the text is malformed.
    ///
    /// @param from the node that sent the error; an empty host means the same host on another port
    static @Nullable Redirection parse(Reply.Failure failure, Endpoint from) {
        var fields = failure.text().split(" ", -1);
        if (fields.length < 3) return null;
        try {
            int slot = Integer.parseInt(fields[1]);
            if (!Slot.isValid(slot)) return null;
            return new Redirection(slot, Endpoint.parse(fields[2], from.host()));
        } catch (IllegalArgumentException _) {
            return null;
        }
    }
}
