package example.shop;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.junit.HearsayRedis;
import hearsay.simulations.junit.Redis;
import hearsay.simulations.junit.Simulated;
import hearsay.tiers.ComputeOnly;
import io.lettuce.core.RedisException;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.commons.pool2.impl.GenericObjectPoolConfig;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledForJreRange;
import redis.clients.jedis.Connection;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.RedisClient;
import redis.clients.jedis.exceptions.JedisException;

/// Unmodified Lettuce and Jedis have the outcomes that `LibraryScenarioTest` expects of their
/// imitations, with the same figures: 15 requests a second, six attempts of 500 ms, and a server
/// that is away for four seconds.
@HearsayRedis
@Simulated(seeds = 1, capacity = "commands = 50, connection = 100us")
@EnabledForJreRange(minVersion = 25, maxVersion = 25)
@ComputeOnly
class SimulatedLibrariesIT {

    private static final int RATE = 15;
    private static final int ATTEMPTS = 6;
    private static final int TIMEOUT_MILLIS = 500;

    @Test
    void lettuce_stays_down_after_a_crash(Redis redis) throws Exception {
        assertThat(withLettuce(redis, redis::kill, redis::restart)).isZero();
    }

    @Test
    void lettuce_stays_down_after_a_pause(Redis redis) throws Exception {
        assertThat(withLettuce(redis, redis::pause, redis::resume)).isZero();
    }

    @Test
    void jedis_recovers_from_a_crash(Redis redis) throws Exception {
        assertThat(withJedis(redis, redis::kill, redis::restart)).isOne();
    }

    @Test
    void jedis_recovers_from_a_pause(Redis redis) throws Exception {
        assertThat(withJedis(redis, redis::pause, redis::resume)).isOne();
    }

    private static double withLettuce(Redis redis, Runnable fault, Runnable repair)
            throws InterruptedException {
        try (var client =
                io.lettuce.core.RedisClient.create(
                        "redis://%s?timeout=%sms".formatted(redis.address(), TIMEOUT_MILLIS))) {
            var commands = client.connect().sync();
            return finalShare(() -> commands.get("counter:1"), fault, repair);
        }
    }

    private static double withJedis(Redis redis, Runnable fault, Runnable repair)
            throws InterruptedException {
        var config = DefaultJedisClientConfig.builder().timeoutMillis(TIMEOUT_MILLIS).build();
        // With its default of no limit, the pool spins while it waits.
        var pool = new GenericObjectPoolConfig<Connection>();
        pool.setMaxWait(Duration.ofHours(1));
        try (var jedis =
                RedisClient.builder()
                        .hostAndPort(HostAndPort.from(redis.address()))
                        .clientConfig(config)
                        .poolConfig(pool)
                        .build()) {
            return finalShare(() -> jedis.get("counter:1"), fault, repair);
        }
    }

    /// Returns the share of the requests that succeed ten seconds after the repair.
    private static double finalShare(Runnable query, Runnable fault, Runnable repair)
            throws InterruptedException {
        try (var handlers = Executors.newCachedThreadPool()) {
            assertThat(offer(2, query, handlers)).as("before the fault").isOne();
            fault.run();
            offer(4, query, handlers);
            handlers.execute(repair);
            offer(10, query, handlers);
            return offer(2, query, handlers);
        }
    }

    /// Returns the share of these seconds' requests that have succeeded by their end.
    private static double offer(int seconds, Runnable query, Executor handlers)
            throws InterruptedException {
        var successes = new AtomicInteger();
        for (int i = 0; i < seconds * RATE; i++) {
            handlers.execute(() -> request(query, successes));
            Thread.sleep(1000 / RATE);
        }
        return successes.doubleValue() / (seconds * RATE);
    }

    private static void request(Runnable query, AtomicInteger successes) {
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            try {
                query.run();
                successes.incrementAndGet();
                return;
            } catch (RedisException | JedisException _) {
                // The next attempt follows at once.
            }
        }
    }
}
