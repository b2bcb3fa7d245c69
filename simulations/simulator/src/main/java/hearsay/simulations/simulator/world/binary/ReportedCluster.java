package hearsay.simulations.simulator.world.binary;

import hearsay.gossip.member.NodesConf;
import hearsay.gossip.model.NodeFlags;
import hearsay.gossip.model.NodeId;
import hearsay.gossip.model.SlotSet;
import hearsay.simulations.observer.status.ClusterStatus;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// A real node's view of the cluster, from its replies to CLUSTER INFO and CLUSTER NODES.
///
/// @param myself the node's own line
record ReportedCluster(NodesConf conf, NodesConf.Entry myself, boolean isOk)
        implements ClusterStatus {

    static ReportedCluster parse(Map<String, String> info, String nodes) {
        try {
            var entries = NodesConf.parse(nodes).nodes();
            long currentEpoch = Long.parseLong(info.getOrDefault("cluster_current_epoch", ""));
            return new ReportedCluster(
                    new NodesConf(entries, currentEpoch, 0),
                    entries.stream().filter(NodesConf.Entry::isMyself).findFirst().orElseThrow(),
                    "ok".equals(info.get("cluster_state")));
        } catch (NodesConf.CorruptFileException | NumberFormatException e) {
            throw new ServerException(
                    "The server's reply to CLUSTER NODES or CLUSTER INFO is not understood (%s):\n%s"
                            .formatted(e.getMessage(), nodes));
        }
    }

    @Override
    public NodeId id() {
        return myself.id();
    }

    @Override
    public boolean isMaster() {
        return (myself.flags() & NodeFlags.MASTER) != 0;
    }

    @Override
    public @Nullable NodeId master() {
        return myself.master();
    }

    @Override
    public SlotSet slots() {
        return myself.slots();
    }

    @Override
    public long configEpoch() {
        return myself.configEpoch();
    }
}
