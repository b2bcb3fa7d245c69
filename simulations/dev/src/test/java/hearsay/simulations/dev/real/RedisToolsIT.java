package hearsay.simulations.dev.real;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.tiers.Eventually;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;

/// Creates a cluster of new nodes with redis-cli, and exercises it with redis-cli and
/// redis-benchmark.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class RedisToolsIT {

    private final List<RealNode> nodes = new ArrayList<>();

    @BeforeAll
    void createCluster() throws Exception {
        RedisTools.run("redis-cli", "--version").assertSuccess();
        for (int i = 0; i < 6; i++) nodes.add(RealNode.startClustered());
        var createArgs = new ArrayList<Object>(List.of("--cluster", "create"));
        for (var node : nodes) createArgs.add("127.0.0.1:" + node.port());
        createArgs.addAll(List.of("--cluster-replicas", "1", "--cluster-yes"));
        assertThat(RedisTools.run("redis-cli", createArgs.toArray()).assertSuccess())
                .contains(">>> Performing hash slots allocation on 6 nodes")
                .contains("[OK] All nodes agree about slots configuration.")
                .contains("[OK] All 16384 slots covered.");
        Eventually.holds(() -> {
            for (var node : nodes) {
                assertThat(node.field("CLUSTER INFO", "cluster_state")).isEqualTo("ok");
                assertThat(node.field("CLUSTER INFO", "cluster_size")).isEqualTo("3");
                assertThat(node.call("CLUSTER NODES").lines())
                        .filteredOn(line -> line.contains("slave "))
                        .hasSize(3);
            }
            for (var replica : nodes.subList(3, 6)) {
                assertThat(replica.field("INFO replication", "master_link_status")).isEqualTo("up");
            }
        });
    }

    @AfterAll
    void stopCluster() {
        for (var node : nodes) node.close();
    }

    @Test
    void redis_cli_check_reports_healthy_cluster() throws Exception {
        assertThat(RedisTools.run("redis-cli", "--cluster", "check", anyAddress()).assertSuccess())
                .contains("[OK] All nodes agree about slots configuration.")
                .contains("[OK] All 16384 slots covered.")
                .contains("1 additional replica(s)");
    }

    @Test
    void redis_cli_info_lists_the_masters_with_their_slots_and_replicas() throws Exception {
        assertThat(RedisTools.run("redis-cli", "--cluster", "info", anyAddress()).assertSuccess())
                .containsPattern("\\| 5461 slots \\| 1 (slaves|replicas)\\.")
                .containsPattern("\\| 5462 slots \\| 1 (slaves|replicas)\\.")
                .contains(" keys in 3 masters.");
    }

    @Test
    void redis_cli_call_reaches_every_node() throws Exception {
        var output =
                RedisTools.run("redis-cli", "--cluster", "call", anyAddress(), "ping")
                        .assertSuccess();
        assertThat(output.lines().filter(line -> line.endsWith(": PONG"))).hasSize(6);
    }

    @Test
    @Order(1)
    void redis_cli_follows_redirections_with_c() throws Exception {
        var session = "set foo bar\nset hello world\nget foo\nget hello\n";
        assertThat(cli(session, "-c").lines().filter(line -> !line.startsWith("-> Redirected")))
                .containsExactly("OK", "OK", "bar", "world");
        assertThat(cli("get foo\n")).startsWith("MOVED 12182 127.0.0.1:" + nodes.get(2).port());
    }

    @Test
    void redis_cli_shows_maps_in_resp3() throws Exception {
        assertThat(
                        RedisTools.run(
                                        "redis-cli",
                                        "-3",
                                        "-p",
                                        firstMasterPort(),
                                        "--no-raw",
                                        "config",
                                        "get",
                                        "port")
                                .assertSuccess())
                .isEqualTo("1# \"port\" => \"" + firstMasterPort() + "\"\n");
    }

    @Test
    @Order(2)
    void redis_cli_pipe_inserts_many_keys_and_scan_lists_them() throws Exception {
        var commands = new StringBuilder();
        for (int i = 0; i < 2000; i++) {
            // The tag {b} belongs to the first master.
            commands.append(encodeRequest("SET", "{b}" + i, "value " + i));
        }
        var pipe =
                RedisTools.runWithInput(
                        bytes(commands.toString()), "redis-cli", "-p", firstMasterPort(), "--pipe");
        assertThat(pipe.assertSuccess()).contains("errors: 0, replies: 2000");
        var scan =
                RedisTools.run("redis-cli", "-p", firstMasterPort(), "--scan", "--pattern", "{b}*");
        assertThat(scan.assertSuccess().lines().distinct()).hasSize(2000);
    }

    @Test
    @Order(3)
    void redis_benchmark_finds_all_masters() throws Exception {
        var result =
                RedisTools.run(
                        "redis-benchmark",
                        "-p",
                        firstMasterPort(),
                        "--cluster",
                        "-t",
                        "set,get",
                        "-n",
                        2000,
                        "-q");
        assertThat(result.assertSuccess())
                .contains("Cluster has 3 master nodes:")
                .contains("SET: ", "GET: ", "requests per second")
                .doesNotContain("Error", "WARNING");
    }

    @Test
    void redis_benchmark_pipelines_to_a_single_node() throws Exception {
        try (var standalone = RealNode.start()) {
            var result =
                    RedisTools.run(
                            "redis-benchmark",
                            "-p",
                            standalone.port(),
                            "-t",
                            "set,get,incr,mset,ping",
                            "-n",
                            5000,
                            "-P",
                            16,
                            "-q");
            assertThat(result.assertSuccess())
                    .contains("SET: ", "GET: ", "INCR: ", "MSET (10 keys): ", "PING_INLINE: ")
                    .doesNotContain("Error", "WARNING");
        }
    }

    private String cli(String input, Object... options) throws Exception {
        var arguments = new ArrayList<Object>(List.of("-p", firstMasterPort()));
        arguments.addAll(List.of(options));
        return RedisTools.runWithInput(bytes(input), "redis-cli", arguments.toArray())
                .assertSuccess();
    }

    private String anyAddress() {
        return "127.0.0.1:" + nodes.get(4).port();
    }

    /// Returns the first master's port.
    private int firstMasterPort() {
        return nodes.getFirst().port();
    }

    private static String encodeRequest(String... args) {
        var text = new StringBuilder("*" + args.length + "\r\n");
        for (var arg : args) {
            text.append('$').append(arg.length()).append("\r\n").append(arg).append("\r\n");
        }
        return text.toString();
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
