package hearsay.simulations.dev.experiment.histories;

import hearsay.gossip.model.SlotRange;
import hearsay.simulations.dev.experiment.histories.runner.ReplyFormatter;
import hearsay.simulations.launcher.reshard.ClusterNodesLine;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// The views of all running nodes at one moment, and their replication state.
///
/// A view lists every known node's role, slots, epoch and flags.
final class ClusterSnapshot {

    private static final List<String> COMPARED_FLAGS =
            List.of("fail", "fail?", "noaddr", "nofailover");

    private final ComparedCluster cluster;
    private final Map<Integer, List<ClusterNodesLine>> views = new TreeMap<>();
    private final Map<String, List<Integer>> observersByView = new LinkedHashMap<>();
    private final SequencedMap<Integer, String> replication = new TreeMap<>();
    private final SequencedMap<Integer, String> openSlots = new TreeMap<>();
    private long meetCount;
    private boolean isAnyLinkDown;
    private boolean isAnyStateDown;

    ClusterSnapshot(ComparedCluster cluster) {
        this.cluster = cluster;
        for (int observer : cluster.runningNodes()) {
            List<ClusterNodesLine> view = cluster.nodesSeenBy(observer);
            views.put(observer, view);
            observersByView
                    .computeIfAbsent(formatView(observer, view), _ -> new ArrayList<>())
                    .add(observer);
            replication.put(observer, formatReplication(observer));
            for (ClusterNodesLine node : view)
                if (!node.migrating().isEmpty() || !node.importing().isEmpty())
                    openSlots.put(
                            observer,
                            cluster.normalize(
                                    "migrating "
                                            + node.migrating()
                                            + ", importing "
                                            + node.importing()));
        }
    }

    /// Returns one line per distinct view, with the nodes that share it, and then the other state.
    List<String> lines() {
        List<String> lines = new ArrayList<>();
        observersByView.forEach((text, observers) -> lines.add(observers + " " + text));
        lines.add(ReplyFormatter.formatLine("replication", replication));
        if (!openSlots.isEmpty()) lines.add(ReplyFormatter.formatLine("open slots", openSlots));
        return lines;
    }

    /// Returns the number of MEET packets sent so far. A node that is added and forgotten again
    /// between two snapshots leaves no other trace.
    long meetCount() {
        return meetCount;
    }

    /// Returns true if the cluster is up, all nodes agree, all replicas of running masters are
    /// connected, and exactly the killed and paused nodes are flagged FAIL.
    boolean isConsistent() {
        return observersByView.size() == 1
                && !isAnyLinkDown
                && !isAnyStateDown
                && views.values().stream()
                        .flatMap(List::stream)
                        .allMatch(node -> node.isKnown() && node.isFailing() == isDown(node));
    }

    private boolean isDown(ClusterNodesLine node) {
        return cluster.nodeOf(node.id()).map(cluster::isDown).orElse(true);
    }

    /// Returns true if a replica may still act after a long delay: retry an election, or migrate to
    /// a master without replicas.
    boolean mayReplicaAct() {
        for (List<ClusterNodesLine> view : views.values())
            for (ClusterNodesLine self : view) {
                if (!self.isMyself() || self.isMaster()) continue;
                for (ClusterNodesLine master : view) {
                    if (master.slots().isEmpty()) continue;
                    boolean mayAct =
                            master.id().equals(self.masterId())
                                    ? master.isFailing()
                                    : replicaCount(view, master.id()) == 0
                                            && replicaCount(view, self.masterId()) > 1;
                    if (mayAct) return true;
                }
            }
        return false;
    }

    private static long replicaCount(List<ClusterNodesLine> view, String masterId) {
        return view.stream()
                .filter(node -> node.masterId().equals(masterId) && !node.isFailing())
                .count();
    }

    private String formatView(int observer, List<ClusterNodesLine> view) {
        Map<String, String> info = cluster.callForFields(observer, "CLUSTER", "INFO");
        meetCount += Long.parseLong(info.getOrDefault("cluster_stats_messages_meet_sent", "0"));
        String state = info.getOrDefault("cluster_state", "?");
        isAnyStateDown |= !state.equals("ok");
        return view.stream()
                .map(this::formatNode)
                .sorted()
                .collect(Collectors.joining("; ", "state " + state + ": ", ""));
    }

    private String formatNode(ClusterNodesLine node) {
        if (node.flags().contains("handshake"))
            return "handshake with " + cluster.normalize(node.address());
        var text = new StringBuilder(cluster.nameOf(node.id()));
        if (node.isMaster()) text.append(" master, epoch ").append(node.configEpoch());
        else text.append(" replica of ").append(cluster.nameOf(node.masterId()));
        if (!node.slots().isEmpty())
            text.append(
                    node.slots().ranges().stream()
                            .map(SlotRange::toString)
                            .collect(Collectors.joining(" ", ", ", "")));
        for (String flag : COMPARED_FLAGS)
            if (node.flags().contains(flag)) text.append(", ").append(flag);
        return text.toString();
    }

    private String formatReplication(int node) {
        Map<String, String> info = cluster.callForFields(node, "INFO", "replication");
        if (!info.containsKey("master_host")) return info.getOrDefault("role", "no reply");
        String master = cluster.normalize(info.get("master_host") + ":" + info.get("master_port"));
        String link = info.get("master_link_status");
        isAnyLinkDown |=
                !"up".equals(link)
                        && cluster.runningNodes().stream()
                                .anyMatch(running -> master.equals("node " + running));
        return "link to " + master + " " + link;
    }
}
