package hearsay.simulations.console.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.simulations.console.CommandFailedException;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The page server")
class PageServerIT {

    private PageServer server;
    private int port;

    @BeforeEach
    void start() throws IOException {
        server =
                new PageServer(Optional.of(0))
                                .get("/", _ -> HttpResponse.text("the page"))
                                .post("/echo", form -> HttpResponse.text(form.required("word")))
                                .stream("/events", page -> page.send("more", "{}"));
        server.start();
        port = URI.create(server.url()).getPort();
    }

    @AfterEach
    void stop() {
        server.close();
    }

    /// Sends a raw request and returns the whole response, because an HTTP client would not send
    /// these forged headers.
    private String sendRaw(String request) throws IOException {
        try (var socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            String text = request.replace("PORT", Integer.toString(port)).replace("\n", "\r\n");
            socket.getOutputStream().write(text.getBytes(StandardCharsets.UTF_8));
            return new BufferedReader(
                            new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8))
                    .lines()
                    .collect(Collectors.joining("\n"));
        }
    }

    private String post(String token, String origin) throws IOException {
        return sendRaw(
                """
                POST /echo HTTP/1.1
                Host: 127.0.0.1:PORT
                Origin: %s
                X-Hearsay-Token: %s
                Content-Length: 13
                Connection: close

                word=a%%20%%3Cb\
                """
                        .formatted(origin, token));
    }

    @Test
    void allows_same_origin_get_and_post_with_token() throws IOException {
        assertThat(sendRaw("GET / HTTP/1.1\nHost: localhost:PORT\nConnection: close\n\n"))
                .startsWith("HTTP/1.1 200")
                .endsWith("the page");
        assertThat(post(server.token(), "http://127.0.0.1:PORT")).endsWith("\n\na <b");
    }

    @Test
    void a_private_page_reveals_its_token_to_no_other_local_user() throws IOException {
        server.requiringToken();
        String request = "GET %s HTTP/1.1\nHost: 127.0.0.1:PORT\nConnection: close\n\n";
        String query = "?" + URI.create(server.url()).getQuery();

        for (String path : List.of("/", "/events")) {
            for (String wrong : List.of("", "?token=", "?token=0123"))
                assertThat(sendRaw(request.formatted(path + wrong)))
                        .startsWith("HTTP/1.1 403")
                        .contains("Open the whole address")
                        .doesNotContain(server.token());
            assertThat(sendRaw(request.formatted(path + query))).startsWith("HTTP/1.1 200");
        }
        assertThat(post(server.token(), "http://127.0.0.1:PORT")).startsWith("HTTP/1.1 200");
    }

    @Test
    void rejects_foreign_host_header() throws IOException {
        assertThat(sendRaw("GET / HTTP/1.1\nHost: rebound.example:PORT\nConnection: close\n\n"))
                .startsWith("HTTP/1.1 403")
                .contains("Open this page by its own address: http://127.0.0.1:" + port + "/");
    }

    @Test
    void rejects_foreign_origin_despite_valid_token() throws IOException {
        assertThat(post(server.token(), "http://other.example")).startsWith("HTTP/1.1 403");
    }

    @Test
    void rejects_stale_token_with_reload_hint() throws IOException {
        assertThat(post("0123", "http://127.0.0.1:PORT"))
                .startsWith("HTTP/1.1 403")
                .contains("reload it");
    }

    @Test
    void streams_server_sent_events() throws IOException {
        assertThat(sendRaw("GET /events HTTP/1.1\nHost: 127.0.0.1:PORT\nConnection: close\n\n"))
                .contains("text/event-stream")
                .contains("event: more\ndata: {}");
    }

    @Test
    void reports_port_already_in_use() {
        assertThatThrownBy(() -> new PageServer(Optional.of(port)))
                .isInstanceOf(CommandFailedException.class)
                .hasMessageContaining("Port " + port + " is taken");
    }
}
