package hearsay.simulations.actors;

import hearsay.client.actor.NodeView;
import hearsay.gossip.model.SlotSet;
import hearsay.simulations.testkit.group.FailoverConditions;
import hearsay.simulations.testkit.group.FailoverConditions.Voters;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.BiPredicate;

/// The roles in a group, derived from the views of its running nodes. Outside a cluster, a master
/// serves all slots.
///
/// @param sentinels the ports of all Sentinels, including those that have stopped
record GroupView(SortedMap<Integer, NodeView> byPort, List<Integer> sentinels) {

    /// Returns the master of a slot on which the group agrees, or else all nodes that claim it.
    List<Integer> masters(int slot) {
        return agreedMaster(slot).map(List::of).orElseGet(() -> claimants(slot));
    }

    private List<Integer> claimants(int slot) {
        return select((port, _) -> slotsOf(port).contains(slot));
    }

    /// Returns the nodes that believe that their master serves a slot.
    List<Integer> replicas(int slot) {
        return select((_, view) -> replicates(view, slot));
    }

    /// Returns the slots that a node claims.
    SlotSet slotsOf(int port) {
        var view = byPort.get(port);
        if (view instanceof NodeView.Member member)
            return member.slots().getOrDefault(port, SlotSet.EMPTY);
        return view instanceof NodeView.Server server && server.master().isEmpty()
                ? SlotSet.ALL
                : SlotSet.EMPTY;
    }

    /// Returns the master of a slot on which all cluster nodes, or all Sentinels, agree.
    Optional<Integer> agreedMaster(int slot) {
        var accepted =
                claimants(slot).stream()
                        .filter(master ->
                                select((_, view) -> !accepts(view, master, slot)).isEmpty())
                        .toList();
        // Without a running Sentinel, nobody objects to any claimant.
        return accepted.size() == 1 ? Optional.of(accepted.getFirst()) : Optional.empty();
    }

    /// Explains why no other node has replaced the master of a slot.
    String describeFailoverObstacle(int master, int slot) {
        for (int claimant : claimants(slot))
            if (claimant != master)
                return "%s has taken over, but %s disagree or report that the cluster is down"
                        .formatted(claimant, select((_, view) -> !accepts(view, claimant, slot)));
        List<Integer> voters = voters();
        return new FailoverConditions(
                        master,
                        byPort.containsKey(master),
                        !select((port, view) ->
                                        voters.contains(port) && suspectedBy(view).contains(master))
                                .isEmpty(),
                        !replicas(slot).isEmpty(),
                        sentinels.isEmpty() ? Voters.MASTERS : Voters.SENTINELS,
                        select((port, _) -> voters.contains(port)).size(),
                        voters.size())
                .describeObstacle();
    }

    private List<Integer> voters() {
        for (var view : byPort.values())
            if (view instanceof NodeView.Member member) return List.copyOf(member.slots().keySet());
        return sentinels;
    }

    private List<Integer> select(BiPredicate<Integer, NodeView> condition) {
        return byPort.entrySet().stream()
                .filter(entry -> condition.test(entry.getKey(), entry.getValue()))
                .map(Map.Entry::getKey)
                .toList();
    }

    private static boolean replicates(NodeView view, int slot) {
        return switch (view) {
            case NodeView.Member member ->
                    member.master().isPresent() && serves(member, member.master().getAsInt(), slot);
            case NodeView.Server server -> server.master().isPresent();
            case NodeView.Sentinel _ -> false;
        };
    }

    private static boolean accepts(NodeView view, int master, int slot) {
        return switch (view) {
            case NodeView.Member member -> member.isOk() && serves(member, master, slot);
            case NodeView.Server _ -> true;
            case NodeView.Sentinel sentinel -> sentinel.masters().containsValue(master);
        };
    }

    private static Set<Integer> suspectedBy(NodeView view) {
        return switch (view) {
            case NodeView.Member member -> member.suspected();
            case NodeView.Server _ -> Set.of();
            case NodeView.Sentinel sentinel -> sentinel.suspected();
        };
    }

    private static boolean serves(NodeView.Member view, int port, int slot) {
        return view.slots().getOrDefault(port, SlotSet.EMPTY).contains(slot);
    }
}
