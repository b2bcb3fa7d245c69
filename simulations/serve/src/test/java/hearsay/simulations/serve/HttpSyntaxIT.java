package hearsay.simulations.serve;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import org.json.JSONObject;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("HTTP as hearsay serve reads it")
final class HttpSyntaxIT {

    @AutoClose private static final ApiClient API = new ApiClient();

    /// Sends raw text, in which `@` stands for the Host and Authorization headers and `;` for a
    /// line break, and returns all responses.
    private static String send(String text) throws IOException {
        var url = URI.create(API.server.url());
        String headers =
                "Host: %s;Authorization: Bearer %s"
                        .formatted(url.getAuthority(), API.server.token());
        try (var socket = new Socket(InetAddress.getLoopbackAddress(), url.getPort())) {
            socket.getOutputStream()
                    .write(text.replace("@", headers).replace(";", "\r\n").getBytes(UTF_8));
            socket.shutdownOutput();
            return new String(socket.getInputStream().readAllBytes(), UTF_8);
        }
    }

    private static JSONObject bodyOf(String response) {
        return new JSONObject(response.substring(response.indexOf("\r\n\r\n")));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    GET /groups?key=100% HTTP/1.1;@;;                               | 400
                    GET mailto:x HTTP/1.1;@;;                                       | 400
                    GET groups HTTP/1.1;@;;                                         | 404
                    OPTIONS * HTTP/1.1;@;;                                          | 404
                    GET /groups;@;;                                                 | 400
                    PING;                                                           | 400
                    GET /groups HTTP/1.1;@;no colon;;                               | 400
                    GET /groups HTTP/1.1;@                                          | 400
                    POST /groups HTTP/1.1;@;Content-Length: -1;;                    | 400
                    POST /groups HTTP/1.1;@;Content-Length: 9;;{}                   | 400
                    POST /groups HTTP/1.1;@;Content-Length: 2;Content-Length: 3;;{} | 400
                    POST /groups HTTP/1.1;@;Transfer-Encoding: gzip;;               | 400
                    POST /groups HTTP/1.1;@;Transfer-Encoding: chunked;;x;          | 400
                    """)
    void every_error_is_json(String request, int status) throws IOException {
        String response = send(request);

        assertThat(response).startsWith("HTTP/1.1 " + status).contains("application/json");
        API.validate("#/components/schemas/Error", bodyOf(response));
    }

    @Test
    void headers_are_limited() throws IOException {
        assertThat(bodyOf(send("GET /" + "x".repeat(1 << 20) + " HTTP/1.1;@;;")).getString("error"))
                .contains("at most 65536 bytes");
    }

    @Test
    void a_query_need_not_be_percent_encoded() throws IOException {
        try (var group = API.create("type: single");
                var client = group.connect()) {
            client.incr("{é} 1");
            String query = "/executions?command=INCR,CLIENT|LIST&key={é}%20[0-9]";

            assertThat(
                            bodyOf(send("GET " + group.path() + query + " HTTP/1.1;@;;"))
                                    .get("executions"))
                    .isEqualTo(1);
        }
    }

    @Test
    void a_connection_carries_requests_of_every_framing() throws IOException {
        String responses =
                send(
                        "HEAD /groups HTTP/1.1;@;;"
                                + "POST /groups HTTP/1.1;@;Expect: 100-continue;Transfer-Encoding: chunked;;8;{\"type\":;5;\"no\"};0;;"
                                + "GET /groups HTTP/1.0;@;;"
                                + "GET /ignored HTTP/1.1;@;;");

        assertThat(responses)
                .containsSubsequence(
                        "405",
                        "\r\n\r\nHTTP/1.1 100",
                        "400",
                        "but was \\\"no\\\"",
                        "200",
                        "{\"groups\":")
                .doesNotContain("requires the method", "ignored");
    }
}
