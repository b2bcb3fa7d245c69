package hearsay.simulations.simulator.world.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.simulations.simulator.world.scheduler.EventQueue;
import java.nio.charset.StandardCharsets;
import java.util.SplittableRandom;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("Streams over the simulated network")
class StreamTest {

    private static final long SECOND = 1_000_000_000L;

    private final EventQueue eventQueue = new EventQueue();
    private final Network network = new Network(eventQueue, new SplittableRandom(1));
    private final NetworkEndpoint client = network.attach("10.0.0.1");
    private final NetworkEndpoint server = network.attach("10.0.0.2");
    private final RecordingListener serverSide = new RecordingListener(eventQueue);
    private final RecordingListener clientSide = new RecordingListener(eventQueue);

    @Test
    void opens_after_round_trip_and_carries_data_both_ways() {
        connect();
        assertThat(clientSide.drain()).containsExactly("200 open to 10.0.0.2:7000");
        assertThat(serverSide.drain()).containsExactly("300 open to 10.0.0.1:32768");
        clientSide.send("PING");
        advance(SECOND);
        serverSide.send("+PONG");
        advance(SECOND);
        assertThat(serverSide.drainWithoutTimes()).containsExactly("PING");
        assertThat(clientSide.drainWithoutTimes()).containsExactly("+PONG");
    }

    @Test
    void never_notifies_listeners_synchronously() {
        connect();
        clientSide.drain();
        clientSide.send("PING");
        assertThat(serverSide.drainWithoutTimes()).doesNotContain("PING");
        clientSide.link().close(true);
        assertThat(clientSide.drain()).isEmpty();
    }

    @Test
    void flush_delivers_copied_writes_as_one_segment() {
        connect();
        serverSide.drain();
        var bytes = "ab".getBytes(StandardCharsets.UTF_8);
        clientSide.link().write(bytes, 0, 2);
        bytes[0] = 'x';
        clientSide.link().write(bytes, 0, 1);
        assertThat(clientSide.link().unsent()).isEqualTo(3);
        clientSide.link().flush();
        assertThat(clientSide.link().unsent()).isEqualTo(3);
        advance(SECOND);
        assertThat(serverSide.drainWithoutTimes()).containsExactly("abx");
        assertThat(clientSide.link().unsent()).isZero();
    }

    @Test
    void connect_to_closed_port_is_refused() {
        client.links().open("10.0.0.2", 7000, 5000, clientSide);
        advance(SECOND);
        assertThat(clientSide.drain()).containsExactly("200 Connection refused");
    }

    @Test
    void connect_to_missing_machine_times_out() {
        client.links().open("10.0.0.99", 7000, 5000, clientSide);
        advance(10 * SECOND);
        assertThat(clientSide.drain()).containsExactly("5000000 Connection timed out");
    }

    @Test
    void syn_retry_reaches_machine_that_starts_late() {
        client.links().open("10.0.0.3", 7000, 5000, clientSide);
        advance(SECOND / 2);
        network.attach("10.0.0.3").listen(7000, serverSide);
        advance(10 * SECOND);
        assertThat(clientSide.drain()).containsExactly("1000200 open to 10.0.0.3:7000");
    }

    @Test
    void loopback_address_connects_to_local_machine() {
        client.listen(7000, serverSide);
        client.links().open("127.0.0.1", 7000, 5000, clientSide);
        advance(SECOND);
        assertThat(clientSide.drainWithoutTimes()).containsExactly("open to 127.0.0.1:7000");
    }

    @Test
    void rejects_second_listener_on_same_port() {
        server.listen(7000, serverSide);
        assertThatThrownBy(() -> server.listen(7000, serverSide))
                .hasMessage("Address already in use: 10.0.0.2:7000");
    }

    @Test
    void graceful_close_flushes_and_notifies_both_sides_once() {
        connect();
        clientSide.drain();
        serverSide.drain();
        clientSide.write("QUIT");
        clientSide.link().close(false);
        clientSide.link().close(true);
        clientSide.send("too late");
        advance(SECOND);
        assertThat(serverSide.drainWithoutTimes()).containsExactly("QUIT", "closed");
        assertThat(clientSide.drainWithoutTimes()).containsExactly("closed");
        assertThat(serverSide.link().isOpen()).isFalse();
    }

    @Test
    void immediate_close_discards_only_unflushed_data() {
        connect();
        serverSide.drain();
        clientSide.send("flushed");
        clientSide.write("not flushed");
        clientSide.link().close(true);
        advance(SECOND);
        assertThat(serverSide.drainWithoutTimes()).containsExactly("flushed", "closed");
    }

    @Test
    void paused_process_receives_events_in_order_on_resume() {
        server.listen(7000, serverSide);
        server.pause();
        client.links().open("10.0.0.2", 7000, 5000, clientSide);
        advance(SECOND);
        assertThat(clientSide.drainWithoutTimes()).containsExactly("open to 10.0.0.2:7000");
        clientSide.send("one");
        advance(SECOND);
        clientSide.send("two");
        clientSide.link().close(false);
        advance(SECOND);
        assertThat(serverSide.drain()).isEmpty();
        server.resume();
        assertThat(serverSide.drain()).isEmpty();
        advance(SECOND);
        assertThat(serverSide.drainWithoutTimes())
                .containsExactly("open to 10.0.0.1:32768", "one", "two", "closed");
    }

    @Test
    void buffers_six_mebibytes_for_paused_process() {
        connect();
        serverSide.drain();
        server.pause();
        for (int i = 0; i < 8; i++) clientSide.send("x".repeat(1024 * 1024));
        advance(SECOND);
        assertThat(clientSide.link().unsent()).isEqualTo(2 * 1024 * 1024);
        server.resume();
        advance(SECOND);
        assertThat(clientSide.link().unsent()).isZero();
        assertThat(serverSide.drain()).hasSize(8);
    }

    @Test
    void process_exit_delivers_flushed_data_then_closes() {
        connect();
        clientSide.drain();
        serverSide.send("last words");
        serverSide.write("never sent");
        server.detach(false);
        advance(SECOND);
        assertThat(clientSide.drainWithoutTimes()).containsExactly("last words", "closed");
        client.links().open("10.0.0.2", 7000, 5000, clientSide);
        advance(SECOND);
        assertThat(clientSide.drainWithoutTimes()).containsExactly("Connection refused");
        assertThat(serverSide.drainWithoutTimes()).doesNotContain("closed");
    }

    @Test
    void power_loss_is_silent_until_machine_returns() {
        connect();
        clientSide.drain();
        server.detach(true);
        clientSide.send("anybody?");
        advance(60 * SECOND);
        assertThat(clientSide.drain()).isEmpty();
        assertThat(clientSide.link().unsent()).isEqualTo(8);
        network.attach("10.0.0.2").listen(7000, serverSide);
        advance(60 * SECOND);
        assertThat(clientSide.drainWithoutTimes()).containsExactly("closed");
    }

    @Test
    void closes_after_fifteen_minutes_of_retransmission() {
        connect();
        clientSide.drain();
        server.detach(true);
        long start = eventQueue.nanos();
        clientSide.send("anybody?");
        advance(920 * SECOND);
        assertThat(clientSide.drain()).isEmpty();
        advance(10 * SECOND);
        assertThat(clientSide.drain()).containsExactly(start / 1000 + 924_600_000 + " closed");
    }

    @Test
    void allows_one_process_per_ip() {
        assertThatThrownBy(() -> network.attach("10.0.0.1")).hasMessageContaining("10.0.0.1");
        client.detach(false);
        network.attach("10.0.0.1");
    }

    @Test
    void fingerprint_depends_on_length_but_not_content() {
        assertThat(fingerprintOf("abc")).isEqualTo(fingerprintOf("xyz"));
        assertThat(fingerprintOf("abc")).isNotEqualTo(fingerprintOf("abcd"));
    }

    private static long fingerprintOf(String text) {
        var test = new StreamTest();
        test.connect();
        test.clientSide.send(text);
        test.advance(SECOND);
        assertThat(test.serverSide.drainWithoutTimes()).contains(text);
        return test.network.fingerprint();
    }

    private void connect() {
        server.listen(7000, serverSide);
        client.links().open("10.0.0.2", 7000, 5000, clientSide);
        advance(SECOND);
    }

    private void advance(long nanos) {
        long end = eventQueue.nanos() + nanos;
        eventQueue.at(end, () -> {});
        while (eventQueue.runNextUntil(end)) {}
    }
}
