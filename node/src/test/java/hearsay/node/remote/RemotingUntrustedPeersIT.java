package hearsay.node.remote;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.gossip.model.Address;
import hearsay.node.certificate.CertificateAuthority;
import hearsay.node.certificate.MutualTls;
import hearsay.node.remote.BusEvents.Closed;
import hearsay.node.remote.BusEvents.Opened;
import hearsay.node.tls.SecurityLevel;
import hearsay.node.tls.SingleKeyManager;
import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import java.io.IOException;
import java.net.ConnectException;
import java.net.Socket;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests how the Akka remoting port treats clients without a certificate from the cluster's
/// authority, while two members keep communicating.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class RemotingUntrustedPeersIT {

    private static final int TIMEOUT_MILLIS = 60_000;

    private final BusEvents events = new BusEvents();
    private Jvm serverJvm;
    private Jvm clientJvm;
    private ArteryBus bus;
    private Address address;
    private long linkId;

    @BeforeAll
    void connectMembers() {
        serverJvm = startJvm(TestAuthority.SHARED, "127.0.0.1");
        clientJvm = startJvm(TestAuthority.SHARED, "127.0.0.2");
        serverJvm.startBus(7000, new SplittableRandom(1), new BusEvents());
        bus = clientJvm.startBus(7001, new SplittableRandom(2), events);
        address = new Address("127.0.0.1", 7000, 0, serverJvm.port(), "");
        openLink();
    }

    private static Jvm startJvm(CertificateAuthority authority, String host) {
        return Jvm.start(Jvm.Options.clustered(authority, host, 0).withoutExitOnFatalError());
    }

    /// Retries because the handshake of two cold JVMs can outlast the timeout of an Open.
    private void openLink() {
        do bus.open(++linkId, address);
        while (!events.next().equals(new Opened(linkId)));
    }

    @AfterEach
    void assertMembersStillConnect() {
        assertThat(events.isEmpty()).isTrue();
        openLink();
    }

    @AfterAll
    void tearDown() throws Exception {
        for (var jvm : new Jvm[] {serverJvm, clientJvm}) {
            jvm.stop().toCompletableFuture().get(TIMEOUT_MILLIS, TimeUnit.MILLISECONDS);
        }
    }

    @Test
    void closes_connection_on_non_tls_bytes() throws Exception {
        var garbage = new byte[64 * 1024];
        new SplittableRandom(3).nextBytes(garbage);
        for (var prefix :
                List.of(
                        new byte[] {},
                        // TLS records that exceed the maximum length.
                        new byte[] {22, 3, 3, -1, -1},
                        new byte[] {22, 3, 3, 0x70, 0},
                        // An SSL 2 record of 28 kB.
                        new byte[] {(byte) 0xF0, 0, 1, 3, 3},
                        "GET / HTTP/1.1\r\n\r\n".getBytes(US_ASCII))) {
            var bytes = garbage.clone();
            System.arraycopy(prefix, 0, bytes, 0, prefix.length);
            try (var socket = connect()) {
                assertThat(closesAfterSending(socket, bytes)).isTrue();
            }
        }
    }

    @Test
    void rejects_certificate_from_other_authority() throws Exception {
        var untrustedFactory = MutualTls.of(TestAuthority.createUntrusted()).getSocketFactory();
        try (var socket = untrustedFactory.createSocket("127.0.0.1", serverJvm.port())) {
            socket.setSoTimeout(TIMEOUT_MILLIS);
            assertThatThrownBy(() -> socket.getOutputStream().write(1))
                    .isInstanceOf(SSLException.class);
        }
        var untrustedJvm = startJvm(TestAuthority.createUntrusted(), "127.0.0.3");
        try {
            var untrustedEvents = new BusEvents();
            untrustedJvm.startBus(7002, new SplittableRandom(4), untrustedEvents).open(1, address);
            assertThat(untrustedEvents.next()).isEqualTo(new Closed(1));
        } finally {
            untrustedJvm.stop().toCompletableFuture().get(TIMEOUT_MILLIS, TimeUnit.MILLISECONDS);
        }
    }

    /// The client trusts the server, so only the server's own check can end the connection.
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void server_rejects_a_client_without_a_certificate_of_its_authority(boolean hasCertificate)
            throws Exception {
        var identity =
                hasCertificate ? MutualTls.issueMember(TestAuthority.createUntrusted()) : null;
        var builder =
                SslContextBuilder.forClient()
                        .sslProvider(SslProvider.JDK)
                        .trustManager(TestAuthority.SHARED.identity().certificate());
        if (identity != null)
            builder.keyManager(new SingleKeyManager(identity, SecurityLevel.DEFAULT));
        try (var socket =
                ((JdkSslContext) builder.build())
                        .context()
                        .getSocketFactory()
                        .createSocket("127.0.0.1", serverJvm.port())) {
            socket.setSoTimeout(TIMEOUT_MILLIS);
            int next;
            try {
                next = socket.getInputStream().read();
            } catch (SSLException | SocketException _) {
                next = -1;
            }
            assertThat(next).isEqualTo(-1);
        }
    }

    @Test
    void closes_connection_after_damaged_or_truncated_handshakes() throws Exception {
        var engine = MutualTls.of(TestAuthority.SHARED).createSSLEngine();
        engine.setUseClientMode(true);
        var hello = ByteBuffer.allocate(20_000);
        engine.wrap(ByteBuffer.allocate(0), hello);
        var random = new SplittableRandom(5);
        for (int i = 0; i < 90; i++) {
            var bytes =
                    Arrays.copyOf(
                            hello.array(),
                            i % 3 == 0
                                    ? hello.position()
                                    : random.nextInt(1, i % 3 == 1 ? hello.position() : 20_000));
            bytes[random.nextInt(i % 2 == 0 ? Math.min(9, bytes.length) : bytes.length)] =
                    (byte) random.nextInt(i % 5 == 0 ? 256 : 25);
            try (var socket = connect()) {
                socket.getOutputStream().write(bytes);
                socket.shutdownOutput();
                socket.getInputStream().readAllBytes();
            } catch (SocketException reset) {
                assertThat(reset).isNotInstanceOf(ConnectException.class);
            }
        }
    }

    /// Each silent connection uses 110 kB until it is closed.
    @Test
    void idle_connections_do_not_block_members() throws Exception {
        var idleSockets = new ArrayList<Socket>();
        try {
            for (int i = 0; i < 100; i++) idleSockets.add(connect());
            openLink();
        } finally {
            for (var socket : idleSockets) socket.close();
        }
    }

    private Socket connect() throws IOException {
        var socket = new Socket("127.0.0.1", serverJvm.port());
        socket.setSoTimeout(TIMEOUT_MILLIS);
        return socket;
    }

    /// Returns true once the peer closes or resets the connection. If it stays open, the read times
    /// out with a different exception.
    private static boolean closesAfterSending(Socket socket, byte[] bytes) throws IOException {
        try {
            socket.getOutputStream().write(bytes);
            socket.getInputStream().readAllBytes();
            return true;
        } catch (SocketException _) {
            return true;
        }
    }
}
