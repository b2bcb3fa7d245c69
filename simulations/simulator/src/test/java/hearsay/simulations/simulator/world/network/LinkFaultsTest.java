package hearsay.simulations.simulator.world.network;

import static hearsay.simulations.simulator.world.network.NetworkFixture.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.gossip.bus.BusMessage;
import hearsay.gossip.bus.BusMessage.Type;
import hearsay.gossip.model.Address;
import hearsay.node.link.Link;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("Message and link faults")
class LinkFaultsTest {

    private final NetworkFixture fixture = new NetworkFixture(3);
    private final Network network = fixture.network;
    private final NetworkFixture.Machine machine1 = fixture.machine(1);
    private final NetworkFixture.Machine machine2 = fixture.machine(2);
    private final NetworkFixture.Machine machine3 = fixture.machine(3);

    @Test
    void drops_messages_of_one_type_until_fault_ends() {
        long link = machine1.openLink(machine2);
        var drop = network.drop(NetworkRoute.from(fixture.ips(1)), EnumSet.of(Type.VOTE), 1);
        machine2.listener.drain();
        machine1.bus.send(link, NetworkFixture.vote(1));
        machine1.bus.send(link, NetworkFixture.ping(2, 0));
        machine2.bus.send(-1, NetworkFixture.vote(3));
        fixture.advance(SECOND);
        drop.end();
        machine1.bus.send(link, NetworkFixture.vote(4));
        fixture.advance(SECOND);
        assertThat(machine2.listener.drainWithoutTimes())
                .containsExactly("ping 2 by -1", "auth-ack 4 by -1");
        assertThat(machine1.listener.drainWithoutTimes()).contains("auth-ack 3 by 1");
    }

    @Test
    void drops_next_two_votes_across_links() {
        long linkTo2 = machine1.openLink(machine2);
        long linkTo3 = machine1.openLink(machine3);
        machine2.listener.drain();
        machine3.listener.drain();
        network.drop(NetworkRoute.EVERYWHERE, EnumSet.of(Type.VOTE), 1, 2);
        machine1.bus.send(linkTo2, NetworkFixture.vote(1));
        machine1.bus.send(linkTo3, NetworkFixture.vote(2));
        machine1.bus.send(linkTo2, NetworkFixture.vote(3));
        fixture.advance(SECOND);
        assertThat(machine2.listener.drainWithoutTimes()).containsExactly("auth-ack 3 by -1");
        assertThat(machine3.listener.drain()).isEmpty();
    }

    @Test
    void drops_pings_with_given_probability() {
        long link = machine1.openLink(machine2);
        machine2.listener.drain();
        network.drop(NetworkRoute.EVERYWHERE, EnumSet.of(Type.PING), 0.5);
        for (int i = 0; i < 1000; i++) machine1.bus.send(link, NetworkFixture.ping(i, 0));
        fixture.advance(SECOND);
        assertThat(machine2.listener.drain()).hasSizeBetween(430, 570);
    }

    @Test
    void delivers_held_messages_in_order_on_release() {
        long link = machine1.openLink(machine2);
        machine2.listener.drain();
        var hold = network.hold(NetworkRoute.to(fixture.ips(2)));
        for (int i = 0; i < 3; i++) {
            machine1.bus.send(link, NetworkFixture.vote(i));
            fixture.advance(SECOND);
        }
        assertThat(machine2.listener.drain()).isEmpty();
        hold.end();
        machine1.bus.send(link, NetworkFixture.vote(3));
        fixture.advance(SECOND);
        assertThat(machine2.listener.drainWithoutTimes())
                .containsExactly(
                        "auth-ack 0 by -1",
                        "auth-ack 1 by -1",
                        "auth-ack 2 by -1",
                        "auth-ack 3 by -1");
    }

    @Test
    void held_data_arrives_before_data_delayed_by_partition() {
        var client = Objects.requireNonNull(machine1.openStream(machine2).link);
        machine2.listener.drain();
        var hold = network.hold(NetworkRoute.to(fixture.ips(2)));
        write(client, "first ");
        fixture.advance(SECOND);
        var cut = network.cut(NetworkRoute.to(fixture.ips(2)));
        write(client, "second ");
        fixture.advance(SECOND);
        hold.end();
        fixture.advance(SECOND);
        write(client, "third");
        cut.end();
        fixture.advance(60 * SECOND);
        assertThat(String.join("", machine2.listener.drainWithoutTimes()))
                .isEqualTo("first second third");
    }

    private static void write(Link link, String text) {
        var bytes = text.getBytes(StandardCharsets.US_ASCII);
        link.write(bytes, 0, bytes.length);
        link.flush();
    }

    @Test
    void reset_closes_links_and_streams_on_both_sides() {
        machine1.openLink(machine2);
        machine1.openLink(machine3);
        var client = machine2.openStream(machine1);
        machine1.listener.drain();
        machine2.listener.drain();
        machine3.listener.drain();
        client.drain();
        assertThat(network.reset(NetworkRoute.between(fixture.ips(1), fixture.ips(2))))
                .isEqualTo(2);
        assertThat(machine1.listener.drain()).isEmpty();
        fixture.advance(SECOND);
        assertThat(machine1.listener.drainWithoutTimes())
                .containsExactlyInAnyOrder("closed 1", "closed");
        assertThat(machine2.listener.drainWithoutTimes()).containsExactly("closed -1");
        assertThat(client.drainWithoutTimes()).containsExactly("closed");
        assertThat(machine3.listener.drain()).isEmpty();
        assertThat(network.reset(NetworkRoute.boundaryOf(fixture.ips(3)))).isEqualTo(1);
        assertThat(network.reset(NetworkRoute.EVERYWHERE)).isZero();
        assertThat(machine1.canReach(machine2)).isTrue();
    }

    @Test
    void half_open_stream_times_out_after_fifteen_minutes() {
        var client = machine1.openStream(machine2);
        client.drain();
        machine2.listener.drain();
        assertThat(network.makeHalfOpen(machine2.ip, machine1.ip)).isEqualTo(1);
        fixture.advance(SECOND);
        assertThat(machine2.listener.drainWithoutTimes()).containsExactly("closed");
        assertThat(client.link().isOpen()).isTrue();
        client.send("anybody?");
        fixture.advance(900 * SECOND);
        assertThat(client.drain()).isEmpty();
        fixture.advance(60 * SECOND);
        assertThat(client.drainWithoutTimes()).containsExactly("closed");
        assertThat(machine1.canReach(machine2)).isTrue();
    }

    @Test
    void nat_translates_inbound_and_outbound_addresses() {
        network.nat().forward("192.168.0.1", 7001, machine1.ip, 7000);
        network.nat().forward("192.168.0.1", 17001, machine1.ip, 17000);
        network.nat().masquerade(machine1.ip, "192.168.0.1");
        machine2.bus.open(1, Address.of("192.168.0.1", 7001));
        var client = new RecordingListener(fixture.eventQueue);
        machine2.endpoint.links().open("192.168.0.1", 7001, 1000, client);
        fixture.advance(SECOND);
        assertThat(machine2.listener.drainWithoutTimes()).containsExactly("opened 1");
        assertThat(client.link().remoteAddress()).isEqualTo("192.168.0.1:7001");
        assertThat(machine1.listener.link().localAddress()).isEqualTo("10.0.0.1:7000");
        machine1.openLink(machine2);
        var outgoing = machine1.openStream(machine2);
        assertThat(machine2.listener.drainWithoutTimes())
                .contains("accepted -1 from 192.168.0.1", "open to 192.168.0.1:32768");
        assertThat(outgoing.link().localAddress()).isEqualTo("10.0.0.1:32768");
    }

    @Test
    void tap_observes_delivered_and_lost_messages() {
        var observed = new ArrayList<String>();
        network.setTap(
                new Tap() {
                    @Override
                    public void onDelivered(
                            long sent, long arrived, String from, String to, BusMessage message) {
                        observed.add(
                                (arrived - sent) / 1000
                                        + " "
                                        + from
                                        + " to "
                                        + to
                                        + " "
                                        + message.header().currentEpoch());
                    }

                    @Override
                    public void onLost(long sent, String from, String to, BusMessage message) {
                        observed.add(
                                "lost "
                                        + from
                                        + " to "
                                        + to
                                        + " "
                                        + message.header().currentEpoch());
                    }
                });
        long link = machine1.openLink(machine2);
        machine1.bus.send(link, NetworkFixture.vote(1));
        fixture.advance(SECOND);
        network.drop(NetworkRoute.EVERYWHERE, List.of(Type.VOTE), 1, 1);
        machine1.bus.send(link, NetworkFixture.vote(2));
        machine1.bus.send(link, NetworkFixture.vote(3));
        machine2.bus.close(-1);
        fixture.advance(SECOND);
        assertThat(observed)
                .containsExactly(
                        "100 10.0.0.1 to 10.0.0.2 1",
                        "lost 10.0.0.1 to 10.0.0.2 2",
                        "lost 10.0.0.1 to 10.0.0.2 3");
    }
}
