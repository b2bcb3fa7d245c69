package hearsay.simulations.dev.experiment.histories.sentinels;

import hearsay.simulations.dev.experiment.histories.runner.TargetProcess;
import hearsay.simulations.launcher.process.SentinelProcesses;
import hearsay.simulations.run.realtime.ProcessGroup;
import java.io.IOException;
import java.util.function.Predicate;

/// Resets nodes and Sentinels to the initial state of a history, from any state: node 0 is the
/// master of the other two, and the Sentinels monitor it from scratch.
final class SentinelGroupResetter {

    private static final int QUORUM = TargetProcess.SENTINELS.size() / 2 + 1;

    /// Each node gets a different priority, so that random run IDs never decide which one is
    /// promoted.
    private static final int PRIORITY_STEP = 10;

    private final MonitoredNodes nodes;

    SentinelGroupResetter(MonitoredNodes nodes) {
        this.nodes = nodes;
    }

    void reset() throws IOException, InterruptedException {
        nodes.restoreAll();
        for (TargetProcess sentinel : TargetProcess.SENTINELS)
            nodes.awaitOk(sentinel, "SENTINEL", "REMOVE", SentinelProcesses.MASTER_NAME);
        for (TargetProcess node : TargetProcess.MONITORED_NODES) configure(node);
        for (TargetProcess node : TargetProcess.MONITORED_NODES)
            replicate(node, TargetProcess.node(0));
        for (TargetProcess node : TargetProcess.MONITORED_NODES) awaitLink(node);
        for (TargetProcess node : TargetProcess.MONITORED_NODES)
            nodes.awaitOk(node, "CONFIG", "REWRITE");
        for (TargetProcess sentinel : TargetProcess.SENTINELS) monitor(sentinel);
    }

    private void configure(TargetProcess node) throws InterruptedException {

        String priority = Integer.toString(PRIORITY_STEP * (1 + node.number()));
        nodes.awaitOk(node, "CONFIG", "SET", "replica-priority", priority);
        nodes.awaitOk(node, "CONFIG", "SET", "replica-announce-port", nodes.announcedPort(node));
    }

    private void replicate(TargetProcess node, TargetProcess master) throws InterruptedException {
        if (node.equals(master)) nodes.awaitOk(node, "REPLICAOF", "NO", "ONE");
        else nodes.awaitOk(node, "REPLICAOF", ProcessGroup.HOST, nodes.announcedPort(master));
    }

    private void awaitLink(TargetProcess node) throws InterruptedException {
        Predicate<String> isLinked =
                info ->
                        node.number() == 0
                                ? info.lines().filter(line -> line.contains("state=online")).count()
                                        == TargetProcess.MONITORED_NODES.size() - 1
                                : info.contains("master_link_status:up");
        nodes.awaitReply(node.index(), isLinked, "INFO", "replication");
    }

    private void monitor(TargetProcess sentinel) throws InterruptedException {

        nodes.awaitOk(
                sentinel,
                "SENTINEL",
                "CONFIG",
                "SET",
                "announce-port",
                nodes.announcedPort(sentinel));
        nodes.awaitOk(
                sentinel,
                "SENTINEL",
                "MONITOR",
                SentinelProcesses.MASTER_NAME,
                ProcessGroup.HOST,
                nodes.announcedPort(TargetProcess.node(0)),
                Integer.toString(QUORUM));
        nodes.awaitOk(
                sentinel,
                "SENTINEL",
                "SET",
                SentinelProcesses.MASTER_NAME,
                "down-after-milliseconds",
                Long.toString(nodes.downAfter().toMillis()),
                "failover-timeout",
                Integer.toString(MonitoredNodes.FAILOVER_TIMEOUT_MILLIS));
    }
}
