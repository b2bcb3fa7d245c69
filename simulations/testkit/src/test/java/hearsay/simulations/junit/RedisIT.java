package hearsay.simulations.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import redis.clients.jedis.Jedis;

@SuppressWarnings("NullAway.Init") // Injected by the extension.
@DisplayName("@HearsayRedis")
final class RedisIT {

    /// Tests that run in parallel must not see each other's keys.
    @Test
    void concurrent_starts_get_distinct_ports() throws Exception {
        int firstPort = 13_800;
        var startTasks = new ArrayList<Callable<Integer>>();
        var servers = new ConcurrentLinkedQueue<Redis>();
        for (int i = 0; i < 4; i++) {
            startTasks.add(() -> {
                var redis = Redis.start(Ports.between(firstPort, firstPort + 99));
                servers.add(redis);
                return redis.port();
            });
        }
        try (var threads = Executors.newFixedThreadPool(startTasks.size())) {
            var ports = new ArrayList<Integer>();
            for (var port : threads.invokeAll(startTasks)) ports.add(port.get());
            assertThat(ports).doesNotHaveDuplicates().allMatch(port -> port >= firstPort);
            for (var redis : servers) redis.call("SET", "port", "" + redis.port());
            for (var redis : servers) {
                assertThat(redis.call("GET", "port").text()).isEqualTo("" + redis.port());
            }
        } finally {
            servers.forEach(Redis::close);
        }
    }

    @Nested
    @HearsayRedis(version = "redis-8.4")
    class NewerVersion {

        private Redis redis;

        @Test
        void supports_only_commands_of_selected_version() {
            redis.acceptDoubt("no-application");
            redis.call("SET", "lock", "mine");
            assertThat(redis.call("DELEX", "lock", "IFEQ", "theirs").text()).isEqualTo("0");
            assertThat(redis.call("SET", "lock", "still mine", "IFEQ", "mine").text())
                    .isEqualTo("OK");
            assertThat(redis.call("DELIFEQ", "lock", "mine").text())
                    .contains("unknown command 'DELIFEQ'");
        }
    }

    @Test
    void unknown_version_error_lists_supported_versions() {
        assertThatThrownBy(
                        () -> Redis.start(UnknownVersion.class.getAnnotation(HearsayRedis.class)))
                .hasMessageContaining("redis-7.4, redis-8.4, valkey-8.0, valkey-8.1");
    }

    @HearsayRedis(version = "redis-9")
    private static final class UnknownVersion {}

    @Nested
    @HearsayRedis
    @TestMethodOrder(MethodOrderer.OrderAnnotation.class)
    class ClassLevelAnnotation {

        private Redis redis;

        @Test
        @Order(1)
        void starts_standalone_server() {
            try (var jedis = new Jedis(redis.uri())) {
                jedis.select(3);
                jedis.set("price", "3");
                assertThat(jedis.info("cluster")).contains("cluster_enabled:0");
            }
        }

        @Test
        @Order(2)
        void flushes_all_databases_between_tests() {
            try (var jedis = new Jedis(redis.uri())) {
                jedis.select(3);
                assertThat(jedis.get("price")).isNull();
            }
        }

        @Test
        @Order(3)
        void restarts_on_same_port() {
            redis.acceptDoubt("no-application");
            int port = redis.port();
            redis.kill();
            redis.restart();
            assertThat(redis.call("PING").text()).isEqualTo("PONG");
            assertThat(redis.port()).isEqualTo(port);
        }
    }

    @Nested
    @HearsayRedis(redisConf = {"appendonly yes", "appendfsync always"})
    class WithAof {

        @Test
        void restores_data_from_aof_after_kill(Redis redis) {
            redis.call("SET", "price", "3");
            redis.kill();
            redis.restart();
            assertThat(redis.call("GET", "price").text()).isEqualTo("3");
        }
    }

    @Nested
    @HearsayRedis(redisConf = "requirepass secret")
    @TestInstance(TestInstance.Lifecycle.PER_CLASS)
    class WithPassword {

        private final Redis redis;

        WithPassword(Redis redis) {
            this.redis = redis;
        }

        @Test
        void password_applies_to_clients_and_kit_calls() {
            try (var jedis = new Jedis("redis://:secret@" + redis.address())) {
                jedis.set("price", "3");
            }
            assertThat(redis.call("GET", "price").text()).isEqualTo("3");
        }
    }
}
