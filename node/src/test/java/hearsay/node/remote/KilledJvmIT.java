package hearsay.node.remote;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.gossip.bus.BusMessage;
import hearsay.gossip.bus.Header;
import hearsay.gossip.model.Address;
import hearsay.gossip.model.NodeId;
import hearsay.gossip.model.SlotSet;
import hearsay.node.host.FreePorts;
import hearsay.node.remote.BusEvents.Closed;
import hearsay.node.remote.BusEvents.Opened;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Tests the bus against a real peer process that is killed with SIGKILL or stopped with SIGSTOP.
class KilledJvmIT {

    private static final String REMOTE_IP = "127.0.0.2";

    @TempDir Path authorityDir;

    private final BusEvents events = new BusEvents();
    private Jvm jvm;
    private ArteryBus bus;
    private Process peerProcess;
    private Address peerAddress;
    private long probeLinkId = 1_000;

    @BeforeEach
    void startNodes() throws Exception {
        var options =
                Jvm.Options.clustered(
                        SharedCertificateAuthority.loadOrCreate(authorityDir), "127.0.0.1", 0);
        jvm = Jvm.start(options.withoutExitOnFatalError());
        bus = jvm.startBus(7000, new SplittableRandom(5), events);
        peerAddress = new Address(REMOTE_IP, 7001, 0, FreePorts.reserve(), "");
        peerProcess =
                EchoNode.start(authorityDir, REMOTE_IP, peerAddress.busPort(), peerAddress.port());
    }

    @AfterEach
    void tearDown() throws Exception {
        peerProcess.destroyForcibly().waitFor();
        jvm.stop().toCompletableFuture().get(1, TimeUnit.MINUTES);
    }

    @Test
    @Timeout(600)
    void sigkill_closes_links_and_peer_is_reachable_after_restart() throws Exception {
        long linkId = 1;
        openLink(1);
        assertEchoes(linkId);
        for (int incarnation = 0; incarnation < 2; incarnation++) {
            peerProcess.destroyForcibly().waitFor();
            assertThat(events.next()).isEqualTo(new Closed(linkId));

            for (int i = 0; i < 10; i++) {
                bus.open(++linkId, peerAddress);
                assertThat(events.next()).isEqualTo(new Closed(linkId));
            }
            peerProcess =
                    EchoNode.start(
                            authorityDir, REMOTE_IP, peerAddress.busPort(), peerAddress.port());
            openLink(++linkId);
            assertEchoes(linkId);
        }
    }

    @Test
    @Timeout(600)
    void sigstop_keeps_existing_link_and_fails_new_ones_until_sigcont() throws Exception {
        openLink(1);
        assertEchoes(1);
        suspendPeer();
        bus.send(1, message(1));
        bus.open(2, peerAddress);
        assertThat(events.next()).isEqualTo(new Closed(2));

        sendSignal("CONT");
        assertThat(events.nextMessage()).isEqualTo(message(1));
        bus.open(3, peerAddress);
        assertThat(events.next()).isEqualTo(new Opened(3));
        assertEchoes(3);
        assertEchoes(1);
    }

    @Test
    @Timeout(600)
    void reconnects_to_restarted_jvm_after_quarantine() throws Exception {
        openLink(1);
        assertEchoes(1);
        peerProcess.destroyForcibly().waitFor();
        assertThat(events.next()).isEqualTo(new Closed(1));
        QuarantineSupport.of(jvm.system(), peerAddress);

        peerProcess =
                EchoNode.start(authorityDir, REMOTE_IP, peerAddress.busPort(), peerAddress.port());
        openLink(2);
        assertEchoes(2);
    }

    /// A live JVM should never be quarantined. If it is, the quarantine ends after a period without
    /// traffic.
    @Test
    @Timeout(600)
    void reconnects_to_live_jvm_after_quarantine_expires() throws Exception {
        openLink(1);
        assertEchoes(1);
        QuarantineSupport.of(jvm.system(), peerAddress);
        long linkId = 1;
        boolean answered = false;
        while (!answered) {
            bus.close(linkId);
            bus.open(++linkId, peerAddress);
            if (!events.next().equals(new Opened(linkId))) continue;
            bus.send(linkId, message(7));
            answered = events.receivesWithin(1_000, new BusEvents.Received(linkId, message(7)));
        }
    }

    /// Opens a link, retrying first because the handshake of two cold JVMs can outlast one open
    /// attempt.
    private void openLink(long linkId) {
        do bus.open(++probeLinkId, peerAddress);
        while (!events.next().equals(new Opened(probeLinkId)));
        bus.close(probeLinkId);
        bus.open(linkId, peerAddress);
        assertThat(events.next()).isEqualTo(new Opened(linkId));
    }

    /// Sends SIGSTOP and waits for all threads to stop. They stop one by one, and those still
    /// running would reply.
    private void suspendPeer() throws Exception {
        sendSignal("STOP");
        while (!allThreadsAreStopped()) Thread.onSpinWait();
    }

    private boolean allThreadsAreStopped() throws IOException {
        try (var threads = Files.list(Path.of("/proc/" + peerProcess.pid() + "/task"))) {
            for (Path thread : threads.toList()) {
                if (isRunning(thread)) return false;
            }
        }
        return true;
    }

    private static boolean isRunning(Path thread) {
        try {
            String stat = Files.readString(thread.resolve("stat"));
            return !stat.substring(stat.lastIndexOf(')')).startsWith(") T");
        } catch (IOException _) {
            return false;
        }
    }

    private void sendSignal(String name) throws Exception {
        int status =
                new ProcessBuilder("kill", "-" + name, Long.toString(peerProcess.pid()))
                        .start()
                        .waitFor();
        assertThat(status).isZero();
    }

    private void assertEchoes(long linkId) {
        for (int i = 0; i < 100; i++) bus.send(linkId, message(i));
        for (int i = 0; i < 100; i++) {
            assertThat(events.next()).isEqualTo(new BusEvents.Received(linkId, message(i)));
        }
    }

    private static BusMessage message(int number) {
        var id = new NodeId("0123456789abcdef0123456789abcdef01234567");
        return new BusMessage.VoteRequest(
                new Header(id, number, 0, 0, SlotSet.EMPTY, null, "", 7000, 0, 27000, 1, true, 0));
    }
}
