package hearsay.gossip.bus;

import hearsay.gossip.model.NodeId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The optional extensions that follow the gossip section of a heartbeat since Redis 7.
///
/// @param hostname the host name announced to clients, "" for none
/// @param nodename the human-readable name for logs, "" for none
/// @param shardId shared by a master and its replicas; null from peers older than 7.2
/// @param forgotten the nodes that the sender was told to forget
/// @param zone the availability zone, "" for none
public record Extensions(
        String hostname,
        String nodename,
        @Nullable NodeId shardId,
        List<Forgotten> forgotten,
        String zone) {

    /// A node removed by CLUSTER FORGET, and the remaining time for which it must not be added
    /// again.
    public record Forgotten(NodeId node, long ttlSeconds) {}

    public static final Extensions NONE = new Extensions("", "", null, List.of());

    public Extensions {
        forgotten = List.copyOf(forgotten);
    }

    /// Creates the extensions of a node without an availability zone.
    public Extensions(
            String hostname, String nodename, @Nullable NodeId shardId, List<Forgotten> forgotten) {
        this(hostname, nodename, shardId, forgotten, "");
    }
}
