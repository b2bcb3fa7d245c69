package hearsay.node;

import hearsay.node.command.Commands;
import hearsay.node.config.CommandLine;
import hearsay.node.config.RedisConf;
import hearsay.node.dispatch.Dispatcher;
import hearsay.node.link.Link;
import hearsay.node.parts.NodeComponents;
import hearsay.node.port.Environment;
import hearsay.node.server.Server;
import hearsay.node.server.Session;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.random.RandomGeneratorFactory;
import org.jspecify.annotations.Nullable;

/// A server without a network. Requests and replies are passed as bytes, and the test advances the
/// clock.
public final class TestNode {

    private static final long START_MILLIS = 1_700_000_000_000L;

    private final List<String> log = new ArrayList<>();
    private long nowMillis;
    private long nanos;
    private long nanosPerRead;
    private final Server server;
    private final NodeComponents components;
    private final Dispatcher dispatcher;
    private int clientCount;

    /// @param arguments as on redis-server's command line
    public TestNode(String... arguments) {
        this(START_MILLIS, new TestDisk(), arguments);
    }

    /// Creates a node whose clock starts at this Unix time.
    public TestNode(long startMillis, String... arguments) {
        this(startMillis, new TestDisk(), arguments);
    }

    public TestNode(TestDisk disk, String... arguments) {
        this(START_MILLIS, disk, arguments);
    }

    public TestNode(long startMillis, TestDisk disk, String... arguments) {
        this(startMillis, disk, Long.MAX_VALUE, arguments);
    }

    /// Creates a node with this heap limit.
    public static TestNode withHeap(long bytes, String... arguments) {
        return withHeap(bytes, new TestDisk(), arguments);
    }

    public static TestNode withHeap(long bytes, TestDisk disk, String... arguments) {
        return new TestNode(START_MILLIS, disk, bytes, arguments);
    }

    private TestNode(long startMillis, TestDisk disk, long heapLimit, String... arguments) {
        nowMillis = startMillis;
        var environment =
                new Environment(
                        () -> Instant.ofEpochMilli(nowMillis),
                        () -> nowMillis * 1_000_000 + (nanos += nanosPerRead),
                        RandomGeneratorFactory.of("L64X128MixRandom").create(1),
                        (_, _, _, listener) -> listener.refused("no network here"),
                        (_, text) -> log.add(text),
                        new TestMachine(micros -> nowMillis += micros / 1000, heapLimit),
                        disk);
        var config =
                RedisConf.read(
                        CommandLine.parse(withoutSavePoints(arguments)),
                        disk.configFiles(),
                        Commands::isKnown);
        server = new Server(environment, config.settings(), config.file());
        components = NodeComponents.forDataNode(server);
        dispatcher = Commands.startDispatcher(components, Commands.table(config));
        components.storage().begin(() -> {}, log::add);
        while (components.storage().hasWork()) components.storage().runSlice();
    }

    /// Disables snapshots unless the test configures them.
    private static List<String> withoutSavePoints(String... arguments) {
        var args = new ArrayList<>(List.of(arguments));
        boolean hasFile = !args.isEmpty() && !args.getFirst().startsWith("--");
        args.addAll(hasFile ? 1 : 0, List.of("--save", ""));
        return args;
    }

    public Server server() {
        return server;
    }

    public NodeComponents components() {
        return components;
    }

    public Dispatcher dispatcher() {
        return dispatcher;
    }

    public List<String> log() {
        return log;
    }

    public long nowMillis() {
        return nowMillis;
    }

    /// Makes the monotonic clock advance by this much on every read.
    public void setNanosPerClockRead(long stepNanos) {
        nanosPerRead = stepNanos;
    }

    /// Advances time without running anything, not even cron.
    public void advanceClockOnly(long millis) {
        nowMillis += millis;
    }

    /// Advances time, running cron every 100 ms.
    public void advance(long millis) {
        long end = nowMillis + millis;
        while (nowMillis < end) {
            nowMillis = Math.min(end, nowMillis - nowMillis % 100 + 100);
            server.cron();
            while (components.storage().hasWork()) components.storage().runSlice();
        }
        server.flush();
    }

    public Client connect() {
        return new Client();
    }

    /// Connects a client from the given address. The node may reject it.
    public Client connectFrom(String address) {
        return new Client(address);
    }

    /// A client of this node.
    public final class Client implements Link {

        /// Pending output. Zero-copy buffers are not copied until the client reads them, as on a
        /// slow network.
        private final List<ByteBuffer> queued = new ArrayList<>();

        private final List<ByteBuffer> received = new ArrayList<>();
        private final String address;
        private final @Nullable Session session;
        private boolean open = true;
        private boolean reading = true;
        private boolean isNodeReading = true;
        private long unreadBytes;

        private Client() {
            this("127.0.0.1:" + (50_001 + clientCount));
            if (session == null) throw new IllegalStateException("turned away");
        }

        private Client(String address) {
            clientCount++;
            this.address = address;
            server.now();
            server.onAccepted(this);
            session = server.sessions().of(this);
        }

        public Session session() {
            return Objects.requireNonNull(session, "turned away");
        }

        /// Stops reading, so that replies accumulate in the node's output buffer.
        public void stopReading() {
            reading = false;
        }

        /// Returns whether the node is reading from this client.
        public boolean isNodeReading() {
            return isNodeReading;
        }

        @Override
        public void read(boolean enabled) {
            isNodeReading = enabled;
        }

        /// Resumes reading, starting with the accumulated replies.
        public void resumeReading() {
            reading = true;
            unreadBytes = 0;
        }

        /// Closes the connection from the client's side.
        public void disconnect() {
            open = false;
            var currentSession = server.sessions().of(this);
            if (currentSession != null) server.onClosed(currentSession);
            server.flush();
        }

        /// Sends raw bytes, which may end in the middle of a request.
        public void send(byte[] bytes) {
            if (!open || session().isClosing()) return;
            server.now();
            session().requests().add(bytes, 0, bytes.length);
            dispatcher.serve(session());
            server.flush();
        }

        /// Sends a request as a RESP array.
        public void request(byte[]... args) {
            var out = new ByteArrayOutputStream();
            out.writeBytes(("*" + args.length + "\r\n").getBytes(StandardCharsets.US_ASCII));
            for (var arg : args) {
                out.writeBytes(("$" + arg.length + "\r\n").getBytes(StandardCharsets.US_ASCII));
                out.writeBytes(arg);
                out.writeBytes(new byte[] {'\r', '\n'});
            }
            send(out.toByteArray());
        }

        public void request(String... args) {
            var bytes = new byte[args.length][];
            for (int i = 0; i < args.length; i++)
                bytes[i] = args[i].getBytes(StandardCharsets.UTF_8);
            request(bytes);
        }

        /// Returns the bytes received since the last call.
        public byte[] take() {
            var bytes = ByteBuffer.allocate(received.stream().mapToInt(ByteBuffer::limit).sum());
            received.forEach(bytes::put);
            received.clear();
            return bytes.array();
        }

        @Override
        public void write(byte[] bytes, int offset, int length) {
            lend(Arrays.copyOfRange(bytes, offset, offset + length), 0, length);
        }

        @Override
        public void lend(byte[] bytes, int offset, int length) {
            queued.add(ByteBuffer.wrap(bytes, offset, length).slice());
            if (!reading) unreadBytes += length;
        }

        @Override
        public void flush() {
            received.addAll(queued);
            queued.clear();
        }

        @Override
        public long unsent() {
            return unreadBytes;
        }

        @Override
        public void close(boolean now) {
            if (!now) flush();
            open = false;
        }

        @Override
        public boolean isOpen() {
            return open;
        }

        @Override
        public String remoteAddress() {
            return address;
        }

        @Override
        public String localAddress() {
            return "127.0.0.1:6379";
        }
    }
}
