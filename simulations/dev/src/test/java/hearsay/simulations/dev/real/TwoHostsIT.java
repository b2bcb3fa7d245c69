package hearsay.simulations.dev.real;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.node.host.FreePorts;
import hearsay.tiers.Eventually;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Nodes on 127.0.0.1 and 127.0.0.2, which they treat as two machines. CLUSTER MEET alone forms the
/// cluster, and garbage sent to the bus does not break it.
final class TwoHostsIT {

    private RealNode nodeA;
    private RealNode nodeB;

    @BeforeEach
    void startCluster() throws Exception {
        nodeA = RealNode.startClusteredAt("127.0.0.1", FreePorts.reserveWithBuses());
        nodeB = RealNode.startClusteredAt("127.0.0.2", FreePorts.reserveWithBuses());
        assertThat(nodeA.call("CLUSTER ADDSLOTSRANGE 0 8191")).isEqualTo("OK");
        assertThat(nodeB.call("CLUSTER ADDSLOTSRANGE 8192 16383")).isEqualTo("OK");
        assertThat(nodeA.call("CLUSTER MEET 127.0.0.2 " + nodeB.port())).isEqualTo("OK");
        awaitHealth();
    }

    @AfterEach
    void stopCluster() {
        nodeA.close();
        nodeB.close();
    }

    @Test
    void nodes_on_two_addresses_redirect_to_each_other() throws Exception {
        // foo has slot 12182, b has 3300.
        assertThat(nodeA.call("GET foo")).isEqualTo("MOVED 12182 127.0.0.2:" + nodeB.port());
        assertThat(nodeB.call("GET b")).isEqualTo("MOVED 3300 127.0.0.1:" + nodeA.port());
        assertThat(nodeB.call("SET foo bar")).isEqualTo("OK");
    }

    @Test
    void garbage_on_bus_is_ignored() throws Exception {
        var noise = new byte[64 * 1024];
        ThreadLocalRandom.current().nextBytes(noise);
        var payloads =
                List.of(
                        noise,
                        "RCmb\0\0\0".getBytes(StandardCharsets.ISO_8859_1),
                        "PING\r\n".getBytes(StandardCharsets.ISO_8859_1),
                        // A valid signature, followed by a huge length and garbage.
                        new byte[] {'R', 'C', 'm', 'b', -1, -1, -1, -1, 0, 1, 2, 3},
                        new byte[] {'R', 'C', 'm', 'b', 0, 0, 8, -48, 9, 9, 9, 9});
        for (var bytes : payloads) {
            try (var socket = new Socket("127.0.0.1", nodeA.port() + 10_000)) {
                socket.getOutputStream().write(bytes);
                socket.getOutputStream().flush();
            } catch (java.io.IOException _) {
                // The node is expected to close the connection.
            }
        }
        assertClusterHealthy();
    }

    /// Asserts that both nodes still exchange heartbeats over open links.
    private void assertClusterHealthy() throws Exception {
        long before =
                Long.parseLong(nodeA.field("CLUSTER INFO", "cluster_stats_messages_pong_received"));
        Eventually.holds(() ->
                assertThat(
                                Long.parseLong(
                                        nodeA.field(
                                                "CLUSTER INFO",
                                                "cluster_stats_messages_pong_received")))
                        .isGreaterThan(before + 1));
        for (var node : List.of(nodeA, nodeB)) {
            assertThat(node.call("CLUSTER NODES").lines())
                    .hasSize(2)
                    .allMatch(line -> line.contains(" connected "))
                    .noneMatch(line -> line.contains("fail"));
        }
        assertThat(nodeB.call("SET foo still")).isEqualTo("OK");
    }

    private void awaitHealth() {
        Eventually.holds(() -> {
            for (var node : List.of(nodeA, nodeB)) {
                assertThat(node.field("CLUSTER INFO", "cluster_state")).isEqualTo("ok");
                assertThat(node.field("CLUSTER INFO", "cluster_known_nodes")).isEqualTo("2");
            }
        });
    }
}
