package hearsay.simulations.junit;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.RedisClient;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.params.SetParams;

/// The guide's recipes, verbatim, to check that the recipes fail for unsafe code. The project in
/// `guide/` runs all examples of the guide.
@SuppressWarnings("NullAway.Init") // Injected by the extension.
final class ReadmeExamplesIT {

    private static final Path SOURCE =
            Path.of("src/test/java/hearsay/simulations/junit/ReadmeExamplesIT.java");

    @Test
    void recipes_match_this_source() throws IOException {
        String recipes = Files.readString(Path.of("../packages/recipes/java/RecipesTest.java"));

        assertThat(normalize(Files.readString(SOURCE)))
                .contains(normalize(recipes.substring(recipes.indexOf("@Hearsay"))));
    }

    /// Removes indentation, blank lines and `@Nested`, which depend on where the example appears.
    private static String normalize(String text) {
        return text.lines()
                .map(String::strip)
                .filter(line -> !line.isEmpty() && !line.equals("@Nested"))
                .collect(joining("\n"));
    }

    // spotless:off
    @Nested
    @HearsayManagedPrimary(oldConnections = OldConnections.SILENT)
    class RecipesTest {

        ManagedPrimary primary;

        @Test
        void lose_a_reply() {
            primary.inject(ClientFault.dropReply().key("visits").times(1));
            try (var jedis = connect()) {
                retry(() -> countVisit(jedis, "request-1"));
                assertEquals("1", jedis.get("visits"));
            }
        }

        // Unsafe: jedis.incr("visits")
        void countVisit(RedisClient jedis, String requestId) {
            var script = "if redis.call('SADD', KEYS[2], ARGV[1]) == 1 then redis.call('INCR', KEYS[1]) end";
            jedis.eval(script, 2, "visits", "seen", requestId);
        }

        @Test
        void lose_the_last_write() {
            var loss = primary.loseWrites();
            try (var jedis = connect()) {
                boolean confirmed = saveOrder(jedis);
                assertEquals(1, loss.failover());
                boolean survived = primary.master().call("EXISTS", "order").text().equals("1");
                assertFalse(confirmed && !survived, "a confirmed order was lost");
            }
        }

        // Unsafe: return true after SET, without WAIT
        boolean saveOrder(RedisClient jedis) {
            try (var connection = new Jedis(jedis.getPool().getResource())) {
                connection.set("order", "12");
                return connection.waitReplicas(1, 100) == 1;
            }
        }

        @Test
        void freeze_the_master() {
            try (var jedis = connect()) {
                jedis.ping();
                primary.master().pause();
                assertTimeoutPreemptively(Duration.ofSeconds(5), () -> retry(() -> jedis.set("price", "3")));
            }
        }

        // Unsafe: a timeout of 0, which waits forever
        RedisClient connect() {
            var config = DefaultJedisClientConfig.builder().socketTimeoutMillis(1000).build();
            return RedisClient.builder().hostAndPort(HostAndPort.from(primary.address())).clientConfig(config).build();
        }

        @Test
        void expire_a_lock() {
            try (var jedis = connect()) {
                jedis.set("lock", "first", new SetParams().nx().px(60_000));
                primary.master().call("PEXPIRE", "lock", "0"); // the first holder has stalled for too long
                jedis.set("lock", "second", new SetParams().nx().px(60_000));
                unlock(jedis, "first");
                assertEquals("second", jedis.get("lock"));
            }
        }

        // Unsafe: jedis.del("lock")
        void unlock(RedisClient jedis, String holder) {
            var script = "if redis.call('GET', KEYS[1]) == ARGV[1] then redis.call('DEL', KEYS[1]) end";
            jedis.eval(script, 1, "lock", holder);
        }

        void retry(Runnable call) {
            for (int attempt = 1; ; attempt++) {
                try {
                    call.run();
                    return;
                } catch (JedisConnectionException e) {
                    if (attempt == 5) throw e;
                }
            }
        }
    }
    // spotless:on

    @Test
    @HearsayManagedPrimary(oldConnections = OldConnections.SILENT)
    void recipes_fail_for_the_unsafe_code_that_they_name(ManagedPrimary primary) {
        var unsafe =
                new RecipesTest() {
                    @Override
                    void countVisit(RedisClient jedis, String requestId) {
                        jedis.incr("visits");
                    }

                    @Override
                    boolean saveOrder(RedisClient jedis) {
                        jedis.set("order", "12");
                        return true;
                    }

                    @Override
                    RedisClient connect() {
                        var config =
                                DefaultJedisClientConfig.builder().socketTimeoutMillis(0).build();
                        return RedisClient.builder()
                                .hostAndPort(HostAndPort.from(primary.address()))
                                .clientConfig(config)
                                .build();
                    }

                    @Override
                    void unlock(RedisClient jedis, String holder) {
                        jedis.del("lock");
                    }
                };
        unsafe.primary = primary;
        assertThatThrownBy(unsafe::lose_a_reply).hasMessage("expected: <1> but was: <2>");
        assertThatThrownBy(unsafe::expire_a_lock).hasMessage("expected: <second> but was: <null>");
        assertThatThrownBy(unsafe::freeze_the_master)
                .hasMessageContaining("timed out after 5000 ms");
        primary.heal();
        primary.awaitHealthy();
        assertThatThrownBy(unsafe::lose_the_last_write).hasMessageContaining("order was lost");
    }
}
