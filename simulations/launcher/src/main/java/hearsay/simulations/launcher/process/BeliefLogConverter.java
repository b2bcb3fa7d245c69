package hearsay.simulations.launcher.process;

import hearsay.gossip.model.Health;
import hearsay.gossip.model.NodeId;
import hearsay.gossip.model.SlotSet;
import hearsay.simulations.launcher.process.NodeStatus.NodeReport;
import hearsay.simulations.launcher.reshard.ClusterNodesLine;
import hearsay.simulations.observer.eventlog.NodeNames;
import hearsay.simulations.observer.status.KeyspaceInfo;
import hearsay.simulations.simulator.judge.belief.Belief;
import hearsay.simulations.simulator.judge.belief.BeliefLog;
import hearsay.simulations.simulator.judge.belief.Holdings;
import hearsay.simulations.simulator.judge.belief.NodeState;
import hearsay.simulations.simulator.judge.belief.ProcessCondition;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/// Converts cluster status snapshots into a log of each node's state and its view of the others.
public final class BeliefLogConverter {

    private BeliefLogConverter() {}

    /// Builds the log from all snapshots, in order.
    ///
    /// @param names node names by ID
    public static BeliefLog of(List<ClusterStatus> snapshots, NodeNames names) {
        var log = new BeliefLog();
        for (ClusterStatus snapshot : snapshots)
            for (NodeStatus node : snapshot.statuses()) {
                if (node.report().isPresent()) recordReport(snapshot.nanos(), node, names, log);
                else
                    log.recordCondition(
                            snapshot.nanos(), "" + node.member().port(), condition(node));
            }
        return log;
    }

    /// Records the state and the beliefs of a node that answered, and returns the beliefs.
    public static SortedMap<String, Belief> recordReport(
            long nanos, NodeStatus node, NodeNames names, BeliefLog log) {
        String name = Integer.toString(node.member().port());
        NodeReport report = node.report().orElseThrow();
        SortedMap<String, Belief> beliefs = beliefs(report.nodes(), names);
        Belief self = beliefs.get(name);
        // A replica that has just started may not know its master's address yet.
        boolean hasMaster =
                !report.isMaster() && !node.member().kind().isSentinel() && report.masterPort() > 0;
        log.recordState(
                nanos,
                name,
                new NodeState(
                        condition(node),
                        report.isMaster(),
                        hasMaster ? Integer.toString(report.masterPort()) : "",
                        self == null ? 0 : self.configEpoch(),
                        report.currentEpoch(),
                        report.clusterState().equals("ok")));
        report.sentinelStatus()
                .ifPresent(sentinelStatus ->
                        beliefs.put("" + sentinelStatus.port(), beliefOf(sentinelStatus)));
        log.recordBeliefs(nanos, name, beliefs);
        if (!node.member().kind().isSentinel())
            log.recordHoldings(nanos, name, holdingsOf(report, names));
        return beliefs;
    }

    private static Holdings holdingsOf(NodeReport report, NodeNames names) {
        Map<Integer, String> migrating = new TreeMap<>();
        Map<Integer, String> importing = new TreeMap<>();
        for (ClusterNodesLine line : report.nodes()) {
            line.migrating().forEach((slot, id) -> migrating.put(slot, names.replaceIds(id)));
            line.importing().forEach((slot, id) -> importing.put(slot, names.replaceIds(id)));
        }
        return Holdings.of(KeyspaceInfo.countKeys(report.replication()), migrating, importing);
    }

    /// Returns a Sentinel's view of the master that it monitors.
    private static Belief beliefOf(SentinelStatus sentinelStatus) {
        Health health =
                switch (sentinelStatus.status()) {
                    case "odown" -> Health.FAIL;
                    case "sdown" -> Health.PFAIL;
                    default -> Health.OK;
                };
        return new Belief(true, "", health, 0, SlotSet.EMPTY, true);
    }

    public static ProcessCondition condition(NodeStatus node) {
        return switch (node.condition()) {
            case RUNNING ->
                    node.report().isPresent() ? ProcessCondition.UP : ProcessCondition.SILENT;
            case LOCKED -> ProcessCondition.LOCKED;
            case PAUSED -> ProcessCondition.PAUSED;
            case GONE -> ProcessCondition.DOWN;
        };
    }

    private static SortedMap<String, Belief> beliefs(
            List<ClusterNodesLine> lines, NodeNames names) {
        SortedMap<String, Belief> beliefs = new TreeMap<>();
        for (ClusterNodesLine line : lines) {
            if (!line.isKnown()) continue;
            String master = line.masterId().isEmpty() ? "" : names.of(new NodeId(line.masterId()));
            SlotSet slots = line.slots();
            beliefs.put(
                    Integer.toString(line.port()),
                    new Belief(
                            line.isMaster(),
                            master,
                            health(line.flags()),
                            line.configEpoch(),
                            slots,
                            true));
        }
        return beliefs;
    }

    private static Health health(List<String> flags) {
        if (flags.contains("fail")) return Health.FAIL;
        return flags.contains("fail?") ? Health.PFAIL : Health.OK;
    }
}
