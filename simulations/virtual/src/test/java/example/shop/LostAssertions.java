package example.shop;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.fail;

import hearsay.simulations.junit.HearsayRedis;
import hearsay.simulations.junit.Simulated;
import io.netty.util.concurrent.DefaultEventExecutor;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;

/// Tests that pass in real time although an assertion fails. Only `FailureReportsIT` runs them.
@Simulated(seeds = 1, timeLimitSeconds = 5)
@HearsayRedis
@SuppressWarnings("FutureReturnValueIgnored")
public class LostAssertions {

    private static void check() {
        fail("the stock is negative");
    }

    private static void checkLater() {
        LockSupport.parkNanos(SECONDS.toNanos(100));
        check();
    }

    @Test
    void submitted() {
        try (var executor = Executors.newSingleThreadExecutor()) {
            executor.submit(LostAssertions::check);
        }
    }

    @Test
    void run_async() {
        CompletableFuture.runAsync(LostAssertions::check);
    }

    @Test
    void forked() {
        ForkJoinPool.commonPool().submit(LostAssertions::check);
    }

    @Test
    void in_a_callback_on_the_test_thread() {
        CompletableFuture.completedFuture(1).thenRun(LostAssertions::check);
    }

    @Test
    void in_a_callback_of_a_failed_future() {
        CompletableFuture.failedFuture(new IllegalStateException()).whenComplete((_, _) -> check());
    }

    @Test
    void stored_without_being_thrown() {
        new CompletableFuture<>()
                .completeExceptionally(new AssertionError("the stock is negative"));
    }

    @Test
    void periodic() throws InterruptedException {
        var executor = Executors.newScheduledThreadPool(1);
        executor.scheduleAtFixedRate(LostAssertions::check, 1, 1, SECONDS);
        Thread.sleep(3000);
        executor.shutdown();
    }

    @Test
    void scheduled_after_the_test() {
        Executors.newScheduledThreadPool(1).schedule(LostAssertions::check, 60, SECONDS);
    }

    @Test
    void delayed_until_after_the_test() {
        CompletableFuture.runAsync(
                LostAssertions::check, CompletableFuture.delayedExecutor(60, SECONDS));
    }

    @Test
    void on_a_thread_that_outlives_the_test() {
        new Thread(LostAssertions::checkLater).start();
    }

    @Test
    void on_a_daemon_that_outlives_the_test() {
        Thread.startVirtualThread(LostAssertions::checkLater);
    }

    @Test
    void in_an_event_loop() {
        new DefaultEventExecutor().execute(LostAssertions::check);
    }

    @Test
    void in_the_listener_of_a_promise() {
        new DefaultEventExecutor().newPromise().addListener(_ -> check()).setSuccess("");
    }

    @Test
    void scheduled_in_an_event_loop() {
        new DefaultEventExecutor().schedule(LostAssertions::check, 10, SECONDS);
    }

    @Test
    void in_a_subscriber() {
        Mono.just(1).subscribe(_ -> check(), _ -> {});
    }

    @Test
    void in_a_loop_that_catches_everything() {
        Runnable worker =
                () -> {
                    try {
                        check();
                    } catch (Throwable _) {
                        // A worker would log it, and take its next job.
                    }
                };
        new Thread(worker).start();
    }

    @Test
    void taken_for_an_error_of_redis() throws InterruptedException {
        try {
            CompletableFuture.runAsync(LostAssertions::check).get();
        } catch (ExecutionException _) {
            // Commands may fail during a fault.
        }
    }

    @Test
    void before_the_test_hangs() throws InterruptedException {
        CompletableFuture.runAsync(LostAssertions::check);
        new CountDownLatch(1).await();
    }

    @Test
    void before_a_failed_assumption() {
        in_a_callback_on_the_test_thread();
        Assumptions.abort();
    }
}
