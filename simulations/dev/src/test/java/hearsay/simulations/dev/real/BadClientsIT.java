package hearsay.simulations.dev.real;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.tiers.Eventually;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests malformed, greedy and excess clients on real sockets. A well-behaved client must be served
/// throughout.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class BadClientsIT {

    private static final int TIMEOUT_SECONDS = 60;

    private final List<Socket> sockets = new ArrayList<>();
    private RealNode node;
    private BlockingClient healthyClient;

    @BeforeAll
    void startNode() throws Exception {
        node = RealNode.start("--maxclients 20", "--proto-max-bulk-len 2097152");
        healthyClient = node.connect();
    }

    @AfterAll
    void stopNode() {
        healthyClient.close();
        node.close();
    }

    @AfterEach
    void assertHealthyClientIsServed() throws Exception {
        for (var socket : sockets) socket.close();
        sockets.clear();
        assertThat(healthyClient.callForText("ECHO still-here")).isEqualTo("still-here");
        Eventually.holds(() ->
                assertThat(healthyClient.callForFields("INFO clients"))
                        .containsEntry("connected_clients", "1"));
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    *x\\r\\n                  | Protocol error: invalid multibulk length
                    *2147483648\\r\\n         | Protocol error: invalid multibulk length
                    *1\\r\\nGET\\r\\n          | Protocol error: expected '$', got 'G'
                    *1\\r\\n$x\\r\\n           | Protocol error: invalid bulk length
                    *1\\r\\n$-2\\r\\n          | Protocol error: invalid bulk length
                    *1\\r\\n$2097153\\r\\n     | Protocol error: invalid bulk length
                    SET k "no end\\r\\n       | Protocol error: unbalanced quotes in request
                    """)
    void malformed_request_gets_protocol_error_and_disconnect(String request, String error)
            throws Exception {
        var socket = connect();
        send(socket, request.replace("\\r\\n", "\r\n"));
        assertThat(readAll(socket)).isEqualTo("-ERR " + error + "\r\n");
    }

    @Test
    void oversized_inline_request_closes_connection() throws Exception {
        var socket = connect();
        send(socket, "x".repeat(70_000));
        assertThat(readAll(socket)).isEqualTo("-ERR Protocol error: too big inline request\r\n");
    }

    @Test
    void accepts_bulk_string_at_size_limit() throws Exception {
        var socket = connect();
        send(socket, "*3\r\n$3\r\nSET\r\n$3\r\nbig\r\n$2097152\r\n");
        send(socket, "x".repeat(2_097_152) + "\r\n");
        assertThat(readLine(socket)).isEqualTo("+OK");
        assertThat(healthyClient.callForText("STRLEN big")).isEqualTo("2097152");
    }

    @Test
    void rejects_client_beyond_maxclients() throws Exception {
        for (int i = 0; i < 19; i++) {
            var socket = connect();
            send(socket, "PING\r\n");
            assertThat(readLine(socket)).isEqualTo("+PONG");
        }
        assertThat(readAll(connect())).isEqualTo("-ERR max number of clients reached\r\n");
        sockets.getFirst().close();
        Eventually.holds(() -> {
            var socket = connect();
            send(socket, "PING\r\n");
            assertThat(readLine(socket)).isEqualTo("+PONG");
        });
    }

    @Test
    void disconnects_non_reading_client_at_output_limit() throws Exception {
        assertThat(
                        healthyClient
                                .call(
                                        "CONFIG",
                                        "SET",
                                        "client-output-buffer-limit",
                                        "normal 4mb 0 0")
                                .text())
                .isEqualTo("OK");
        healthyClient.call("SET", "value", "x".repeat(500_000));
        var stalledClient = new Socket();
        sockets.add(stalledClient);
        stalledClient.setReceiveBufferSize(16 * 1024);
        stalledClient.connect(new InetSocketAddress("127.0.0.1", node.port()));
        try {
            // 50 MB of replies: far more than the kernel's buffers and the limit hold together.
            send(stalledClient, "GET value\r\n".repeat(100));
        } catch (IOException _) {
            // The node has already disconnected the client, which is the expected outcome.
        }
        Eventually.holds(() -> {
            assertThat(healthyClient.callForText("ECHO served")).isEqualTo("served");
            assertThat(healthyClient.callForFields("INFO clients"))
                    .containsEntry("connected_clients", "1");
        });
        assertThat(countBytesUntilClosed(stalledClient)).isLessThan(50_000_000);
        assertThat(
                        healthyClient
                                .call("CONFIG", "SET", "client-output-buffer-limit", "normal 0 0 0")
                                .text())
                .isEqualTo("OK");
    }

    @Test
    void slow_reader_below_output_limit_receives_all_replies() throws Exception {
        healthyClient.call("SET", "value", "x".repeat(500_000));
        var slowReader = connect();
        send(slowReader, "GET value\r\n".repeat(40));
        Eventually.holds(() ->
                assertThat(healthyClient.callForText("CLIENT LIST")).containsPattern("omem=[1-9]"));
        int expectedBytes = 40 * ("$500000\r\n".length() + 500_000 + 2);
        assertThat(slowReader.getInputStream().readNBytes(expectedBytes)).hasSize(expectedBytes);
        send(slowReader, "GET value\r\n".repeat(20) + "QUIT\r\n");
        assertThat(countBytesUntilClosed(slowReader))
                .isEqualTo(expectedBytes / 2 + "+OK\r\n".length());
    }

    private Socket connect() throws IOException {
        var socket = new Socket("127.0.0.1", node.port());
        socket.setSoTimeout(TIMEOUT_SECONDS * 1000);
        sockets.add(socket);
        return socket;
    }

    private static void send(Socket socket, String bytes) throws IOException {
        socket.getOutputStream().write(bytes.getBytes(ISO_8859_1));
        socket.getOutputStream().flush();
    }

    private static String readLine(Socket socket) throws IOException {
        var line = new StringBuilder();
        var in = socket.getInputStream();
        for (int b = in.read(); b >= 0 && b != '\n'; b = in.read()) {
            if (b != '\r') line.append((char) b);
        }
        return line.toString();
    }

    /// Returns the number of bytes received until the node closes or resets the connection.
    private static long countBytesUntilClosed(Socket socket) {
        long count = 0;
        try {
            var buffer = new byte[64 * 1024];
            for (int n = socket.getInputStream().read(buffer); n >= 0; ) {
                count += n;
                n = socket.getInputStream().read(buffer);
            }
        } catch (IOException _) {
            // A reset counts as a close.
        }
        return count;
    }

    /// Returns everything received until the node closes the connection.
    private static String readAll(Socket socket) throws IOException {
        return new String(socket.getInputStream().readAllBytes(), ISO_8859_1);
    }
}
