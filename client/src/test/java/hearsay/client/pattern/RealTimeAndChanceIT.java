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

@DisplayName("The JVM's real clock and randomness")
class RealTimeAndChanceIT {

    private final TimeAndChance clock = TimeAndChance.real();

    @Test
    void periodic_task_survives_exceptions_until_cancelled() throws InterruptedException {
        var runs = new LinkedBlockingQueue<Thread>();
        var timer =
                clock.every(
                        Duration.ofMillis(1),
                        () -> {
                            var thread = Thread.currentThread();
                            thread.setUncaughtExceptionHandler((_, _) -> {});
                            runs.add(thread);
                            throw new IllegalStateException("the first time, and each other");
                        });
        var firstRunThread = runs.poll(60, TimeUnit.SECONDS);
        var secondRunThread = runs.poll(60, TimeUnit.SECONDS);
        assertEquals(firstRunThread, secondRunThread);
        timer.cancel();
        assertTrue(
                secondRunThread != null && secondRunThread.join(Duration.ofSeconds(10)),
                "its thread has ended");
    }

    @Test
    void interrupted_sleep_throws_and_keeps_interrupt_flag() {
        Thread.currentThread().interrupt();
        assertThrows(CancellationException.class, () -> clock.sleep(Duration.ofSeconds(30)));
        assertTrue(Thread.interrupted());
    }

    @Test
    void rejects_zero_period() {
        assertThrows(IllegalArgumentException.class, () -> clock.every(Duration.ZERO, () -> {}));
    }
}
