package hearsay.simulations.simulator.world.network;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.simulator.world.scheduler.EventQueue;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class DnsTest {

    private final EventQueue eventQueue = new EventQueue();
    private final List<String> stale = new ArrayList<>();
    private final List<String> connections = new ArrayList<>();
    private final Dns dns =
            new Dns(
                    new DnsPlan(
                            Duration.ofSeconds(30),
                            Duration.ofSeconds(100),
                            Duration.ofSeconds(2),
                            Duration.ofSeconds(1)),
                    eventQueue,
                    (_, answer, isFromClientCache) -> stale.add(answer + " " + isFromClientCache));

    private void at(int seconds, Runnable action) {
        var _ = eventQueue.at(seconds * 1_000_000_000L, action);
        while (eventQueue.runNext()) {}
    }

    @Test
    void the_resolver_caches_addresses_and_their_absence() {
        assertThat(dns.resolve("pod")).isNull();
        dns.publish("pod", "10.0.0.1");
        at(29, () -> assertThat(dns.resolve("pod")).isNull());
        at(30, () -> assertThat(dns.resolve("pod")).isEqualTo("10.0.0.1"));
        dns.publish("pod", "10.0.0.2");
        at(59, () -> assertThat(dns.resolve("pod")).isEqualTo("10.0.0.1"));
        at(60, () -> assertThat(dns.resolve("pod")).isEqualTo("10.0.0.2"));
        assertThat(stale).containsExactly("null false", "10.0.0.1 false");
    }

    @Test
    void a_lookup_just_after_a_change_caches_the_old_address() {
        dns.register("pod", "10.0.0.1");
        dns.publish("pod", "10.0.0.2");
        assertThat(dns.resolve("pod")).isEqualTo("10.0.0.1");
        at(29, () -> assertThat(dns.resolve("pod")).isEqualTo("10.0.0.1"));
    }

    @Test
    void a_client_waits_for_a_lookup_and_then_uses_its_own_cache() {
        var links =
                dns.forClient((host, _, _, _) ->
                        connections.add(eventQueue.nanos() / 1_000_000_000 + " " + host));
        dns.publish("pod", "10.0.0.1");
        at(0, () -> links.open("pod", 6379, 1000, null));
        dns.publish("pod", "10.0.0.2");
        at(90, () -> links.open("pod", 6379, 1000, null));
        // Only the first reconnection starts the time to live again.
        at(180, () -> links.open("pod", 6379, 1000, null));
        at(200, () -> links.open("pod", 6379, 1000, null));
        assertThat(connections)
                .containsExactly("2 10.0.0.1", "90 10.0.0.1", "180 10.0.0.1", "202 10.0.0.2");
        assertThat(stale).containsExactly("10.0.0.1 true", "10.0.0.1 true");
    }
}
