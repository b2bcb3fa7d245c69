package example.shop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.simulations.junit.Cluster;
import hearsay.simulations.junit.HearsayCluster;
import hearsay.simulations.junit.HearsayRedis;
import hearsay.simulations.junit.Redis;
import hearsay.simulations.junit.Simulated;
import hearsay.tiers.ComputeOnly;
import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisCommandTimeoutException;
import io.lettuce.core.cluster.RedisClusterClient;
import io.lettuce.core.cluster.api.StatefulRedisClusterConnection;
import java.time.Duration;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledForJreRange;

/// Shows which writes an unmodified Lettuce still sends after they have timed out, as
/// `LibraryScenarioTest` expects of its imitation.
@Simulated(seeds = 1)
@EnabledForJreRange(minVersion = 25, maxVersion = 25)
@ComputeOnly
class SimulatedLateWritesIT {

    private static final String KEY = "counter";
    private static final int WRITES = 10;

    /// Lettuce waits at most 30 s between two attempts to reconnect.
    private static final Duration RECONNECT = Duration.ofSeconds(31);

    @Test
    @HearsayRedis
    void a_single_server_gets_none(Redis redis) throws InterruptedException {
        try (var client = RedisClient.create(uri(redis.address()))) {
            var commands = client.connect().sync();
            redis.kill();
            timeOut(() -> commands.incr(KEY));
            redis.restart();
            Thread.sleep(RECONNECT);

            assertThat(commands.incr(KEY)).isOne();
        }
    }

    @Test
    @HearsayCluster
    void the_new_master_of_a_cluster_gets_those_of_blocking_calls(Cluster cluster)
            throws InterruptedException {
        assertThat(lateWrites(cluster, connection -> connection.sync().incr(KEY)))
                .isEqualTo(WRITES);
    }

    @Test
    @HearsayCluster
    void a_cluster_gets_none_of_reactive_calls(Cluster cluster) throws InterruptedException {
        assertThat(lateWrites(cluster, connection -> connection.reactive().incr(KEY).block()))
                .isZero();
    }

    private static long lateWrites(
            Cluster cluster, Consumer<StatefulRedisClusterConnection<String, String>> write)
            throws InterruptedException {
        try (var client = RedisClusterClient.create(uri(cluster.address()))) {
            var connection = client.connect();
            assertThat(connection.sync().get(KEY)).isNull();
            var old = cluster.killMaster(Cluster.slot(KEY));
            timeOut(() -> write.accept(connection));
            cluster.awaitFailover(Cluster.slot(KEY));
            old.restart();
            Thread.sleep(RECONNECT);
            return connection.sync().incr(KEY) - 1;
        }
    }

    private static void timeOut(Runnable write) {
        for (int i = 0; i < WRITES; i++)
            assertThatThrownBy(write::run).isInstanceOf(RedisCommandTimeoutException.class);
    }

    private static String uri(String address) {
        return "redis://%s?timeout=500ms".formatted(address);
    }
}
