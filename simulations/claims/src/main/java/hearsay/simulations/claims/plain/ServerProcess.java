package hearsay.simulations.claims.plain;

import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.launcher.program.LocalSystem;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.BooleanSupplier;

/// One run of a real server. Its directory has the socket, the log and the subdirectory `data`.
public final class ServerProcess implements AutoCloseable {

    private static final Duration SETUP_TIMEOUT = Duration.ofMinutes(10);
    private static final int POLL_MILLIS = 10;
    private static final int BATCH_BYTES = 1 << 18;

    /// Has the kernel kill the server when the thread that started it exits, even if this JVM is
    /// killed.
    private static final List<String> DIES_WITH_PARENT =
            LocalSystem.findOnPath("setpriv").isPresent()
                    ? List.of("setpriv", "--pdeathsig", "KILL")
                    : List.of();

    private final Path directory;
    private final Process process;
    private final Thread shutdownHook;

    /// @param directives lines of redis.conf
    public ServerProcess(String program, Path directory, List<String> directives)
            throws IOException {
        this(List.of(program), directory, directives);
    }

    /// @param program the command line without the configuration file
    public ServerProcess(List<String> program, Path directory, List<String> directives)
            throws IOException {
        this.directory = directory;
        Path data = Files.createDirectories(directory.resolve("data"));
        List<String> lines = new ArrayList<>(directives);
        lines.add("unixsocket ../socket");
        List<String> command = new ArrayList<>(DIES_WITH_PARENT);
        command.addAll(program);
        command.add(Files.write(directory.resolve("redis.conf"), lines).toString());
        process =
                new ProcessBuilder(command)
                        .directory(data.toFile())
                        .redirectErrorStream(true)
                        .redirectOutput(ProcessBuilder.Redirect.appendTo(log().toFile()))
                        .start();
        shutdownHook = new Thread(process::destroyForcibly);
        Runtime.getRuntime().addShutdownHook(shutdownHook);
    }

    public ProcessHandle handle() {
        return process.toHandle();
    }

    private ControlSocket connect(Duration timeout) throws IOException {
        return new ControlSocket(directory.resolve("socket"), timeout);
    }

    /// Returns the reply, or an empty string if there is none in time.
    private String ask(Duration timeout, String... command) {
        try (ControlSocket socket = connect(timeout)) {
            return socket.call(command);
        } catch (IOException _) {
            return "";
        }
    }

    /// @throws CommandFailedException if the reply is an error or does not arrive
    public String call(String... command) {
        String reply = ask(SETUP_TIMEOUT, command);
        if (reply.isEmpty() || reply.startsWith("-"))
            throw new CommandFailedException(
                    "%s failed: %s. See %s."
                            .formatted(
                                    String.join(" ", command),
                                    reply.isEmpty() ? "no reply" : reply,
                                    log()));
        return reply;
    }

    /// Returns a field of INFO, or an empty string.
    public String info(String field) {
        return fields(ask(SETUP_TIMEOUT, "INFO")).getOrDefault(field, "");
    }

    public static Map<String, String> fields(String info) {
        Map<String, String> fields = new HashMap<>();
        info.lines()
                .map(line -> line.split(":", 2))
                .filter(pair -> pair.length == 2)
                .forEach(pair -> fields.put(pair[0], pair[1]));
        return fields;
    }

    public void awaitLoaded() throws InterruptedException {
        await("load its data", () -> info("loading").equals("0"));
    }

    /// @param goal completes "the server did not"
    public void await(String goal, BooleanSupplier condition) throws InterruptedException {
        long deadlineNanos = System.nanoTime() + SETUP_TIMEOUT.toNanos();
        while (!condition.getAsBoolean()) {
            if (!process.isAlive() || System.nanoTime() - deadlineNanos > 0)
                throw new CommandFailedException(
                        "The server did not %s. See %s.".formatted(goal, log()));
            Thread.sleep(POLL_MILLIS);
        }
    }

    /// Sets the keys `prefix + first` and so on to random text, which compresses about as badly as
    /// real values.
    public void fill(String prefix, long first, long count, int valueSize) throws IOException {
        var random = new Random(first);
        var pool = new StringBuilder();
        random.ints(valueSize + (1L << 16), '0', 'z').forEach(c -> pool.append((char) c));
        try (ControlSocket socket = connect(SETUP_TIMEOUT)) {
            var batch = new StringBuilder();
            ControlSocket.append(batch, "CLIENT", "REPLY", "OFF");
            for (long i = first; i < first + count; i++) {
                int offset = random.nextInt(1 << 16);
                ControlSocket.append(
                        batch, "SET", prefix + i, pool.substring(offset, offset + valueSize));
                if (batch.length() < BATCH_BYTES) continue;
                socket.write(batch);
                batch.setLength(0);
            }
            socket.write(batch);
            socket.call("CLIENT", "REPLY", "ON");
        }
    }

    public List<String> logLines() throws IOException {
        return Files.readAllLines(log(), StandardCharsets.ISO_8859_1);
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
        LocalSystem.removeShutdownHook(shutdownHook);
    }

    private Path log() {
        return directory.resolve("server.log");
    }
}
