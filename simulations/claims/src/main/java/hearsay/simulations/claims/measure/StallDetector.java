package hearsay.simulations.claims.measure;

import java.util.concurrent.locks.LockSupport;

/// Detects stalls of the machine itself by repeatedly sleeping for a millisecond and tracking the
/// worst wake-up delay. A virtual machine pauses occasionally, and no node can reply during such a
/// pause.
final class StallDetector implements AutoCloseable {

    private static final long INTERVAL_NANOS = 1_000_000;

    private final Thread thread;
    private volatile boolean closed;
    private long maxDelayNanos;

    StallDetector() {
        thread = Thread.ofPlatform().name("sleeper").daemon().start(this::sleep);
    }

    private void sleep() {
        while (!closed) {
            long startNanos = System.nanoTime();
            LockSupport.parkNanos(INTERVAL_NANOS);
            recordDelay(System.nanoTime() - startNanos - INTERVAL_NANOS);
        }
    }

    private synchronized void recordDelay(long delayNanos) {
        maxDelayNanos = Math.max(maxDelayNanos, delayNanos);
    }

    /// Returns the worst wake-up delay since the last call, in milliseconds.
    synchronized double takeMaxDelayMillis() {
        double maxDelayMillis = maxDelayNanos / 1e6;
        maxDelayNanos = 0;
        return maxDelayMillis;
    }

    @Override
    public void close() {
        closed = true;
        try {
            thread.join();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
