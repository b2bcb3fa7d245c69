package hearsay.simulations.dev.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.node.host.FreePorts;
import hearsay.node.host.NodeHost;
import hearsay.node.host.StartupException;
import hearsay.tiers.Eventually;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A node that cannot start reports the reason and releases its resources.
final class StartupFailureIT {

    @TempDir Path directory;

    @Test
    void fails_to_start_if_port_is_in_use() throws Exception {
        int port = FreePorts.reserveWithBuses();
        try (var occupyingSocket = new ServerSocket(port, 1, InetAddress.getByName("127.0.0.1"))) {
            assertThat(occupyingSocket.isBound()).isTrue();
            assertThatThrownBy(() -> start(port))
                    .isInstanceOf(StartupException.class)
                    .hasMessage("Failed listening on port " + port + " (tcp), aborting.");
        }
        assertStarts(port);
    }

    @Test
    void fails_to_start_if_bus_port_is_in_use() throws Exception {
        int port = FreePorts.reserveWithBuses();
        try (var occupyingSocket =
                new ServerSocket(port + 10_000, 1, InetAddress.getByName("127.0.0.1"))) {
            assertThat(occupyingSocket.isBound()).isTrue();
            assertThatThrownBy(() -> start(port))
                    .isInstanceOf(StartupException.class)
                    .hasMessage(
                            "Failed listening on port "
                                    + (port + 10_000)
                                    + " (cluster), aborting.");
        }
        assertStarts(port);
    }

    @Test
    void fails_to_start_in_directory_of_another_node() throws Exception {
        int port = FreePorts.reserveWithBuses();
        var first = start(port);
        try {
            assertThatThrownBy(() -> start(FreePorts.reserveWithBuses()))
                    .isInstanceOf(StartupException.class)
                    .hasMessageContaining(
                            "nodes.conf is already used by a different Redis Cluster");
            try (var client = BlockingClient.to("127.0.0.1", port)) {
                assertThat(client.callForText("PING")).isEqualTo("PONG");
            }
        } finally {
            first.stop();
        }
    }

    @Test
    void fails_to_start_with_corrupt_nodes_conf() throws Exception {
        int port = FreePorts.reserveWithBuses();
        var file = directory.resolve("nodes.conf");
        var host = start(port);
        try {
            Eventually.holds(() -> assertThat(file).content().contains("myself,master"));
        } finally {
            host.stop();
        }
        var original = Files.readString(file);
        Files.writeString(file, original.replace("myself,master", "myself,mistress"));
        assertThatThrownBy(() -> start(port))
                .isInstanceOf(StartupException.class)
                .hasMessageContaining("corrupted cluster config file")
                .hasMessageContaining(file.toString())
                .hasMessageContaining("line 1")
                .hasMessageContaining("mistress");
        Files.writeString(file, original);
        assertStarts(port);
    }

    private void assertStarts(int port) throws Exception {
        var host = start(port);
        try (var client = BlockingClient.to("127.0.0.1", port)) {
            assertThat(client.callForText("PING")).isEqualTo("PONG");
        } finally {
            host.stop();
        }
    }

    private NodeHost start(int port) throws StartupException {
        return NodeHost.start(
                List.of(
                        RealNode.loadConfig(
                                "127.0.0.1", port, directory, List.of("--cluster-enabled yes"))));
    }
}
