package hearsay.simulations.simulator.world.network;

import static hearsay.simulations.simulator.world.network.NetworkFixture.MILLI;
import static hearsay.simulations.simulator.world.network.NetworkFixture.SECOND;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import hearsay.simulations.faults.fault.Latency;
import hearsay.simulations.faults.fault.LatencySampler;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("Path conditions of the simulated network")
class PathConditionsTest {

    private final NetworkFixture fixture = new NetworkFixture(3);
    private final Network network = fixture.network;

    @Test
    void latency_samples_follow_specified_distribution() {
        assertThat(samples("2ms")).containsOnly(2 * MILLI);
        assertThat(samples("1ms..3ms")).allMatch(nanos -> nanos >= MILLI && nanos <= 3 * MILLI);
        assertThat(mean("1ms..3ms")).isCloseTo(2e6, within(2e4));
        assertThat(median("about 1ms 0.5")).isCloseTo(1e6, within(2e4));
        assertThat(mean("about 1ms 0.5")).isCloseTo(1e6 * Math.exp(0.125), within(3e4));
        assertThat(mean("normal 1ms 0.2")).isCloseTo(1e6, within(2e4));
        assertThat(mean("tail 1ms..3ms")).isCloseTo(3e6, within(6e4));
        assertThat(samples("tail 1ms..3ms")).allMatch(nanos -> nanos >= MILLI);
        assertThat(median("tail 1ms..3ms")).isCloseTo(1e6 + 2e6 * Math.log(2), within(6e4));
    }

    @Test
    void latency_round_trips_through_text() {
        for (String text :
                List.of("2ms", "1ms..3ms", "about 1ms 0.5", "normal 1ms 0.2", "tail 1ms..3ms"))
            assertThat(Latency.parse(text)).hasToString(text);
    }

    @Test
    void variable_latency_preserves_message_order() {
        network.conditions(PathConditions.of(Latency.parse("1ms..100ms")));
        long link = fixture.machine(1).openLink(fixture.machine(2));
        fixture.machine(2).listener.drain();
        var expected = new ArrayList<String>();
        for (int i = 0; i < 50; i++) {
            fixture.machine(1).bus.send(link, NetworkFixture.vote(i));
            expected.add("auth-ack " + i + " by -1");
            fixture.advance(MILLI);
        }
        fixture.advance(SECOND);
        assertThat(fixture.machine(2).listener.drainWithoutTimes()).isEqualTo(expected);
    }

    @Test
    void latency_change_applies_only_to_its_route() {
        network.change(
                NetworkRoute.oneWay(fixture.ips(1), fixture.ips(2)),
                conditions -> conditions.withLatency(Latency.parse("30ms")));
        assertThat(fixture.machine(1).openStream(fixture.machine(2)).drain().getFirst())
                .startsWith("30100 ");
        assertThat(fixture.machine(1).openStream(fixture.machine(3)).drain().getFirst())
                .startsWith("1000200 ");
    }

    @Test
    void stream_retransmits_lost_data_in_order() {
        var client = fixture.machine(1).openStream(fixture.machine(2));
        var server = fixture.machine(2).listener;
        server.drain();
        network.change(NetworkRoute.EVERYWHERE, conditions -> conditions.withLoss(0.1));
        var expected = new StringBuilder();
        for (int i = 0; i < 200; i++) {
            client.send(i + ";");
            expected.append(i).append(';');
            fixture.advance(50 * MILLI);
        }
        fixture.advance(60 * SECOND);
        assertThat(String.join("", server.drainWithoutTimes())).isEqualTo(expected.toString());
    }

    @Test
    void packet_loss_delays_but_does_not_drop_bus_messages() {
        long link = fixture.machine(1).openLink(fixture.machine(2));
        fixture.machine(2).listener.drain();
        network.change(NetworkRoute.EVERYWHERE, conditions -> conditions.withLoss(0.5));
        for (int i = 0; i < 100; i++) fixture.machine(1).bus.send(link, NetworkFixture.vote(i));
        fixture.advance(SECOND / 10);
        assertThat(fixture.machine(2).listener.events).hasSizeLessThan(100);
        fixture.advance(600 * SECOND);
        assertThat(fixture.machine(2).listener.events).hasSize(100);
    }

    @Test
    void duplicates_bus_messages() {
        long link = fixture.machine(1).openLink(fixture.machine(2));
        fixture.machine(2).listener.drain();
        network.change(NetworkRoute.EVERYWHERE, conditions -> conditions.withDuplication(0.5));
        for (int i = 0; i < 1000; i++) fixture.machine(1).bus.send(link, NetworkFixture.vote(i));
        fixture.advance(SECOND);
        var received = fixture.machine(2).listener.drainWithoutTimes();
        assertThat(received).hasSizeBetween(1430, 1570);
        assertThat(received.stream().distinct()).hasSize(1000);
    }

    @Test
    void reorders_bus_messages() {
        long link = fixture.machine(1).openLink(fixture.machine(2));
        fixture.machine(2).listener.drain();
        network.change(
                NetworkRoute.EVERYWHERE,
                conditions -> conditions.withReordering(0.1, Duration.ofMillis(20)));
        var sent = new ArrayList<String>();
        for (int i = 0; i < 100; i++) {
            fixture.machine(1).bus.send(link, NetworkFixture.vote(i));
            sent.add("auth-ack " + i + " by -1");
            fixture.advance(MILLI);
        }
        fixture.advance(SECOND);
        var received = fixture.machine(2).listener.drainWithoutTimes();
        assertThat(received).isNotEqualTo(sent).containsExactlyInAnyOrderElementsOf(sent);
    }

    @Test
    void bandwidth_limit_queues_stream_data() {
        var client = fixture.machine(1).openStream(fixture.machine(2));
        var server = fixture.machine(2).listener;
        network.change(
                NetworkRoute.from(fixture.ips(1)), conditions -> conditions.withBandwidth(1000));
        server.drain();
        long start = fixture.eventQueue.nanos();
        client.send("x".repeat(500));
        client.send("y".repeat(250));
        fixture.advance(SECOND);
        assertThat(server.events.get(0)).startsWith((start + 500 * MILLI) / 1000 + 100 + " x");
        assertThat(server.events.get(1)).startsWith((start + 750 * MILLI) / 1000 + 100 + " y");
    }

    @Test
    void bus_bandwidth_uses_redis_packet_sizes() {
        long link = fixture.machine(1).openLink(fixture.machine(2));
        network.change(
                NetworkRoute.EVERYWHERE, conditions -> conditions.withBandwidth(2256 + 3 * 104));
        fixture.machine(2).listener.drain();
        long start = fixture.eventQueue.nanos();
        fixture.machine(1).bus.send(link, NetworkFixture.ping(1, 3));
        fixture.advance(2 * SECOND);
        assertThat(fixture.machine(2).listener.drain())
                .containsExactly((start + SECOND) / 1000 + 100 + " ping 1 by -1");
    }

    @Test
    void condition_changes_stack_and_end_independently() {
        var slow =
                network.change(
                        NetworkRoute.EVERYWHERE,
                        conditions -> conditions.withLatency(Latency.parse("10ms")));
        network.change(NetworkRoute.EVERYWHERE, conditions -> conditions.withLoss(0));
        assertThat(fixture.machine(1).openStream(fixture.machine(2)).drain().getFirst())
                .startsWith("20000 ");
        slow.end();
        assertThat(fixture.machine(1).openStream(fixture.machine(2)).drain().getFirst())
                .startsWith("1000200 ");
    }

    @Test
    void fingerprint_is_deterministic_per_seed() {
        assertThat(fingerprint(5)).isEqualTo(fingerprint(5)).isNotEqualTo(fingerprint(6));
    }

    private static long fingerprint(long skippedDraws) {
        var fixture = new NetworkFixture(2);
        fixture.network.conditions(
                PathConditions.of(Latency.parse("1ms..9ms")).withLoss(0.1).withDuplication(0.1));
        for (long i = 0; i < skippedDraws; i++) fixture.random.nextLong();
        long link = fixture.machine(1).openLink(fixture.machine(2));
        for (int i = 0; i < 100; i++) fixture.machine(1).bus.send(link, NetworkFixture.vote(i));
        fixture.advance(SECOND);
        return fixture.network.fingerprint();
    }

    private static List<Long> samples(String text) {
        var sampler = new LatencySampler(Latency.parse(text));
        var random = new SplittableRandom(1);
        return LongStream.range(0, 20_000).map(_ -> sampler.sample(random)).boxed().toList();
    }

    private static double mean(String text) {
        return samples(text).stream().mapToLong(nanos -> nanos).average().orElseThrow();
    }

    private static double median(String text) {
        return samples(text).stream().sorted().toList().get(10_000);
    }
}
