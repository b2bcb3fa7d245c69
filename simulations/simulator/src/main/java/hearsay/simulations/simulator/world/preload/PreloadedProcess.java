package hearsay.simulations.simulator.world.preload;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import hearsay.simulations.faults.text.Durations;
import hearsay.simulations.simulator.world.binary.ServerException;
import hearsay.simulations.simulator.world.binary.ServerProcess;
import hearsay.simulations.simulator.world.binary.Workspace;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.ByteChannel;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/// A server process with the preloaded library, which connects to a Unix domain socket in its
/// workspace. Its standard input is the pipe whose closing kills it; see process.c.
final class PreloadedProcess implements ServerProcess {

    private static final int OUTPUT_BUFFER_BYTES = 16 * 1024;
    private static final int CHECKS_PER_TIMEOUT = 10;
    private static final String SOCKET_NAME = "channel";

    /// The JDK's limit, which is two bytes less than the size of `sun_path`.
    private static final int MAX_SOCKET_PATH_BYTES = 106;

    private static final ScheduledExecutorService WATCHDOG =
            Executors.newSingleThreadScheduledExecutor(
                    Thread.ofPlatform().daemon().name("server-watchdog").factory());

    private final Duration turnTimeout;
    private final ServerSocketChannel listener;
    private final Process process;
    private final FileChannel output;
    private final ByteBuffer outputBuffer = ByteBuffer.allocate(OUTPUT_BUFFER_BYTES);
    private final ScheduledFuture<?> watch;

    /// Incremented before and after each wait for the process, so it is odd during one.
    private final AtomicLong waitCounter = new AtomicLong();

    private volatile boolean hasTimedOut;

    // Used by the watchdog's thread only.
    private long lastSeenCounter;
    private int unchangedCheckCount;

    PreloadedProcess(ProcessBuilder command, Path workspace, Duration turnTimeout)
            throws IOException {
        this.turnTimeout = turnTimeout;
        Path outputFile = Files.createFile(workspace.resolve("output"));
        command.redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(outputFile.toFile()));
        listener = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
        try {
            command.environment().put("HEARSAY_CHANNEL", bind(listener, workspace).toString());
            output = FileChannel.open(outputFile);
            process = command.start();
        } catch (IOException e) {
            listener.close();
            throw e;
        }
        var _ = process.onExit().thenRun(() -> close(listener));
        long periodMillis = turnTimeout.toMillis() / CHECKS_PER_TIMEOUT;
        watch =
                WATCHDOG.scheduleWithFixedDelay(
                        this::checkProgress, periodMillis, periodMillis, TimeUnit.MILLISECONDS);
    }

    /// Binds the socket in the workspace, and returns the path at which the server finds it. If the
    /// absolute path is too long for a socket's address, each side uses a shorter one.
    @SuppressWarnings("try") // The directory is opened only to give it a name in /proc.
    private static Path bind(ServerSocketChannel listener, Path workspace) throws IOException {
        Path socket = workspace.resolve(SOCKET_NAME);
        if (socket.toString().getBytes(UTF_8).length <= MAX_SOCKET_PATH_BYTES) {
            listener.bind(UnixDomainSocketAddress.of(socket));
            return socket;
        }
        try (var _ = FileChannel.open(workspace)) {
            listener.bind(UnixDomainSocketAddress.of(descriptorOf(workspace).resolve(SOCKET_NAME)));
        }
        return new Workspace(workspace).dataDirectory().relativize(socket);
    }

    /// Returns the path in /proc of a directory that this JVM has open.
    private static Path descriptorOf(Path directory) throws IOException {
        try (var descriptors = Files.newDirectoryStream(Path.of("/proc/self/fd"))) {
            for (Path descriptor : descriptors) {
                try {
                    if (Files.readSymbolicLink(descriptor).equals(directory)) return descriptor;
                } catch (NoSuchFileException _) {
                    // Another thread has closed this descriptor since it was listed.
                }
            }
        }
        throw new IOException(directory + " is not listed in /proc/self/fd");
    }

    private void checkProgress() {
        long counter = waitCounter.get();
        unchangedCheckCount =
                counter == lastSeenCounter && counter % 2 == 1 ? unchangedCheckCount + 1 : 0;
        lastSeenCounter = counter;
        if (unchangedCheckCount < CHECKS_PER_TIMEOUT) return;
        hasTimedOut = true;
        kill();
    }

    private interface Wait<T> {
        T get() throws IOException;
    }

    private <T> T watched(Wait<T> wait) throws IOException {
        waitCounter.incrementAndGet();
        try {
            T result = wait.get();
            requireNoTimeout();
            return result;
        } catch (IOException e) {
            requireNoTimeout();
            throw e;
        } finally {
            waitCounter.incrementAndGet();
        }
    }

    private void requireNoTimeout() {
        if (hasTimedOut)
            throw new ServerException(
                    ServerException.Reason.ENDLESS_TURN,
                    ("A real server did not finish a turn of its event loop within %s of real time, and was killed."
                                    + " Virtual time does not pass while a server computes, so a script that waits for the clock never ends.")
                            .formatted(Durations.format(turnTimeout)));
    }

    @Override
    public ByteChannel accept() throws IOException {
        try (SocketChannel connection = watched(listener::accept)) {
            return openPipes(connection);
        } catch (ClosedChannelException _) {
            throw new ServerException("it exited before its first turn. " + readOutput().strip());
        }
    }

    /// Reads the real process ID and the descriptors of the two pipes, and opens those.
    private ByteChannel openPipes(SocketChannel connection) throws IOException {
        var greeting = ByteBuffer.allocate(3 * Integer.BYTES).order(ByteOrder.nativeOrder());
        while (greeting.hasRemaining())
            if (watched(() -> connection.read(greeting)) < 0) throw new ClosedChannelException();
        Path descriptors = Path.of("/proc/" + greeting.flip().getInt(), "fd");
        Path events = descriptors.resolve(Integer.toString(greeting.getInt()));
        Path effects = descriptors.resolve(Integer.toString(greeting.getInt()));
        return new Pipes(
                FileChannel.open(events, StandardOpenOption.WRITE), FileChannel.open(effects));
    }

    @Override
    public String readOutput() throws IOException {
        var text = new StringBuilder();
        do {
            output.read(outputBuffer.clear());
            text.append(new String(outputBuffer.array(), 0, outputBuffer.position(), ISO_8859_1));
        } while (!outputBuffer.hasRemaining());
        return text.toString();
    }

    @Override
    public int awaitExit() {
        return process.onExit().join().exitValue();
    }

    @Override
    public void destroy() {
        watch.cancel(false);
        kill();
        awaitExit();
        close(listener);
        close(output);
    }

    /// Closing standard input kills the children too. The server itself may not have prepared for
    /// that yet.
    private void kill() {
        close(process.getOutputStream());
        process.destroyForcibly();
    }

    private static void close(Closeable resource) {
        try {
            resource.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private final class Pipes implements ByteChannel {
        private final FileChannel events;
        private final FileChannel effects;

        Pipes(FileChannel events, FileChannel effects) {
            this.events = events;
            this.effects = effects;
        }

        @Override
        public int read(ByteBuffer target) throws IOException {
            return watched(() -> effects.read(target));
        }

        @Override
        public int write(ByteBuffer source) throws IOException {
            return watched(() -> events.write(source));
        }

        @Override
        public boolean isOpen() {
            return effects.isOpen();
        }

        @Override
        public void close() throws IOException {
            try (effects) {
                events.close();
            }
        }
    }
}
