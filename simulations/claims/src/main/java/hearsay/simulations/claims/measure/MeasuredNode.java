package hearsay.simulations.claims.measure;

import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.launcher.program.NodeKind;
import hearsay.simulations.launcher.program.RespConnection;
import hearsay.simulations.launcher.program.StandaloneNodeProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntFunction;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The node under measurement. It runs in its own process and starts empty.
public final class MeasuredNode implements AutoCloseable {

    /// Clock ticks per second, the unit of CPU times in /proc.
    private static final double TICKS_PER_SECOND = 100;

    private static final int POPULATE_PIPELINE_DEPTH = 500;
    private static final long POLL_NANOS = 50_000_000;
    private static final Pattern LOAD_TIME_PATTERN =
            Pattern.compile("DB loaded from .*: ([0-9.]+) seconds");

    private final NodeKind kind;
    private final StandaloneNodeProcess node;
    private RespConnection connection;

    private MeasuredNode(NodeKind kind, StandaloneNodeProcess node, RespConnection connection) {
        this.kind = kind;
        this.node = node;
        this.connection = connection;
    }

    /// @param jvmOptions JVM options, used only for Hearsay nodes
    public static MeasuredNode start(NodeKind kind, List<String> jvmOptions) {
        var node =
                StandaloneNodeProcess.start(
                        kind, "save \"\"\nenable-debug-command local\n", jvmOptions);
        try {
            return new MeasuredNode(kind, node, node.awaitConnection());
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            node.close();
            throw new CommandFailedException("Interrupted.");
        } catch (CommandFailedException error) {
            node.close();
            throw error;
        }
    }

    public NodeKind kind() {
        return kind;
    }

    public int port() {
        return node.port();
    }

    public String version() {
        try {
            return connection.callForFields("INFO", "server").getOrDefault("redis_version", "");
        } catch (IOException e) {
            throw new CommandFailedException(kind + " does not answer INFO: " + e.getMessage());
        }
    }

    /// Returns a numeric field from a section of INFO.
    public long infoNumber(String section, String field) {
        try {
            var value = connection.callForFields("INFO", section).get(field);
            if (value == null) throw new CommandFailedException(kind + " does not report " + field);
            return Long.parseLong(value);
        } catch (IOException e) {
            throw new CommandFailedException(kind + " does not answer INFO: " + e.getMessage());
        }
    }

    public String call(String... args) {
        try {
            return connection.call(args);
        } catch (IOException e) {
            throw new CommandFailedException(
                    kind + " failed on " + args[0] + ": " + e.getMessage());
        }
    }

    double callForNumber(String... args) {
        return Double.parseDouble(call(args));
    }

    double memoryUsage(String key) {
        return callForNumber("MEMORY", "USAGE", key, "SAMPLES", "0");
    }

    /// Opens another connection, without a reply timeout.
    public RespConnection connect() throws IOException {
        return RespConnection.to("127.0.0.1", port(), 0);
    }

    /// Loads data with pipelined commands, one for each index from 0 to `count` - 1.
    void populate(int count, IntFunction<List<?>> command) {
        try (var pipeline = new CommandPipeline(port(), POPULATE_PIPELINE_DEPTH)) {
            pipeline.sendAll(count, command);
        }
    }

    /// Enables the AOF and waits for its base file, before which nothing is fsynced.
    void enableAof(String fsyncPolicy) {
        call("CONFIG", "SET", "appendfsync", fsyncPolicy);
        call("CONFIG", "SET", "appendonly", "yes");
        awaitZero("aof_rewrite_scheduled", "aof_rewrite_in_progress");
    }

    /// Runs BGREWRITEAOF to completion.
    void rewriteAof() {
        call("BGREWRITEAOF");
        awaitZero("aof_rewrite_scheduled", "aof_rewrite_in_progress");
    }

    /// Runs BGSAVE to completion.
    void backgroundSave() {
        call("BGSAVE");
        awaitZero("rdb_bgsave_in_progress");
    }

    /// Kills the process and restarts it on the same files.
    ///
    /// @return the load time in seconds, according to the new process's log
    double restartAndGetLoadSeconds() throws InterruptedException {
        connection.close();
        node.kill();
        node.restart();
        connection = node.awaitConnection();
        var loaded = LOAD_TIME_PATTERN.matcher(node.readLog()).results().toList();
        if (loaded.isEmpty())
            throw new CommandFailedException(kind + " did not load any data:\n" + node.readLog());
        return Double.parseDouble(loaded.getLast().group(1));
    }

    /// Waits until all the given fields of INFO persistence are 0. Polls only that section, and
    /// infrequently, because each reply delays other clients.
    private void awaitZero(String... fields) {
        while (Stream.of(fields).anyMatch(field -> infoNumber("persistence", field) != 0)) {
            LockSupport.parkNanos(POLL_NANOS);
        }
    }

    /// Returns the CPU time used by all of the node's threads, in seconds.
    public double cpuSeconds() {
        try {
            var stat = Files.readString(Path.of("/proc", Long.toString(node.pid()), "stat"));
            var fields = List.of(stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1));
            return (Long.parseLong(fields.get(11)) + Long.parseLong(fields.get(12)))
                    / TICKS_PER_SECOND;
        } catch (IOException e) {
            throw new CommandFailedException(kind + " is no longer running: " + e.getMessage());
        }
    }

    @Override
    public void close() {
        connection.close();
        node.close();
    }
}
