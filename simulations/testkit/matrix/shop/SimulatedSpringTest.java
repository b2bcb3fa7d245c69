package shop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.spy;
import static org.mockito.Mockito.timeout;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.when;

import hearsay.simulations.junit.HearsayRedis;
import hearsay.simulations.junit.Redis;
import hearsay.simulations.junit.Simulated;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.LockProvider;
import net.javacrumbs.shedlock.provider.redis.spring.RedisLockProvider;
import org.junit.jupiter.api.Test;
import org.redisson.Redisson;
import org.redisson.config.Config;
import org.springframework.boot.Banner;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.data.redis.connection.RedisConnectionFactory;
import org.springframework.data.redis.core.StringRedisTemplate;

/** Spring Boot and the libraries that often come with it, in virtual time. */
@HearsayRedis
@Simulated(seeds = 5)
class SimulatedSpringTest {

    /** Spring generates a subclass of this class with each seed. */
    @Configuration
    @EnableAutoConfiguration
    static class Application {

        @Bean
        LockProvider locks(RedisConnectionFactory connections) {
            return new RedisLockProvider(connections);
        }
    }

    static class Prices {
        int of(String item) {
            return 1;
        }
    }

    private static ConfigurableApplicationContext start(Redis redis) {
        return new SpringApplicationBuilder(Application.class)
                .bannerMode(Banner.Mode.OFF)
                .properties("spring.data.redis.port=" + redis.port(), "logging.level.root=warn")
                .run();
    }

    @Test
    void redis_template_reconnects(Redis redis) throws InterruptedException {
        try (var context = start(redis)) {
            var values = context.getBean(StringRedisTemplate.class).opsForValue();
            assertEquals(1, values.increment("visits"));
            redis.kill();
            redis.restart();
            values.set("session", "open", Duration.ofSeconds(30));
            assertEquals("open", values.get("session"));
            Thread.sleep(31_000);
            assertEquals(null, values.get("session"));
        }
    }

    @Test
    void shedlock_expires(Redis redis) throws InterruptedException {
        try (var context = start(redis)) {
            var locks = context.getBean(LockProvider.class);
            assertTrue(tryLock(locks));
            assertFalse(tryLock(locks));
            Thread.sleep(11_000);
            assertTrue(tryLock(locks));
        }
    }

    private static boolean tryLock(LockProvider locks) {
        var lock = new LockConfiguration(Instant.now(), "report", Duration.ofSeconds(10), Duration.ZERO);
        return locks.lock(lock).isPresent();
    }

    @Test
    void redisson_renews_its_lock(Redis redis) throws InterruptedException {
        var config = new Config();
        config.useSingleServer().setAddress("redis://127.0.0.1:" + redis.port());
        var redisson = Redisson.create(config);
        try {
            var lock = redisson.getLock("stock");
            lock.lock();
            Thread.sleep(40_000);
            assertFalse(CompletableFuture.supplyAsync(lock::tryLock).join());
            lock.unlock();
            assertTrue(CompletableFuture.supplyAsync(lock::tryLock).join());
        } finally {
            redisson.shutdown();
        }
    }

    @Test
    void mockito_needs_no_settings(Redis redis) {
        redis.acceptDoubt("no-application");
        Prices prices = mock(Prices.class);
        when(prices.of("apple")).thenReturn(3);
        assertEquals(3, prices.of("apple"));
        assertEquals(1, spy(new Prices()).of("apple"));
        assertThrows(AssertionError.class, () -> verify(prices).of("pear"));

        Runnable listener = mock(Runnable.class);
        CompletableFuture.delayedExecutor(5, TimeUnit.SECONDS).execute(listener);
        verify(listener, timeout(6000)).run();
    }
}
