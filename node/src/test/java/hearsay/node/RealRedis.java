package hearsay.node;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import hearsay.node.host.FreePorts;
import hearsay.node.version.ServerVersion;
import hearsay.tiers.ExternalTools;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Assumptions;

/// A `redis-server` from the PATH, used as the reference for correct behaviour. It listens on a
/// free port of 127.0.0.1, persists nothing, and stops on [#close].
///
/// Strings are byte strings: one character per byte.
public final class RealRedis implements AutoCloseable {

    /// Versions that CI cannot install. Comparisons with them are skipped unless a server is
    /// configured.
    static final Set<String> NOT_INSTALLABLE = Set.of("valkey-8.0", "valkey-8.1");

    private static final Map<Path, String> VERSIONS = new ConcurrentHashMap<>();
    private static final int START_TIMEOUT_MILLIS = 60_000;

    private final Process process;
    private final Path directory;
    private final int port;
    private final Socket socket;
    private final InputStream input;

    /// An error reply, including its code: `ERR no such key`.
    public record ErrorReply(String text) {}

    /// Starts the redis-server on the PATH. [ExternalTools] defines what happens if there is none.
    ///
    /// @param arguments additional command-line arguments, such as `--cluster-enabled`, `yes`
    public static RealRedis startOrSkip(String... arguments) {
        try {
            return new RealRedis(programOrSkip(), List.of(arguments));
        } catch (IOException | InterruptedException e) {
            throw new IllegalStateException("redis-server did not start", e);
        }
    }

    /// Starts the given server program, which may be of any version.
    public static RealRedis start(Path program, String... arguments) {
        try {
            return new RealRedis(program, List.of(arguments));
        } catch (IOException | InterruptedException e) {
            throw new IllegalStateException(program + " did not start", e);
        }
    }

    /// Returns the redis-server on the PATH. It must be 7.2, because replies are compared byte for
    /// byte.
    public static Path programOrSkip() {
        Path program = ExternalTools.require("redis-server");
        String version = VERSIONS.computeIfAbsent(program, RealRedis::readVersion);
        if (!version.contains(" v=7.2."))
            throw ExternalTools.skipOrFail(
                    "The redis-server on the PATH is not 7.2, but " + version);
        return program;
    }

    private static String readVersion(Path program) {
        try {
            var process = new ProcessBuilder(program.toString(), "--version").start();
            return new String(process.getInputStream().readAllBytes(), ISO_8859_1).strip();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Returns the server program for a version such as `valkey-9.0`. For Redis 7.2, falls back to
    /// the one on the PATH.
    public static Path programFor(String version) {
        return configuredProgram(version)
                .orElseGet(() -> {
                    if (version.equals(ServerVersion.DEFAULT.id())) return programOrSkip();
                    String reason = "HEARSAY_SERVERS names no server for " + version;
                    if (NOT_INSTALLABLE.contains(version)) return Assumptions.abort(reason);
                    throw ExternalTools.skipOrFail(reason);
                });
    }

    /// Looks a version up in `HEARSAY_SERVERS` or `-Dhearsay.servers`:
    /// `redis-7.4=PROGRAM,valkey-9.0=PROGRAM`.
    static Optional<Path> configuredProgram(String version) {
        var servers =
                System.getProperty(
                        "hearsay.servers", System.getenv().getOrDefault("HEARSAY_SERVERS", ""));
        return Stream.of(servers.split(","))
                .filter(server -> server.startsWith(version + "="))
                .map(server -> Path.of(server.substring(version.length() + 1)))
                .findFirst();
    }

    private RealRedis(Path program, List<String> arguments)
            throws IOException, InterruptedException {
        directory = Files.createTempDirectory("real-redis");
        boolean hasBus = arguments.contains("--cluster-enabled");
        port = hasBus ? FreePorts.reserveWithBuses() : FreePorts.reserve();
        List<String> command = new ArrayList<>(List.of(program.toString()));
        // A configuration file, if there is one, has to be the first argument.
        boolean file = !arguments.isEmpty() && !arguments.getFirst().startsWith("-");
        if (file) command.add(arguments.getFirst());
        command.addAll(List.of("--port", Integer.toString(port), "--bind", "127.0.0.1"));
        command.addAll(List.of("--save", "", "--appendonly", "no", "--dir", directory.toString()));
        command.addAll(arguments.subList(file ? 1 : 0, arguments.size()));
        process =
                new ProcessBuilder(command)
                        .redirectErrorStream(true)
                        .redirectOutput(directory.resolve("log").toFile())
                        .start();
        socket = connect();
        input = socket.getInputStream();
    }

    public int port() {
        return port;
    }

    public Path directory() {
        return directory;
    }

    public long pid() {
        return process.pid();
    }

    /// Returns `redis_version` from INFO, such as 7.0.15.
    public String version() {
        String info = String.valueOf(call("INFO", "server"));
        int from = info.indexOf("redis_version:") + "redis_version:".length();
        return info.substring(from, info.indexOf('\r', from));
    }

    /// Sends a command and returns its reply: a `String`, a `Long`, a `List` of replies, an
    /// [ErrorReply], or null.
    public @Nullable Object call(String... args) {
        String raw = callRaw(args);
        return new Decoder(raw).next();
    }

    /// Decodes a RESP2 reply into the form that [#call] returns.
    public static @Nullable Object decode(String raw) {
        return new Decoder(raw).next();
    }

    /// Sends a command and returns the raw reply: RESP2, or RESP3 after `HELLO 3`.
    public String callRaw(String... args) {
        StringBuilder request = new StringBuilder("*" + args.length + "\r\n");
        for (String arg : args)
            request.append('$').append(arg.length()).append("\r\n").append(arg).append("\r\n");
        return sendRaw(request.toString());
    }

    /// Sends raw bytes and returns the raw reply.
    public String sendRaw(String request) {
        try {
            socket.getOutputStream().write(request.getBytes(ISO_8859_1));
            ByteArrayOutputStream reply = new ByteArrayOutputStream();
            copyReply(reply);
            return reply.toString(ISO_8859_1);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        try (Stream<Path> files = Files.walk(directory)) {
            socket.close();
            process.destroy();
            if (!process.waitFor(5, TimeUnit.SECONDS)) process.destroyForcibly().waitFor();
            for (Path file : files.sorted((a, b) -> b.compareTo(a)).toList()) Files.delete(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private Socket connect() throws IOException, InterruptedException {
        for (int waitedMillis = 0; waitedMillis < START_TIMEOUT_MILLIS; waitedMillis += 10) {
            try {
                return new Socket(InetAddress.getLoopbackAddress(), port);
            } catch (IOException _) {
                if (process.waitFor(10, TimeUnit.MILLISECONDS)) break;
            }
        }
        process.destroyForcibly().waitFor();
        throw new IOException(Files.readString(directory.resolve("log"), ISO_8859_1));
    }

    private void copyReply(ByteArrayOutputStream reply) throws IOException {
        String line = copyLine(reply);
        switch (line.charAt(0)) {
            case '$', '=' -> {
                int length = Integer.parseInt(line.substring(1));
                if (length >= 0) reply.write(input.readNBytes(length + 2));
            }
            case '*', '~', '>' -> {
                int elementCount = Integer.parseInt(line.substring(1));
                for (int i = 0; i < elementCount; i++) copyReply(reply);
            }
            case '%' -> {
                int pairCount = Integer.parseInt(line.substring(1));
                for (int i = 0; i < 2 * pairCount; i++) copyReply(reply);
            }
            default -> {}
        }
    }

    private String copyLine(ByteArrayOutputStream reply) throws IOException {
        StringBuilder line = new StringBuilder();
        int b;
        do {
            b = input.read();
            if (b < 0) throw new EOFException("redis-server closed the connection");
            reply.write(b);
            line.append((char) b);
        } while (b != '\n');
        return line.substring(0, line.length() - 2);
    }

    private static final class Decoder {

        private final String raw;
        private int position;

        Decoder(String raw) {
            this.raw = raw;
        }

        @Nullable Object next() {
            int end = raw.indexOf("\r\n", position);
            char type = raw.charAt(position);
            String line = raw.substring(position + 1, end);
            position = end + 2;
            return switch (type) {
                case '+' -> line;
                case '-' -> new ErrorReply(line);
                case ':' -> Long.parseLong(line);
                case '$' -> readBulk(Integer.parseInt(line));
                case '*' -> readArray(Integer.parseInt(line));
                default -> throw new IllegalStateException("not RESP2: " + type + line);
            };
        }

        private @Nullable String readBulk(int length) {
            if (length < 0) return null;
            String bulk = raw.substring(position, position + length);
            position += length + 2;
            return bulk;
        }

        private @Nullable List<@Nullable Object> readArray(int elementCount) {
            if (elementCount < 0) return null;
            List<@Nullable Object> array = new ArrayList<>();
            for (int i = 0; i < elementCount; i++) array.add(next());
            return array;
        }
    }
}
