import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import hearsay.simulations.junit.*;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.RedisClient;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.params.SetParams;

/** Each test fails if the method below it is replaced with the unsafe code in its comment. */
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
