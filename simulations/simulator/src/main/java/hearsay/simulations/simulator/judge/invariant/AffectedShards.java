package hearsay.simulations.simulator.judge.invariant;

import hearsay.gossip.model.NodeId;
import hearsay.gossip.model.SlotSet;
import hearsay.gossip.routing.HashSlot;
import hearsay.simulations.observer.eventlog.EventLogEntry;
import hearsay.simulations.observer.status.InspectedNode;
import hearsay.simulations.simulator.judge.invariant.Incidents.Incident;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Records which slots each crash or role change in a cluster affected, so that a failover in one
/// shard does not explain lost data in another.
final class AffectedShards {

    private final List<? extends InspectedNode> nodes;
    private final Map<Incident, SlotSet> slotsByIncident = new HashMap<>(); // never iterated

    AffectedShards(List<? extends InspectedNode> nodes) {
        this.nodes = nodes;
    }

    void onLogEntry(EventLogEntry entry) {
        var incident = new Incident(entry.nanos(), entry.type(), entry.source());
        if (!incident.isRoleChangeOrCrash()) return;
        for (var node : nodes) {
            var shardId = entry.isFrom(node.name()) ? node.shardId() : null;
            if (shardId != null) slotsByIncident.put(incident, slotsOf(shardId));
        }
    }

    /// Returns whether the affected node's shard could hold the key. Outside a cluster there is
    /// only one shard.
    boolean affects(Incident incident, String key) {
        var slots = slotsByIncident.get(incident);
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
