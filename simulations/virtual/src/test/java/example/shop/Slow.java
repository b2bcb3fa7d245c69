package example.shop;

import hearsay.simulations.junit.HearsayRedis;
import hearsay.simulations.junit.Redis;
import hearsay.simulations.junit.Simulated;
import hearsay.simulations.virtual.OutsideState;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// Tests with timeouts. Only `TimeoutsIT` runs them.
@Simulated(seeds = 1)
@HearsayRedis
public class Slow {

    @BeforeAll
    static void setUp() throws InterruptedException {
        Thread.sleep(3000);
    }

    @BeforeEach
    void needsNoApplication(Redis redis) {
        redis.acceptDoubt("no-application");
    }

    @Test
    void plain() throws InterruptedException {
        Thread.sleep(5000);
    }

    @RepeatedTest(1)
    void repeated() throws InterruptedException {
        plain();
    }

    @Test
    @Timeout(1)
    void hanging() throws InterruptedException {
        new CountDownLatch(1).await();
    }

    @Test
    @Timeout(2)
    @Simulated(seeds = 10, faults = "at = 3500ms, pause-worker = any, for = 5s")
    void paused() throws InterruptedException {
        Thread.sleep(1000);
    }

    @Test
    @Timeout(6)
    void in_time() throws InterruptedException {
        plain();
    }

    @Test
    @Timeout(1)
    void slow_in_real_time() {
        OutsideState.spinMillis(1200);
    }

    @Nested
    @Timeout(value = 1500, unit = TimeUnit.MILLISECONDS)
    public class WithClassTimeout {

        @Test
        void inherited() throws InterruptedException {
            plain();
        }

        @Test
        @Timeout(6)
        void overridden() throws InterruptedException {
            plain();
        }
    }

    @Nested
    public class WithSlowTearDown {

        @Test
        void quick() {}

        @AfterEach
        @Timeout(1)
        void tearDown() throws InterruptedException {
            plain();
        }
    }
}
