package hearsay.client.connection;

import static hearsay.client.FakeServer.resp;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import hearsay.client.FakeServer;
import hearsay.client.connection.ConnectionFailure.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(value = 20, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class ConnectionIT {

    private static final Ports PORTS = NettyLoop.ports("connection-test");

    private final FakeServer server = new FakeServer(request -> resp("+" + request.getLast()));

    @AfterAll
    static void closeEventLoop() {
        NettyLoop.close("connection-test");
    }

    @AfterEach
    void close() {
        server.close();
    }

    @Test
    void pipelined_replies_arrive_in_request_order() {
        try (var connection = open(ConnectionSettings.DEFAULT)) {
            var replies = new ArrayList<CompletionStage<Reply>>();
            for (int i = 0; i < 10_000; i++) replies.add(connection.send("ECHO", "r" + i));
            for (int i = 0; i < 10_000; i++)
                assertThat(await(replies.get(i))).isEqualTo(new Reply.Status("r" + i));
            assertThat(connection.unanswered()).isZero();
        }
    }

    @Test
    void arguments_are_binary_safe() {
        server.setScript(request -> resp(":" + request.getLast().length()));
        try (var connection = open(ConnectionSettings.DEFAULT)) {
            var bytes = new byte[300_000];
            for (int i = 0; i < bytes.length; i++) bytes[i] = (byte) i;
            assertThat(await(connection.send(new byte[] {'X'}, bytes)))
                    .isEqualTo(new Reply.Int(300_000));
            assertThat(await(connection.send("X", ""))).isEqualTo(new Reply.Int(0));
        }
    }

    @Test
    void server_close_fails_pending_and_later_requests() {
        server.setScript(request -> request.getLast().equals("end") ? FakeServer.CLOSE : "");
        var connection = open(ConnectionSettings.DEFAULT);
        var first = connection.send("X", "1");
        var last = connection.send("X", "end");
        assertFailure(first, Kind.BROKEN, true, "was closed by the server");
        assertFailure(last, Kind.BROKEN, true, "was closed by the server");
        await(connection.closed());
        assertThat(connection.isOpen()).isFalse();
        assertFailure(connection.send("X", "2"), Kind.BROKEN, false, "was closed by the server");
        assertThat(connection.unanswered()).isZero();
    }

    @Test
    void reports_connection_closed_mid_reply() {
        server.setScript(request -> {
            if (request.getLast().equals("end")) return FakeServer.CLOSE;
            return "$10\r\nhalf";
        });
        var connection = open(ConnectionSettings.DEFAULT);
        var truncated = connection.send("X", "1");
        var _ = connection.send("X", "end");
        assertFailure(truncated, Kind.BROKEN, true, "in the middle of a reply");
    }

    @Test
    void malformed_reply_closes_connection_and_fails_pending_requests() {
        server.setScript(request -> request.getLast().equals("1") ? "" : "+OK\r\nnonsense");
        var connection = open(ConnectionSettings.DEFAULT);
        var first = connection.send("X", "1");
        var second = connection.send("X", "2");
        assertThat(await(first)).isEqualTo(new Reply.Status("OK"));
        assertFailure(second, Kind.MALFORMED, true, "not RESP");
        await(connection.closed());
    }

    @Test
    void unsolicited_reply_closes_connection() {
        server.setScript(_ -> "+OK\r\n+more\r\n");
        var connection = open(ConnectionSettings.DEFAULT);
        assertThat(await(connection.send("X"))).isEqualTo(new Reply.Status("OK"));
        await(connection.closed());
        assertFailure(connection.send("X"), Kind.MALFORMED, false, "without a request: more");
    }

    @Test
    void discards_late_reply_after_timeout() {
        server.setScript(request ->
                switch (request.getLast()) {
                    case "slow" -> FakeServer.SILENCE;
                    default -> "+slow\r\n+quick\r\n";
                });
        try (var connection = open(ConnectionSettings.DEFAULT.withTimeouts(1_000, 300))) {
            assertFailure(connection.send("X", "slow"), Kind.TIMEOUT, true, "within 300 ms");
            assertThat(await(connection.send("X", "quick"))).isEqualTo(new Reply.Status("quick"));
        }
    }

    @Test
    void rejects_requests_above_in_flight_limit() {
        server.setScript(_ -> FakeServer.SILENCE);
        var connection = open(ConnectionSettings.DEFAULT.withInFlightMax(2));
        var first = connection.send("X", "1");
        var second = connection.send("X", "2");
        assertFailure(connection.send("X", "3"), Kind.OVERLOAD, false, "awaiting a reply");
        connection.close();
        assertFailure(first, Kind.CLOSED, true, "closed by the client");
        assertFailure(second, Kind.CLOSED, true, "closed by the client");
        assertThat(server.requests()).doesNotContain("X 3");
    }

    @Test
    void open_fails_when_connection_is_refused() {
        server.close();
        var opened = Connection.open(server.endpoint(), ConnectionSettings.DEFAULT, PORTS);
        assertFailure(opened, Kind.CONNECT, false, "cannot connect to 127.0.0.1:");
    }

    @Test
    void handshake_times_out_without_hello_reply() {
        server.setScript(_ -> "hello:");
        var shortTimeout = ConnectionSettings.DEFAULT.withTimeouts(1_000, 100);
        assertFailure(
                Connection.open(server.endpoint(), shortTimeout, PORTS),
                Kind.HANDSHAKE,
                false,
                "handshake failed");
    }

    @Test
    void wrong_password_fails_with_server_error() {
        server.setScript(_ -> "hello:-WRONGPASS invalid username-password pair\r\n");
        var settings = ConnectionSettings.DEFAULT.withUser("me", "secret");
        assertFailure(
                Connection.open(server.endpoint(), settings, PORTS),
                Kind.AUTHENTICATION,
                false,
                "WRONGPASS");
    }

    @Test
    void resp2_skips_hello_and_uses_auth() {
        var resp2 = ConnectionSettings.DEFAULT.withProtocol(2);
        try (var connection = open(resp2)) {
            assertThat(await(connection.send("PING", "x"))).isEqualTo(new Reply.Status("x"));
        }
        try (var connection = open(resp2.withUser("", "secret"))) {
            assertThat(connection.isOpen()).isTrue();
        }
        assertThat(server.requests()).containsExactly("PING x", "AUTH secret");
    }

    @Test
    void max_clients_error_fails_handshake() {
        server.setScript(_ -> "hello:-ERR max number of clients reached\r\n");
        assertFailure(
                Connection.open(server.endpoint(), ConnectionSettings.DEFAULT, PORTS),
                Kind.HANDSHAKE,
                false,
                "max number of clients reached");
    }

    @Test
    void delivers_pushes_to_push_listener() throws InterruptedException {
        BlockingQueue<Reply.Push> pushes = new LinkedBlockingQueue<>();
        server.setScript(_ -> ">2\r\n+invalidate\r\n*0\r\n+OK\r\n");
        try (var connection = open(ConnectionSettings.DEFAULT.withPushes(pushes::add))) {
            assertThat(await(connection.send("GET", "a"))).isEqualTo(new Reply.Status("OK"));
        }
        assertThat(Objects.requireNonNull(pushes.poll(60, TimeUnit.SECONDS)).items())
                .isEqualTo(List.of(new Reply.Status("invalidate"), new Reply.Array(List.of())));
    }

    private Connection open(ConnectionSettings settings) {
        return await(Connection.open(server.endpoint(), settings, PORTS));
    }

    private static <T> T await(CompletionStage<T> stage) {
        return stage.toCompletableFuture().join();
    }

    private static void assertFailure(
            CompletionStage<?> stage, Kind kind, boolean maybeExecuted, String text) {
        var thrown = catchThrowable(() -> stage.toCompletableFuture().join());
        assertThat(thrown).hasMessageContaining(text);
        assertThat(thrown.getCause())
                .isInstanceOfSatisfying(
                        ConnectionFailure.class,
                        failure -> {
                            assertThat(failure.kind()).isEqualTo(kind);
                            assertThat(failure.maybeExecuted()).isEqualTo(maybeExecuted);
                        });
    }
}
