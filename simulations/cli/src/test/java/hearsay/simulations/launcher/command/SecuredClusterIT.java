package hearsay.simulations.launcher.command;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.node.config.Directive.Trait;
import hearsay.node.config.Directives;
import hearsay.node.host.FreePorts;
import hearsay.simulations.Launcher;
import hearsay.simulations.launcher.live.LiveSite;
import hearsay.simulations.launcher.process.LaunchedClusterView;
import hearsay.simulations.launcher.process.LaunchedMember;
import hearsay.simulations.launcher.process.ProcessDirectory;
import hearsay.simulations.launcher.process.StateFile;
import hearsay.tiers.ExternalTools;
import java.io.EOFException;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("A TLS-only cluster whose default user is disabled")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class SecuredClusterIT {

    private static final int PORT = FreePorts.reserveRangeWithBuses(10);

    /// A marker contained in all passwords here, so that leaks can be searched for.
    private static final String PASSWORD_MARKER = "m4rk3d";

    /// Commands that use a password in every way that a client can.
    private static final List<String> PASSWORD_COMMANDS =
            List.of(
                    "AUTH app m4rk3d",
                    "AUTH app m4rk3d-but-wrong",
                    "HELLO 2 AUTH app m4rk3d SETNAME shop",
                    "ACL SETUSER other on >m4rk3d-too ~* +@all",
                    "ACL SETUSER other <m4rk3d-too",
                    "ACL SETUSER other >m4rk3d-too wrong-rule",
                    "ACL DELUSER other",
                    "CONFIG SET tls-key-file-pass m4rk3d-again",
                    "CONFIG SET masterauth m4rk3d-as-well maxmemory nonsense",
                    "CONFIG SET requirepass m4rk3d-for-all maxmemory nonsense",
                    "MIGRATE 127.0.0.1 " + (PORT + 1) + " bar 0 100 AUTH2 app m4rk3d",
                    "MIGRATE 127.0.0.1 " + (PORT + 1) + " \"\" 0 100 AUTH m4rk3d KEYS bar");

    /// Commands whose output might leak a password.
    private static final List<String> INTROSPECTION_COMMANDS =
            List.of("SLOWLOG GET -1", "CLIENT LIST", "ACL LOG", "ACL LIST", "INFO everything");

    @TempDir private static Path tempDir = Path.of("");

    private String output = "";

    @BeforeAll
    void startCluster() {
        var topologyArgs = "--masters 2 --replicas 1 --jvms 2 --tls --timeout 180 --port " + PORT;
        var args = new ArrayList<>(List.of(topologyArgs.split(" ", -1)));
        args.addAll(
                List.of(
                        "--user",
                        "default off",
                        "--user",
                        "app on >" + PASSWORD_MARKER + " ~* &* +@all"));
        for (var directive : Directives.ALL) {
            // The other two sensitive directives are set in the test: here they would change how
            // clients and replicas authenticate.
            if (!directive.is(Trait.SENSITIVE) || !directive.name().startsWith("tls-")) continue;
            args.addAll(
                    List.of("--" + directive.name(), PASSWORD_MARKER + "-of-" + directive.name()));
        }
        output = run("up", args.toArray(String[]::new));
        assertThat(output).endsWith("exit 0");
    }

    @AfterAll
    void stopCluster() {
        assertThat(run("down", "--purge", "--yes")).endsWith("exit 0");
        assertThat(clusterDir()).doesNotExist();
    }

    @Test
    void launcher_commands_need_no_explicit_credentials() {
        assertThat(run("status")).contains("replica of " + PORT).endsWith("exit 0");
        assertThat(run("cluster reshard", "--to", "" + PORT, "--slots", "3", "--yes"))
                .contains("Moved 3 slots")
                .endsWith("exit 0");
        assertThat(run("failover", "" + (PORT + 2))).contains("is the master now");
    }

    @Test
    void wrong_password_reports_wrongpass_and_is_not_saved() {
        assertThat(run("status", "--user", "app", "--pass", "wrong"))
                .contains("The node on port " + PORT + " replied: WRONGPASS")
                .endsWith("exit 1");
        assertThat(run("status")).endsWith("exit 0");
    }

    @Test
    void printed_redis_cli_command_connects() throws Exception {
        ExternalTools.require("redis-cli");
        var line = output.lines().filter(candidate -> candidate.startsWith("Connect:")).findFirst();
        var command = line.orElseThrow().substring("Connect:".length()).strip();
        var shell =
                new ProcessBuilder(
                        "/bin/sh",
                        "-c",
                        "echo " + PASSWORD_MARKER + " | " + command + " ACL WHOAMI");
        var reply = shell.start().getInputStream().readAllBytes();
        assertThat(new String(reply, UTF_8).strip()).endsWith("app");
    }

    @Test
    void passwords_do_not_leak_to_clients_logs_process_list_or_page() throws Exception {
        var launcherPassword = Files.readAllLines(clusterDir().resolve("hearsay.access")).getLast();
        assertThat(launcherPassword).hasSize(32);
        var members = StateFile.read(clusterDir()).orElseThrow().members();
        var allOutput = new StringBuilder(output);
        try (var monitor = client(members.getFirst());
                var client = client(members.getFirst())) {
            monitor.send("AUTH app " + PASSWORD_MARKER, "MONITOR");
            monitor.readUntil("+OK\r\n+OK\r\n");
            client.send("AUTH app " + PASSWORD_MARKER, "CONFIG SET slowlog-log-slower-than 0");
            client.send(PASSWORD_COMMANDS.toArray(String[]::new));
            client.send(INTROSPECTION_COMMANDS.toArray(String[]::new));
            client.send("ECHO over");
            allOutput.append(client.readUntil("$4\r\nover\r\n"));
            allOutput.append(monitor.readUntil("\"ECHO\" \"over\""));
        }
        // The slow log has all of the commands, and MONITOR has those it is allowed to show.
        assertThat(allOutput).contains("SETUSER", "MIGRATE", "\"SETNAME\" \"shop\"");
        var reportFile = tempDir.resolve("review.html");
        allOutput.append(fetchPage()).append(run("status"));
        allOutput.append(run("review", "--json")).append(run("review", "--report=" + reportFile));
        allOutput.append(Files.readString(reportFile));
        for (var member : members) {
            allOutput.append(member.process().orElseThrow().info().commandLine().orElseThrow());
            allOutput.append(
                    Files.readString(new ProcessDirectory(member.directory(clusterDir())).log()));
        }
        assertThat(
                        allOutput
                                .toString()
                                .lines()
                                .filter(line ->
                                        line.contains(PASSWORD_MARKER)
                                                || line.contains(launcherPassword)))
                .isEmpty();
    }

    /// Returns the web page's HTML and the first event from its event stream.
    private static String fetchPage() throws Exception {
        var commands = new WebPageCommands(ClusterCommandRunner.forDirectory(clusterDir()), "");
        var state = StateFile.read(clusterDir()).orElseThrow();
        try (var site =
                        new LiveSite(
                                LaunchedClusterView.of(clusterDir()),
                                state,
                                Optional.of(0),
                                true,
                                commands);
                var httpClient = HttpClient.newHttpClient()) {
            var server = Thread.startVirtualThread(() -> serve(site));
            var address = URI.create(site.address());
            var page = HttpRequest.newBuilder(address).build();
            var eventsRequest =
                    HttpRequest.newBuilder(address.resolve("/events?" + address.getQuery()))
                            .build();
            var output = httpClient.send(page, BodyHandlers.ofString()).body();
            try (var lines = httpClient.send(eventsRequest, BodyHandlers.ofLines()).body()) {
                output += lines.filter(line -> line.startsWith("data:")).findFirst().orElseThrow();
            }
            server.interrupt();
            assertThat(output).contains("" + PORT);
            return output;
        }
    }

    private static void serve(LiveSite site) {
        try {
            site.run();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private static RawClient client(LaunchedMember member) throws IOException {
        var tls = new ProcessDirectory(member.directory(clusterDir())).access().tls().orElseThrow();
        var socketFactory = tls.createSslContext().context().getSocketFactory();
        return new RawClient(socketFactory.createSocket(member.host(), member.port()));
    }

    /// A client that reads raw replies.
    private record RawClient(Socket socket) implements AutoCloseable {

        void send(String... commands) throws IOException {
            socket.getOutputStream()
                    .write((String.join("\r\n", commands) + "\r\n").getBytes(UTF_8));
        }

        /// Returns everything received up to and including `end`.
        String readUntil(String end) throws IOException {
            var received = new StringBuilder();
            while (received.indexOf(end) < 0) {
                int next = socket.getInputStream().read();
                if (next < 0) throw new EOFException("closed after: " + received);
                received.append((char) next);
            }
            return received.toString();
        }

        @Override
        public void close() throws IOException {
            socket.close();
        }
    }

    private static Path clusterDir() {
        return tempDir.resolve("cluster");
    }

    private static String run(String command, String... arguments) {
        var args = new ArrayList<>(List.of(command.split(" ", -1)));
        args.addAll(List.of("--dir", clusterDir().toString()));
        args.addAll(List.of(arguments));
        var output = new StringWriter();
        var line = Launcher.commandLine();
        line.setOut(new PrintWriter(output, true)).setErr(new PrintWriter(output, true));
        int exitCode = line.execute(args.toArray(String[]::new));
        return output + "exit " + exitCode;
    }
}
