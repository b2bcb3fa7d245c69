package hearsay.client.pattern.limit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.client.FakeServer;
import hearsay.client.SingleNodeExtension;
import hearsay.client.pattern.ManualClock;
import hearsay.client.pattern.TimeAndChance;
import hearsay.client.routing.RedisClient;
import hearsay.client.routing.StandaloneClient;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@DisplayName("A rate limiter")
@ExtendWith(SingleNodeExtension.class)
class RateLimiterIT {

    private static final Duration WINDOW = Duration.ofMillis(200);

    /// Fails closed, with a timeout that is long enough for a busy machine.
    private static final IfDown FAIL_CLOSED = IfDown.REFUSE.after(Duration.ofSeconds(20));

    private final RedisClient client;

    RateLimiterIT(RedisClient client) {
        this.client = client;
    }

    @Test
    void fixed_window_admits_at_most_limit_per_window() throws InterruptedException {
        assertThat(millisToAdmit15Requests(new FixedWindow(client, "api", 5, WINDOW, FAIL_CLOSED)))
                .isGreaterThan(2 * WINDOW.toMillis() - 10);
    }

    @Test
    void sliding_log_admits_at_most_limit_per_window() throws InterruptedException {
        assertThat(millisToAdmit15Requests(new SlidingLog(client, "api", 5, WINDOW, FAIL_CLOSED)))
                .isGreaterThan(2 * WINDOW.toMillis() - 10);
    }

    @Test
    void sliding_counter_spreads_excess_requests_over_windows() throws InterruptedException {
        assertThat(
                        millisToAdmit15Requests(
                                new SlidingCounter(client, "api", 5, WINDOW, FAIL_CLOSED)))
                .isGreaterThan(WINDOW.toMillis() - 10);
    }

    @Test
    void token_bucket_admits_at_refill_rate_after_burst() throws InterruptedException {
        assertThat(millisToAdmit15Requests(new TokenBucket(client, "api", 5, 25, FAIL_CLOSED)))
                .isGreaterThan(10 * 1000 / 25 - 10);
    }

    @Test
    void limits_each_user_separately_and_returns_retry_delay() {
        var hour = Duration.ofHours(1);
        var limiters =
                List.of(
                        new FixedWindow(client, "fixed", 1, hour, FAIL_CLOSED),
                        new SlidingLog(client, "log", 1, hour, FAIL_CLOSED),
                        new SlidingCounter(client, "counter", 1, hour, FAIL_CLOSED),
                        new TokenBucket(client, "bucket", 1, 1 / 3600.0, FAIL_CLOSED));
        for (var limiter : limiters) {
            assertThat(limiter.ask("Ada")).isZero();
            // A request that is exactly an hour old still counts.
            assertThat(limiter.ask("Ada")).isPositive().isLessThanOrEqualTo(hour.plusMillis(1));
            assertThat(limiter.ask("Bob")).isZero();
        }
    }

    @Test
    void fails_open_or_closed_with_backoff_while_redis_is_down() {
        try (var failingServer = new FakeServer(_ -> FakeServer.CLOSE);
                var failingClient = StandaloneClient.of(failingServer.endpoint())) {
            var clock = new ManualClock();
            var failOpen = IfDown.LET_PASS.after(Duration.ofSeconds(20));
            var failOpenLimiter = new FixedWindow(failingClient, clock, "api", 1, WINDOW, failOpen);
            for (int i = 0; i < 5; i++) assertThat(failOpenLimiter.ask("Ada")).isZero();
            assertThat(failingServer.requests()).hasSize(1);

            clock.advance(Duration.ofSeconds(1));
            assertThat(failOpenLimiter.ask("Ada")).isZero();
            assertThat(failingServer.requests()).hasSize(2);

            var failClosedLimiter =
                    new FixedWindow(failingClient, clock, "api", 1, WINDOW, FAIL_CLOSED);
            assertThat(failClosedLimiter.ask("Ada")).isEqualTo(Duration.ofSeconds(1));
        }
    }

    @Test
    void rejects_non_positive_limit_window_and_rate() {
        assertThatThrownBy(() -> new FixedWindow(client, "api", 0, WINDOW, FAIL_CLOSED))
                .hasMessage("requests must be at least 1, but was 0");
        assertThatThrownBy(() -> new SlidingLog(client, "api", 1, Duration.ZERO, FAIL_CLOSED))
                .hasMessage("window must be at least 1 ms, but was PT0S");
        assertThatThrownBy(() -> new TokenBucket(client, "api", 1, -2, FAIL_CLOSED))
                .hasMessage(
                        "the rate must be finite and at least one request a year, but was -2.0 a second");
    }

    /// Returns the time until 15 requests have passed, with four threads that retry as soon as they
    /// may.
    private static long millisToAdmit15Requests(RateLimiter limiter) throws InterruptedException {
        var clock = TimeAndChance.real();
        long startNanos = clock.nanoTime();
        var remainingRequests = new Semaphore(15);
        var threads = new ArrayList<Thread>();
        for (int i = 0; i < 4; i++)
            threads.add(
                    Thread.startVirtualThread(() -> {
                        while (remainingRequests.tryAcquire()) {
                            var retryDelay = limiter.ask("Ada");
                            for (; retryDelay.isPositive(); retryDelay = limiter.ask("Ada"))
                                clock.sleep(retryDelay);
                        }
                    }));
        for (var thread : threads) thread.join();
        return Duration.ofNanos(clock.nanoTime() - startNanos).toMillis();
    }
}
