package hearsay.simulations.dev.real;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.gossip.bus.BusMessage;
import hearsay.gossip.bus.Extensions;
import hearsay.gossip.bus.Gossip;
import hearsay.gossip.bus.Header;
import hearsay.gossip.model.Address;
import hearsay.gossip.model.NodeId;
import hearsay.gossip.model.SlotSet;
import hearsay.gossip.wire.PacketWriter;
import hearsay.node.certificate.CertificateAuthority;
import hearsay.node.certificate.CertificateDirectory;
import hearsay.node.certificate.Validity;
import hearsay.node.host.FreePorts;
import hearsay.node.remote.ArteryBus;
import hearsay.node.remote.Jvm;
import hearsay.node.remote.SharedCertificateAuthority;
import hearsay.simulations.console.web.HttpResponse;
import hearsay.simulations.console.web.PageServer;
import hearsay.simulations.helpers.RecordingBusListener;
import hearsay.simulations.launcher.program.TlsFiles;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.net.URI;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import javax.net.SocketFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;

/// One instance of each kind of port that Hearsay listens on. The nodes require a password, as they
/// should on an untrusted network.
final class ExposedPorts implements AutoCloseable {

    /// The kinds of port, as listed in the table in docs/reference/configuration.md.
    enum Kind {
        PORT("`port`"),
        UNIX_SOCKET("`unixsocket`"),
        TLS_PORT("`tls-port`"),
        BUS("cluster bus"),
        TLS_BUS("cluster bus with `tls-cluster`"),
        AKKA_BUS("cluster bus over Akka"),
        SENTINEL("`port` of a Sentinel"),
        PAGE("page of `watch` and `sim --watch`");

        private final String title;

        Kind(String title) {
            this.title = title;
        }

        @Override
        public String toString() {
            return title;
        }
    }

    private static final int TIMEOUT_MILLIS = 60_000;

    /// Oversized headers of a request, a bus packet and a TLS record.
    private static final byte[] OVERSIZED_BULK = bytes("*2\r\n$3\r\nGET\r\n$536870912\r\n");

    private static final byte[] OVERSIZED_PACKET = bytes("RCmb\u007f\u00ff\u00ff\u00ff");
    private static final byte[] OVERSIZED_TLS_RECORD = bytes("\u0016\u0003\u0003\u00ff\u00ff");

    private static final String LOGIN = "AUTH sesame\r\nPING\r\n";
    private static final String LOGIN_REPLY = "+OK\r\n+PONG\r\n";
    private static final int REQUEST_COUNT = 20_000;

    private final Map<Kind, ExposedPort> ports = new EnumMap<>(Kind.class);
    private final Deque<AutoCloseable> running = new ArrayDeque<>();
    private final Path directory;

    ExposedPorts(Path directory) throws Exception {
        this.directory = directory;
        try {
            startPlainNode();
            startNodeWithTls();
            startAkkaBusNode();
            startSentinel();
            startPageServer();
        } catch (Throwable e) {
            close();
            throw e;
        }
    }

    ExposedPort get(Kind kind) {
        return Optional.ofNullable(ports.get(kind)).orElseThrow();
    }

    private void startPlainNode() throws Exception {
        var file = directory.resolve("socket");
        var node = node("--cluster-enabled yes", "--unixsocket " + file);
        var payload = bytes("GET key\r\n".repeat(REQUEST_COUNT));
        var plain = SocketFactory.getDefault();
        int port = node.port();
        ports.put(
                Kind.PORT,
                new ExposedPort(
                        ExposedPort.loopback(port),
                        OVERSIZED_BULK,
                        payload,
                        () -> assertReply(plain, port, bytes(LOGIN), LOGIN_REPLY)));
        var socket = UnixDomainSocketAddress.of(file);
        ports.put(
                Kind.UNIX_SOCKET,
                new ExposedPort(
                        socket,
                        OVERSIZED_BULK,
                        payload,
                        () -> {
                            try (var channel = ExposedPort.connect(socket)) {
                                assertReply(
                                        Channels.newInputStream(channel),
                                        Channels.newOutputStream(channel),
                                        bytes(LOGIN),
                                        LOGIN_REPLY);
                            }
                        }));
        ports.put(Kind.BUS, busPort(port, plain, repeatPacket(encodePing(false))));
    }

    private void startNodeWithTls() throws Exception {
        var validity = Validity.of(Instant.now(), Duration.ofDays(1));
        var authority = CertificateAuthority.create("authority", validity);
        var files = new CertificateDirectory(directory);
        files.write("authority", authority.identity());
        files.write("node", authority.issue("node", List.of("127.0.0.1"), validity));
        var tlsFiles =
                new TlsFiles(
                        Optional.of(directory.resolve("authority.crt")),
                        Optional.of(directory.resolve("node.crt")),
                        Optional.of(directory.resolve("node.key")),
                        false);
        int tlsPort = FreePorts.reserveWithBuses();
        var node =
                node(
                        "--cluster-enabled yes",
                        "--tls-cluster yes",
                        "--tls-port " + tlsPort,
                        "--tls-cert-file " + directory.resolve("node.crt"),
                        "--tls-key-file " + directory.resolve("node.key"),
                        "--tls-ca-cert-file " + directory.resolve("authority.crt"));
        var tlsSockets = tlsFiles.createSslContext().context().getSocketFactory();
        ports.put(
                Kind.TLS_PORT,
                new ExposedPort(
                        ExposedPort.loopback(tlsPort),
                        OVERSIZED_TLS_RECORD,
                        clientHello(),
                        () -> assertReply(tlsSockets, tlsPort, bytes(LOGIN), LOGIN_REPLY)));
        // The bus port is derived from the announced port, which here is the TLS port.
        ports.put(Kind.TLS_BUS, busPort(tlsPort, tlsSockets, clientHello()));
        assertThat(node.port()).isNotEqualTo(tlsPort);
    }

    private ExposedPort busPort(int port, SocketFactory socketFactory, byte[] payload) {
        int busPort = port + Address.BUS_PORT_OFFSET;
        boolean tls = socketFactory != SocketFactory.getDefault();
        return new ExposedPort(
                ExposedPort.loopback(busPort),
                tls ? OVERSIZED_TLS_RECORD : OVERSIZED_PACKET,
                payload,
                () -> assertReply(socketFactory, busPort, encodePing(tls), "RCmb"));
    }

    private void startAkkaBusNode() throws Exception {
        var authority = directory.resolve("members");
        var node =
                node(
                        "--cluster-enabled yes",
                        "--cluster-bus akka",
                        "--hearsay-authority " + authority);
        var options =
                Jvm.Options.clustered(
                        SharedCertificateAuthority.loadOrCreate(authority), "127.0.0.1", 0);
        var member = Jvm.start(options.withoutExitOnFatalError());
        running.push(() ->
                member.stop().toCompletableFuture().get(TIMEOUT_MILLIS, TimeUnit.MILLISECONDS));
        var listener = new RecordingBusListener();
        var bus = member.startBus(1, new SplittableRandom(1), listener);
        int port = node.port() + 20_000;
        var address = new Address("127.0.0.1", node.port(), 0, port, "");
        ports.put(
                Kind.AKKA_BUS,
                new ExposedPort(
                        ExposedPort.loopback(port),
                        OVERSIZED_TLS_RECORD,
                        clientHello(),
                        () -> openLink(bus, listener, address)));
    }

    /// Opens a bus link, retrying because an attempt may time out on a busy machine.
    private static void openLink(ArteryBus bus, RecordingBusListener listener, Address address) {
        for (boolean open = false; !open; ) {
            int eventCount = listener.events().size();
            bus.open(eventCount + 1, address);
            listener.await(events -> events.size() > eventCount);
            open = listener.events().getLast().type().equals("opened");
        }
    }

    private void startSentinel() throws Exception {
        var master = ((java.net.InetSocketAddress) get(Kind.PORT).address()).getPort();
        var sentinel =
                SentinelUnderIT.start(SentinelDeployment.Kind.OURS, master, 1, "auth-pass sesame");
        running.push(sentinel);
        int port = sentinel.port();
        ports.put(
                Kind.SENTINEL,
                new ExposedPort(
                        ExposedPort.loopback(port),
                        OVERSIZED_BULK,
                        bytes("PING\r\n".repeat(REQUEST_COUNT)),
                        () ->
                                assertReply(
                                        SocketFactory.getDefault(),
                                        port,
                                        bytes("PING\r\n"),
                                        "+PONG\r\n")));
    }

    private void startPageServer() throws Exception {
        var server = new PageServer(Optional.of(0));
        running.push(server);
        server.get("/", _ -> HttpResponse.html("page ".repeat(REQUEST_COUNT))).start();
        int port = URI.create(server.url()).getPort();
        var request = bytes("GET / HTTP/1.1\r\nHost: 127.0.0.1:" + port + "\r\n\r\n");
        ports.put(
                Kind.PAGE,
                new ExposedPort(
                        ExposedPort.loopback(port),
                        bytes("GET /" + "x".repeat(1_000_000)),
                        request,
                        () ->
                                assertReply(
                                        SocketFactory.getDefault(),
                                        port,
                                        request,
                                        "HTTP/1.1 200 OK")));
    }

    private RealNode node(String... directives) throws Exception {
        var combined = new java.util.ArrayList<>(List.of(directives));
        combined.addAll(List.of("--requirepass sesame", "--masterauth sesame"));
        var node = RealNode.start(combined.toArray(String[]::new));
        running.push(node);
        return node;
    }

    // ---- Protocol helpers ----

    private static void assertReply(
            SocketFactory socketFactory, int port, byte[] payload, String expected)
            throws IOException {
        try (Socket socket = socketFactory.createSocket("127.0.0.1", port)) {
            socket.setSoTimeout(TIMEOUT_MILLIS);
            assertReply(socket.getInputStream(), socket.getOutputStream(), payload, expected);
        }
    }

    private static void assertReply(
            InputStream in, OutputStream out, byte[] payload, String expected) throws IOException {
        out.write(payload);
        var actual = new String(in.readNBytes(expected.length()), ISO_8859_1);
        if (actual.isEmpty()) throw new EOFException("turned away");
        assertThat(actual).isEqualTo(expected);
    }

    /// Returns a PING from an unknown node.
    private static byte[] encodePing(boolean tls) {
        var header =
                new Header(
                        new NodeId("f".repeat(40)),
                        0,
                        0,
                        0,
                        SlotSet.EMPTY,
                        null,
                        "",
                        1,
                        0,
                        1,
                        1,
                        true,
                        0);
        var packet =
                new PacketWriter(() -> tls)
                        .write(new BusMessage.Ping(header, Gossip.NONE, Extensions.NONE));
        var bytes = new byte[packet.remaining()];
        packet.get(bytes);
        return bytes;
    }

    private static byte[] repeatPacket(byte[] packet) {
        var combined = ByteBuffer.allocate(200 * packet.length);
        while (combined.hasRemaining()) combined.put(packet);
        return combined.array();
    }

    /// Returns the TLS ClientHello of a client without a certificate.
    private static byte[] clientHello() throws Exception {
        var engine = SSLContext.getDefault().createSSLEngine();
        engine.setUseClientMode(true);
        var clientHello = ByteBuffer.allocate(engine.getSession().getPacketBufferSize());
        if (engine.wrap(ByteBuffer.allocate(0), clientHello).bytesProduced() == 0)
            throw new SSLException("no greeting");
        var bytes = new byte[clientHello.flip().remaining()];
        clientHello.get(bytes);
        return bytes;
    }

    private static byte[] bytes(String text) {
        return text.getBytes(ISO_8859_1);
    }

    @Override
    public void close() throws Exception {
        while (!running.isEmpty()) running.pop().close();
    }
}
