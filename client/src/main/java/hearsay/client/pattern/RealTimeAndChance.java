package hearsay.client.pattern;

import java.security.SecureRandom;
import java.time.Duration;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;

/// Implementation backed by the JVM's clocks, virtual threads and a secure random generator.
final class RealTimeAndChance implements TimeAndChance {

    static final TimeAndChance INSTANCE = new RealTimeAndChance();

    private final SecureRandom random = new SecureRandom();

    private RealTimeAndChance() {}

    @Override
    public long nanoTime() {
        return System.nanoTime();
    }

    @Override
    public long currentTimeMillis() {
        return System.currentTimeMillis();
    }

    @Override
    public void sleep(Duration duration) {
        try {
            Thread.sleep(duration);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new CancellationException("interrupted while sleeping");
        }
    }

    @Override
    public Timer after(Duration delay, Runnable task) {
        return runInBackground(cancelled -> {
            if (sleepUnlessCancelled(delay, cancelled)) task.run();
        });
    }

    @Override
    public Timer every(Duration period, Runnable task) {
        if (!period.isPositive())
            throw new IllegalArgumentException("period must be positive, but was " + period);
        return runInBackground(cancelled -> {
            while (sleepUnlessCancelled(period, cancelled)) runReportingErrors(task);
        });
    }

    @Override
    public RandomGenerator random() {
        return random;
    }

    private interface CancellableTask {
        void run(CountDownLatch cancelled) throws InterruptedException;
    }

    private static Timer runInBackground(CancellableTask task) {
        var cancelled = new CountDownLatch(1);
        var _ =
                Thread.ofVirtual()
                        .name("hearsay-timer")
                        .start(() -> {
                            try {
                                task.run(cancelled);
                            } catch (InterruptedException _) {
                                Thread.currentThread().interrupt();
                            }
                        });
        return cancelled::countDown;
    }

    /// Waits for the given time. Returns false if cancelled first.
    private static boolean sleepUnlessCancelled(Duration duration, CountDownLatch cancelled)
            throws InterruptedException {
        return !cancelled.await(duration.toNanos(), TimeUnit.NANOSECONDS);
    }

    private static void runReportingErrors(Runnable task) {
        try {
            task.run();
        } catch (RuntimeException failure) {
            var thread = Thread.currentThread();
            thread.getUncaughtExceptionHandler().uncaughtException(thread, failure);
        }
    }
}
