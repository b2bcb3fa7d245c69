package hearsay.simulations.simulator.world.network;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.gossip.model.Address;
import hearsay.node.bus.Bus;
import hearsay.simulations.simulator.world.scheduler.EventQueue;
import java.util.SplittableRandom;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The cluster bus over the simulated network")
class BusTest {

    private static final long SECOND = 1_000_000_000L;
    private static final Address ADDRESS_A = Address.of("10.0.0.1", 7000);
    private static final Address ADDRESS_B = Address.of("10.0.0.2", 7001);

    private final EventQueue eventQueue = new EventQueue();
    private final Network network = new Network(eventQueue, new SplittableRandom(1));
    private final NetworkEndpoint endpointA = network.attach("10.0.0.1");
    private final NetworkEndpoint endpointB = network.attach("10.0.0.2");
    private final RecordingListener listenerA = new RecordingListener(eventQueue);
    private final RecordingListener listenerB = new RecordingListener(eventQueue);
    private final Bus busA = endpointA.createBus(ADDRESS_A, listenerA);
    private final Bus busB = endpointB.createBus(ADDRESS_B, listenerB);

    @Test
    void link_carries_messages_in_both_directions() {
        openLink();
        assertThat(listenerA.drain()).containsExactly("200 opened 7");
        assertThat(listenerB.drain()).containsExactly("300 accepted -1 from 10.0.0.1");
        busA.send(7, NetworkFixture.vote(1));
        busA.send(7, NetworkFixture.vote(2));
        advance(SECOND);
        busB.send(-1, NetworkFixture.vote(3));
        advance(SECOND);
        assertThat(listenerB.drainWithoutTimes())
                .containsExactly("auth-ack 1 by -1", "auth-ack 2 by -1");
        assertThat(listenerA.drainWithoutTimes()).containsExactly("auth-ack 3 by 7");
    }

    @Test
    @DisplayName("23: bytes in flight are counted per link")
    void counts_unsent_bytes_per_link() {
        openLink();
        busA.send(7, NetworkFixture.vote(1));
        busA.send(7, NetworkFixture.vote(2));
        assertThat(busA.unsentBytes(7)).isEqualTo(2 * 2256);
        assertThat(busB.unsentBytes(-1)).isZero();
        advance(SECOND);
        assertThat(busA.unsentBytes(7)).isZero();
        assertThat(busA.unsentBytes(8)).isZero();
    }

    @Test
    void failed_connect_reports_link_closed() {
        busA.open(1, Address.of("10.0.0.2", 9));
        busA.open(2, Address.NONE);
        busA.open(3, Address.of("10.0.0.9", 7000));
        assertThat(listenerA.drain()).isEmpty();
        advance(128 * SECOND);
        assertThat(listenerA.drain())
                .containsExactly("0 closed 2", "200 closed 1", "127000000 closed 3");
    }

    @Test
    void close_notifies_only_the_peer() {
        openLink();
        listenerA.drain();
        listenerB.drain();
        busB.send(-1, NetworkFixture.vote(1));
        busA.close(7);
        busA.close(7);
        busA.close(99);
        busA.send(7, NetworkFixture.vote(2));
        advance(SECOND);
        assertThat(listenerA.drain()).isEmpty();
        assertThat(listenerB.drainWithoutTimes()).containsExactly("closed -1");
    }

    @Test
    void link_closed_before_opening_produces_no_events() {
        busA.open(7, ADDRESS_B);
        eventQueue.after(250_000, () -> busA.close(7));
        busA.open(8, ADDRESS_B);
        busA.close(8);
        advance(SECOND);
        assertThat(listenerA.drainWithoutTimes()).containsExactly("opened 7");
        assertThat(listenerB.drainWithoutTimes())
                .containsExactly("accepted -1 from 10.0.0.1", "closed -1");
    }

    @Test
    void drops_message_on_unopened_link() {
        busA.open(7, ADDRESS_B);
        busA.send(7, NetworkFixture.vote(1));
        busA.send(8, NetworkFixture.vote(2));
        advance(SECOND);
        assertThat(listenerB.drainWithoutTimes()).containsExactly("accepted -1 from 10.0.0.1");
    }

    @Test
    void paused_peer_receives_events_after_resume() {
        endpointB.pause();
        openLink();
        busA.send(7, NetworkFixture.vote(1));
        advance(SECOND);
        assertThat(listenerA.drainWithoutTimes()).containsExactly("opened 7");
        assertThat(listenerB.drain()).isEmpty();
        endpointB.resume();
        advance(SECOND);
        assertThat(listenerB.drainWithoutTimes())
                .containsExactly("accepted -1 from 10.0.0.1", "auth-ack 1 by -1");
    }

    @Test
    void process_exit_closes_links_at_peers() {
        openLink();
        listenerA.drain();
        endpointB.detach(false);
        advance(SECOND);
        assertThat(listenerA.drainWithoutTimes()).containsExactly("closed 7");
    }

    @Test
    void node_can_connect_to_itself() {
        busA.open(7, ADDRESS_A);
        advance(SECOND);
        busA.send(7, NetworkFixture.vote(1));
        advance(SECOND);
        assertThat(listenerA.drainWithoutTimes())
                .containsExactly("opened 7", "accepted -1 from 10.0.0.1", "auth-ack 1 by -1");
    }

    private void openLink() {
        busA.open(7, ADDRESS_B);
        advance(SECOND);
    }

    private void advance(long nanos) {
        long end = eventQueue.nanos() + nanos;
        eventQueue.at(end, () -> {});
        while (eventQueue.runNextUntil(end)) {}
    }
}
