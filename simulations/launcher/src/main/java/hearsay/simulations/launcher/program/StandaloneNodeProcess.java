package hearsay.simulations.launcher.program;

import hearsay.node.host.FreePorts;
import hearsay.simulations.console.CommandFailedException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;

/// A standalone Hearsay or redis-server node in its own process, with a temporary directory. The
/// process and the directory do not outlive this JVM.
public final class StandaloneNodeProcess implements AutoCloseable {

    private static final int REPLY_TIMEOUT_MILLIS = 60_000;
    private static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(60);
    private static final int POLL_MILLIS = 5;

    private final NodeKind kind;
    private final List<String> jvmOptions;
    private final Path directory;
    private final Path configFile;
    private final int port;
    private final Thread shutdownHook = new Thread(this::kill, "node-shutdown-hook");
    private Process process;

    private StandaloneNodeProcess(NodeKind kind, String directives, List<String> jvmOptions)
            throws IOException {
        this.kind = kind;
        this.jvmOptions = jvmOptions;
        port = FreePorts.reserveWithBuses();
        directory = Files.createTempDirectory("hearsay-node");
        configFile = directory.resolve("redis.conf");
        var baseConfig = "port %s\nbind 127.0.0.1\ndir \"%s\"\n".formatted(port, directory);
        Files.writeString(configFile, baseConfig + directives);
        process = begin();
        Runtime.getRuntime().addShutdownHook(shutdownHook);
    }

    /// @param directives redis.conf directives other than port, bind and dir
    /// @param jvmOptions used for Hearsay nodes only
    public static StandaloneNodeProcess start(
            NodeKind kind, String directives, List<String> jvmOptions) {
        try {
            return new StandaloneNodeProcess(kind, directives, jvmOptions);
        } catch (IOException e) {
            throw new CommandFailedException("Cannot start " + kind + ": " + e.getMessage());
        }
    }

    private Process begin() throws IOException {
        return new ProcessBuilder(kind.command(List.of(configFile), jvmOptions))
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(logFile().toFile()))
                .start();
    }

    private Path logFile() {
        return directory.resolve("log");
    }

    public int port() {
        return port;
    }

    public long pid() {
        return process.pid();
    }

    /// Sends SIGKILL and waits until the process has exited.
    public void kill() {
        process.destroyForcibly();
        process.onExit().join();
    }

    /// Starts a new process in the same directory after the previous one has exited.
    public void restart() {
        try {
            process = begin();
        } catch (IOException e) {
            throw new CommandFailedException("Cannot start " + kind + " again: " + e.getMessage());
        }
    }

    /// Waits until the node has loaded its data and serves requests, and returns a connection.
    public RespConnection awaitConnection() throws InterruptedException {
        long deadlineNanos = System.nanoTime() + TIMEOUT_NANOS;
        while (true) {
            try {
                return connect();
            } catch (IOException e) {
                if (!process.isAlive() || System.nanoTime() > deadlineNanos) {
                    throw new CommandFailedException(
                            kind + " does not serve: " + e.getMessage() + "\n" + readLog());
                }
                Thread.sleep(POLL_MILLIS);
            }
        }
    }

    private RespConnection connect() throws IOException {
        var connection = RespConnection.to("127.0.0.1", port, REPLY_TIMEOUT_MILLIS);
        try {
            connection.call("PING");
            return connection;
        } catch (IOException e) {
            connection.close();
            throw e;
        }
    }

    /// Returns the node's output so far, including that of earlier processes.
    public String readLog() {
        try {
            return Files.readString(logFile());
        } catch (IOException e) {
            return "(no log: " + e.getMessage() + ")";
        }
    }

    @Override
    public void close() {
        kill();
        FreePorts.releaseWithBuses(port);
        LocalSystem.removeShutdownHook(shutdownHook);
        try {
            LocalSystem.deleteRecursively(directory);
        } catch (IOException _) {
            // The system cleans up temporary directories too.
        }
    }
}
