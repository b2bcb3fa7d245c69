package hearsay.simulations.dev.experiment.reviewcheck;

import hearsay.gossip.model.SlotSet;
import hearsay.simulations.launcher.process.LaunchedMember;
import hearsay.simulations.launcher.program.RespConnection;
import hearsay.simulations.launcher.reshard.ClusterNodesLine;
import hearsay.simulations.run.realtime.ProcessGroup;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/// Fails several nodes of a real cluster together, and measures the outage.
///
/// ```
///   nodes fail    all slots are served again      no further outage
///       |------------- outage ------------|------ stable ------|
/// ```
final class OutageTrial {

    private static final long POLL_MILLIS = 50;
    private static final int REPLY_TIMEOUT_MILLIS = 5_000;

    private OutageTrial() {}

    /// Fails the nodes and waits for the recovery. A machine without power sends nothing, not even
    /// a TCP reset. The processes are therefore paused, because if they were killed, the local
    /// kernel would notify their peers.
    ///
    /// @param failedNodes indexes of the nodes to fail, in port order
    /// @return milliseconds until every slot is served again; empty if that takes longer than
    ///   `timeoutMillis`
    static OptionalLong run(
            ProcessGroup cluster, Set<Integer> failedNodes, long stableMillis, long timeoutMillis)
            throws IOException, InterruptedException {
        List<Integer> ports = cluster.members().stream().map(LaunchedMember::port).toList();
        List<RespConnection> survivors = new ArrayList<>();
        try {
            for (int i = 0; i < ports.size(); i++)
                if (!failedNodes.contains(i))
                    survivors.add(cluster.connect(ports.get(i), REPLY_TIMEOUT_MILLIS));
            long startNanos = System.nanoTime();
            for (int index : failedNodes) cluster.control().pause(ports.get(index));
            long lastUnservedMillis = 0;
            while (true) {
                long elapsedMillis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos);
                if (!areAllSlotsServed(survivors)) lastUnservedMillis = elapsedMillis;
                else if (elapsedMillis - lastUnservedMillis > stableMillis)
                    return OptionalLong.of(lastUnservedMillis + POLL_MILLIS);
                if (elapsedMillis > timeoutMillis) return OptionalLong.empty();
                TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
            }
        } finally {
            survivors.forEach(RespConnection::close);
        }
    }

    /// Returns true if every slot has a master that serves clients.
    private static boolean areAllSlotsServed(List<RespConnection> nodes) throws IOException {
        SlotSet served = SlotSet.EMPTY;
        for (RespConnection node : nodes) {
            if (!"ok".equals(node.callForFields("CLUSTER", "INFO").get("cluster_state"))) continue;
            for (ClusterNodesLine line : ClusterNodesLine.parseAll(node.call("CLUSTER", "NODES")))
                if (line.isMyself() && line.isMaster()) served = served.union(line.slots());
        }
        return served.equals(SlotSet.ALL);
    }
}
