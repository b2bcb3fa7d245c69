package hearsay.simulations.testkit.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.gossip.bus.BusMessage;
import hearsay.gossip.bus.Header;
import hearsay.gossip.model.Address;
import hearsay.gossip.model.NodeFlags;
import hearsay.gossip.model.NodeId;
import hearsay.gossip.model.SlotSet;
import hearsay.node.bus.Bus;
import hearsay.node.bus.BusListener;
import hearsay.simulations.faults.testbed.Route;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The in-JVM bus")
final class BusExchangeTest {

    private static final Address ADDRESS_A = new Address("127.0.0.1", 1, 0, 11, "");
    private static final Address ADDRESS_B = new Address("127.0.0.1", 2, 0, 12, "");

    private final PartitionTable partitions = new PartitionTable();
    private final Timer timer = new Timer("test");
    private final BusExchange exchange = new BusExchange(partitions, timer, System::nanoTime);
    private final RecordingListener listenerA = new RecordingListener();
    private final RecordingListener listenerB = new RecordingListener();
    private final Bus busA = exchange.attach(1, 11, listenerA);
    private final BusExchange.Endpoint busB = exchange.attach(2, 12, listenerB);

    @AfterEach
    void tearDown() {
        timer.close();
    }

    @Test
    void link_delivers_in_both_directions() {
        busA.open(7, ADDRESS_B);
        busA.send(7, vote(1));
        busA.send(7, vote(2));
        busB.send(-1, vote(3));
        assertThat(listenerA.events).containsExactly("opened 7", "3 by 7");
        assertThat(listenerB.events)
                .containsExactly("accepted -1 from 127.0.0.1", "1 by -1", "2 by -1");
    }

    @Test
    void connect_to_unknown_node_reports_closed() {
        busA.open(1, new Address("127.0.0.1", 9, 0, 19, ""));
        assertThat(listenerA.events).containsExactly("closed 1");
    }

    @Test
    void close_notifies_only_the_peer() {
        busA.open(7, ADDRESS_B);
        busB.send(-1, vote(1));
        busA.close(7);
        busA.close(7);
        busA.close(99);
        busA.send(7, vote(2));
        busB.send(-1, vote(3));
        assertThat(listenerA.events).containsExactly("opened 7", "1 by 7");
        assertThat(listenerB.events).containsExactly("accepted -1 from 127.0.0.1", "closed -1");
    }

    @Test
    void partition_delays_messages_closes_and_connects_until_healed() {
        busA.open(7, ADDRESS_B);
        partitions.cut(Route.across(List.of(List.of(1), List.of(2))));
        busA.send(7, vote(1));
        assertThat(busA.unsentBytes(7)).isPositive();
        busA.open(8, ADDRESS_B);
        busA.close(7);
        assertThat(listenerA.events).containsExactly("opened 7");
        assertThat(listenerB.events).containsExactly("accepted -1 from 127.0.0.1");
        partitions.heal();
        assertThat(listenerA.events).containsExactly("opened 7", "opened 8");
        assertThat(listenerB.events)
                .containsExactlyInAnyOrder(
                        "accepted -1 from 127.0.0.1",
                        "1 by -1",
                        "closed -1",
                        "accepted -2 from 127.0.0.1")
                .containsSubsequence("1 by -1", "closed -1");
    }

    @Test
    void detach_closes_peer_links_and_frees_port() {
        busA.open(7, ADDRESS_B);
        busB.detach();
        busB.send(-1, vote(1));
        assertThat(listenerA.events).containsExactly("opened 7", "closed 7");
        var restartedListener = new RecordingListener();
        exchange.attach(2, 12, restartedListener);
        busA.open(8, ADDRESS_B);
        assertThat(restartedListener.events).containsExactly("accepted -1 from 127.0.0.1");
    }

    @Test
    void node_can_connect_to_itself() {
        busA.open(7, ADDRESS_A);
        busA.send(7, vote(1));
        assertThat(listenerA.events)
                .containsExactly("accepted -1 from 127.0.0.1", "opened 7", "1 by -1");
    }

    private static BusMessage vote(long epoch) {
        return new BusMessage.Vote(
                new Header(
                        new NodeId("a".repeat(40)),
                        epoch,
                        0,
                        0,
                        SlotSet.EMPTY,
                        null,
                        "",
                        1,
                        0,
                        11,
                        NodeFlags.MASTER,
                        true,
                        0));
    }

    private static final class RecordingListener implements BusListener {

        private final List<String> events = new ArrayList<>();

        @Override
        public void opened(long linkId) {
            events.add("opened " + linkId);
        }

        @Override
        public void closed(long linkId) {
            events.add("closed " + linkId);
        }

        @Override
        public void accepted(long linkId, String remoteIp) {
            events.add("accepted " + linkId + " from " + remoteIp);
        }

        @Override
        public void received(long linkId, BusMessage message) {
            events.add(message.header().currentEpoch() + " by " + linkId);
        }
    }
}
