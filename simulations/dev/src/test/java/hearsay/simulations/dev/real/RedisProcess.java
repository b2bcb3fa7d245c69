package hearsay.simulations.dev.real;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.node.host.FreePorts;
import hearsay.tiers.Eventually;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/// A `redis-server` process that can be killed and restarted. If it is not installed, the test is
/// skipped with a message.
final class RedisProcess implements AutoCloseable {

    private final int port = FreePorts.reserveWithBuses();
    private final Path directory = RealNode.createTempDirectory();
    private final List<String> directives;
    private Process process;

    private RedisProcess(List<String> directives) throws IOException {
        this.directives = directives;
        process = run();
    }

    /// Starts a cluster node that knows no other node yet, and waits until it accepts connections.
    static RedisProcess startClustered() throws Exception {
        return start("--cluster-enabled", "yes", "--cluster-node-timeout", "2000");
    }

    /// @param directives extra command-line arguments
    static RedisProcess start(String... directives) throws Exception {
        var server = begin(directives);
        server.awaitServing();
        return server;
    }

    /// Starts a server without waiting for it to accept connections.
    static RedisProcess begin(String... directives) throws Exception {
        RedisTools.run("redis-server", "--version").assertSuccess();
        return new RedisProcess(List.of(directives));
    }

    private Process run() throws IOException {
        var command = new ArrayList<>(List.of("redis-server", "--port", "" + port));
        command.addAll(List.of("--bind", "127.0.0.1", "--dir", directory.toString()));
        command.addAll(List.of("--repl-diskless-sync-delay", "0", "--save", ""));
        command.addAll(directives);
        return new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(directory.resolve("log").toFile()))
                .start();
    }

    private void awaitServing() {
        Eventually.holds(() -> BlockingClient.to("127.0.0.1", port).close());
    }

    int port() {
        return port;
    }

    /// Kills the process with SIGKILL.
    void kill() throws InterruptedException {
        process.destroyForcibly();
        assertThat(process.waitFor(60, TimeUnit.SECONDS)).isTrue();
    }

    /// Starts the server again with the same directory and port.
    void start() throws IOException {
        process = run();
        awaitServing();
    }

    @Override
    public void close() {
        process.destroyForcibly();
        process.onExit().join();
        RealNode.deleteRecursively(directory);
    }
}
