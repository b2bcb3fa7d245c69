package example.shop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import hearsay.simulations.junit.HearsayRedis;
import hearsay.simulations.junit.Redis;
import hearsay.simulations.junit.Simulated;
import hearsay.tiers.ComputeOnly;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ForkJoinPool;
import org.assertj.core.api.SoftAssertions;
import org.awaitility.core.ConditionTimeoutException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledForJreRange;
import redis.clients.jedis.Jedis;

/// An assertion that a test expects to fail does not fail the test.
@EnabledForJreRange(minVersion = 25, maxVersion = 25)
@Simulated(seeds = 2)
@HearsayRedis
@ComputeOnly
class ExpectedAssertionsIT {

    private final Instant later = Instant.now().plusSeconds(2);

    private void checkIsLater() {
        assertTrue(Instant.now().isAfter(later));
    }

    @BeforeEach
    void needsNoApplication(Redis redis) {
        redis.acceptDoubt("no-application");
    }

    @Test
    void assert_throws_expects_it(Redis redis) {
        assertThrows(
                AssertionError.class,
                () -> {
                    // The compiler's handler for the resource catches Throwable.
                    try (var jedis = new Jedis("localhost", redis.port())) {
                        assertAll(() -> assertThat(jedis.get("stock")).isNotNull());
                    }
                });
    }

    @Test
    void a_future_may_be_expected_to_fail() {
        assertThrows(ExecutionException.class, CompletableFuture.runAsync(this::checkIsLater)::get);
        assertThatThrownBy(ForkJoinPool.commonPool().submit(this::checkIsLater)::join)
                .isInstanceOf(AssertionError.class);
        assertThat(CompletableFuture.runAsync(this::checkIsLater))
                .failsWithin(Duration.ofSeconds(1));
    }

    @Test
    void awaitility_tries_again() {
        await().untilAsserted(this::checkIsLater);
    }

    @Test
    void awaitility_may_time_out() {
        boolean hasTimedOut = false;
        try {
            await().atMost(Duration.ofSeconds(1)).untilAsserted(this::checkIsLater);
        } catch (ConditionTimeoutException _) {
            hasTimedOut = true;
        }
        assertThat(hasTimedOut).isTrue();
    }

    @Test
    void soft_assertions_are_collected() {
        var softly = new SoftAssertions();
        softly.assertThat(1).isZero();
        softly.check(this::checkIsLater);
        assertThat(softly.errorsCollected()).hasSize(2);
    }

    @Test
    void the_test_may_try_again() throws InterruptedException {
        while (true) {
            try {
                checkIsLater();
                return;
            } catch (Throwable _) {
                Thread.sleep(500);
            }
        }
    }

    @Test
    void a_task_may_catch_it_by_name() {
        var task =
                CompletableFuture.supplyAsync(() -> {
                    try {
                        checkIsLater();
                        return "later";
                    } catch (AssertionError _) {
                        return "too early";
                    }
                });
        assertThat(task.join()).isEqualTo("too early");
    }
}
