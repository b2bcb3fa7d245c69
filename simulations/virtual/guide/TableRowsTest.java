package shop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import hearsay.simulations.junit.HearsayRedis;
import hearsay.simulations.junit.Redis;
import hearsay.simulations.junit.Simulated;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.Jedis;

/** The rows of the guide's table. The script `run` checks what these tests print. */
@HearsayRedis
class TableRowsTest {

    // Row: `seeds`, `firstSeed`
    @Test
    @Simulated
    void default_seeds(Redis redis) {
        assertEquals("PONG", redis.call("PING").text());
    }

    @Test
    @Simulated(seeds = 2, firstSeed = 40)
    void chosen_seeds(Redis redis) {
        assertEquals("PONG", redis.call("PING").text());
    }

    // Row: `randomFaults`
    @Test
    @Simulated(seeds = 2, randomFaults = true)
    void random_faults(Redis redis) throws InterruptedException {
        redis.acceptDoubt("no-application");
        Thread.sleep(60_000);
    }

    // Row: `faults`
    @Test
    @Simulated(seeds = 2, faults = "between = [1s, 5s], crash = any master, for = 10s")
    void scheduled_faults(Redis redis) throws InterruptedException {
        redis.call("SET", "stock", "7");
        Thread.sleep(20_000);
        assertTrue(redis.eventLog().contains("killed"));
        assertEquals("0", redis.call("DBSIZE").text());
    }

    // Row: `capacity`
    @Test
    @Simulated(seeds = 2, capacity = "10")
    void limited_capacity(Redis redis) {
        try (var jedis = new Jedis(redis.host(), redis.port())) {
            long start = System.nanoTime();
            for (int i = 0; i < 20; i++) jedis.incr("orders");
            assertTrue(System.nanoTime() - start >= 2_000_000_000L);
        }
    }

    // Row: `timeLimitSeconds`
    @Test
    @Simulated(seeds = 1)
    void default_limit() throws InterruptedException {
        Thread.sleep(601_000);
    }

    @Test
    @Simulated(seeds = 1, timeLimitSeconds = 3)
    void chosen_limit() throws InterruptedException {
        Thread.sleep(4_000);
    }

    // Row: `server`
    @Test
    @Simulated(seeds = 2, server = "redis-server")
    void real_server(Redis redis) {
        assertTrue(redis.call("INFO", "server").text().contains("gcc_version"));
    }
}
