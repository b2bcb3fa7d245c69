package hearsay.simulations.dev.real;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.node.Main;
import hearsay.tiers.Eventually;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/// A node in its own process, started with the command line that users write.
final class LaunchedNode implements AutoCloseable {

    private static final int TIMEOUT_SECONDS = 60;

    private final Process process;
    private final Path outputFile;
    private final int port;

    private LaunchedNode(Process process, Path outputFile, int port) {
        this.process = process;
        this.outputFile = outputFile;
        this.port = port;
    }

    /// @param port the port that the arguments configure
    static LaunchedNode start(int port, Path directory, String... arguments) throws IOException {
        var outputFile = Files.createTempFile("node", ".log");
        var command =
                new ArrayList<>(
                        List.of(
                                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                                "-XX:TieredStopAtLevel=1",
                                "-XX:+UseSerialGC",
                                "-Xmx64m",
                                "-XX:-CreateCoredumpOnCrash",
                                "-cp",
                                System.getProperty("java.class.path"),
                                Main.class.getName()));
        command.addAll(List.of(arguments));
        var process =
                new ProcessBuilder(command)
                        .directory(directory.toFile())
                        .redirectErrorStream(true)
                        .redirectOutput(outputFile.toFile())
                        .start();
        return new LaunchedNode(process, outputFile, port);
    }

    LaunchedNode awaitServing() {
        Eventually.holds(() -> {
            try (var client = BlockingClient.to("127.0.0.1", port)) {
                assertThat(client.callForText("PING")).isEqualTo("PONG");
            }
        });
        return this;
    }

    /// Sends SIGTERM.
    void terminate() {
        process.destroy();
    }

    /// Sends SIGSEGV, which the JVM treats as an internal crash.
    void crash() throws Exception {
        RedisTools.run("kill", "-SEGV", process.pid()).assertSuccess();
    }

    /// Waits for the process to exit and returns its exit code.
    int awaitExit() throws Exception {
        assertThat(process.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS)).as(output()).isTrue();
        return process.exitValue();
    }

    /// Returns the process's output and log so far.
    String output() throws IOException {
        return Files.readString(outputFile, StandardCharsets.UTF_8);
    }

    @Override
    public void close() throws IOException {
        process.destroyForcibly();
        Files.deleteIfExists(outputFile);
    }
}
