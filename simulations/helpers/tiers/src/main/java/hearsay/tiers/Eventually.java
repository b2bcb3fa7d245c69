package hearsay.tiers;

import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicReference;
import org.awaitility.core.ConditionFactory;
import org.awaitility.core.ConditionTimeoutException;
import org.awaitility.core.ThrowingRunnable;

/// Awaitility with this project's defaults: polls on the test's thread, and retries after any
/// exception.
public final class Eventually {

    /// Default timeout, long enough for any test on a busy machine.
    static final Duration TIMEOUT = Duration.ofMinutes(1);

    private Eventually() {}

    /// Returns once the assertion holds, or fails with its last error after a minute.
    public static void holds(ThrowingRunnable assertion) {
        holdsWithin(TIMEOUT, assertion);
    }

    /// Polls with a custom timeout, as needed when several JVMs start at once on a busy machine.
    public static void holdsWithin(Duration timeout, ThrowingRunnable assertion) {
        try {
            newPoller(timeout).untilAsserted(assertion);
        } catch (ConditionTimeoutException e) {
            throw new AssertionError("not within " + timeout + ": " + e.getCause(), e);
        }
    }

    /// Polls until the supplier returns without throwing, and returns its result.
    public static <T> T get(Callable<T> supplier) {
        var result = new AtomicReference<T>();
        holds(() -> result.set(supplier.call()));
        return result.get();
    }

    /// Polling takes CPU time from the nodes under test, so the pauses grow from 20 to 250 ms.
    private static ConditionFactory newPoller(Duration timeout) {
        return await().atMost(timeout)
                .pollInSameThread()
                .pollDelay(Duration.ZERO)
                .pollInterval((poll, _) -> Duration.ofMillis(Math.clamp(10L * poll, 20, 250)))
                .dontCatchUncaughtExceptions()
                .ignoreExceptions();
    }
}
