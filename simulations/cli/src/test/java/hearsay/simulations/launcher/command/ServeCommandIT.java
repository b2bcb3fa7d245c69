package hearsay.simulations.launcher.command;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.node.host.FreePorts;
import hearsay.simulations.Launcher;
import hearsay.simulations.serve.http.JsonReader;
import hearsay.tiers.Eventually;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

@DisplayName("hearsay serve")
final class ServeCommandIT {

    @Test
    void prints_one_line_and_exits_when_its_parent_is_killed() throws Exception {
        // The second command keeps the shell from replacing itself with the JVM.
        Process parent = startInShell("\"$@\"; true");
        try {
            var ready = JsonReader.readObject(parent.inputReader().readLine().getBytes(UTF_8));
            assertThat(ready).containsOnlyKeys("url", "token", "pid");
            var server = parent.children().findFirst().orElseThrow();
            try {
                int port = URI.create((String) ready.get("url")).getPort();
                assertThat(FreePorts.isFree(port)).isFalse();
                parent.destroyForcibly();
                Eventually.holds(() -> assertThat(FreePorts.isFree(port)).isTrue());
            } finally {
                server.destroyForcibly();
            }
        } finally {
            parent.destroyForcibly();
        }
    }

    /// The JDK cannot open them once clients have used up the file descriptors, and never tries
    /// again.
    @Test
    @EnabledOnOs(OS.LINUX)
    void socket_pollers_are_opened_before_the_first_client() throws IOException {
        Process server = startInShell("exec \"$@\"");
        try {
            assertThat(server.inputReader().readLine()).contains("url");
            Path threads = Path.of("/proc", Long.toString(server.pid()), "task");
            Eventually.holdsWithin(
                    Duration.ofSeconds(30),
                    () ->
                            assertThat(threads.toFile().listFiles())
                                    .anySatisfy(thread ->
                                            assertThat(thread.toPath().resolve("comm"))
                                                    .exists()
                                                    .content()
                                                    .contains("Poller")));
        } finally {
            server.destroyForcibly();
        }
    }

    @Test
    void it_survives_its_limit_of_file_descriptors() throws IOException {
        Process server = startInShell("ulimit -n 400 && exec \"$@\"");
        var idleClients = new ArrayList<Socket>();
        try {
            var ready = JsonReader.readObject(server.inputReader().readLine().getBytes(UTF_8));
            var url = URI.create((String) ready.get("url"));
            String request =
                    "POST /groups HTTP/1.0\r\nHost: %s\r\nAuthorization: Bearer %s\r\nContent-Length: 31\r\n\r\n{\"type\":\"cluster\",\"masters\":30}"
                            .formatted(url.getAuthority(), ready.get("token"));
            assertThat(send(url, request)).contains("409", "Too few file descriptors", "ulimit -n");

            for (int i = 0; i < 400; i++) idleClients.add(new Socket(url.getHost(), url.getPort()));
            assertThat(server.onExit()).failsWithin(Duration.ofSeconds(1));
            for (var client : idleClients) client.close();

            assertThat(send(url, request)).contains("Too few file descriptors");
        } finally {
            server.destroyForcibly();
            for (var client : idleClients) client.close();
        }
    }

    private static String send(URI url, String request) throws IOException {
        try (var socket = new Socket(url.getHost(), url.getPort())) {
            socket.setSoTimeout(60_000);
            socket.getOutputStream().write(request.getBytes(UTF_8));
            return new String(socket.getInputStream().readAllBytes(), UTF_8);
        }
    }

    /// Runs a shell script whose arguments are the command line of `serve`.
    private static Process startInShell(String script) throws IOException {
        return new ProcessBuilder(
                        "sh",
                        "-c",
                        script,
                        "sh",
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Launcher.class.getName(),
                        "serve")
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
    }
}
