package hearsay.gossip.member;

import hearsay.gossip.model.NodeId;
import hearsay.gossip.model.SlotRange;
import java.util.List;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;

/// An element of the CLUSTER SLOTS reply: a range and the nodes that serve it, master first.
///
/// Source: CLUSTER SLOTS, "Nested Result Array".
public record SlotsRow(SlotRange range, List<Server> servers) {

    /// A node that serves the range.
    ///
    /// @param endpoint null means the host that the client is connected to; "?" means unknown
    /// @param metadata `ip` and `hostname`, except the one used as the endpoint, and
    ///   `availability-zone`, in reply order
    public record Server(
            @Nullable String endpoint,
            int port,
            int tlsPort,
            NodeId id,
            SequencedMap<String, String> metadata) {}
}
