package hearsay.simulations.observer.status;

import hearsay.client.connection.Reply;
import hearsay.gossip.model.NodeId;
import hearsay.gossip.model.SlotSet;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/// Reads the reply to CLUSTER SHARDS.
public final class ShardList {

    private ShardList() {}

    /// @param name differs between the shards of one list
    /// @param slots empty if the source does not state them
    public record Shard(String name, Optional<SlotSet> slots) {}

    /// Returns the shard of each node; nothing if the server lacks the command.
    ///
    /// @throws IllegalArgumentException if the reply is not understood
    public static SortedMap<NodeId, Shard> parse(Reply reply) {
        var byNode = new TreeMap<NodeId, Shard>();
        if (!(reply instanceof Reply.Array shards)) return byNode;
        for (int i = 0; i < shards.items().size(); i++) {
            Reply fields = shards.items().get(i);
            var shard = new Shard(Integer.toString(i), Optional.of(slotsOf(fields)));
            for (Reply node : valueOf(fields, "nodes").items())
                byNode.put(new NodeId(valueOf(node, "id").text()), shard);
        }
        return byNode;
    }

    private static SlotSet slotsOf(Reply fields) {
        List<Reply> bounds = valueOf(fields, "slots").items();
        SlotSet slots = SlotSet.EMPTY;
        for (int i = 0; i + 1 < bounds.size(); i += 2)
            slots =
                    slots.withRange(
                            Integer.parseInt(bounds.get(i).text()),
                            Integer.parseInt(bounds.get(i + 1).text()));
        return slots;
    }

    /// Returns a value from an array in which names and values alternate.
    private static Reply valueOf(Reply pairs, String name) {
        List<Reply> items = pairs.items();
        for (int i = 0; i + 1 < items.size(); i += 2)
            if (items.get(i).text().equals(name)) return items.get(i + 1);
        throw new IllegalArgumentException("The reply to CLUSTER SHARDS has no " + name + ".");
    }
}
