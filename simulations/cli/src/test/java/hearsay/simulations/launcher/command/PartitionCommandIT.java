package hearsay.simulations.launcher.command;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.node.host.FreePorts;
import hearsay.simulations.Launcher;
import hearsay.simulations.launcher.program.RespConnection;
import hearsay.tiers.Eventually;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;

@DisplayName("hearsay partition and hearsay heal")
class PartitionCommandIT {

    private static final int MASTER_PORT = FreePorts.reserveRangeWithBuses(20);
    private static final int REPLICA_PORT = MASTER_PORT + 3;
    private static final int MONITORED_MASTER_PORT = MASTER_PORT + 8;
    private static final int FIRST_SENTINEL_PORT = MASTER_PORT + 12;
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    @TempDir private Path directory = Path.of("");

    /// The nodes share three JVMs, and no replica is in its master's JVM.
    @Test
    void partitioned_master_fails_over_and_rejoins_as_replica() throws Exception {
        assertThat(
                        run(
                                "up",
                                "--jvms",
                                "3",
                                "--port",
                                "" + MASTER_PORT,
                                "--cluster-node-timeout",
                                "1000"))
                .endsWith("exit 0");
        try {
            assertThat(run("partition", "master of slot 0"))
                    .contains(MASTER_PORT + " and ", "do not reach each other", "heal")
                    .endsWith("exit 0");

            awaitField(REPLICA_PORT, "role", "master");
            awaitField(MASTER_PORT, "cluster_state", "fail");
            assertThat(run("status"))
                    .contains("Partition: " + MASTER_PORT + " and ")
                    .endsWith("exit 1");

            assertThat(run("restart", "" + REPLICA_PORT)).endsWith("exit 0");
            try (var restarted = new Jedis("127.0.0.1", REPLICA_PORT)) {
                assertThat(restarted.configGet("hearsay-cut-off"))
                        .containsEntry("hearsay-cut-off", "" + MASTER_PORT);
            }

            assertThat(run("heal")).contains("All nodes reach each other again").endsWith("exit 0");
            awaitField(MASTER_PORT, "role", "slave");
            awaitField(MASTER_PORT, "master_link_status", "up");
            assertThat(run("heal")).contains("There is no partition.").endsWith("exit 0");
        } finally {
            assertThat(run("down")).endsWith("exit 0");
        }
    }

    /// A Sentinel that cannot reach any node considers its master down, while the other Sentinels
    /// do not.
    @Test
    void only_partitioned_sentinel_reports_sdown_until_healed() throws Exception {
        int sentinelPort = FIRST_SENTINEL_PORT + 2;
        assertThat(
                        run(
                                "up",
                                "--replicas",
                                "1",
                                "--port",
                                "" + MONITORED_MASTER_PORT,
                                "--sentinels",
                                "3",
                                "--sentinel-port",
                                "" + FIRST_SENTINEL_PORT,
                                "--down-after",
                                "1000"))
                .endsWith("exit 0");
        try {
            assertThat(run("partition", "" + sentinelPort))
                    .contains(
                            sentinelPort + " and " + MONITORED_MASTER_PORT,
                            "do not reach each other")
                    .endsWith("exit 0");
            awaitStatus(sentinelPort + " .* up, master is sdown");
            assertThat(run("restart", "" + sentinelPort)).endsWith("exit 0");
            awaitStatus(sentinelPort + " .* up, master is sdown");
            assertThat(run("status")).containsPattern(FIRST_SENTINEL_PORT + " .* up +-");

            assertThat(run("heal")).contains("All nodes reach each other again").endsWith("exit 0");
            awaitStatus(sentinelPort + " .* up +-");
        } finally {
            assertThat(run("down")).endsWith("exit 0");
        }
    }

    private void awaitStatus(String pattern) {
        Eventually.holdsWithin(TIMEOUT, () -> assertThat(run("status")).containsPattern(pattern));
    }

    /// Polls the node as an ordinary client, which the partition must not affect.
    private static void awaitField(int port, String field, String value) {
        boolean isClusterField = field.startsWith("cluster");
        String command = isClusterField ? "CLUSTER" : "INFO";
        String argument = isClusterField ? "INFO" : "replication";
        Eventually.holdsWithin(
                TIMEOUT,
                () -> {
                    try (var node = RespConnection.to("127.0.0.1", port, 5_000)) {
                        assertThat(node.callForFields(command, argument))
                                .containsEntry(field, value);
                    }
                });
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
