package hearsay.client.pattern;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.concurrent.CancellationException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("Time and chance of the JVM")
class RealTimeAndChanceIT {

    private final TimeAndChance world = TimeAndChance.real();

    @Test
    void a_task_in_the_background_is_repeated_after_a_failure_and_ends_when_it_is_cancelled()
            throws InterruptedException {
        var runs = new LinkedBlockingQueue<Thread>();
        var timer =
                world.every(
                        Duration.ofMillis(1),
                        () -> {
                            var thread = Thread.currentThread();
                            thread.setUncaughtExceptionHandler((where, what) -> {});
                            runs.add(thread);
                            throw new IllegalStateException("the first time, and each other");
                        });
        var first = runs.poll(60, TimeUnit.SECONDS);
        var second = runs.poll(60, TimeUnit.SECONDS);
        assertEquals(first, second);
        timer.cancel();
        assertTrue(second != null && second.join(Duration.ofSeconds(10)), "its thread has ended");
    }

    @Test
    void sleep_ends_when_the_thread_is_interrupted_which_remains_marked_so() {
        Thread.currentThread().interrupt();
        assertThrows(CancellationException.class, () -> world.sleep(Duration.ofSeconds(30)));
        assertTrue(Thread.interrupted());
    }

    @Test
    void a_pause_of_zero_is_refused() {
        assertThrows(IllegalArgumentException.class, () -> world.every(Duration.ZERO, () -> {}));
    }
}
