package hearsay.simulations.simulator.world.network;

import static hearsay.simulations.simulator.world.network.NetworkFixture.MILLI;
import static hearsay.simulations.simulator.world.network.NetworkFixture.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("Partitions of the simulated network")
class PartitionTest {

    private final NetworkFixture fixture = new NetworkFixture(5);
    private final Network network = fixture.network;

    @Test
    void partition_separates_groups_but_not_unlisted_machines() {
        network.partition(List.of(fixture.ips(1, 2), fixture.ips(3, 4)));
        assertThat(fixture.reachability())
                .containsExactly("xx..x", "xx..x", "..xxx", "..xxx", "xxxxx");
    }

    @Test
    void ring_connects_only_neighbors() {
        network.ring(fixture.ips(1, 2, 3, 4, 5));
        assertThat(fixture.reachability())
                .containsExactly("xx..x", "xxx..", ".xxx.", "..xxx", "x..xx");
    }

    @Test
    void bridge_reaches_both_sides() {
        network.bridge(fixture.ips(1, 2), "10.0.0.3", fixture.ips(4, 5));
        assertThat(fixture.reachability())
                .containsExactly("xxx..", "xxx..", "xxxxx", "..xxx", "..xxx");
    }

    @Test
    void isolated_machines_reach_only_each_other() {
        network.isolate(fixture.ips(2, 3));
        network.attach("10.0.0.6").listen(7000, new RecordingListener(fixture.eventQueue));
        assertThat(fixture.reachability())
                .containsExactly("x..xx", ".xx..", ".xx..", "x..xx", "x..xx");
        var listener = new RecordingListener(fixture.eventQueue);
        fixture.machine(2).endpoint.links().open("10.0.0.6", 7000, 500, listener);
        fixture.advance(SECOND);
        assertThat(listener.drainWithoutTimes()).containsExactly("Connection timed out");
    }

    @Test
    void one_way_cut_blocks_new_connections_but_not_reverse_data() {
        var client = fixture.machine(1).openStream(fixture.machine(2));
        var server = fixture.machine(2).listener;
        client.drain();
        server.drain();
        network.cut(NetworkRoute.oneWay(fixture.ips(1), fixture.ips(2)));
        client.send("lost");
        server.send("heard");
        fixture.advance(SECOND);
        assertThat(client.drainWithoutTimes()).containsExactly("heard");
        assertThat(server.drain()).isEmpty();
        assertThat(fixture.machine(1).canReach(fixture.machine(2))).isFalse();
        assertThat(fixture.machine(2).canReach(fixture.machine(1))).isFalse();
        assertThat(fixture.machine(1).listener.drain()).isEmpty();
    }

    @Test
    void retries_syn_when_refusal_is_lost() {
        var replyCut = network.cut(NetworkRoute.oneWay(fixture.ips(2), fixture.ips(1)));
        var listener = new RecordingListener(fixture.eventQueue);
        fixture.machine(1).endpoint.links().open("10.0.0.2", 7999, 60_000, listener);
        fixture.advance(SECOND / 2);
        replyCut.end();
        fixture.machine(2).endpoint.listen(7999, new RecordingListener(fixture.eventQueue));
        fixture.advance(SECOND);
        assertThat(listener.drainWithoutTimes()).containsExactly("open to 10.0.0.2:7999");
    }

    @Test
    void stream_retransmits_data_after_partition_heals() {
        var client = fixture.machine(1).openStream(fixture.machine(2));
        var server = fixture.machine(2).listener;
        server.drain();
        var partition = network.partition(List.of(fixture.ips(1), fixture.ips(2)));
        long start = fixture.eventQueue.nanos();
        client.send("one");
        fixture.advance(SECOND / 2);
        client.send("two");
        assertThat(client.link().unsent()).isEqualTo(6);
        fixture.advance(SECOND / 2);
        partition.end();
        fixture.advance(SECOND);
        // Retransmissions happen after 0.2, 0.6 and 1.4 s; the partition ended after 1 s.
        long arrival = (start + 1400 * MILLI) / 1000 + 100;
        assertThat(server.drain()).containsExactly(arrival + " one", arrival + " two");
        assertThat(client.link().unsent()).isZero();
    }

    @Test
    void stream_times_out_after_fifteen_minute_partition() {
        var client = fixture.machine(1).openStream(fixture.machine(2));
        client.drain();
        network.isolate(fixture.ips(1));
        client.send("hello?");
        fixture.advance(926 * SECOND);
        assertThat(client.drainWithoutTimes()).containsExactly("closed");
    }

    @Test
    void close_during_partition_arrives_after_healing() {
        var client = fixture.machine(1).openStream(fixture.machine(2));
        client.drain();
        network.isolate(fixture.ips(1));
        fixture.machine(2).endpoint.detach(false);
        fixture.advance(SECOND);
        assertThat(client.drain()).isEmpty();
        network.heal();
        fixture.advance(SECOND);
        assertThat(client.drainWithoutTimes()).containsExactly("closed");
    }

    @Test
    void bus_links_retransmit_and_time_out_like_streams() {
        var sender = fixture.machine(1);
        var receiver = fixture.machine(2);
        long link = sender.openLink(receiver);
        sender.listener.drain();
        receiver.listener.drain();
        network.isolate(fixture.ips(1));
        sender.bus.send(link, NetworkFixture.vote(1));
        sender.openLink(receiver);
        fixture.advance(127 * SECOND);
        assertThat(sender.listener.drainWithoutTimes()).containsExactly("closed 2");
        network.heal();
        fixture.advance(120 * SECOND);
        assertThat(receiver.listener.drainWithoutTimes()).containsExactly("auth-ack 1 by -1");
    }

    @Test
    void overlapping_partitions_heal_independently() {
        var first = network.isolate(fixture.ips(1));
        var second = network.isolate(fixture.ips(1, 2));
        assertThat(network.activeFaults()).containsExactly(first, second);
        first.end();
        first.end();
        assertThat(first.isEnded()).isTrue();
        assertThat(fixture.reachability())
                .containsExactly("xx...", "xx...", "..xxx", "..xxx", "..xxx");
        network.heal();
        assertThat(second.isEnded()).isTrue();
        assertThat(fixture.reachability()).containsOnly("xxxxx");
    }
}
