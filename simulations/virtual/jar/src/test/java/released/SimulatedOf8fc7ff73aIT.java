package released;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.junit.HearsayRedis;
import hearsay.simulations.junit.Redis;
import hearsay.simulations.junit.Simulated;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledForJreRange;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;

/// A test for the virtual time of 8fc7ff73a. Never change it to make it pass.
@EnabledForJreRange(minVersion = 25, maxVersion = 25)
class SimulatedOf8fc7ff73aIT {

    @Test
    @HearsayRedis
    @Simulated(seeds = 1, capacity = "commands = 1000, durations { keys = 1s }")
    void command_takes_its_declared_time(Redis redis) {
        try (var jedis = new Jedis(HostAndPort.from(redis.address()))) {
            long startNanos = System.nanoTime();
            jedis.keys("*");

            assertThat(Duration.ofNanos(System.nanoTime() - startNanos).toMillis())
                    .isBetween(1000L, 1100L);
        }
    }
}
