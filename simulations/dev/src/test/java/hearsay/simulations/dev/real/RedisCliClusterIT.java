package hearsay.simulations.dev.real;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.client.connection.Endpoint;
import hearsay.simulations.dev.experiment.load.DataSetLoader;
import hearsay.simulations.dev.experiment.load.HearsayClient;
import hearsay.simulations.dev.experiment.load.KeyspaceDigest;
import hearsay.simulations.dev.experiment.load.MixedTypeDataSet;
import hearsay.simulations.launcher.process.reshard.ClusterConnections;
import hearsay.simulations.launcher.program.NodeAccess;
import hearsay.simulations.launcher.reshard.Diagnosis;
import hearsay.tiers.Eventually;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/// Runs every subcommand of `redis-cli --cluster` against a Hearsay cluster that redis-cli created,
/// with keys of all types. After each subcommand that moves data, no key may be lost, duplicated or
/// changed.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class RedisCliClusterIT {

    private static final int KEY_COUNT = 3_000;
    private static final long DAY_MILLIS = 86_400_000;

    private final List<RealNode> nodes = new ArrayList<>();
    private final MixedTypeDataSet keys =
            new MixedTypeDataSet(KEY_COUNT, System.currentTimeMillis() + DAY_MILLIS);
    private final List<KeyspaceDigest> baselineDigests = new ArrayList<>();

    @BeforeAll
    void createCluster() throws Exception {
        RedisTools.run("redis-cli", "--version").assertSuccess();
        for (int i = 0; i < 6; i++) nodes.add(node());
        var createArgs = new ArrayList<Object>();
        for (var node : nodes) createArgs.add(address(node));
        createArgs.addAll(List.of("--cluster-replicas", "1", "--cluster-yes"));
        assertThat(runClusterCommand("create", createArgs.toArray()).assertSuccess())
                .contains("[OK] All nodes agree about slots configuration.")
                .contains("[OK] All 16384 slots covered.");
        awaitAgreement();
        try (var client = HearsayClient.to(seeds())) {
            DataSetLoader.load(client, keys);
        }
        baselineDigests.add(takeDigest());
        assertThat(baselineDigests.getFirst().keyCount()).isEqualTo(KEY_COUNT);
    }

    @AfterAll
    void stopCluster() {
        for (var node : nodes) node.close();
    }

    @Test
    @Order(1)
    void redis_cli_check_and_info_report_health_and_key_count() throws Exception {
        assertThat(runClusterCommand("check", address(0)).assertSuccess())
                .contains("[OK] %d keys in 3 masters.".formatted(KEY_COUNT))
                .contains("[OK] All nodes agree about slots configuration.")
                .contains("[OK] All 16384 slots covered.");
        assertThat(runClusterCommand("info", address(5)).assertSuccess())
                .contains("[OK] %d keys in 3 masters.".formatted(KEY_COUNT));
    }

    @Test
    @Order(2)
    void redis_cli_call_targets_all_nodes_or_only_masters() throws Exception {
        assertThat(runClusterCommand("call", address(0), "PING").assertSuccess().lines())
                .filteredOn(line -> line.endsWith(": PONG"))
                .hasSize(6);
        assertThat(
                        runClusterCommand("call", address(0), "ROLE", "--cluster-only-masters")
                                .assertSuccess()
                                .lines())
                .filteredOn(line -> line.contains(": master"))
                .hasSize(3);
    }

    @Test
    @Order(3)
    void redis_cli_set_timeout_reaches_every_node() throws Exception {
        var output = runClusterCommand("set-timeout", address(0), 6_000).output();
        assertThat(output).contains(">>> New node timeout set.");
        for (var node : nodes)
            try (var client = node.connect()) {
                assertThat(client.call("CONFIG GET cluster-node-timeout").pretty())
                        .contains("\"6000\"");
            }
    }

    @Test
    @Order(4)
    void redis_cli_reshard_moves_slots_with_their_keys() throws Exception {
        assertThat(
                        runClusterCommand(
                                        "reshard",
                                        address(0),
                                        "--cluster-from",
                                        id(0),
                                        "--cluster-to",
                                        id(1),
                                        "--cluster-slots",
                                        150,
                                        "--cluster-yes")
                                .assertSuccess())
                .contains("Moving slot 0 from " + address(0) + " to " + address(1));
        assertClusterConsistent();
        assertThat(slotCount(1)).isEqualTo(5_462 + 150);
    }

    @Test
    @Order(5)
    void redis_cli_rebalance_moves_slots_back() throws Exception {
        assertThat(runClusterCommand("rebalance", address(0)).assertSuccess())
                .contains(">>> Rebalancing across 3 nodes.");
        assertClusterConsistent();
        assertThat(slotCount(1)).isBetween(5_461, 5_462);
    }

    @Test
    @Order(6)
    void redis_cli_fix_completes_open_slot() throws Exception {
        int slot = findSlotWithKeys(0, 1);
        try (var source = nodes.get(0).connect();
                var target = nodes.get(1).connect()) {
            assertThat(target.callForText("CLUSTER SETSLOT %d IMPORTING %s".formatted(slot, id(0))))
                    .isEqualTo("OK");
            assertThat(source.callForText("CLUSTER SETSLOT %d MIGRATING %s".formatted(slot, id(1))))
                    .isEqualTo("OK");
            var key = source.call("CLUSTER GETKEYSINSLOT %d 1".formatted(slot)).items().getFirst();
            assertThat(
                            source.callForText(
                                    "MIGRATE 127.0.0.1 %d %s 0 5000"
                                            .formatted(nodes.get(1).port(), key.text())))
                    .isEqualTo("OK");
        }
        assertThat(runClusterCommand("check", address(0)).output())
                .contains("The following slots are open");
        assertThat(runClusterCommand("fix", address(0), "--cluster-yes").assertSuccess())
                .contains(">>> Fixing open slot " + slot)
                .contains("[OK] All 16384 slots covered.");
        assertClusterConsistent();
    }

    @Test
    @Order(7)
    void redis_cli_adds_reshards_and_deletes_node() throws Exception {
        nodes.add(node());
        assertThat(runClusterCommand("add-node", address(6), address(0)).assertSuccess())
                .contains("[OK] New node added correctly.");
        awaitAgreement();
        runClusterCommand(
                        "reshard",
                        address(0),
                        "--cluster-from",
                        id(2),
                        "--cluster-to",
                        id(6),
                        "--cluster-slots",
                        30,
                        "--cluster-yes")
                .assertSuccess();
        assertClusterConsistent();
        assertThat(slotCount(6)).isEqualTo(30);
        assertThat(runClusterCommand("del-node", address(0), id(6)).output())
                .contains("[ERR] Node " + address(6) + " is not empty!");
        runClusterCommand(
                        "reshard",
                        address(0),
                        "--cluster-from",
                        id(6),
                        "--cluster-to",
                        id(2),
                        "--cluster-slots",
                        30,
                        "--cluster-yes")
                .assertSuccess();
        assertThat(runClusterCommand("del-node", address(0), id(6)).assertSuccess())
                .contains(">>> Sending CLUSTER RESET SOFT to the deleted node.");
        assertThat(nodes.get(6).call("CLUSTER NODES").lines()).hasSize(1);
        nodes.removeLast().close();
        assertClusterConsistent();
    }

    @Test
    @Order(8)
    void redis_cli_adds_replica_to_given_master() throws Exception {
        nodes.add(node());
        assertThat(
                        runClusterCommand(
                                        "add-node",
                                        address(6),
                                        address(0),
                                        "--cluster-slave",
                                        "--cluster-master-id",
                                        id(1))
                                .assertSuccess())
                .contains("[OK] New node added correctly.");
        Eventually.holds(() -> {
            assertThat(nodes.get(6).field("INFO replication", "master_link_status"))
                    .isEqualTo("up");
            assertThat(nodes.get(6).field("INFO replication", "master_port"))
                    .isEqualTo(Integer.toString(nodes.get(1).port()));
        });
        // A node that has not heard of the new replica yet could not forget it.
        awaitAgreement();
        runClusterCommand("del-node", address(0), id(6)).assertSuccess();
        nodes.removeLast().close();
        assertClusterConsistent();
    }

    @Test
    @Order(9)
    void redis_cli_import_moves_keys_from_standalone_node() throws Exception {
        try (var standalone = RealNode.start()) {
            try (var session = standalone.connect()) {
                for (int i = 0; i < 100; i++)
                    assertThat(session.callForText("SET imported:%d %d".formatted(i, i)))
                            .isEqualTo("OK");
            }
            runClusterCommand(
                            "import",
                            address(0),
                            "--cluster-from",
                            "127.0.0.1:" + standalone.port())
                    .assertSuccess();
            assertThat(standalone.call("DBSIZE")).isEqualTo("0");
        }
        try (var client = HearsayClient.to(seeds())) {
            for (int i = 0; i < 100; i++)
                assertThat(client.call("GET", "imported:" + i).toCompletableFuture().get())
                        .isEqualTo(Integer.toString(i));
        }
        assertClusterConsistent();
    }

    @Test
    @Order(10)
    void redis_cli_backup_writes_an_rdb_file_of_every_master(@TempDir Path directory)
            throws Exception {
        assertThat(runClusterCommand("backup", address(0), directory).assertSuccess())
                .contains("[OK] Backup created into: " + directory);
        assertThat(Files.readString(directory.resolve("nodes.json"))).contains(id(0), id(1), id(2));
        try (var files = Files.list(directory)) {
            var rdbs = files.filter(file -> file.toString().endsWith(".rdb")).toList();
            assertThat(rdbs).hasSize(3);
            for (var rdb : rdbs)
                assertThat(new String(Files.readAllBytes(rdb), 0, 5, StandardCharsets.US_ASCII))
                        .isEqualTo("REDIS");
        }
    }

    /// Asserts that the nodes agree, no slot is open, and every key is in place or has moved with
    /// its slot.
    private void assertClusterConsistent() throws Exception {
        awaitAgreement();
        awaitSlotAgreement();
        try (var connections = new ClusterConnections(seeds(), NodeAccess.NO_AUTH, 20_000)) {
            var topology = connections.awaitConvergence();
            assertThat(Diagnosis.of(topology, connections.countKeys(topology)).findings())
                    .isEmpty();
        }
        var difference = takeDigest().diff(baselineDigests.getFirst());
        assertThat(difference.isEmpty()).as(difference.toString()).isTrue();
    }

    /// Waits until all nodes, including replicas, agree on slot ownership.
    private void awaitSlotAgreement() {
        Eventually.holds(() -> {
            try (var connections = new ClusterConnections(seeds(), NodeAccess.NO_AUTH, 20_000)) {
                var topology = connections.awaitConvergence();
                for (var node : topology.nodes())
                    for (var peer : topology.views().getOrDefault(node.id(), List.of()))
                        if (peer.isMaster())
                            assertThat(peer.slots())
                                    .as("%s as seen by %s", peer.address(), node.address())
                                    .isEqualTo(topology.byId(peer.id()).orElseThrow().slots());
            }
        });
    }

    private KeyspaceDigest takeDigest() throws Exception {
        try (var connections = new ClusterConnections(seeds(), NodeAccess.NO_AUTH, 20_000)) {
            return KeyspaceDigest.of(connections, connections.awaitConvergence(), keys);
        }
    }

    private void awaitAgreement() {
        Eventually.holds(() -> {
            for (var node : nodes) {
                assertThat(node.field("CLUSTER INFO", "cluster_state")).isEqualTo("ok");
                assertThat(node.field("CLUSTER INFO", "cluster_known_nodes"))
                        .isEqualTo(Integer.toString(nodes.size()));
                if (node.field("INFO replication", "role").equals("slave"))
                    assertThat(node.field("INFO replication", "master_link_status"))
                            .isEqualTo("up");
            }
            for (int i = 3; i < 6; i++)
                assertThat(nodes.get(i).field("INFO replication", "role")).isEqualTo("slave");
        });
    }

    private static RealNode node() throws Exception {
        var directives = new ArrayList<>(RealNode.CLUSTER_DIRECTIVES);
        directives.add("--enable-debug-command yes");
        return RealNode.start(directives.toArray(String[]::new));
    }

    private static RedisTools.ToolResult runClusterCommand(String subcommand, Object... arguments)
            throws Exception {
        var args = new ArrayList<Object>(List.of("--cluster", subcommand));
        args.addAll(List.of(arguments));
        return RedisTools.run("redis-cli", args.toArray());
    }

    private List<Endpoint> seeds() {
        return nodes.stream().map(node -> new Endpoint("127.0.0.1", node.port())).toList();
    }

    private String address(int node) {
        return address(nodes.get(node));
    }

    private static String address(RealNode node) {
        return "127.0.0.1:" + node.port();
    }

    private String id(int node) throws Exception {
        return nodes.get(node).call("CLUSTER MYID");
    }

    private int slotCount(int node) throws Exception {
        try (var connections = new ClusterConnections(seeds(), NodeAccess.NO_AUTH, 20_000)) {
            return connections
                    .awaitConvergence()
                    .resolve(Integer.toString(nodes.get(node).port()))
                    .slots()
                    .size();
        }
    }

    /// Returns the node's first slot that has at least the given number of keys.
    private int findSlotWithKeys(int node, int keys) throws Exception {
        try (var connections = new ClusterConnections(seeds(), NodeAccess.NO_AUTH, 20_000)) {
            var topology = connections.awaitConvergence();
            var counts = connections.countKeys(topology).get(id(node));
            var slots = topology.resolve(Integer.toString(nodes.get(node).port())).slots();
            for (int slot = slots.next(0); slot >= 0; slot = slots.next(slot + 1))
                if (counts != null && counts[slot] >= keys) return slot;
        }
        throw new AssertionError("no slot with " + keys + " keys");
    }
}
