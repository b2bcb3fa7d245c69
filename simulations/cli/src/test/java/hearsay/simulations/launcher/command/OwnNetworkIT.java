package hearsay.simulations.launcher.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.simulations.Launcher;
import hearsay.simulations.launcher.packets.NetworkPlan;
import hearsay.simulations.launcher.packets.NetworkPrivileges;
import hearsay.simulations.launcher.packets.Subnet;
import hearsay.simulations.launcher.process.PrivateNetwork;
import hearsay.simulations.launcher.process.Signal;
import hearsay.simulations.launcher.program.RespConnection;
import hearsay.tiers.Eventually;
import hearsay.tiers.ExternalTools;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("hearsay up --own-network")
class OwnNetworkIT {

    /// Clusters with dedicated networks can use the same ports.
    private static final int FIRST_PORT = 7000;

    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    @TempDir private Path directory = Path.of("");

    @BeforeAll
    static void requireNetworkPrivileges() {
        Optional<String> missing = NetworkPrivileges.missingPrerequisite();
        if (missing.isPresent()) throw ExternalTools.skipOrFail(missing.orElseThrow());
        ExternalTools.require("redis-server");
    }

    @Test
    void partition_isolates_redis_servers_and_down_removes_namespaces() throws Exception {
        launch();
        NetworkPlan network = NetworkPlan.read(directory).orElseThrow();
        try {
            assertThat(run("partition", "" + FIRST_PORT))
                    .contains("7000 and 7001, 7002 do not reach each other")
                    .endsWith("exit 0");
            for (int port = FIRST_PORT; port < FIRST_PORT + 3; port++)
                awaitClusterState(network.addressOf(port), port, "fail");
            assertThat(run("status")).contains("Partition: 7000 and ").endsWith("exit 1");

            assertThat(run("heal")).endsWith("exit 0");
            for (int port = FIRST_PORT; port < FIRST_PORT + 3; port++)
                awaitClusterState(network.addressOf(port), port, "ok");
        } finally {
            assertThat(run("down")).endsWith("exit 0");
        }
        assertThat(namespaces())
                .noneMatch(name -> name.startsWith(network.subnet().deviceName() + "-"));
    }

    @Test
    void heal_clears_delay_and_loss_even_after_relay_is_killed() throws Exception {
        launch();
        try {
            NetworkPlan network = NetworkPlan.read(directory).orElseThrow();
            assertThat(run("delay", "50ms", "7001"))
                    .contains("Packets take 50ms to and from 7001.")
                    .endsWith("exit 0");
            assertThat(measurePingNanos(network.addressOf(7001), 7001)).isGreaterThan(100_000_000);

            assertThat(run("loss", "100%", "7002"))
                    .contains("100% of the packets are dropped to and from 7002.")
                    .endsWith("exit 0");
            assertThatThrownBy(() -> measurePingNanos(network.addressOf(7002), 7002))
                    .isInstanceOf(IOException.class);

            Signal.KILL.to(network.relay().handle().orElseThrow());
            Eventually.holdsWithin(
                    TIMEOUT,
                    () ->
                            assertThat(run("status"))
                                    .contains("The relay between the nodes has exited"));
            assertThat(run("heal")).contains("without packet loss or delay").endsWith("exit 0");
            for (int port = FIRST_PORT; port < FIRST_PORT + 3; port++)
                awaitClusterState(network.addressOf(port), port, "ok");
        } finally {
            assertThat(run("down")).endsWith("exit 0");
        }
    }

    /// Simulates a launcher that died partway through a launch.
    @Test
    void down_removes_a_network_that_has_no_cluster_yet() throws Exception {
        PrivateNetwork network = PrivateNetwork.reserve(directory, List.of(FIRST_PORT));
        network.heal();
        Subnet subnet = network.plan().subnet();
        assertThat(namespaces()).contains(subnet.deviceName() + "-" + FIRST_PORT);

        assertThat(run("down")).contains("Removed the network").endsWith("exit 3");

        assertThat(namespaces()).noneMatch(name -> name.startsWith(subnet.deviceName() + "-"));
        assertThat(NetworkPlan.read(directory)).isEmpty();
    }

    private void launch() {
        assertThat(
                        run(
                                "up",
                                "--own-network",
                                "--on",
                                "redis-server",
                                "--replicas",
                                "0",
                                "--cluster-node-timeout",
                                "1000"))
                .contains("one redis-server each")
                .endsWith("exit 0");
    }

    private static long measurePingNanos(String host, int port) throws IOException {
        long startNanos = System.nanoTime();
        try (var node = RespConnection.to(host, port, 2_000)) {
            node.call("PING");
        }
        return System.nanoTime() - startNanos;
    }

    private static void awaitClusterState(String host, int port, String state) {
        Eventually.holdsWithin(
                TIMEOUT,
                () -> {
                    try (var node = RespConnection.to(host, port, 5_000)) {
                        assertThat(node.callForFields("CLUSTER", "INFO"))
                                .containsEntry("cluster_state", state);
                    }
                });
    }

    private static List<String> namespaces() throws IOException {
        try (Stream<Path> entries = Files.list(Path.of("/run/netns"))) {
            return entries.map(path -> path.getFileName().toString()).toList();
        }
    }

    private String run(String command, String... arguments) {
        var output = new StringWriter();
        var commandLine = Launcher.commandLine();
        commandLine.setOut(new PrintWriter(output, true)).setErr(new PrintWriter(output, true));
        List<String> args = new ArrayList<>(List.of(command, "--dir", directory.toString()));
        args.addAll(List.of(arguments));
        int exitCode = commandLine.execute(args.toArray(String[]::new));
        return output + "exit " + exitCode;
    }
}
