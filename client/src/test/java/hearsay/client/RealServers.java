package hearsay.client;

import hearsay.client.connection.Endpoint;
import hearsay.node.host.FreePorts;
import hearsay.tiers.ExternalTools;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/// Runs Redis programs from the PATH, each in its own directory and on a free port of 127.0.0.1,
/// until [#close].
public final class RealServers implements AutoCloseable {

    private static final int START_TIMEOUT_MILLIS = 60_000;
    private static final int POLL_INTERVAL_MILLIS = 20;

    private final Map<Endpoint, Process> processes = new LinkedHashMap<>();

    private final List<Path> directories = new ArrayList<>();

    /// Starts a program on a free port and returns once it accepts connections.
    public Endpoint start(String program, String... arguments) {
        int port = FreePorts.reserve();
        var args = new ArrayList<>(List.of(arguments));
        args.add("--port " + port);
        var endpoint = startWithoutWaiting(program, port, args.toArray(String[]::new));
        for (int waitedMillis = 0;
                !acceptsConnections(endpoint);
                waitedMillis += POLL_INTERVAL_MILLIS)
            if (waitedMillis > START_TIMEOUT_MILLIS || !sleepWhileAlive(endpoint))
                throw new IllegalStateException(output());
        return endpoint;
    }

    /// Starts a program whose port is set in its arguments, without waiting for it.
    public Endpoint startWithoutWaiting(String program, int port, String... arguments) {
        var endpoint = new Endpoint("127.0.0.1", port);
        try {
            var directory = Files.createTempDirectory("real-server");
            directories.add(directory);
            var command = new ArrayList<String>();
            command.add(ExternalTools.require(program).toString());
            for (var argument : arguments)
                command.addAll(
                        List.of(argument.isEmpty() ? new String[] {""} : argument.split(" ")));
            command.addAll(List.of("--bind", "127.0.0.1", "--dir", directory.toString()));
            if (!program.equals("redis-sentinel")) command.addAll(List.of("--save", ""));
            processes.put(
                    endpoint,
                    new ProcessBuilder(command)
                            .directory(directory.toFile())
                            .redirectErrorStream(true)
                            .redirectOutput(directory.resolve("log").toFile())
                            .start());
            return endpoint;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Writes a file into a temporary directory that is deleted on close.
    public Path writeTempFile(String name, String content) {
        try {
            var directory = Files.createTempDirectory("real-server");
            directories.add(directory);
            return Files.writeString(directory.resolve(name), content);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Kills the process, like `kill -9`, and waits for it to exit.
    public void kill(Endpoint endpoint) {
        var process = processes.get(endpoint);
        if (process == null) throw new IllegalArgumentException("nobody at " + endpoint);
        process.destroyForcibly();
        process.onExit().join();
    }

    /// Waits until the most recently started process has printed the text. Returns false if it
    /// exits first or the wait times out.
    public boolean awaitOutput(String text) {
        var last = processes.keySet().stream().reduce((_, y) -> y).orElseThrow();
        for (int waitedMillis = 0;
                waitedMillis < START_TIMEOUT_MILLIS;
                waitedMillis += POLL_INTERVAL_MILLIS) {
            if (output().contains(text)) return true;
            if (!sleepWhileAlive(last)) return false;
        }
        return false;
    }

    /// Returns the output of the most recently started process.
    public String output() {
        try {
            return Files.readString(directories.getLast().resolve("log"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        for (var process : processes.values()) process.destroyForcibly();
        for (var process : processes.values()) process.onExit().join();
        for (var directory : directories) deleteRecursively(directory);
    }

    private static boolean acceptsConnections(Endpoint endpoint) {
        try (var socket = new Socket()) {
            socket.connect(new InetSocketAddress(endpoint.host(), endpoint.port()), 1_000);
            return true;
        } catch (IOException _) {
            return false;
        }
    }

    /// Waits briefly. Returns false if the process has exited.
    private boolean sleepWhileAlive(Endpoint endpoint) {
        var process = processes.get(endpoint);
        try {
            return process != null && !process.waitFor(POLL_INTERVAL_MILLIS, TimeUnit.MILLISECONDS);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private static void deleteRecursively(Path directory) {
        try (var files = Files.walk(directory)) {
            for (var file : files.sorted((x, y) -> y.compareTo(x)).toList()) Files.delete(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
