package hearsay.node.resp;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.node.RealRedis;
import hearsay.node.TestNode;
import java.io.IOException;
import java.net.Socket;
import org.junit.jupiter.api.Test;

/// Checks that a client that violates RESP gets the same error as from redis-server before it is
/// disconnected.
class ProtocolErrorsIT {

    private static final String[] MALFORMED_INPUTS = {
        "*x\r\n",
        "*\r\n",
        "*+1\r\n",
        "*2147483648\r\n",
        "*1\r\nGET\r\n",
        "*1\r\n\r\n",
        "*1\r\n$-1\r\n",
        "*1\r\n$\r\n",
        "*1\r\n$2000000000\r\n",
        "PING\r\nGET \"color\r\nPING\r\n",
        "PING\r\n*2\r\n$3\r\nGET\r\nx\r\nPING\r\n",
        "x".repeat(65_537),
        "*" + "1".repeat(65_536),
        "*1\r\n$" + "1".repeat(65_536),
    };

    @Test
    void protocol_errors_match_redis_and_close_connection() throws IOException {
        try (var redis = RealRedis.startOrSkip()) {
            for (var input : MALFORMED_INPUTS) {
                var label = input.substring(0, Math.min(40, input.length()));
                assertThat(nodeResponse(input))
                        .as(label)
                        .isEqualTo(redisResponse(redis.port(), input));
            }
        }
    }

    private static String nodeResponse(String input) {
        var client = new TestNode().connect();
        client.send(input.getBytes(ISO_8859_1));
        assertThat(client.isOpen()).isFalse();
        return new String(client.take(), ISO_8859_1);
    }

    private static String redisResponse(int port, String input) throws IOException {
        try (var socket = new Socket("127.0.0.1", port)) {
            socket.setSoTimeout(5_000);
            socket.getOutputStream().write(input.getBytes(ISO_8859_1));
            var response = new java.io.ByteArrayOutputStream();
            try {
                socket.getInputStream().transferTo(response);
            } catch (java.net.SocketException _) {
                // The server closed with unread input, which resets the connection. Its reply has
                // already arrived.
            }
            return response.toString(ISO_8859_1);
        }
    }
}
