package hearsay.simulations.run.realtime;

import hearsay.gossip.member.NodesConf;
import hearsay.gossip.model.Address;
import hearsay.gossip.model.Slot;
import hearsay.simulations.simulator.world.ObservedNode;
import hearsay.simulations.simulator.world.WorldPlan;
import java.util.ArrayList;
import java.util.List;

/// Turns the `nodes` of a scenario into the node list that `up --like` launches.
final class NodeListWriter {

    private NodeListWriter() {}

    /// Returns whether `up --like` can launch the nodes. It starts all with the same settings,
    /// assigns all slots, and has no chains of replicas.
    static boolean canLaunch(WorldPlan plan) {
        List<ObservedNode> nodes = plan.observedNodes();
        var masters = nodes.stream().filter(ObservedNode::isMaster).toList();
        var masterIds = masters.stream().map(ObservedNode::id).toList();
        return plan.isCluster()
                && plan.servers().named().isEmpty()
                && masters.stream().mapToInt(node -> node.slots().size()).sum() == Slot.COUNT
                && nodes.stream()
                        .allMatch(node -> node.isMaster() || masterIds.contains(node.master()))
                && nodes.stream()
                        .allMatch(node ->
                                node.isRunning() && node.overrides().directives().isEmpty());
    }

    static String format(WorldPlan plan) {
        var entries = new ArrayList<NodesConf.Entry>();
        for (ObservedNode node : plan.observedNodes())
            entries.add(
                    node.toConfEntry(
                            Address.of(ProcessGroup.HOST, plan.firstPort() + entries.size()),
                            node.master() == null ? node.id() : node.master(),
                            entries.isEmpty()));
        return new NodesConf(entries, 0, 0).text();
    }
}
