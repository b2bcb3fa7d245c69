package example.shop;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.junit.Cluster;
import hearsay.simulations.junit.HearsayCluster;
import hearsay.simulations.junit.HearsayManagedPrimary;
import hearsay.simulations.junit.HearsayRedis;
import hearsay.simulations.junit.HearsaySentinel;
import hearsay.simulations.junit.ManagedPrimary;
import hearsay.simulations.junit.Sentinels;
import hearsay.simulations.junit.Simulated;
import java.util.Set;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.JedisCluster;

/// Real Jedis against real Redis in virtual time. Only `RealServerIT` runs these tests, once it has
/// found the server.
@Simulated(seeds = 2, server = "redis-server")
public class OnRealServer {

    @Test
    @HearsayCluster(users = {"default off", "app on >secret ~* &* +@all"})
    void cluster_fails_over(Cluster cluster) {
        int slot = Cluster.slot("basket");
        assertThat(cluster.master(slot).call("CONFIG", "GET", "hearsay-version").items()).isEmpty();
        var login = DefaultJedisClientConfig.builder().user("app").password("secret").build();
        try (var jedis = new JedisCluster(Set.of(HostAndPort.from(cluster.address())), login)) {
            jedis.set("basket", "apples");
            cluster.awaitReplicated(slot);
            var old = cluster.killMaster(slot);
            assertThat(cluster.awaitFailover(slot)).isNotSameAs(old);
            assertThat(jedis.get("basket")).isEqualTo("apples");
            old.restart();
            cluster.awaitHealthy();
            assertThat(old.isMaster()).isFalse();
        }
    }

    @Test
    @HearsaySentinel
    void sentinels_fail_over(Sentinels sentinels) {
        var old = sentinels.master();
        old.kill();
        assertThat(sentinels.awaitFailover().call("SET", "basket", "pears").text()).isEqualTo("OK");
    }

    @Test
    @HearsayManagedPrimary
    void lost_writes_are_counted(ManagedPrimary primary) {
        var loss = primary.loseWrites();
        try (var jedis = new Jedis(HostAndPort.from(primary.address()))) {
            jedis.mset("a", "1", "b", "2");
        }
        assertThat(loss.failover()).isOne();
        assertThat(primary.master().call("EXISTS", "a").text()).isEqualTo("0");
    }

    @Test
    @HearsayCluster
    void fails_by_a_repeated_command(Cluster cluster) {
        cluster.inject("drop-reply = all, command = INCR, times = 1");
        try (var jedis = new JedisCluster(HostAndPort.from(cluster.address()))) {
            assertThat(jedis.incr("orders")).as("orders").isOne();
        }
    }

    @Test
    @HearsayRedis
    @Simulated(server = "redis-server", faults = "at = 1s, send = 7000, command = DEBUG ASSERT")
    void fails_by_a_crash_of_the_server() throws InterruptedException {
        Thread.sleep(2000);
    }
}
