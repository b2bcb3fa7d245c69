package hearsay.node.host;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.node.InProcessNode;
import hearsay.node.TestCertificates;
import hearsay.tiers.ExternalTools;
import java.io.IOException;
import java.nio.file.Path;
import java.security.KeyStore;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSession;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// TLS negotiation between a node and its clients: protocols, ciphers and session resumption.
@Timeout(300)
@SuppressWarnings("NullAway.Init") // Initialized before each test.
class TlsSessionIT {

    private static final String AES_128 = "TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256";
    private static final String AES_256 = "TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384";
    private static final String CHACHA = "TLS_ECDHE_ECDSA_WITH_CHACHA20_POLY1305_SHA256";

    @TempDir private Path directory = Path.of("");

    private InProcessNode node;
    private int tlsPort;
    private SSLContext client;

    @BeforeEach
    void startNode() throws Exception {
        var certificates = TestCertificates.create(directory);
        tlsPort = FreePorts.reserve();
        node =
                new InProcessNode(
                        directory,
                        certificates.arguments(
                                "--tls-port", "" + tlsPort, "--tls-auth-clients", "no"));
        var trustStore = KeyStore.getInstance(KeyStore.getDefaultType());
        trustStore.load(null, null);
        trustStore.setCertificateEntry(
                "authority", certificates.authority().identity().certificate());
        var trustManagerFactory =
                TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trustManagerFactory.init(trustStore);
        client = SSLContext.getInstance("TLS");
        client.init(null, trustManagerFactory.getTrustManagers(), null);
    }

    @AfterEach
    void stopNode() throws Exception {
        node.close();
    }

    @Test
    void negotiates_configured_protocols_and_ciphers() throws Exception {
        assertThat(connect("TLSv1.3").getProtocol()).isEqualTo("TLSv1.3");
        set("tls-protocols", "TLSv1.2");
        assertThat(connect("TLSv1.2").getProtocol()).isEqualTo("TLSv1.2");
        assertThatThrownBy(() -> connect("TLSv1.3")).isInstanceOf(SSLException.class);

        set("tls-ciphers", "AES128+AESGCM");
        assertThat(connect("TLSv1.2", AES_256, AES_128).getCipherSuite()).isEqualTo(AES_128);
        assertThatThrownBy(() -> connect("TLSv1.2", AES_256)).isInstanceOf(SSLException.class);

        // The JDK supports this cipher; BoringSSL does not.
        set("tls-ciphers", "ECDHE-ECDSA-AES256-SHA384");
        assertThat(connect("TLSv1.2").getCipherSuite()).endsWith("_WITH_AES_256_CBC_SHA384");

        set("tls-protocols", "");
        set("tls-ciphersuites", "TLS_CHACHA20_POLY1305_SHA256");
        assertThat(connect("TLSv1.3").getCipherSuite()).isEqualTo("TLS_CHACHA20_POLY1305_SHA256");
        assertThat(node.call("CONFIG", "SET", "tls-ciphersuites", "RC4")).startsWith("-ERR ");
    }

    @Test
    void client_cipher_order_wins_unless_server_is_preferred() throws Exception {
        set("tls-ciphers", "AES256:AES128:CHACHA20");
        assertThat(connect("TLSv1.2", CHACHA, AES_128).getCipherSuite()).isEqualTo(CHACHA);
        set("tls-prefer-server-ciphers", "yes");
        assertThat(connect("TLSv1.2", CHACHA, AES_128).getCipherSuite()).isEqualTo(AES_128);
    }

    /// The server-side session cache is used by clients that do not accept session tickets.
    @Test
    void resumes_session_from_server_cache() throws Exception {
        assertThat(runOpenssl("-no_ticket", "-sess_out", "one")).contains("New, TLSv1.2");
        assertThat(runOpenssl("-no_ticket", "-sess_out", "two")).contains("New, TLSv1.2");
        assertThat(runOpenssl("-no_ticket", "-sess_in", "one")).contains("Reused, TLSv1.2");

        set("tls-session-cache-size", "1");
        assertThat(runOpenssl("-no_ticket", "-sess_out", "one")).contains("New, TLSv1.2");
        assertThat(runOpenssl("-no_ticket", "-sess_out", "two")).contains("New, TLSv1.2");
        assertThat(runOpenssl("-no_ticket", "-sess_in", "one")).contains("New, TLSv1.2");

        set("tls-session-caching", "no");
        assertThat(runOpenssl("-no_ticket", "-sess_out", "one")).contains("New, TLSv1.2");
        assertThat(runOpenssl("-no_ticket", "-sess_in", "one")).contains("New, TLSv1.2");
    }

    @Test
    void session_cache_timeout_sets_ticket_lifetime() throws Exception {
        assertTicketLifetime(300);
        set("tls-session-cache-timeout", "77");
        assertTicketLifetime(77);
    }

    /// BoringSSL subtracts each second that has begun during the handshake.
    private void assertTicketLifetime(long seconds) throws Exception {
        long start = Instant.now().getEpochSecond();
        String output = runOpenssl();
        long elapsed = Instant.now().getEpochSecond() - start;

        var hint = Pattern.compile("ticket lifetime hint: (\\d+) ").matcher(output);
        assertThat(hint.find()).as(output).isTrue();
        assertThat(Long.parseLong(hint.group(1))).isBetween(seconds - elapsed, seconds);
    }

    /// Connects with `openssl s_client` and returns its output.
    private String runOpenssl(String... options) throws Exception {
        ExternalTools.require("openssl");
        var command = new ArrayList<>(List.of("openssl", "s_client", "-tls1_2"));
        command.addAll(List.of("-connect", "127.0.0.1:" + tlsPort));
        command.addAll(List.of(options));
        var process =
                new ProcessBuilder(command)
                        .directory(directory.toFile())
                        .redirectErrorStream(true)
                        .start();
        process.getOutputStream().close();
        return new String(process.getInputStream().readAllBytes(), US_ASCII);
    }

    private void set(String directive, String value) {
        assertThat(node.call("CONFIG", "SET", directive, value)).isEqualTo("+OK\r\n");
    }

    private SSLSession connect(String protocol, String... ciphers) throws IOException {
        try (var socket =
                (SSLSocket) client.getSocketFactory().createSocket("127.0.0.1", tlsPort)) {
            socket.setEnabledProtocols(new String[] {protocol});
            if (ciphers.length > 0) socket.setEnabledCipherSuites(ciphers);
            socket.getOutputStream().write("PING\r\n".getBytes(US_ASCII));
            assertThat(socket.getInputStream().readNBytes(7))
                    .asString(US_ASCII)
                    .isEqualTo("+PONG\r\n");
            return socket.getSession();
        }
    }
}
