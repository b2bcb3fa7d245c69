package hearsay.simulations.dev.real;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.node.host.FreePorts;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests how a node's process exits, on a startup error or on request.
final class ProcessExitIT {

    @TempDir Path directory;

    @Test
    void rejects_unknown_directive_with_file_and_line() throws Exception {
        assertConfigRejected(
                """
                maxclients 100
                maxclintes 200
                """,
                ">>> 'maxclintes 200'",
                "Bad directive or wrong number of arguments",
                2);
    }

    @Test
    void rejects_malformed_line_with_file_line_and_reason() throws Exception {
        assertConfigRejected(
                """
                # a comment

                logfile "no end
                """,
                ">>> 'logfile \"no end'",
                "Unbalanced quotes in configuration line",
                3);
    }

    private void assertConfigRejected(String text, String line, String reason, int lineNumber)
            throws Exception {
        var file = Files.writeString(directory.resolve("redis.conf"), text);
        try (var node = LaunchedNode.start(0, directory, file.toString())) {
            assertThat(node.awaitExit()).isEqualTo(1);
            assertThat(node.output())
                    .contains("*** FATAL CONFIG FILE ERROR (Redis 7.2.11) ***")
                    .contains("Reading the configuration file, at line " + lineNumber)
                    .contains(line)
                    .contains(reason)
                    .contains(file.toString());
        }
    }

    @Test
    void SHUTDOWN_ends_a_node_with_0_and_frees_both_ports() throws Exception {
        int port = FreePorts.reserveWithBuses();
        try (var node = startClusterNode(port).awaitServing();
                var client = BlockingClient.to("127.0.0.1", port)) {
            assertThat(FreePorts.isFree(port)).isFalse();
            assertThat(FreePorts.isFree(port + 10_000)).isFalse();
            var _ = client.connection().send("SHUTDOWN");
            assertThat(node.awaitExit()).as(node.output()).isZero();
            assertPortsFree(port);
        }
    }

    @Test
    void SIGTERM_ends_a_node_with_0_and_frees_both_ports() throws Exception {
        int port = FreePorts.reserveWithBuses();
        try (var node = startClusterNode(port).awaitServing()) {
            node.terminate();
            assertThat(node.awaitExit()).as(node.output()).isZero();
            assertThat(node.output()).contains("Received SIGTERM scheduling shutdown...");
            assertPortsFree(port);
        }
    }

    @Test
    void exits_with_1_if_port_is_in_use() throws Exception {
        try (var first = RealNode.start();
                var second =
                        LaunchedNode.start(
                                0, directory, "--port", Integer.toString(first.port()))) {
            assertThat(second.awaitExit()).isEqualTo(1);
            assertThat(second.output())
                    .contains(
                            "Warning: Could not create server TCP listening socket 127.0.0.1:"
                                    + first.port()
                                    + ": bind: Address already in use",
                            "Failed listening on port " + first.port() + " (tcp), aborting.");
            assertThat(first.call("PING")).isEqualTo("PONG");
        }
    }

    private LaunchedNode startClusterNode(int port) throws Exception {
        return LaunchedNode.start(
                port,
                directory,
                List.of("--port", Integer.toString(port), "--cluster-enabled", "yes")
                        .toArray(String[]::new));
    }

    private static void assertPortsFree(int port) {
        assertThat(FreePorts.isFree(port)).as("port %d is free", port).isTrue();
        assertThat(FreePorts.isFree(port + 10_000)).as("bus port of %d is free", port).isTrue();
    }
}
