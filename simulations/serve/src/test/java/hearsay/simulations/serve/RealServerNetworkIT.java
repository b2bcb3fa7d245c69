package hearsay.simulations.serve;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.tiers.ExternalTools;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import redis.clients.jedis.Jedis;

/// Faults on the replication and the Sentinels of real servers. The fault contract covers the bus.
final class RealServerNetworkIT {
    private static final ApiClient API = new ApiClient();

    @AfterAll
    static void stop() {
        API.close();
    }

    private static TestGroup create(String version, String fields) {
        return API.create(
                "server: '%s', %s".formatted(ExternalTools.requireServer(version), fields));
    }

    @ParameterizedTest
    @CsvSource({"valkey-9.1, cluster", "valkey-9.0, sentinel"})
    void isolated_master_is_replaced_and_loses_its_write(String version, String type) {
        try (var group = create(version, "type: " + type);
                var client = new Jedis("127.0.0.1", group.port(0), 10_000)) {
            client.set("b", "kept");
            group.await("until: replicated");
            int fault = group.inject("fault: isolate, target: %s", group.port(0));
            // A cluster's master refuses the write if its node timeout has already passed.
            group.call(group.port(0), "SET b lost");

            group.await("until: failover");
            assertThat(group.call(group.port(0), "ROLE")).contains("master");
            group.end(fault);

            Object successor = group.get("/nodes?target=master+of+key+b").query("/nodes/0/port");
            assertThat(group.call((int) successor, "GET b")).isEqualTo("kept");
        }
    }

    @Test
    void only_the_target_falls_behind_also_after_a_failover() {
        try (var group = create("redis-8.8", "type: managed, replicas: 2, downAfter: 20s")) {
            assertFallsBehind(group, group.port(1), "delay, latency: 1h");
            group.inject("fault: failover, target: master");
            group.await("until: healthy");
            assertFallsBehind(group, group.port(0), "isolate");
        }
    }

    private static void assertFallsBehind(TestGroup group, int replica, String fault) {
        try (var client = group.connect()) {
            int id = group.inject("fault: %s, target: %s", fault, replica);
            // The value is larger than the proxy's buffer.
            client.setrange("large", 0, "x".repeat(6 << 20));
            client.set("k", fault);

            assertThat(client.waitReplicas(1, 9000)).isOne();
            assertThat(client.waitReplicas(2, 200)).isOne();
            assertThat(group.call(replica, "GET k")).isNotEqualTo(fault);
            assertThat(client.info("replication")).contains("port=" + replica);

            assertThat(group.end(id).getInt("applied")).isPositive();
            group.await("until: replicated");
            assertThat(group.call(replica, "GET k")).isEqualTo(fault);
        }
    }

    @Test
    void replication_through_a_client_port_is_not_reported_as_cut() {
        try (var group =
                create("redis-7.2", "type: sentinel, sentinels: 1, replicas: 1, downAfter: 20s")) {
            group.call(group.port(1), "REPLICAOF 127.0.0.1 " + group.port(0));

            assertThatThrownBy(() -> group.inject("fault: isolate, target: %s", group.port(1)))
                    .hasMessageContaining("REPLICAOF");
        }
    }
}
