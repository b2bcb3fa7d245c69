package hearsay.node.remote;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.Address;
import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.typed.javadsl.Behaviors;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class PeerProbeIT {

    private static final Duration TIMEOUT = Duration.ofMillis(300);

    private final ActorTestKit testKit =
            ActorTestKit.create(Jvm.buildConfig(Jvm.Options.standalone()));
    private final List<Socket> backlogSockets = new ArrayList<>();

    @AfterEach
    void tearDown() throws Exception {
        for (var socket : backlogSockets) socket.close();
        testKit.shutdownTestKit();
    }

    @Test
    void reports_closed_port_as_refused() throws Exception {
        int port;
        try (var listener = listen()) {
            port = listener.getLocalPort();
        }
        assertThat(probe(port, Duration.ofMinutes(1)).refused()).isTrue();
    }

    /// A paused or partitioned process behaves this way.
    @Test
    void does_not_report_connect_timeout_as_refused() throws Exception {
        try (var listener = listen()) {
            fillBacklog(listener);
            assertThat(probe(listener.getLocalPort(), TIMEOUT).refused()).isFalse();
        }
    }

    private static ServerSocket listen() throws IOException {
        return new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
    }

    /// Fills the accept backlog by connecting until an attempt times out.
    private void fillBacklog(ServerSocket listener) throws IOException {
        while (true) {
            var socket = new Socket();
            backlogSockets.add(socket);
            try {
                socket.connect(
                        new InetSocketAddress(listener.getInetAddress(), listener.getLocalPort()),
                        (int) TIMEOUT.toMillis());
            } catch (SocketTimeoutException _) {
                return;
            }
        }
    }

    private PeerProbe.Disconnected probe(int port, Duration timeout) {
        var events = testKit.<PeerProbe.Event>createTestProbe();
        var address = new Address("akka", Jvm.NAME, "127.0.0.1", port);
        testKit.spawn(
                Behaviors.setup(parent -> {
                    PeerProbe.spawn(parent, 1, address, timeout, events.ref());
                    return Behaviors.empty();
                }));
        return events.expectMessageClass(PeerProbe.Disconnected.class, Duration.ofMinutes(1));
    }
}
