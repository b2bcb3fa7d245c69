package hearsay.simulations.dev.experiment.histories;

import hearsay.simulations.dev.experiment.histories.runner.TargetProcess;
import java.time.Duration;
import java.util.List;

/// Waits until a cluster has settled after a step. It has settled when nothing has changed for
/// longer than any timer that may be running.
final class ClusterViewPoller {

    private static final int POLL_MILLIS = 150;

    /// A replica waits up to a second before it requests votes, and reconnects once a second.
    private static final int REPLICA_DELAY_MILLIS = 1_100;

    /// A replica migrates to an orphaned master after five seconds.
    private static final int MIGRATION_DELAY_MILLIS = 5_000;

    /// Time for which a forgotten node stays blacklisted. In Valkey such a node keeps sending MEET,
    /// and is added and forgotten again until then.
    private static final int BLACKLIST_MILLIS = 60_000;

    private final ComparedCluster cluster;
    private final long nodeTimeoutMillis;

    ClusterViewPoller(ComparedCluster cluster, Duration nodeTimeout) {
        this.cluster = cluster;
        nodeTimeoutMillis = nodeTimeout.toMillis();
    }

    /// Returns the lines of the settled [ClusterSnapshot], or of the last one if it never settles.
    List<String> awaitSettled() throws InterruptedException {
        long lastChange = cluster.servers.millis();
        long deadline = lastChange + BLACKLIST_MILLIS + 3 * longestQuietMillis();
        List<String> previous = List.of();
        long meetCount = 0;
        while (true) {
            cluster.servers.sleep(POLL_MILLIS);
            var snapshot = new ClusterSnapshot(cluster);
            long now = cluster.servers.millis();
            List<String> lines = snapshot.lines();
            if (!lines.equals(previous) || snapshot.meetCount() != meetCount) lastChange = now;
            meetCount = snapshot.meetCount();
            previous = lines;
            if (now - lastChange >= quietMillis(snapshot) || now > deadline) return lines;
        }
    }

    private long quietMillis(ClusterSnapshot snapshot) {
        if (snapshot.mayReplicaAct()) return longestQuietMillis();
        // Detecting a failure takes up to 1.5 node timeouts, and clearing FAIL takes two.
        if (!snapshot.isConsistent()) return 2 * nodeTimeoutMillis + 2 * POLL_MILLIS;
        // All nodes exchange a heartbeat within half a node timeout.
        boolean isAnyNodeDown = cluster.runningNodes().size() < TargetProcess.COUNT;
        return nodeTimeoutMillis / 2 + (isAnyNodeDown ? REPLICA_DELAY_MILLIS : 2 * POLL_MILLIS);
    }

    /// A lost election is retried after four node timeouts.
    private long longestQuietMillis() {
        return Math.max(MIGRATION_DELAY_MILLIS, 4 * nodeTimeoutMillis) + REPLICA_DELAY_MILLIS;
    }
}
