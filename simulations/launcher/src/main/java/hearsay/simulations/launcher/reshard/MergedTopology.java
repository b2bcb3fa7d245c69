package hearsay.simulations.launcher.reshard;

import hearsay.gossip.model.Slot;
import hearsay.gossip.model.SlotSet;
import hearsay.simulations.faults.fault.LiveTargetResolver;
import hearsay.simulations.faults.fault.TargetSelector.Role;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Function;

/// A cluster's topology, merged from the views of all nodes. A node's own report takes precedence;
/// for an unresponsive node, the others' reports are used.
///
/// @param nodes sorted by port, then host
/// @param views the CLUSTER NODES lines of each node that answered, by node ID
public record MergedTopology(
        List<ClusterNodesLine> nodes, Map<String, List<ClusterNodesLine>> views) {

    /// @param replies the CLUSTER NODES reply of every node that answered
    public static MergedTopology of(List<String> replies) {
        SequencedMap<String, List<ClusterNodesLine>> views = new LinkedHashMap<>();
        SequencedMap<String, ClusterNodesLine> nodes = new LinkedHashMap<>();
        for (String reply : replies) {
            List<ClusterNodesLine> view = ClusterNodesLine.parseAll(reply);
            view.stream()
                    .filter(ClusterNodesLine::isMyself)
                    .findFirst()
                    .ifPresent(self -> views.put(self.id(), view));
        }
        for (var view : views.values())
            for (ClusterNodesLine line : view) {
                if (line.isMyself()) nodes.put(line.id(), line);
                else if (line.isKnown() && !views.containsKey(line.id()))
                    nodes.merge(line.id(), line, MergedTopology::newer);
            }
        // A node that imports a slot from a dead master ignores gossip about that slot, so it never
        // learns of the master's successor. Slots attributed to an unresponsive node therefore
        // count only if no other node serves them.
        SlotSet served = SlotSet.EMPTY;
        for (ClusterNodesLine node : nodes.values())
            if (node.isMaster() && views.containsKey(node.id()))
                served = served.union(node.slots());
        List<ClusterNodesLine> sorted = new ArrayList<>();
        for (ClusterNodesLine node : nodes.values())
            sorted.add(views.containsKey(node.id()) ? node : node.without(served));
        sorted.sort(
                Comparator.comparingInt(ClusterNodesLine::port)
                        .thenComparing(ClusterNodesLine::host));
        return new MergedTopology(List.copyOf(sorted), views);
    }

    private static ClusterNodesLine newer(ClusterNodesLine a, ClusterNodesLine b) {
        return b.configEpoch() > a.configEpoch() ? b : a;
    }

    /// Returns whether the node was queried and answered.
    public boolean isResponsive(ClusterNodesLine node) {
        return views.containsKey(node.id());
    }

    /// Returns the masters that answered.
    public List<ClusterNodesLine> masters() {
        return nodes.stream().filter(node -> node.isMaster() && isResponsive(node)).toList();
    }

    /// Returns the unresponsive masters that reportedly serve slots.
    public List<ClusterNodesLine> unresponsiveMasters() {
        return nodes.stream()
                .filter(node -> node.isMaster() && !isResponsive(node) && !node.slots().isEmpty())
                .toList();
    }

    public Optional<ClusterNodesLine> byId(String id) {
        return nodes.stream().filter(node -> node.id().equals(id)).findFirst();
    }

    /// Returns the address of the node with this ID, or the ID if the node is unknown.
    public String addressOf(String id) {
        return byId(id).map(ClusterNodesLine::address).orElse(id);
    }

    /// Returns the masters that claim the slot.
    public List<ClusterNodesLine> claimants(int slot) {
        return nodes.stream()
                .filter(node -> node.isMaster() && node.slots().contains(slot))
                .toList();
    }

    /// Returns the slots that some master is migrating or importing.
    public SlotSet openSlots() {
        var open = new SlotSet.Builder();
        for (ClusterNodesLine node : nodes) {
            if (!node.isMaster()) continue;
            node.migrating().keySet().forEach(open::add);
            node.importing().keySet().forEach(open::add);
        }
        return open.build();
    }

    public SlotSet unownedSlots() {
        SlotSet owned = SlotSet.EMPTY;
        for (ClusterNodesLine node : nodes) if (node.isMaster()) owned = owned.union(node.slots());
        return SlotSet.ALL.minus(owned);
    }

    /// Returns the slots that more than one master claims.
    public SlotSet contestedSlots() {
        SlotSet seen = SlotSet.EMPTY;
        SlotSet contested = SlotSet.EMPTY;
        for (ClusterNodesLine node : nodes) {
            if (!node.isMaster()) continue;
            contested = contested.union(seen.intersection(node.slots()));
            seen = seen.union(node.slots());
        }
        return contested;
    }

    /// Returns, by master ID, the slots for which that master's view differs from the owner's own
    /// claim. Replicas are not checked, because they learn ownership from their master.
    public Map<String, SlotSet> staleViews() {
        Map<String, SlotSet> staleViews = new TreeMap<>();
        for (ClusterNodesLine observer : masters()) {
            SlotSet staleSlots = SlotSet.EMPTY;
            for (ClusterNodesLine owner : masters()) {
                if (owner.equals(observer)) continue;
                SlotSet reported =
                        views.getOrDefault(observer.id(), List.of()).stream()
                                .filter(line -> line.id().equals(owner.id()))
                                .map(ClusterNodesLine::slots)
                                .findFirst()
                                .orElse(SlotSet.EMPTY);
                staleSlots = staleSlots.union(owner.slots().minus(reported));
            }
            staleSlots = staleSlots.minus(contestedSlots());
            if (!staleSlots.isEmpty()) staleViews.put(observer.id(), staleSlots);
        }
        return staleViews;
    }

    /// Returns whether each master knows the config epoch that every other master reports for
    /// itself.
    public boolean areEpochsKnown() {
        return masters().stream()
                .allMatch(observer ->
                        masters().stream()
                                .allMatch(master ->
                                        views.getOrDefault(observer.id(), List.of()).stream()
                                                .anyMatch(line ->
                                                        line.id().equals(master.id())
                                                                && line.configEpoch()
                                                                        == master.configEpoch())));
    }

    /// Returns the slot's owner; empty if no master or several masters claim it.
    public Optional<ClusterNodesLine> owner(int slot) {
        assert Slot.isValid(slot);
        List<ClusterNodesLine> claimants = claimants(slot);
        return claimants.size() == 1 ? Optional.of(claimants.getFirst()) : Optional.empty();
    }

    /// Returns the nodes that command-line arguments select; see [LiveTargetResolver].
    ///
    /// @throws InvalidPlanException if they select none
    public List<ClusterNodesLine> resolveAll(List<String> args) {
        return select(targets -> targets.select(LiveTargetResolver.parse(args)));
    }

    /// @throws InvalidPlanException unless the target selects exactly one node
    public ClusterNodesLine resolve(String target) {
        return select(targets -> targets.selectOne(LiveTargetResolver.parse(List.of(target))));
    }

    private <T> T select(Function<LiveTargetResolver<ClusterNodesLine>, T> lookup) {
        try {
            return lookup.apply(
                    new LiveTargetResolver<>(
                            nodes.stream().map(this::toTargetNode).toList(),
                            new SplittableRandom()));
        } catch (IllegalArgumentException e) {
            throw new InvalidPlanException(e.getMessage() + ". The nodes are:\n" + formatTable());
        }
    }

    /// CLUSTER NODES has neither replication offsets nor machine names.
    private LiveTargetResolver.Node<ClusterNodesLine> toTargetNode(ClusterNodesLine node) {
        return new LiveTargetResolver.Node<>(
                node,
                node.host(),
                node.port(),
                node.id(),
                node.isMaster() ? Role.MASTER : Role.REPLICA,
                byId(node.masterId()),
                node.slots(),
                node.configEpoch(),
                -1,
                isResponsive(node),
                "");
    }

    /// Formats the nodes as a table.
    public String formatTable() {
        var table = new hearsay.simulations.console.Table("node", "role", "slots", "id");
        for (ClusterNodesLine node : nodes) {
            String role = node.isMaster() ? "master" : "replica of " + addressOf(node.masterId());
            if (!isResponsive(node)) role += ", does not answer";
            table.addRow(node.address(), role, Integer.toString(node.slots().size()), node.id());
        }
        return table.toString();
    }
}
