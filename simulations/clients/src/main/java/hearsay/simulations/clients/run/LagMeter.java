package hearsay.simulations.clients.run;

import java.util.concurrent.TimeUnit;

/// Tells an overloaded machine by how late a sleeping thread wakes up. Unlike the load average,
/// that reacts at once and respects the processor share of a container.
final class LagMeter {

    private static final int SAMPLES = 10;
    private static final long SLEEP_MILLIS = 10;

    /// Well below the shortest default timeout of a library, which is 250 ms.
    private static final long MAX_MEAN_LAG_MILLIS = 10;

    private LagMeter() {}

    /// Measures for a tenth of a second or more.
    static boolean isOverloaded() throws InterruptedException {
        long start = System.nanoTime();
        for (int i = 0; i < SAMPLES; i++) Thread.sleep(SLEEP_MILLIS);
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start) / SAMPLES - SLEEP_MILLIS
                > MAX_MEAN_LAG_MILLIS;
    }
}
