package hearsay.simulations.testkit.group;

import hearsay.gossip.model.NodeFlags;
import hearsay.gossip.model.NodeId;
import hearsay.gossip.model.SlotSet;
import hearsay.simulations.observer.status.ClusterStatus;
import hearsay.simulations.observer.status.DetailedStatus;
import hearsay.simulations.observer.status.DetailedStatus.Instances;
import java.util.Collections;
import java.util.TreeMap;
import java.util.TreeSet;

/// Converts the status of a real server to the view on which the test kit's waits depend.
public final class ReportedViews {

    private ReportedViews() {}

    public static ProcessView of(DetailedStatus status, String masterName) {
        if (!status.monitoredMasters().isEmpty()) return ofSentinel(status, masterName);
        var cluster = status.cluster();

        return cluster == null
                ? new ServerView(
                        status.masterPort().orElse(0),
                        status.isLinkUp(),
                        status.offset(),
                        status.blockedClients())
                : ofMember(status, cluster);
    }

    private static SentinelView ofSentinel(DetailedStatus status, String masterName) {
        return new SentinelView(
                status.advertisedPort(masterName).orElse(0),
                status.monitoredMasters().getFirst().port(),
                status.flagsOf(Instances.MASTER, masterName).contains("master"),
                status.flagsOf(Instances.MASTER, masterName).stream()
                        .anyMatch(flags -> flags.contains("s_down")),
                Collections.frequency(status.flagsOf(Instances.REPLICAS, masterName), "slave"),
                Collections.frequency(status.flagsOf(Instances.SENTINELS, masterName), "sentinel"));
    }

    private static MemberView ofMember(DetailedStatus status, ClusterStatus cluster) {
        var owners = new TreeMap<NodeId, SlotSet>();
        var suspected = new TreeSet<NodeId>();
        var unlinked = new TreeSet<NodeId>();
        var masters = new TreeMap<NodeId, NodeId>();
        for (var node : cluster.conf().nodes()) {
            if (!node.slots().isEmpty()) owners.put(node.id(), node.slots());
            if (node.master() != null) masters.put(node.id(), node.master());
            if ((node.flags() & NodeFlags.FAILING) != 0) suspected.add(node.id());
            if (!node.connected()) unlinked.add(node.id());
        }
        return new MemberView(
                cluster.id(),
                cluster.isOk(),
                cluster.master(),
                cluster.slots(),
                cluster.configEpoch(),
                owners,
                suspected,
                unlinked,
                masters,
                status.isLinkUp(),
                status.offset(),
                status.blockedClients());
    }
}
