package hearsay.simulations.run.realtime;

import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;

/// Polls until real processes satisfy a condition.
public final class Polling {

    private static final int INTERVAL_MILLIS = 50;

    /// Long enough for any step of a healthy process on a busy machine.
    public static final Duration TIMEOUT = Duration.ofSeconds(60);

    private Polling() {}

    /// Returns true as soon as the condition holds, or false after the timeout.
    public static boolean await(Duration timeout, BooleanSupplier condition)
            throws InterruptedException {
        return pollUntil(timeout, condition::getAsBoolean, holds -> holds);
    }

    /// Returns the first value that meets the condition, or the last one after the timeout.
    public static <T> T pollUntil(Duration timeout, Supplier<T> supplier, Predicate<T> condition)
            throws InterruptedException {
        long deadlineNanos = System.nanoTime() + timeout.toNanos();
        while (true) {
            T value = supplier.get();
            if (condition.test(value) || System.nanoTime() - deadlineNanos > 0) return value;
            Thread.sleep(INTERVAL_MILLIS);
        }
    }
}
