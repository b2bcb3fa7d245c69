package hearsay.simulations.launcher.command;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.node.host.FreePorts;
import hearsay.simulations.Launcher;
import hearsay.simulations.launcher.process.LaunchedMember;
import hearsay.simulations.launcher.process.StateFile;
import hearsay.simulations.launcher.program.NodeKind;
import hearsay.tiers.Eventually;
import hearsay.tiers.ExternalTools;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Launches a Sentinel-monitored master, kills it, waits for the failover, and restarts it.
class SentinelUpIT {

    private static final int FIRST_PORT = FreePorts.reserveRangeWithBuses(20);

    @TempDir private Path tempDir = Path.of("");

    @ParameterizedTest
    @EnumSource(
            value = NodeKind.class,
            names = {"HEARSAY", "REDIS_SERVER"})
    void status_shows_new_master_and_sentinels_after_failover(NodeKind kind) {
        boolean isHearsay = kind == NodeKind.HEARSAY;
        if (!isHearsay) ExternalTools.require("redis-sentinel");
        Path directory = tempDir.resolve("watched");
        String port = Integer.toString(isHearsay ? FIRST_PORT : FIRST_PORT + 10);
        try {
            assertThat(
                            run(
                                    directory,
                                    "up",
                                    "--on",
                                    kind.toString(),
                                    "--port",
                                    port,
                                    "--replicas",
                                    "2",
                                    "--sentinels",
                                    "3",
                                    "--down-after",
                                    "2000",
                                    "--failover-timeout",
                                    "10000",
                                    "--timeout",
                                    "120"))
                    .contains("replica of " + port, "sentinel of " + port)
                    .endsWith("exit 0");
            assertThat(run(directory, "kill", port)).contains("Killed " + port + " (master");
            awaitStatus(directory, status -> !status.contains("sentinel of " + port));
            assertThat(run(directory, "kill", "all sentinels")).contains("Killed");
            assertThat(run(directory, "restart", "all sentinels")).endsWith("exit 0");
            assertThat(run(directory, "restart", port)).endsWith("exit 0");
            awaitStatus(
                    directory,
                    status -> status.endsWith("exit 0") && !status.contains("sentinel of " + port));
        } finally {
            List<LaunchedMember> members =
                    StateFile.read(directory).map(StateFile::members).orElse(List.of());
            assertThat(run(directory, "down", "--purge")).endsWith("exit 0");
            assertThat(members).hasSize(6);
            assertThat(members).allSatisfy(member -> assertThat(member.process()).isEmpty());
        }
    }

    @Test
    void rejects_invalid_sentinel_options() {
        Path directory = tempDir.resolve("none");
        assertThat(run(directory, "up", "--sentinels", "3", "--cluster", "yes"))
                .contains("Remove --cluster")
                .endsWith("exit 2");
        assertThat(run(directory, "up", "--sentinels", "3", "--masters", "2"))
                .contains("Without a cluster there is one master")
                .endsWith("exit 2");
        assertThat(run(directory, "up", "--sentinels", "3", "--port", "50000"))
                .contains("Choose a lower --sentinel-port")
                .endsWith("exit 2");
    }

    private static void awaitStatus(Path directory, Predicate<String> expected) {
        Eventually.holds(() -> assertThat(run(directory, "status")).matches(expected));
    }

    private static String run(Path directory, String command, String... arguments) {
        var output = new StringWriter();
        var commandLine = Launcher.commandLine();
        commandLine.setOut(new PrintWriter(output, true)).setErr(new PrintWriter(output, true));
        List<String> args = new ArrayList<>(List.of(command, "--dir", directory.toString()));
        args.addAll(List.of(arguments));
        int exitCode = commandLine.execute(args.toArray(String[]::new));
        return output + "exit " + exitCode;
    }
}
