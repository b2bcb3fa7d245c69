package hearsay.simulations.dev.experiment.histories;

import hearsay.gossip.model.SlotRange;
import hearsay.gossip.topology.ClusterPlan;
import hearsay.simulations.launcher.reshard.ClusterNodesLine;
import java.io.IOException;
import java.util.List;
import java.util.Random;

/// Forms the initial cluster of a history with the commands of `redis-cli --cluster create`: nodes
/// 0 to 2 are masters with one key each, and nodes 3 to 5 are their replicas.
final class ClusterBuilder {

    private static final int MASTER_COUNT = 3;

    /// The cron period. Starts are spread over it, so that a race goes differently in each run.
    private static final int CRON_MILLIS = 100;

    /// Time after which MEET is repeated. A handshake that times out is not retried.
    private static final int MEET_RETRY_MILLIS = 3_000;

    /// Time allowed for the first sync. It never completes if the replica is too old to read its
    /// master's RDB format.
    private static final int SYNC_TIMEOUT_MILLIS = 3_000;

    private final ComparedCluster cluster;
    private final List<Integer> nodes = ComparedCluster.allNodes();

    ClusterBuilder(ComparedCluster cluster) {
        this.cluster = cluster;
    }

    void build(long seed) throws IOException, InterruptedException {
        var random = new Random(seed);
        for (int node : nodes) {
            cluster.servers.sleep(random.nextInt(CRON_MILLIS));
            cluster.servers.start(node);
        }
        for (int node : nodes) cluster.start(node);
        // A reused node may be introduced again by one that has not been reset yet.
        cluster.require("all nodes to be reset", this::resetAll);
        List<SlotRange> ranges = ClusterPlan.splitSlots(MASTER_COUNT);
        for (int node : nodes) {
            cluster.drawId(node);
            requireOk(node, "CLUSTER SET-CONFIG-EPOCH " + (node + 1));
            if (node >= MASTER_COUNT) continue;
            SlotRange range = ranges.get(node);
            requireOk(node, "CLUSTER ADDSLOTSRANGE " + range.first() + " " + range.last());
        }
        meetAll();
        for (int node : nodes.subList(MASTER_COUNT, nodes.size()))
            requireOk(node, "CLUSTER REPLICATE " + cluster.idOf(node - MASTER_COUNT));
        cluster.require("all nodes to agree", () -> nodes.stream().allMatch(this::seesAllRoles));
        cluster.await(
                SYNC_TIMEOUT_MILLIS,
                () -> nodes.stream().skip(MASTER_COUNT).allMatch(cluster::isLinkUp));
        for (int node = 0; node < MASTER_COUNT; node++)
            requireOk(node, "SET " + ComparedCluster.KEYS.get(node) + " 0");
        // A master streams to a new replica only after its first ACK, up to a second after the
        // sync.
        cluster.await(SYNC_TIMEOUT_MILLIS, () -> nodes.stream().allMatch(this::hasKey));
    }

    /// A master must be empty to be reset. A replica rejects FLUSHALL, but loses its data anyway
    /// when the reset changes its role.
    private boolean resetAll() {
        boolean isReset = true;
        for (int node : nodes) {
            cluster.call(node, "FLUSHALL");
            isReset &= cluster.call(node, "CLUSTER", "RESET", "HARD").equals("OK");
        }
        return isReset && nodes.stream().allMatch(node -> cluster.nodesSeenBy(node).size() == 1);
    }

    private void meetAll() throws InterruptedException {
        long[] nextMeetMillis = {cluster.servers.millis()};
        cluster.require(
                "all nodes to know each other",
                () -> {
                    if (cluster.servers.millis() >= nextMeetMillis[0]) {
                        nextMeetMillis[0] += MEET_RETRY_MILLIS;
                        for (int node : nodes)
                            for (int other : nodes.subList(0, node))
                                cluster.call(
                                        node,
                                        "CLUSTER",
                                        "MEET",
                                        cluster.servers.host(other),
                                        cluster.port(other));
                    }
                    return nodes.stream().allMatch(this::knowsAll);
                });
    }

    private boolean knowsAll(int observer) {
        List<ClusterNodesLine> view = cluster.nodesSeenBy(observer);
        return view.size() == nodes.size() && view.stream().allMatch(ClusterNodesLine::isKnown);
    }

    private boolean seesAllRoles(int observer) {
        List<ClusterNodesLine> view = cluster.nodesSeenBy(observer);
        return view.stream().filter(ClusterNodesLine::isMaster).count() == MASTER_COUNT
                && view.stream().noneMatch(ClusterNodesLine::isSuspected)
                && cluster.call(observer, "CLUSTER", "INFO").contains("cluster_state:ok");
    }

    private boolean hasKey(int node) {
        return cluster.call(node, "DBSIZE").equals("1");
    }

    private void requireOk(int node, String command) throws InterruptedException {
        cluster.require(
                "node " + node + " to accept " + command,
                () -> cluster.call(node, command).equals("OK"));
    }
}
