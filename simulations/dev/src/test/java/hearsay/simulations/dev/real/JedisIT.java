package hearsay.simulations.dev.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import hearsay.tiers.Eventually;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import org.apache.commons.pool2.impl.GenericObjectPoolConfig;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import redis.clients.jedis.Connection;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.JedisCluster;
import redis.clients.jedis.RedisProtocol;
import redis.clients.jedis.Response;
import redis.clients.jedis.params.ScanParams;
import redis.clients.jedis.params.SetParams;

/// Jedis, unmodified, against three masters and three replicas.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class JedisIT {

    private OneJvmCluster cluster;

    @BeforeAll
    void startCluster() throws Exception {
        cluster = OneJvmCluster.start(3, 1);
    }

    @AfterAll
    void stopCluster() {
        cluster.close();
    }

    @ParameterizedTest
    @EnumSource(RedisProtocol.class)
    void writes_and_reads_keys_across_slots(RedisProtocol protocol) {
        try (var jedis = jedisCluster(protocol)) {
            for (int i = 0; i < 200; i++) jedis.set("key:" + i, "value " + i);
            for (int i = 0; i < 200; i++) {
                assertThat(jedis.get("key:" + i)).isEqualTo("value " + i);
            }
            assertThat(jedis.getClusterNodes()).containsKey("127.0.0.1:" + cluster.port(0));
        }
    }

    @ParameterizedTest
    @EnumSource(RedisProtocol.class)
    void multi_key_commands_work_with_hash_tag(RedisProtocol protocol) {
        try (var jedis = jedisCluster(protocol)) {
            jedis.mset("{tag}a", "1", "{tag}b", "2");
            assertThat(jedis.mget("{tag}a", "{tag}b", "{tag}c")).containsExactly("1", "2", null);
            assertThat(jedis.incrBy("{tag}a", 41)).isEqualTo(42);
            assertThat(jedis.set("{tag}d", "x", SetParams.setParams().nx().ex(100)))
                    .isEqualTo("OK");
            assertThat(jedis.set("{tag}d", "y", SetParams.setParams().nx())).isNull();
            assertThat(jedis.ttl("{tag}d")).isBetween(90L, 100L);
            assertThat(jedis.del("{tag}a", "{tag}b", "{tag}d")).isEqualTo(3);
        }
    }

    @Test
    void pipeline_spans_all_masters() {
        try (var jedis = jedisCluster(RedisProtocol.RESP3);
                var pipeline = jedis.pipelined()) {
            var replies = new ArrayList<Response<String>>();
            for (int i = 0; i < 300; i++) {
                pipeline.set("pipelined:" + i, Integer.toString(i));
                replies.add(pipeline.get("pipelined:" + i));
            }
            pipeline.sync();
            for (int i = 0; i < 300; i++) {
                assertThat(replies.get(i).get()).isEqualTo(Integer.toString(i));
            }
        }
    }

    @Test
    void scan_of_each_master_finds_every_key() {
        try (var jedis = jedisCluster(RedisProtocol.RESP2)) {
            for (int i = 0; i < 500; i++) jedis.set("scanned:" + i, "x");
        }
        var keys = new LinkedHashSet<String>();
        for (int node = 0; node < 3; node++) {
            try (var jedis = new Jedis("127.0.0.1", cluster.port(node))) {
                var filter = new ScanParams().match("scanned:*").count(100);
                var cursor = ScanParams.SCAN_POINTER_START;
                do {
                    var page = jedis.scan(cursor, filter);
                    keys.addAll(page.getResult());
                    cursor = page.getCursor();
                } while (!cursor.equals(ScanParams.SCAN_POINTER_START));
            }
        }
        assertThat(keys).hasSize(500);
    }

    @Test
    void transaction_aborts_only_if_watched_key_changes() {
        try (var client = connectToOwner("{tx}n");
                var otherClient = connectToOwner("{tx}n")) {
            client.set("{tx}n", "1");
            client.watch("{tx}n");
            var committedTx = client.multi();
            var sum = committedTx.incr("{tx}n");
            assertThat(committedTx.exec()).hasSize(1);
            assertThat(sum.get()).isEqualTo(2);

            client.watch("{tx}n");
            otherClient.set("{tx}n", "7");
            var abortedTx = client.multi();
            abortedTx.incr("{tx}n");
            assertThat(abortedTx.exec()).isNull();
            assertThat(client.get("{tx}n")).isEqualTo("7");
        }
    }

    @Test
    void introspection_commands_work_on_plain_connection() {
        var config = DefaultJedisClientConfig.builder().resp3().build();
        try (var jedis = new Jedis("127.0.0.1", cluster.port(0), config)) {
            assertThat(jedis.ping()).isEqualTo("PONG");
            assertThat(jedis.info("server")).contains("redis_version:7.2.11");
            assertThat(jedis.clientSetname("visitor")).isEqualTo("OK");
            assertThat(jedis.clientList()).contains("name=visitor").contains("lib-name=jedis");
            assertThat(jedis.commandCount()).isGreaterThan(50);
            assertThat(jedis.configGet("maxclients")).containsEntry("maxclients", "10000");
            assertThat(jedis.clusterInfo()).contains("cluster_state:ok");
            assertThat(jedis.clusterShards()).hasSize(3);
            assertThat(jedis.role()).first().isEqualTo("master");
            assertThat(jedis.time()).hasSize(2);
        }
    }

    @Test
    void cluster_slots_lists_replicas_after_first_replicated_write() {
        for (int node = 0; node < 3; node++) {
            try (var jedis = new Jedis("127.0.0.1", cluster.port(node))) {
                jedis.set(List.of("b", "c", "foo").get(node), "copied");
                Eventually.holds(() ->
                        assertThat(jedis.clusterSlots())
                                .hasSize(3)
                                .allMatch(range -> ((List<?>) range).size() == 4));
            }
        }
    }

    @Test
    void wrong_node_replies_moved() {
        int wrongPort = cluster.port(0);
        try (var jedis = new Jedis("127.0.0.1", wrongPort)) {
            // foo has slot 12182, which the third of three masters owns.
            assertThat(catchThrowable(() -> jedis.get("foo")))
                    .hasMessage("MOVED 12182 127.0.0.1:" + cluster.port(2));
        }
    }

    private JedisCluster jedisCluster(RedisProtocol protocol) {
        var config = DefaultJedisClientConfig.builder().protocol(protocol).build();
        var seeds = new LinkedHashSet<>(List.of(new HostAndPort("127.0.0.1", cluster.port(3))));
        return new JedisCluster(seeds, config, 5, new GenericObjectPoolConfig<Connection>());
    }

    private Jedis connectToOwner(String key) {
        try (var jedis = new Jedis("127.0.0.1", cluster.port(0))) {
            long slot = jedis.clusterKeySlot(key);
            return new Jedis("127.0.0.1", cluster.port((int) (slot * 3 / 16_384)));
        }
    }
}
