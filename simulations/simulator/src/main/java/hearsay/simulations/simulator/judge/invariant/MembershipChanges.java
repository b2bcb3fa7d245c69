package hearsay.simulations.simulator.judge.invariant;

import hearsay.gossip.model.NodeId;
import hearsay.simulations.faults.testbed.Fact;
import hearsay.simulations.observer.eventlog.EventLogEntry;
import hearsay.simulations.observer.status.InspectedNode;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// Follows what an operator has done to the members of a cluster: FORGET, RESET, and the loss of a
/// node's files. The protocol does not undo these, so their consequences are no violations.
final class MembershipChanges {

    private final Set<NodeId> forgottenIds = new HashSet<>(); // never iterated
    private final Set<String> resetNodes = new HashSet<>(); // never iterated
    private final Set<String> restoredNodes = new HashSet<>(); // never iterated

    void onLogEntry(EventLogEntry entry) {
        if (entry.fact() instanceof Fact.NodeForgotten(NodeId id)) forgottenIds.add(id);
        if (entry.is(Fact.Kind.NODE_RESET)
                || entry.is(Fact.Kind.FILES_LOST)
                || entry.is(Fact.Kind.FILES_RESTORED)) resetNodes.add(entry.source());
        if (entry.is(Fact.Kind.FILES_RESTORED)) restoredNodes.add(entry.source());
    }

    /// Returns whether a node may have taken slots or a replica's master with it.
    boolean hasDiscardedNodes() {
        return !forgottenIds.isEmpty() || !resetNodes.isEmpty();
    }

    boolean wasReset(InspectedNode node) {
        return resetNodes.contains(node.name());
    }

    /// Returns whether a node has started from old files. It then has the role that the operator
    /// has put back, which no other node can correct.
    boolean wasRestored(InspectedNode node) {
        return restoredNodes.contains(node.name());
    }

    /// Returns the nodes that are meant to be in the cluster. A node that was reset belongs to it
    /// again once it knows one that was not.
    List<InspectedNode> membersAmong(List<InspectedNode> running) {
        List<InspectedNode> kept =
                running.stream().filter(node -> !forgottenIds.contains(node.id())).toList();
        List<NodeId> core =
                kept.stream().filter(node -> !wasReset(node)).map(InspectedNode::id).toList();
        return kept.stream()
                .filter(node ->
                        !wasReset(node)
                                || node.knownNodes().stream()
                                        .anyMatch(known -> core.contains(known.id())))
                .toList();
    }
}
