package example.shop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.gossip.bus.BusMessage;
import hearsay.simulations.junit.ClientFault;
import hearsay.simulations.junit.Cluster;
import hearsay.simulations.junit.ClusterTimeout;
import hearsay.simulations.junit.HearsayCluster;
import hearsay.simulations.junit.HearsayManagedPrimary;
import hearsay.simulations.junit.HearsayRedis;
import hearsay.simulations.junit.HearsaySentinel;
import hearsay.simulations.junit.ManagedPrimary;
import hearsay.simulations.junit.OldConnections;
import hearsay.simulations.junit.Redis;
import hearsay.simulations.junit.Sentinels;
import hearsay.simulations.junit.Simulated;
import hearsay.tiers.ComputeOnly;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledForJreRange;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.JedisCluster;
import redis.clients.jedis.JedisSentinelPool;
import redis.clients.jedis.exceptions.JedisConnectionException;

/// The operations of the test kit, in virtual time.
@Simulated(seeds = 2)
@EnabledForJreRange(minVersion = 25, maxVersion = 25)
@ComputeOnly
class KitOperationsIT {

    private static final int SLOT = Cluster.slot("basket");

    /// All simulated threads share one carrier, which must not carry the scope from one to another.
    @Test
    @HearsayRedis
    void optionally_covers_only_its_own_thread_and_lasts_across_a_wait(Redis redis) {
        redis.acceptDoubt("no-application");
        redis.optionally(() -> {
            CompletableFuture.runAsync(() -> redis.inject(ClientFault.dropReply().command("INCR")))
                    .join();
            redis.inject(ClientFault.dropReply().command("DECR"));
        });

        assertThatThrownBy(redis::close)
                .hasMessageContaining("INCR")
                .hasMessageNotContaining("DECR");
    }

    @Test
    @HearsayCluster(users = {"default off", "app on >secret ~* &* +@all"})
    void cluster_fails_over_and_takes_the_old_master_back(Cluster cluster) {
        var login = DefaultJedisClientConfig.builder().user("app").password("secret").build();
        try (var jedis = new JedisCluster(Set.of(HostAndPort.from(cluster.address())), login)) {
            jedis.set("basket", "apples");
            cluster.awaitReplicated(SLOT);
            var old = cluster.killMaster(SLOT);
            var successor = cluster.awaitFailover(SLOT);
            assertThat(jedis.get("basket")).isEqualTo("apples");
            assertThat(jedis.getClusterNodes()).containsKey(successor.address());

            old.restart();
            cluster.awaitHealthy();
            assertThat(cluster.failover(SLOT)).isSameAs(old);
            assertThat(jedis.get("basket")).isEqualTo("apples");
        }
    }

    @Test
    @HearsayCluster
    void a_cluster_loses_writes(Cluster cluster) {
        var master = cluster.master(SLOT);
        master.call("SET", "basket", "apples");
        var loss = cluster.loseWrites("master of key basket");
        master.call("SET", "basket", "pears");
        assertThat(loss.failover()).isEqualTo(1);
        assertThat(cluster.master(SLOT).call("GET", "basket").text()).isEqualTo("apples");
    }

    @Test
    @HearsayManagedPrimary
    void a_managed_primary_loses_writes(ManagedPrimary primary) {
        var loss = primary.loseWrites();
        primary.master().call("SET", "basket", "pears");
        assertThat(loss.failover()).isEqualTo(1);
        assertThat(primary.master().call("EXISTS", "basket").text()).isEqualTo("0");
    }

    @Test
    @HearsayCluster
    void an_isolated_master_stops_serving(Cluster cluster) {
        var master = cluster.master(SLOT);
        var fail = cluster.bus().times(1).drop(BusMessage.Type.FAIL);
        cluster.isolate(master);
        cluster.awaitDown(master);
        assertThat(cluster.awaitFailover(SLOT)).isNotSameAs(master);
        assertThat(fail.caught()).isEqualTo(1);
        assertThat(master.call("GET", "basket").text()).startsWith("CLUSTERDOWN");
        cluster.heal();
        cluster.awaitHealthy();
        assertThat(master.isMaster()).isFalse();
    }

    @Test
    @HearsayCluster(version = "valkey-9.0")
    void slots_move_key_by_key_and_atomically(Cluster cluster) {
        try (var jedis = new JedisCluster(HostAndPort.from(cluster.address()))) {
            jedis.set("basket", "apples");
            var first = cluster.master(SLOT);
            var other = cluster.master((SLOT + 8000) % 16384);
            var migration = cluster.migrate(SLOT, other).moveAllKeys();
            assertThat(jedis.get("basket")).isEqualTo("apples");
            migration.finish();
            cluster.moveSlots(SLOT, SLOT, first);
            assertThat(first.call("GET", "basket").text()).isEqualTo("apples");
        }
    }

    @Test
    @HearsayCluster
    void jedis_repeats_an_incr_whose_reply_was_lost(Cluster cluster) {
        var log = cluster.recordCommands();
        cluster.inject(ClientFault.dropReply().command("INCR").times(1));
        try (var jedis = new JedisCluster(HostAndPort.from(cluster.address()))) {
            jedis.incr("counter");
        }
        assertThat(log.executions("INCR", "counter")).isEqualTo(2);
    }

    @Test
    @HearsaySentinel(masterName = "shop", redisConf = "requirepass \"open sesame\"")
    void sentinels_replace_a_paused_master(Sentinels sentinels) {
        var addresses = new LinkedHashSet<>(sentinels.addresses());
        sentinels.master().pause();
        var successor = sentinels.awaitFailover();
        try (var pool = new JedisSentinelPool("shop", addresses, "open sesame")) {
            assertThat(pool.getCurrentHostMaster()).hasToString(successor.address());
        }
    }

    @Test
    @HearsayManagedPrimary
    void a_dead_host_is_refused_because_the_network_is_simulated(ManagedPrimary primary) {
        primary.acceptDoubt("no-application");
        assertThatThrownBy(() -> primary.failover(OldConnections.DROPPED))
                .hasMessageContaining("needs real sockets");
    }

    @ParameterizedTest
    @EnumSource(names = {"CLOSE", "SILENT"})
    @HearsayManagedPrimary(ports = "6379")
    void a_managed_primary_keeps_its_address(OldConnections fate, ManagedPrimary primary) {
        try (var before = new Jedis("localhost", 6379)) {
            before.set("basket", "apples");
            primary.failover(fate);
            assertThatThrownBy(before::ping).isInstanceOf(JedisConnectionException.class);
        }
        try (var after = new Jedis("localhost", 6379)) {
            assertThat(after.get("basket")).isEqualTo("apples");
        }
    }

    @Test
    @HearsayCluster
    void unsupported_operations_and_expired_waits_throw(Cluster cluster) {

        assertThatThrownBy(Redis::start).hasMessageContaining("cannot start further nodes");
        assertThatThrownBy(() -> cluster.awaitFailover(SLOT)).isInstanceOf(ClusterTimeout.class);
    }

    @Nested
    @HearsayRedis
    class Lifecycle {

        static Redis redis;
        static int runs;

        final Jedis jedis = new Jedis(redis.host(), redis.port());

        @BeforeAll
        static void count() {
            runs++;
            redis.call("RPUSH", "calls", "all");
        }

        @BeforeEach
        void push() {
            jedis.rpush("calls", "each");
        }

        @Test
        void every_seed_starts_from_scratch() throws InterruptedException {
            assertThat(runs).isEqualTo(1);
            assertThat(jedis.lrange("calls", 0, -1)).containsExactly("all", "each");
            jedis.expire("calls", 30);
            Thread.sleep(31_000);
            assertThat(jedis.exists("calls")).isFalse();
        }
    }
}
