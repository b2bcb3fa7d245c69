package hearsay.node.fault;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.node.RealRedis;
import hearsay.node.host.HostedProxy;
import hearsay.node.proxy.NodeAddress;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Client faults through the proxy, in front of a real redis-server.
@SuppressWarnings("NullAway.Init") // Set before the tests.
final class ProxyFaultsIT extends ClientFaultContract {

    private static final String HOST = "127.0.0.1";
    private static final int TIMEOUT_MILLIS = 20_000;

    private static RealRedis redis;

    private final List<Socket> sockets = new ArrayList<>();
    private HostedProxy proxy;

    @BeforeAll
    static void startServer() {
        redis = RealRedis.startOrSkip();
    }

    @AfterAll
    static void stopServer() {
        if (redis != null) redis.close();
    }

    @BeforeEach
    void startProxy() throws IOException {
        redis.call("FLUSHALL");
        var server = new NodeAddress(HOST, redis.port());
        proxy = HostedProxy.start(faults, List.of(server), HOST, 0, _ -> {});
    }

    @AfterEach
    void stopProxy() throws IOException {
        proxy.close();
        for (var socket : sockets) socket.close();
    }

    @Test
    void relays_values_larger_than_its_buffers() {
        var value = "x".repeat(12 << 20);
        var bulk = "$" + value.length() + "\r\n" + value + "\r\n";
        var client = connect();
        client.send("*3\r\n$3\r\nSET\r\n$1\r\nk\r\n" + bulk);
        client.call("GET k; GET k", "+OK\r\n" + bulk + bulk);
    }

    @Test
    void packing_keeps_the_order_keys_and_replies_of_a_long_log() {
        faults.log().start(1_000);
        String longKey = "k".repeat(300);
        var client = connect();
        for (int i = 1; i <= 50; i++)
            client.call(
                    "INCR a; GET b; MULTI; INCR c; EXEC; EXISTS " + longKey,
                    ":%1$s\r\n$-1\r\n+OK\r\n+QUEUED\r\n*1\r\n:%1$s\r\n:0\r\n".formatted(i));

        var logged = faults.log().find(CommandFilter.ANY);
        assertThat(logged).hasSize(300);
        for (int i = 0; i < 300; i++) {
            String round = Integer.toString(i / 6 + 1);
            assertThat(logged.get(i).sequence()).isEqualTo(i + 1);
            assertThat(logged.get(i).reply())
                    .isEqualTo(
                            List.of(round, "(nil)", "OK", round, "[" + round + "]", "0")
                                    .get(i % 6));
        }
        assertThat(faults.log().executions(CommandFilter.of("exists", longKey))).isEqualTo(50);
    }

    @Test
    void port_refuses_connections_while_its_server_is_down() throws IOException {
        int port;
        try (var server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            port = server.getLocalPort();
        }
        try (var watching =
                HostedProxy.start(faults, List.of(new NodeAddress(HOST, port)), HOST, 0, _ -> {})) {
            int front = watching.ports().values().iterator().next();
            watching.watchServers();
            eventually(() -> assertThat(accepts(front)).isFalse());
            try (var server = new ServerSocket(port, 50, InetAddress.getLoopbackAddress());
                    var watch = server.accept()) {
                assertThat(watch.isConnected()).isTrue();
                eventually(() -> assertThat(accepts(front)).isTrue());
                server.close();
            }
            eventually(() -> assertThat(accepts(front)).isFalse());
        }
    }

    private static boolean accepts(int port) {
        try (var socket = new Socket(HOST, port)) {
            return socket.getLocalPort() != port;
        } catch (IOException _) {
            return false;
        }
    }

    @Test
    void control_port_accepts_nothing_but_the_control_command() throws IOException {
        int port = proxy.listenForControl(0);
        new SocketClient(port).call("HEARSAY START-LOG 5", "*0\r\n");
        var browser = new SocketClient(port);
        browser.pipeline("POST / HTTP/1.1; HEARSAY STOP-LOG");
        browser.expectClosedAfter("-ERR this is the control port of a Hearsay proxy\r\n");
        assertThat(faults.log().isOn()).isTrue();
    }

    @Test
    void control_port_lists_the_ports_of_the_proxy() throws IOException {
        var port = proxy.ports().values().iterator().next().toString();
        new SocketClient(proxy.listenForControl(0))
                .call("HEARSAY PORTS", "*1\r\n$" + port.length() + "\r\n" + port + "\r\n");
    }

    @Test
    void cluster_client_is_not_led_around_the_proxy() throws IOException {
        var busPort = freePort();
        try (var seed =
                        RealRedis.startOrSkip(
                                "--cluster-enabled", "yes", "--cluster-port", freePort());
                var owner =
                        RealRedis.startOrSkip(
                                "--cluster-enabled", "yes", "--cluster-port", busPort);
                var cluster =
                        HostedProxy.start(
                                faults,
                                List.of(new NodeAddress(HOST, seed.port())),
                                HOST,
                                0,
                                _ -> {})) {
            seed.call("CLUSTER", "ADDSLOTSRANGE", "0", "0");
            owner.call("CLUSTER", "ADDSLOTSRANGE", "1", "16383");
            seed.call("CLUSTER", "MEET", HOST, Integer.toString(owner.port()), busPort);
            for (var server : List.of(seed, owner))
                eventually(
                        () -> assertThat(server.callRaw("CLUSTER", "INFO")).contains("state:ok"));
            once(DROP, "incr", "a");

            var client = new SocketClient(cluster.ports().values().iterator().next());
            client.pipeline("INCR a; CLUSTER SLOTS; CLUSTER SHARDS; CLUSTER NODES");
            client.pipeline("HELLO 3; CLUSTER SLOTS; CLUSTER SHARDS; CLUSTER NODES");
            client.finish();
            var replies = client.readToEnd();

            int ownerPort = List.copyOf(cluster.ports().values()).get(1);
            assertThat(replies)
                    .startsWith("-MOVED 15495 127.0.0.1:" + ownerPort)
                    .doesNotContainPattern(":(%s|%s)\\b".formatted(seed.port(), owner.port()));
            assertThat(replies.split(":" + ownerPort + "\\b", -1)).hasSize(1 + 7);
            var redirected = new SocketClient(ownerPort);
            redirected.pipeline("INCR a");
            redirected.expectClosedAfter("");
            assertThat(owner.callRaw("GET", "a")).isEqualTo("$1\r\n1\r\n");
        }
    }

    private static String freePort() throws IOException {
        try (var socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return Integer.toString(socket.getLocalPort());
        }
    }

    @Override
    Client connect() {
        return new SocketClient(proxy.ports().values().iterator().next());
    }

    @Override
    boolean infersOutcomes() {
        return true;
    }

    @Override
    void eventually(Runnable assertion) {
        long deadline = System.nanoTime() + TIMEOUT_MILLIS * 1_000_000L;
        while (true) {
            try {
                assertion.run();
                return;
            } catch (AssertionError notYet) {
                if (System.nanoTime() > deadline) throw notYet;
                LockSupport.parkNanos(1_000_000);
            }
        }
    }

    private static <T> T io(Callable<T> action) {
        try {
            return action.call();
        } catch (Exception failed) {
            throw new UncheckedIOException(new IOException(failed));
        }
    }

    private final class SocketClient implements Client {

        private final Socket socket;

        SocketClient(int port) {
            socket = io(() -> new Socket(HOST, port));
            sockets.add(socket);
        }

        @Override
        public void send(String bytes) {
            io(() -> {
                socket.setSoTimeout(TIMEOUT_MILLIS);
                socket.getOutputStream().write(bytes.getBytes(UTF_8));
                return socket;
            });
        }

        @Override
        public void expect(String bytes) {
            assertThat(
                            new String(
                                    io(() -> socket.getInputStream().readNBytes(bytes.length())),
                                    UTF_8))
                    .isEqualTo(bytes);
            assertThat(io(() -> socket.getInputStream().available())).isZero();
        }

        @Override
        public void expectClosedAfter(String bytes) {
            assertThat(readToEnd()).isEqualTo(bytes);
        }

        String readToEnd() {
            return new String(io(() -> socket.getInputStream().readAllBytes()), UTF_8);
        }

        @Override
        public void close() {
            io(() -> {
                socket.close();
                return socket;
            });
        }

        @Override
        public void finish() {
            io(() -> {
                socket.shutdownOutput();
                return socket;
            });
        }
    }
}
