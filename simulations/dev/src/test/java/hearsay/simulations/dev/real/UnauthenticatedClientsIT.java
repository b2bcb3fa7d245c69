package hearsay.simulations.dev.real;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.OperatingSystemMXBean;
import com.sun.management.UnixOperatingSystemMXBean;
import hearsay.simulations.dev.real.ExposedPorts.Kind;
import hearsay.tiers.Eventually;
import io.netty.buffer.PooledByteBufAllocator;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/// Tests what unauthenticated clients can do at each listening port, as listed in the table in
/// docs/reference/configuration.md. The port must keep serving other clients, and the process's
/// memory and CPU use must stay low.
@DisplayName("Clients without a password or a certificate")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class UnauthenticatedClientsIT {

    /// The behaviour of a group of concurrent unauthenticated clients.
    enum Action {
        NOISE("send random bytes"),
        LENGTH("announce a message that is too long"),
        SILENCE("send nothing"),
        DEAFNESS("ask and read no answer");

        private final String title;

        Action(String title) {
            this.title = title;
        }

        @Override
        public String toString() {
            return title;
        }
    }

    private static final int CLIENT_COUNT = 40;

    /// Allowed memory growth. More than 400 kB per connection would be a way to exhaust memory.
    private static final long MAX_MEMORY_GROWTH_BYTES = 16L << 20;

    private static final int IDLE_CONNECTION_COUNT = 10_000;

    /// Allowed memory per idle connection, including a client's session.
    private static final long MAX_BYTES_PER_IDLE_CONNECTION = 10_000;

    private static final int CPU_SAMPLE_MILLIS = 50;

    private final List<SocketChannel> clients = new ArrayList<>();

    @TempDir private static Path directory = Path.of("");

    private ExposedPorts ports;
    private long baselineBytes;

    @BeforeAll
    void startServers() throws Exception {
        ports = new ExposedPorts(directory);
        for (var kind : Kind.values()) ports.get(kind).authorizedCheck().check();
        baselineBytes = usedMemory();
    }

    @AfterAll
    void stopServers() throws Exception {
        if (ports != null) ports.close();
    }

    @AfterEach
    void closeClients() throws IOException {
        for (var channel : clients) channel.close();
        clients.clear();
    }

    @Test
    void docs_list_every_port() throws IOException {
        var manual = Files.readString(Path.of("../../docs/reference/configuration.md"));
        for (var kind : Kind.values()) assertThat(manual).contains("\n| " + kind + " | ");
    }

    static Stream<Arguments> pairs() {
        return Stream.of(Kind.values())
                .flatMap(kind ->
                        Stream.of(Action.values()).map(action -> Arguments.of(kind, action)));
    }

    @ParameterizedTest(name = "{0}: strangers {1}")
    @MethodSource("pairs")
    void unauthenticated_clients_use_bounded_resources_and_block_no_client(Kind kind, Action action)
            throws Exception {
        var port = ports.get(kind);
        for (int i = 0; i < CLIENT_COUNT; i++) {
            var client = port.connect();
            clients.add(client);
            send(client, payload(port, action, i));
        }
        port.authorizedCheck().check();
        if (action == Action.NOISE || action == Action.LENGTH) awaitDisconnects();
        awaitIdleCpu();
        assertThat(usedMemory() - baselineBytes)
                .as("growth in bytes")
                .isLessThan(MAX_MEMORY_GROWTH_BYTES);
    }

    private static byte[] payload(ExposedPort port, Action action, int seed) {
        return switch (action) {
            case NOISE -> randomBytes(seed);
            case LENGTH -> port.oversizedHeader();
            case SILENCE -> new byte[0];
            case DEAFNESS -> port.request();
        };
    }

    /// Returns random bytes with an ending that is invalid in every protocol; for Redis, an
    /// unbalanced quote.
    private static byte[] randomBytes(int seed) {
        var bytes = new byte[32 * 1024];
        new SplittableRandom(seed).nextBytes(bytes);
        var suffix = "\r\n\"\r\n\r\n".getBytes(US_ASCII);
        System.arraycopy(suffix, 0, bytes, bytes.length - suffix.length, suffix.length);
        return bytes;
    }

    /// Writes as much as the server accepts, without blocking.
    private static void send(SocketChannel client, byte[] payload) throws IOException {
        client.configureBlocking(false);
        try {
            for (var buffer = ByteBuffer.wrap(payload); buffer.hasRemaining(); ) {
                if (client.write(buffer) == 0) return;
            }
        } catch (IOException _) {
            // The server closed the connection early.
        }
    }

    private void awaitDisconnects() {
        Eventually.holds(() ->
                assertThat(clients.stream().filter(channel -> !isClosedByServer(channel)).count())
                        .as("connections still open")
                        .isZero());
    }

    private static boolean isClosedByServer(SocketChannel client) {
        var readBuffer = ByteBuffer.allocate(64 * 1024);
        try {
            int read = client.read(readBuffer);
            while (read > 0) read = client.read(readBuffer.clear());
            return read < 0;
        } catch (IOException _) {
            return true;
        }
    }

    /// Waits until the process uses less than half a CPU, which leaves room for the nodes'
    /// background work. A busy loop is detected as long as the machine gives it CPU time.
    private static void awaitIdleCpu() {
        var system = (OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();
        Eventually.holds(() -> {
            long before = system.getProcessCpuTime();
            Thread.sleep(CPU_SAMPLE_MILLIS);
            long used = system.getProcessCpuTime() - before;
            assertThat(used).isLessThan(TimeUnit.MILLISECONDS.toNanos(CPU_SAMPLE_MILLIS) / 2);
        });
    }

    /// Returns the heap and direct memory in use after a garbage collection.
    private static long usedMemory() {
        System.gc();
        var heap = ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
        return heap + PooledByteBufAllocator.DEFAULT.pinnedDirectMemory();
    }

    @ParameterizedTest(name = "{0}: ten thousand strangers send nothing")
    @EnumSource(Kind.class)
    void idle_connections_use_bounded_memory_and_block_no_client(Kind kind) throws Exception {
        var port = ports.get(kind);
        try (var _ = IdleConnections.open(port.address(), idleConnectionCount(kind))) {
            if (!countsTowardsMaxclients(kind)) port.authorizedCheck().check();
            awaitIdleCpu();
            assertThat(usedMemory() - baselineBytes)
                    .as("growth in bytes")
                    .isLessThan(IDLE_CONNECTION_COUNT * MAX_BYTES_PER_IDLE_CONNECTION);
        }
        Eventually.holds(() -> port.authorizedCheck().check());
    }

    /// Returns the number of idle connections to open, which is lower for two ports. Akka needs 3
    /// ms per connection, and memory for a quarter of them if it keeps them all waiting. The page
    /// server has a short accept queue.
    private static int idleConnectionCount(Kind kind) {
        var system = (UnixOperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();
        int maxConnections =
                (int) Math.min(IDLE_CONNECTION_COUNT, system.getMaxFileDescriptorCount() * 3 / 4);
        return kind == Kind.AKKA_BUS || kind == Kind.PAGE ? maxConnections / 5 : maxConnections;
    }

    /// On these ports, unauthenticated connections count towards `maxclients`, as in Redis.
    private static boolean countsTowardsMaxclients(Kind kind) {
        return kind == Kind.PORT || kind == Kind.UNIX_SOCKET || kind == Kind.SENTINEL;
    }
}
