package hearsay.simulations.dev.real;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.tiers.Eventually;
import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisURI;
import io.lettuce.core.api.StatefulRedisConnection;
import java.util.LinkedHashSet;
import redis.clients.jedis.JedisSentinelPool;

/// A Jedis Sentinel pool and a Lettuce client, configured with only the Sentinel addresses.
final class SentinelClients implements AutoCloseable {

    private final SentinelDeployment deployment;
    private final JedisSentinelPool pool;
    private final RedisClient lettuce;
    private final StatefulRedisConnection<String, String> connection;

    private SentinelClients(SentinelDeployment deployment) {
        this.deployment = deployment;
        pool =
                new JedisSentinelPool(
                        SentinelDeployment.MASTER_NAME,
                        new LinkedHashSet<>(deployment.sentinelAddresses()));
        lettuce =
                RedisClient.create(
                        RedisURI.Builder.sentinel(
                                        "127.0.0.1",
                                        deployment.sentinelPort(0),
                                        SentinelDeployment.MASTER_NAME)
                                .withSentinel("127.0.0.1", deployment.sentinelPort(1))
                                .withSentinel("127.0.0.1", deployment.sentinelPort(2))
                                .build());
        connection = lettuce.connect();
    }

    /// Connects both clients, writes a key with each, and waits until both replicas have the
    /// writes.
    static SentinelClients of(SentinelDeployment deployment) {
        var clients = new SentinelClients(deployment);
        try (var jedis = clients.pool.getResource()) {
            assertThat(clients.connection.sync().set("lettuce", "before")).isEqualTo("OK");
            assertThat(jedis.set("jedis", "before")).isEqualTo("OK");
            assertThat(jedis.waitReplicas(2, 5_000)).isEqualTo(2);
        }
        return clients;
    }

    /// Waits until both clients write to the given master, and checks that an earlier write
    /// survived.
    void awaitMaster(int node) throws Exception {
        Eventually.holds(() -> {
            try (var jedis = pool.getResource()) {
                assertThat(jedis.get("lettuce")).isEqualTo("before");
                assertThat(jedis.set("jedis", "after")).isEqualTo("OK");
            }
        });
        assertThat(pool.getCurrentHostMaster().getPort()).isEqualTo(deployment.port(node));
        Eventually.holds(
                () -> assertThat(connection.sync().set("lettuce", "after")).isEqualTo("OK"));
        assertThat(deployment.node(node, "GET jedis")).isEqualTo("\"after\"");
        assertThat(deployment.node(node, "GET lettuce")).isEqualTo("\"after\"");
    }

    @Override
    public void close() {
        connection.close();
        lettuce.shutdown();
        pool.close();
    }
}
