package hearsay.simulations.virtual.jvm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.simulations.virtual.jvm.thread.SimulationEscapeException;
import hearsay.simulations.virtual.jvm.thread.Watchdog;
import hearsay.tiers.ComputeOnly;
import hearsay.tiers.Eventually;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("Code that reaches outside a simulation")
@EnabledIf("hearsay.simulations.virtual.jvm.VirtualJvm#isSupported")
@ComputeOnly
class GuardsIT {

    private static final InetSocketAddress ANY_LOOPBACK_PORT =
            new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);

    @AfterEach
    void next_simulation_is_unaffected() {
        System.clearProperty(Watchdog.TIMEOUT_PROPERTY);
        assertThat(Sandbox.run("Threads.monitorsExcludeSleepers")).isEqualTo("count 6 after 6 s");
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    jedis               | which is not part of the simulation
                    channel             | which is not part of the simulation
                    swallowingTheError  | which is not part of the simulation
                    throughProxy        | uses a real socket
                    asynchronousChannel | uses a real socket
                    nativeTransport     | uses a native transport
                    """)
    void never_connects_to_a_real_server(String method, String reason) throws IOException {
        try (var server = ServerSocketChannel.open().bind(ANY_LOOPBACK_PORT)) {
            assertStopped(method, server.getLocalAddress(), reason);

            server.configureBlocking(false);
            assertThat(server.accept()).isNull();
        }
    }

    @Test
    void cannot_write_to_a_socket_from_outside() throws IOException {
        try (var server = ServerSocketChannel.open().bind(ANY_LOOPBACK_PORT);
                var socket = new Socket()) {
            socket.connect(server.getLocalAddress());
            try (var accepted = server.accept()) {
                assertStopped("existingSocket", socket, "uses a real socket");

                accepted.configureBlocking(false);
                assertThat(accepted.read(ByteBuffer.allocate(1))).isZero();
            }
        }
    }

    @Test
    void cannot_send_a_datagram() throws IOException {
        try (var server = DatagramChannel.open().bind(ANY_LOOPBACK_PORT)) {
            assertStopped("datagram", server.getLocalAddress(), "uses a real socket");

            server.configureBlocking(false);
            assertThat(server.receive(ByteBuffer.allocate(1))).isNull();
        }
    }

    @Test
    void cannot_listen() {
        assertStopped("listen", ANY_LOOPBACK_PORT, "uses a real socket");
    }

    @Test
    void cannot_start_a_process(@TempDir Path directory) {
        assertStopped("process", directory.resolve("created"), "starts a process");

        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void cannot_be_woken_by_a_real_thread() {
        try (var executor = Executors.newSingleThreadExecutor()) {
            executor.execute(() -> {});

            assertThatThrownBy(() -> Sandbox.run("Escapes.realExecutor", executor))
                    .isInstanceOf(SimulationEscapeException.class)
                    .hasMessageContaining("not part of the simulation");
        }
    }

    @Test
    void waits_for_the_lock_of_a_real_thread_in_no_virtual_time() throws Exception {
        var lock = new ReentrantLock();
        var isAboutToLock = new Semaphore(0);
        var run =
                new FutureTask<>(
                        () -> Sandbox.run("Escapes.realLock", List.of(lock, isAboutToLock)));
        lock.lock();
        try {
            Thread.ofPlatform().start(run);
            isAboutToLock.acquire();
            Eventually.holds(() -> assertThat(run.isDone() || isPolling()).isTrue());
        } finally {
            lock.unlock();
        }

        assertThat(run.get()).isEqualTo(0L);
    }

    private static boolean isPolling() {
        return Thread.getAllStackTraces().values().stream()
                .flatMap(Stream::of)
                .anyMatch(frame -> frame.getMethodName().equals("parkCarrier"));
    }

    @Test
    void endless_loop_is_stopped() {
        System.setProperty(Watchdog.TIMEOUT_PROPERTY, "500");

        assertStopped("endlessLoop", "", "has not yielded for 500 ms");
    }

    @Test
    void thread_that_is_stuck_inside_the_jdk_is_abandoned() {
        System.setProperty(Watchdog.TIMEOUT_PROPERTY, "500");
        var isReleased = new AtomicBoolean();
        try {
            assertStopped("endlessStream", isReleased, "has not yielded for 500 ms");
        } finally {
            isReleased.set(true);
        }
    }

    private static void assertStopped(String method, Object argument, String reason) {
        assertThatThrownBy(() -> Sandbox.run("Escapes." + method, argument))
                .isInstanceOf(SimulationEscapeException.class)
                .hasMessageContaining(reason)
                .hasMessageContaining("at example.runtime.Escapes." + method + "(Escapes.java:");
    }
}
