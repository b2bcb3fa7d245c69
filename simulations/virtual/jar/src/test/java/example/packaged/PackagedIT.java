package example.packaged;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.simulations.junit.Cluster;
import hearsay.simulations.junit.HearsayCluster;
import hearsay.simulations.junit.Simulated;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledForJreRange;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.JedisCluster;

/// Tests the jar as users get it: beside the test kit's jar, and without any JVM option.
@EnabledForJreRange(minVersion = 25, maxVersion = 25)
class PackagedIT {

    @Test
    void the_simulator_and_its_libraries_are_not_on_the_class_path() {
        assertThatThrownBy(() -> Class.forName("akka.actor.Actor"))
                .isInstanceOf(ClassNotFoundException.class);
        assertThatThrownBy(() -> Class.forName("hearsay.simulations.simulator.world.World"))
                .isInstanceOf(ClassNotFoundException.class);
    }

    @Test
    @HearsayCluster
    @Simulated(seeds = 2)
    void jedis_follows_a_failover(Cluster cluster) {
        int slot = Cluster.slot("basket");
        try (var jedis = new JedisCluster(HostAndPort.from(cluster.address()))) {
            jedis.set("basket", "apples");
            assertThat(jedis.eval("return redis.call('GET', KEYS[1])", 1, "basket"))
                    .isEqualTo("apples");
            cluster.awaitReplicated(slot);
            cluster.killMaster(slot);
            cluster.awaitFailover(slot);
            assertThat(jedis.get("basket")).isEqualTo("apples");
        }
    }
}
