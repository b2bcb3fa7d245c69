package hearsay.simulations.launcher.command;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.node.host.FreePorts;
import hearsay.simulations.Launcher;
import hearsay.simulations.launcher.process.LaunchedMember;
import hearsay.simulations.launcher.process.StateFile;
import hearsay.simulations.launcher.program.NodeKind;
import hearsay.simulations.launcher.program.RespConnection;
import hearsay.tiers.ExternalTools;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.ConnectException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Launches a cluster of processes, kills and restarts a master, and shuts the cluster down.
class UpIT {

    private static final int FIRST_PORT = FreePorts.reserveRangeWithBuses(30);

    @TempDir private Path tempDir = Path.of("");

    @ParameterizedTest
    @EnumSource(
            value = NodeKind.class,
            names = {"HEARSAY", "REDIS_SERVER"})
    void starts_and_stops_three_masters_with_replicas(NodeKind kind) {
        if (kind == NodeKind.REDIS_SERVER) ExternalTools.require("redis-server");
        Path directory = tempDir.resolve("cluster");
        String port = Integer.toString(kind == NodeKind.HEARSAY ? FIRST_PORT : FIRST_PORT + 10);
        // Outside the try block, because a failed launch leaves nothing to shut down.
        assertThat(
                        run(
                                "up",
                                directory,
                                "--on",
                                kind.toString(),
                                "--port",
                                port,
                                "--timeout",
                                "120"))
                .contains("0-5460", "5461-10922", "10923-16383", "replica of " + port)
                .endsWith("exit 0");
        try {
            assertThat(run("up", directory))
                    .contains("6 of 6 nodes are running")
                    .endsWith("exit 1");
            assertThat(run("status", directory)).endsWith("exit 0");
            assertThat(run("kill", directory, "master of slot 0")).contains("Killed " + port);
            assertThat(run("status", directory)).contains("down").endsWith("exit 1");
            assertThat(run("restart", directory, port))
                    .contains("Restarted " + port)
                    .endsWith("exit 0");
        } finally {
            List<LaunchedMember> members =
                    StateFile.read(directory).map(StateFile::members).orElse(List.of());
            String downOutput = run("down", directory, "--purge");
            assertThat(downOutput).endsWith("exit 0");
            assertThat(members).allSatisfy(member -> assertThat(member.process()).isEmpty());
        }
        assertThat(directory).doesNotExist();
        assertThat(run("status", directory)).endsWith("exit 3");
    }

    @Test
    void kept_data_survives_restart_and_directory_move() throws Exception {
        Path originalDir = tempDir.resolve("former");
        Path movedDir = tempDir.resolve("moved here");
        int port = FIRST_PORT + 6;
        assertThat(
                        run(
                                "up",
                                originalDir,
                                "--port",
                                "" + port,
                                "--replicas",
                                "0",
                                "--appendonly",
                                "yes"))
                .endsWith("exit 0");
        Path currentDir = originalDir;
        try {
            call(port, "SET", "{a}", "1");
            assertThat(run("down", originalDir)).contains("the data stays in").endsWith("exit 0");
            assertThat(run("up", originalDir)).contains("Starting the 3 nodes").endsWith("exit 0");
            assertThat(call(port + 2, "GET", "{a}")).isEqualTo("1");

            assertThat(run("down", originalDir)).endsWith("exit 0");
            currentDir = Files.move(originalDir, movedDir);
            assertThat(run("up", movedDir)).contains("Starting the 3 nodes").endsWith("exit 0");
            assertThat(call(port + 2, "GET", "{a}")).isEqualTo("1");
            assertThat(originalDir).doesNotExist();
        } finally {
            assertThat(run("down", currentDir, "--purge"))
                    .contains("the data is deleted")
                    .endsWith("exit 0");
        }
    }

    /// Runs the command on whichever node owns the key's slot.
    private static String call(int port, String... args) throws Exception {
        for (int candidatePort = port - 2; candidatePort <= port + 2; candidatePort++) {
            try (var node = RespConnection.to("127.0.0.1", candidatePort, 5_000)) {
                return String.valueOf(node.call(args));
            } catch (ConnectException | RespConnection.ErrorReplyException _) {
                continue;
            }
        }
        throw new AssertionError("no node has the key");
    }

    /// Each shard has one redis-server and one Hearsay node.
    @Test
    void launches_mixed_cluster_with_redis_servers() {
        ExternalTools.require("redis-server");
        Path directory = tempDir.resolve("mixed");
        String port = Integer.toString(FIRST_PORT + 20);
        assertThat(run("up", directory, "--on", "mixed", "--port", port, "--timeout", "120"))
                .contains("3 of them redis-servers", "replica of " + port)
                .endsWith("exit 0");
        try {
            List<LaunchedMember> members = StateFile.read(directory).orElseThrow().members();
            assertThat(members)
                    .extracting(LaunchedMember::kind)
                    .containsExactly(
                            NodeKind.HEARSAY,
                            NodeKind.REDIS_SERVER,
                            NodeKind.HEARSAY,
                            NodeKind.REDIS_SERVER,
                            NodeKind.HEARSAY,
                            NodeKind.REDIS_SERVER);
            assertThat(run("restart", directory, "all")).endsWith("exit 0");
        } finally {
            assertThat(run("down", directory, "--purge")).endsWith("exit 0");
        }
    }

    private static String run(String command, Path directory, String... arguments) {
        var output = new StringWriter();
        var commandLine = Launcher.commandLine();
        commandLine.setOut(new PrintWriter(output, true)).setErr(new PrintWriter(output, true));
        String[] args = new String[arguments.length + 3];
        args[0] = command;
        args[1] = "--dir";
        args[2] = directory.toString();
        System.arraycopy(arguments, 0, args, 3, arguments.length);
        int exitCode = commandLine.execute(args);
        return output + "exit " + exitCode;
    }
}
