package hearsay.simulations.launcher.command;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.node.host.FreePorts;
import hearsay.simulations.Launcher;
import hearsay.simulations.launcher.process.LaunchedMember;
import hearsay.simulations.launcher.process.StateFile;
import hearsay.simulations.launcher.program.LocalSystem;
import hearsay.simulations.launcher.program.NodeAccess;
import hearsay.tiers.ExternalTools;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Launches the user's own redis.conf and sentinel.conf.
class UpFilesIT {

    private static final int FIRST_PORT = FreePorts.reserveRangeWithBuses(30);

    @TempDir private Path directory = Path.of("");

    @ParameterizedTest
    @ValueSource(strings = {"hearsay", "valkey-9.1"})
    void files_give_the_settings_and_logins_and_a_restart_changes_them(String kind)
            throws IOException {
        String program =
                kind.equals("hearsay") ? kind : ExternalTools.requireServer(kind).toString();
        int port = kind.equals("hearsay") ? FIRST_PORT : FIRST_PORT + 10;
        Path data = Files.createDirectory(directory.resolve("data"));
        Path server =
                Files.writeString(
                        directory.resolve("redis.conf"),
                        "bind 0.0.0.0\nport 6379\ndir %s\nrequirepass s3\nappendonly yes\nsave 900 1\nhz 20\nrepl-diskless-sync-delay 0\n"
                                .formatted(data));
        Path sentinel =
                Files.writeString(
                        directory.resolve("sentinel.conf"),
                        "requirepass s4\nsentinel monitor shop db 6379 1\nsentinel down-after-milliseconds shop 7000\n");

        String output =
                run(
                        "up",
                        "" + server,
                        "" + sentinel,
                        "--on",
                        program,
                        "--port",
                        "" + port,
                        "--sentinel-port",
                        "" + (port + 2),
                        "--sentinels",
                        "1",
                        "--timeout",
                        "120",
                        "--save",
                        "60",
                        "5");
        try {
            assertThat(output)
                    .contains(
                            "Left out of your files: bind, dir, port.",
                            "log in: masterauth",
                            "get-master-addr-by-name shop")
                    .endsWith("exit 0");
            assertThat(call(port, "s3", "CONFIG", "GET", "bind")).endsWith("127.0.0.1");
            assertThat(call(port, "s3", "CONFIG", "GET", "save"))
                    .endsWith("60 5")
                    .doesNotContain("900");
            assertThat(call(port + 2, "s4", "SENTINEL", "MASTER", "shop"))
                    .containsPattern("quorum\\s+1\\s")
                    .contains("7000", "180000");

            assertThat(run("restart", "" + (port + 1), "--redis-conf", "hz fast"))
                    .contains("hz")
                    .endsWith("exit 2");
            assertThat(run("restart", "" + (port + 1), "--redis-conf", "hz 30")).endsWith("exit 0");
            assertThat(call(port, "s3", "CONFIG", "GET", "hz")).endsWith("20");
            assertThat(call(port + 1, "s3", "CONFIG", "GET", "hz")).endsWith("30");
            assertThat(
                            run(
                                    "fault",
                                    "rolling-restart",
                                    "" + (port + 1),
                                    "--down",
                                    "10ms",
                                    "--redis-conf",
                                    "maxclients 77"))
                    .endsWith("exit 0");
            assertThat(call(port + 1, "s3", "CONFIG", "GET", "maxclients")).endsWith("77");
            assertThat(data).isEmptyDirectory();
        } finally {
            assertThat(run("down", "--purge")).endsWith("exit 0");
        }
        assertThat(directory.resolve("launch")).doesNotExist();
    }

    @ParameterizedTest
    @CsvSource({"'', redirected to ?:", "localhost, exit 0"})
    void a_launch_is_healthy_only_if_its_redirects_lead_to_nodes(String hostname, String expected) {
        String server = ExternalTools.requireServer("redis-7.2").toString();
        try {
            assertThat(
                            run(
                                    "up",
                                    "--on",
                                    server,
                                    "--masters",
                                    "3",
                                    "--replicas",
                                    "0",
                                    "--port",
                                    "" + (FIRST_PORT + 24),
                                    "--cluster-preferred-endpoint-type",
                                    "hostname",
                                    "--cluster-announce-hostname",
                                    hostname))
                    .contains(expected);
        } finally {
            run("down", "--purge");
        }
    }

    @Test
    void a_cluster_that_starts_again_has_its_redirects_checked_again() throws IOException {
        String server = ExternalTools.requireServer("redis-7.2").toString();
        int port = FIRST_PORT + 27;
        try {
            assertThat(
                            run(
                                    "up",
                                    "--on",
                                    server,
                                    "--masters",
                                    "1",
                                    "--replicas",
                                    "0",
                                    "--port",
                                    "" + port))
                    .endsWith("exit 0");
            assertThat(call(port, "", "SET", "a", "1")).isEqualTo("OK");
            assertThat(run("down")).endsWith("exit 0");
            Files.writeString(
                    directory.resolve("launch/" + port + "/redis.conf"),
                    "cluster-preferred-endpoint-type hostname\n",
                    StandardOpenOption.APPEND);

            assertThat(run("up")).contains("redirected to ?:").endsWith("exit 2");
        } finally {
            run("down", "--purge");
        }
    }

    @Test
    void down_stops_the_nodes_of_a_deleted_directory() throws IOException {
        assertThat(run("up", "--masters", "1", "--replicas", "0", "--port", "" + (FIRST_PORT + 20)))
                .endsWith("exit 0");
        LaunchedMember node =
                StateFile.read(directory.resolve("launch")).orElseThrow().members().getFirst();
        LocalSystem.deleteRecursively(directory.resolve("launch"));
        try {
            assertThat(run("status")).contains("its nodes still run").endsWith("exit 3");
            assertThat(run("down")).contains("The node has stopped").endsWith("exit 0");
            assertThat(node.process()).isEmpty();
            assertThat(run("down")).contains("No cluster").endsWith("exit 3");
        } finally {
            node.process().ifPresent(ProcessHandle::destroyForcibly);
        }
    }

    @Test
    void a_scenario_copies_the_files_and_changes_a_directive_in_a_rolling_restart()
            throws IOException {
        Files.writeString(
                directory.resolve("redis.conf"), "port 6379\nsave 900 1\nmaxmemory 1gb\n");
        Files.writeString(directory.resolve("sentinel.conf"), "sentinel monitor shop db 6379 3\n");
        Path scenario =
                Files.writeString(
                        directory.resolve("scenario.conf"),
                        """
                        about = files
                        world { like = [redis.conf, sentinel.conf], replicas = 2 }
                        steps = [
                          { send = 26381, command = "SENTINEL MASTER mymaster", reply = "*down-after-milliseconds 30000*quorum 3*" }
                          { send = 7002, command = "CONFIG GET maxmemory", reply = "maxmemory 1073741824" }
                          { send = "7000, 7001, 7002", command = "CONFIG GET save", reply = "save 900 1" }
                          { rolling-restart = all, gap = 1s, redis-conf { save = "60 5" } }
                          { wait = 30s }
                          { send = "7000, 7001, 7002", command = "CONFIG GET save", reply = "save 60 5" }
                        ]
                        """);

        for (String server : List.of("model", ExternalTools.requireServer("redis-7.2").toString()))
            assertThat(execute(Stream.of("check", "protocol", "" + scenario, "--server", server)))
                    .endsWith("exit 0");
    }

    private static String call(int port, String password, String... command) throws IOException {
        try (var connection =
                new NodeAccess("", password, Optional.empty()).connect("127.0.0.1", port, 10_000)) {
            return String.join(" ", connection.callFlattened(command));
        }
    }

    private String run(String... arguments) {
        return execute(
                Stream.concat(
                        Stream.of(arguments[0], "--dir", "" + directory.resolve("launch")),
                        Stream.of(arguments).skip(1)));
    }

    private static String execute(Stream<String> arguments) {
        var output = new StringWriter();
        int exitCode =
                Launcher.commandLine()
                        .setOut(new PrintWriter(output, true))
                        .setErr(new PrintWriter(output, true))
                        .execute(arguments.toArray(String[]::new));
        return output + "exit " + exitCode;
    }
}
