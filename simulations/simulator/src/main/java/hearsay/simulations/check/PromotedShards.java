package hearsay.simulations.check;

import hearsay.gossip.model.NodeId;
import hearsay.gossip.model.SlotSet;
import hearsay.gossip.routing.HashSlot;
import hearsay.simulations.check.Incidents.Incident;
import hearsay.simulations.eventlog.EventLogEntry;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Records which slots each promotion in a cluster affected, so that a failover in one shard does
/// not explain a lost write in another.
final class PromotedShards {

    private final List<? extends InspectedNode> nodes;
    private final Map<Incident, SlotSet> slotsByPromotion = new HashMap<>(); // never iterated

    PromotedShards(List<? extends InspectedNode> nodes) {
        this.nodes = nodes;
    }

    void onLogEntry(EventLogEntry entry) {
        var incident = new Incident(entry.nanos(), entry.type(), entry.source());
        if (!incident.isPromotion()) return;
        for (var node : nodes) {
            var shardId = entry.isFrom(node.name()) ? node.shardId() : null;
            if (shardId != null) slotsByPromotion.put(incident, slotsOf(shardId));
        }
    }

    /// Returns whether the promoted node's shard could hold the key. Outside a cluster there is
    /// only one shard.
    boolean affects(Incident promotion, String key) {
        var slots = slotsByPromotion.get(promotion);
        return slots == null || slots.contains(HashSlot.of(key));
    }

    /// Includes the former master, which may have slots that its replica never heard of.
    private SlotSet slotsOf(NodeId shardId) {
        var slots = SlotSet.EMPTY;
        for (var node : nodes)
            if (shardId.equals(node.shardId())) slots = slots.union(node.ownedOrImportingSlots());
        return slots;
    }
}
