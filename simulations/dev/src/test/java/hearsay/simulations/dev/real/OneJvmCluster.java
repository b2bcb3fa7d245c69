package hearsay.simulations.dev.real;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.node.config.LoadedConfig;
import hearsay.node.host.FreePorts;
import hearsay.node.host.NodeHost;
import hearsay.tiers.Eventually;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// A cluster of masters and replicas in one JVM, formed with the usual CLUSTER commands.
///
/// Nodes are numbered with the masters first, then each master's first replica in the same order,
/// then the second replicas.
final class OneJvmCluster implements AutoCloseable {

    private static final int SLOT_COUNT = 16_384;

    private final int masterCount;
    private final List<Integer> ports;
    private final List<Path> directories;
    private final NodeHost host;

    private OneJvmCluster(
            int masterCount, List<Integer> ports, List<Path> directories, NodeHost host) {
        this.masterCount = masterCount;
        this.ports = ports;
        this.directories = directories;
        this.host = host;
    }

    /// Starts a healthy cluster with every replica in sync.
    static OneJvmCluster start(int masterCount, int replicasPerMaster, String... directives)
            throws Exception {
        var cluster = startUnformed(masterCount, masterCount * (1 + replicasPerMaster), directives);
        cluster.form();
        return cluster;
    }

    /// Starts nodes that do not know each other yet.
    static OneJvmCluster startUnformed(int masterCount, int nodeCount, String... directives)
            throws Exception {
        var configs = new ArrayList<LoadedConfig>();
        var ports = new ArrayList<Integer>();
        var directories = new ArrayList<Path>();
        for (int i = 0; i < nodeCount; i++) {
            ports.add(FreePorts.reserveWithBuses());
            directories.add(RealNode.createTempDirectory());
        }
        var args = new ArrayList<String>();
        args.addAll(RealNode.CLUSTER_DIRECTIVES);
        args.addAll(List.of(directives));
        for (int i = 0; i < nodeCount; i++) {
            configs.add(RealNode.loadConfig("127.0.0.1", ports.get(i), directories.get(i), args));
        }
        return new OneJvmCluster(masterCount, ports, directories, NodeHost.start(configs));
    }

    private void form() throws Exception {
        for (int i = 0; i < masterCount; i++) {
            try (var client = connect(i)) {
                long from = (long) SLOT_COUNT * i / masterCount;
                long to = (long) SLOT_COUNT * (i + 1) / masterCount - 1;
                assertOk(client, "CLUSTER ADDSLOTSRANGE " + from + " " + to);
                assertOk(client, "CLUSTER SET-CONFIG-EPOCH " + (i + 1));
            }
        }
        for (int i = 0; i < ports.size(); i++) {
            try (var client = connect(i)) {
                // Meet all pairs instead of waiting for gossip.
                for (int j = 0; j < i; j++) {
                    assertOk(client, "CLUSTER MEET 127.0.0.1 " + ports.get(j));
                }
            }
        }
        awaitHandshakes();
        for (int i = masterCount; i < ports.size(); i++) {
            try (var client = connect(i)) {
                assertOk(client, "CLUSTER REPLICATE " + id(i % masterCount));
            }
        }
        awaitHealth();
    }

    private static void assertOk(BlockingClient client, String command) throws Exception {
        assertThat(client.callForText(command)).as(command).isEqualTo("OK");
    }

    private void awaitHandshakes() {
        Eventually.holds(() -> {
            for (int i = 0; i < ports.size(); i++) {
                assertThat(call(i, "CLUSTER NODES").lines())
                        .hasSize(ports.size())
                        .noneMatch(line -> line.contains("handshake"));
            }
        });
    }

    /// Waits until every node reports a healthy cluster and every replica is in sync.
    void awaitHealth() {
        Eventually.holds(() -> {
            for (int i = 0; i < ports.size(); i++) {
                try (var client = connect(i)) {
                    assertThat(client.callForFields("CLUSTER INFO"))
                            .containsEntry("cluster_state", "ok")
                            .containsEntry("cluster_size", Integer.toString(masterCount))
                            .containsEntry("cluster_slots_fail", "0");
                    var replication = client.callForFields("INFO replication");
                    if (replication.getOrDefault("role", "").equals("slave")) {
                        assertThat(replication).containsEntry("master_link_status", "up");
                    }
                    var nodeLines = client.callForText("CLUSTER NODES");
                    assertThat(nodeLines.lines().filter(l -> l.contains("slave ")).count())
                            .isEqualTo(ports.size() - masterCount);
                }
            }
        });
    }

    int size() {
        return ports.size();
    }

    int masterCount() {
        return masterCount;
    }

    int port(int node) {
        return ports.get(node);
    }

    List<Integer> ports() {
        return ports;
    }

    BlockingClient connect(int node) throws Exception {
        return BlockingClient.to("127.0.0.1", ports.get(node));
    }

    String call(int node, String command) throws Exception {
        try (var client = connect(node)) {
            return client.callForText(command);
        }
    }

    String id(int node) throws Exception {
        return call(node, "CLUSTER MYID");
    }

    /// Returns `master` or `slave`, as the node reports it.
    String role(int node) throws Exception {
        try (var client = connect(node)) {
            return String.valueOf(client.callForFields("INFO replication").get("role"));
        }
    }

    @Override
    public void close() {
        host.stop();
        for (var directory : directories) RealNode.deleteRecursively(directory);
    }
}
