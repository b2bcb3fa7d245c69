package hearsay.simulations.status;

import hearsay.client.connection.Reply;
import hearsay.gossip.model.NodeId;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/// Reads the reply to CLUSTER SHARDS.
public final class ShardList {

    private ShardList() {}

    /// Returns the number of each node's shard; nothing if the server lacks the command.
    ///
    /// @throws IllegalArgumentException if the reply is not understood
    public static SortedMap<NodeId, String> parse(Reply reply) {
        var numbers = new TreeMap<NodeId, String>();
        if (!(reply instanceof Reply.Array shards)) return numbers;
        for (int i = 0; i < shards.items().size(); i++)
            for (Reply node : valueOf(shards.items().get(i), "nodes").items())
                numbers.put(new NodeId(valueOf(node, "id").text()), Integer.toString(i));
        return numbers;
    }

    /// Returns a value from an array in which names and values alternate.
    private static Reply valueOf(Reply pairs, String name) {
        List<Reply> items = pairs.items();
        for (int i = 0; i + 1 < items.size(); i += 2)
            if (items.get(i).text().equals(name)) return items.get(i + 1);
        throw new IllegalArgumentException("The reply to CLUSTER SHARDS has no " + name + ".");
    }
}
