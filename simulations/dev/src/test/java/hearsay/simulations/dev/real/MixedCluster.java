package hearsay.simulations.dev.real;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.tiers.Eventually;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// A cluster of Hearsay nodes and redis-servers, formed with redis-cli. Nodes are identified by
/// port.
final class MixedCluster implements AutoCloseable {

    /// The implementation that a node runs.
    enum Kind {
        OURS,
        REDIS_SERVER;

        Kind other() {
            return this == OURS ? REDIS_SERVER : OURS;
        }
    }

    private final Map<Integer, AutoCloseable> running = new LinkedHashMap<>();

    /// Starts a node that has not joined the cluster yet.
    int start(Kind kind) throws Exception {
        if (kind == Kind.OURS) {
            var node = RealNode.startClustered();
            running.put(node.port(), node);
            return node.port();
        }
        var server = RedisProcess.startClustered();
        running.put(server.port(), server);
        return server.port();
    }

    /// Stops a node without notifying the others.
    void stop(int port) throws Exception {
        var node = running.remove(port);
        assertThat(node).as("node " + port).isNotNull();
        if (node != null) node.close();
    }

    /// Creates the cluster, dividing the slots among the masters.
    void createWithRedisCli(List<Integer> masters) throws Exception {
        var args = new ArrayList<String>(masters.stream().map(MixedCluster::address).toList());
        args.add("--cluster-yes");
        redisCli("create", args);
        awaitHealth();
    }

    void addReplica(int replica, int master) throws Exception {
        redisCli(
                "add-node",
                List.of(
                        address(replica),
                        address(master),
                        "--cluster-slave",
                        "--cluster-master-id",
                        call(master, "CLUSTER MYID")));
        awaitHealth();
    }

    /// Forms a cluster of all nodes at once; redis-cli would add them one by one.
    ///
    /// @param replicas maps each replica to its master
    void formDirectly(List<Integer> masters, Map<Integer, Integer> replicas) throws Exception {
        int slotCount = 16_384;
        for (int i = 0; i < masters.size(); i++) {
            int from = slotCount * i / masters.size();
            int to = slotCount * (i + 1) / masters.size() - 1;
            assertOk(masters.get(i), "CLUSTER ADDSLOTSRANGE " + from + " " + to);
            assertOk(masters.get(i), "CLUSTER SET-CONFIG-EPOCH " + (i + 1));
        }
        var ports = List.copyOf(running.keySet());
        for (int i = 0; i < ports.size(); i++)
            for (int j = 0; j < i; j++)
                assertOk(ports.get(i), "CLUSTER MEET 127.0.0.1 " + ports.get(j));
        Eventually.holds(() -> {
            for (int port : ports)
                assertThat(call(port, "CLUSTER NODES").lines())
                        .hasSize(ports.size())
                        .noneMatch(line -> line.contains("handshake"));
        });
        for (var replica : replicas.entrySet())
            assertOk(
                    replica.getKey(),
                    "CLUSTER REPLICATE " + call(replica.getValue(), "CLUSTER MYID"));
        awaitHealth();
    }

    private static void assertOk(int port, String command) throws Exception {
        assertThat(call(port, command)).as(command).isEqualTo("OK");
    }

    /// Makes all other nodes forget a node, and stops it.
    void remove(int port) throws Exception {
        int otherPort = running.keySet().stream().filter(p -> p != port).findFirst().orElseThrow();
        redisCli("del-node", List.of(address(otherPort), call(port, "CLUSTER MYID")));
        stop(port);
        awaitHealth();
    }

    private static void redisCli(String subcommand, List<String> arguments) throws Exception {
        var args = new ArrayList<Object>(List.of("--cluster", subcommand));
        args.addAll(arguments);
        RedisTools.run("redis-cli", args.toArray()).assertSuccess();
    }

    /// Waits until every node knows exactly the running nodes and their roles, all slots are
    /// served, and all replicas are in sync.
    void awaitHealth() {
        Eventually.holds(() -> {
            int replicas = 0;
            for (int port : running.keySet()) {
                var replication = replicationInfo(port);
                if (!replication.getOrDefault("role", "").equals("slave")) continue;
                assertThat(replication).containsEntry("master_link_status", "up");
                replicas++;
            }
            for (int port : running.keySet()) {
                assertThat(call(port, "CLUSTER INFO"))
                        .contains("cluster_state:ok", "cluster_slots_ok:16384");
                var nodeLines = call(port, "CLUSTER NODES").lines().toList();
                assertThat(nodeLines)
                        .as("nodes known to %d", port)
                        .hasSize(running.size())
                        .noneMatch(line -> line.contains("fail") || line.contains("handshake"));
                assertThat(nodeLines.stream().filter(line -> line.contains("slave ")))
                        .hasSize(replicas);
            }
        });
    }

    /// Returns the fields of a node's INFO replication.
    Map<String, String> replicationInfo(int port) throws Exception {
        try (var client = BlockingClient.to("127.0.0.1", port)) {
            return client.callForFields("INFO replication");
        }
    }

    static String call(int port, String command) throws Exception {
        try (var client = BlockingClient.to("127.0.0.1", port)) {
            return client.callForText(command);
        }
    }

    private static String address(int port) {
        return "127.0.0.1:" + port;
    }

    @Override
    public void close() throws Exception {
        for (var node : running.values()) node.close();
    }
}
