package hearsay.simulations.testkit.group;

import hearsay.gossip.model.NodeId;
import hearsay.gossip.model.SlotSet;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The roles in a cluster, derived from the views of its nodes.
final class ClusterRoles {

    private final List<GroupNode> nodes;
    private final Backend backend;

    /// Slot ownership as of the last time the test waited.
    private SortedMap<NodeId, SlotSet> baselineOwners = new TreeMap<>();

    ClusterRoles(Backend backend) {
        nodes = List.copyOf(backend.nodes());
        this.backend = backend;
    }

    /// Returns the master of a slot: among the nodes that claim it, the one with the highest epoch.
    /// If none does, returns the owner according to the other nodes, which is down.
    ///
    /// @throws IllegalStateException if no master owns the slot
    GroupNode master(int slot) {
        var claimant = findClaimant(slot);
        if (claimant != null) return claimant;
        for (var node : nodes) {
            var view = node.memberView();
            var owner = view == null ? null : view.ownerOf(slot);
            if (owner != null) return byId(owner);
        }
        throw new IllegalStateException("no node owns slot " + slot);
    }

    @Nullable GroupNode findClaimant(int slot) {
        GroupNode result = null;
        long epoch = -1;
        for (var node : nodes) {
            var view = node.memberView();
            if (view == null || !view.isMaster() || !view.slots().contains(slot)) continue;
            if (view.configEpoch() <= epoch) continue;
            result = node;
            epoch = view.configEpoch();
        }
        return result;
    }

    /// Returns the masters that have slots, including those that are down.
    List<GroupNode> slotOwners() {
        var owners =
                nodes.stream()
                        .filter(GroupNode::isResponsive)
                        .map(GroupNode::memberView)
                        .filter(Objects::nonNull)
                        .findFirst()
                        .map(MemberView::owners);
        return owners.stream()
                .flatMap(byNode -> byNode.values().stream())
                .filter(slots -> !slots.isEmpty())
                .map(slots -> master(slots.ranges().getFirst().first()))
                .distinct()
                .sorted(Comparator.comparingInt(GroupNode::port))
                .toList();
    }

    /// Returns the running replicas of a node, in port order.
    List<GroupNode> replicasOf(GroupNode master) {
        var id = master.id();
        var result = new ArrayList<GroupNode>();
        for (var node : nodes) {
            var view = node.memberView();
            if (view != null && id.equals(view.master())) result.add(node);
        }
        result.sort(Comparator.comparingInt(GroupNode::port));
        return result;
    }

    /// Returns whether all running nodes that can reach a replica know its master, and have links
    /// with it.
    boolean isKnownToFollow(GroupNode replica, GroupNode master) {
        for (var node : nodes) {
            if (!node.isResponsive() || backend.isCut(node.port(), replica.port())) continue;
            var view = node.memberView();
            if (view == null || !master.id().equals(view.masters().get(replica.id()))) return false;
            var own = replica.memberView();
            if (lacksLink(node, view, replica) || (own != null && lacksLink(replica, own, node)))
                return false;
        }
        return true;
    }

    GroupNode byId(NodeId id) {
        for (var node : nodes) if (node.hasId(id.hex())) return node;
        throw new IllegalStateException("no node of this cluster: " + id);
    }

    /// Returns whether the running nodes agree: all slots are served, no running node is suspected,
    /// and every replica is in sync.
    boolean isHealthy() {
        var responsive = nodes.stream().filter(GroupNode::isResponsive).toList();
        SortedMap<NodeId, SlotSet> owners = null;
        for (var node : responsive) {
            var view = node.memberView();
            if (view == null || !view.isOk() || suspectsRunningNode(view)) return false;
            if (responsive.stream().anyMatch(peer -> lacksLink(node, view, peer))) return false;
            if (!view.isMaster() && !(view.isInSync() && isRunningMaster(view.master())))
                return false;
            if (owners != null && !owners.equals(view.owners())) return false;
            owners = view.owners();
        }
        return owners != null;
    }

    /// Tests for a link that the node's next cron will open.
    private boolean lacksLink(GroupNode node, MemberView view, GroupNode peer) {
        return view.unlinked().contains(peer.id())
                && !backend.isCut(node.port(), peer.port())
                && !backend.isCut(peer.port(), node.port());
    }

    /// Returns whether a view suspects a running node.
    private boolean suspectsRunningNode(MemberView view) {
        for (var id : view.suspected()) if (byId(id).isResponsive()) return true;
        return false;
    }

    private boolean isRunningMaster(@Nullable NodeId master) {
        var node = byId(Objects.requireNonNull(master));
        var view = node.memberView();
        return node.isResponsive() && view != null && view.isMaster();
    }

    void clearBaseline() {
        baselineOwners = new TreeMap<>();
    }

    /// Records the current slot ownership as the baseline for detecting a failover.
    void recordBaseline() {
        for (var node : nodes) {
            var view = node.memberView();
            if (!node.isResponsive() || view == null) continue;
            if (baselineOwners.isEmpty() || view.isOk()) baselineOwners = view.owners();
        }
    }

    /// Returns the owner of a slot at the start of the test, or when the test last waited.
    GroupNode baselineOwner(int slot) {
        for (var owner : baselineOwners.entrySet()) {
            if (owner.getValue().contains(slot)) return byId(owner.getKey());
        }
        throw new IllegalStateException("no node owned slot " + slot);
    }

    /// Returns whether a slot has a new owner, and all running nodes that can reach it know this
    /// and report that the cluster is up.
    boolean isTakenOver(int slot) {
        var current = findClaimant(slot);
        if (current == null || current == baselineOwner(slot) || !current.isResponsive())
            return false;
        return isOwnedBy(slot, current);
    }

    /// Returns whether all running nodes that can reach the given owner agree that it owns the
    /// slot.
    boolean isOwnedBy(int slot, GroupNode owner) {
        var id = owner.id();
        for (var node : nodes) {
            if (!node.isResponsive() || backend.isCut(node.port(), owner.port())) continue;
            var view = node.memberView();
            if (view == null || !view.isOk() || !id.equals(view.ownerOf(slot))) return false;
        }
        return true;
    }
}
