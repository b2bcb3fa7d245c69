package hearsay.simulations.testkit.group;

import hearsay.gossip.member.Member;
import hearsay.gossip.model.NodeFlags;
import hearsay.gossip.model.NodeId;
import hearsay.gossip.model.SlotSet;
import hearsay.node.parts.NodeComponents;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// A snapshot of a cluster member's view.
///
/// @param master the node that it replicates; null for a master
/// @param slots its own slots
/// @param owners the slots of each master, as it sees them
/// @param suspected the nodes that it flags as PFAIL or FAIL
/// @param unlinked the nodes to which it has no link, so that its messages to them are lost
/// @param masters the master of each node that it considers a replica
/// @param isInSync whether it is a replica that has synchronized and is still connected to its
///   master
/// @param offset its replication offset
/// @param blockedClients the number of clients waiting for a key, a replica or a message
public record MemberView(
        NodeId id,
        boolean isOk,
        @Nullable NodeId master,
        SlotSet slots,
        long configEpoch,
        SortedMap<NodeId, SlotSet> owners,
        SortedSet<NodeId> suspected,
        SortedSet<NodeId> unlinked,
        SortedMap<NodeId, NodeId> masters,
        boolean isInSync,
        long offset,
        int blockedClients)
        implements ProcessView {

    /// Takes a snapshot. Must be called on the node's own thread.
    public static MemberView of(NodeComponents components, Member member) {
        var suspected = new TreeSet<NodeId>();
        var unlinked = new TreeSet<NodeId>();
        var masters = new TreeMap<NodeId, NodeId>();
        for (var entry : member.conf().nodes()) {
            if (entry.master() != null) masters.put(entry.id(), entry.master());
            if ((entry.flags() & NodeFlags.FAILING) != 0) suspected.add(entry.id());
            if (!entry.connected()) unlinked.add(entry.id());
        }
        var link = components.replication().master();
        return new MemberView(
                member.myId(),
                member.isOk(),
                member.master(),
                member.mySlots(),
                member.myConfigEpoch(),
                member.owners(),
                suspected,
                unlinked,
                masters,
                link != null && link.isUp(),
                components.replication().offset(),
                components.server().blockedClients().count());
    }

    @Override
    public boolean isMaster() {
        return master == null;
    }

    /// Returns the master that serves a slot, or null if there is none.
    @Nullable NodeId ownerOf(int slot) {
        for (var owner : owners.entrySet()) {
            if (owner.getValue().contains(slot)) return owner.getKey();
        }
        return null;
    }

    @Override
    public String toString() {
        return (isOk ? "ok" : "fail")
                + (master == null ? ", master of " + slots.ranges() : ", replica of " + master)
                + (master != null && !isInSync ? ", not in sync" : "")
                + (suspected.isEmpty() ? "" : ", suspects " + suspected)
                + (unlinked.isEmpty() ? "" : ", has no link to " + unlinked);
    }
}
