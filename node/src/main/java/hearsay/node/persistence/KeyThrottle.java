package hearsay.node.persistence;

import hearsay.node.port.Stopwatch;

/// Throttles a snapshot so that tests can act while it runs. Enforces an average delay per key
/// since the start, and has no cost when the delay is 0.
///
/// A positive delay is in microseconds per key. A negative delay `-n` means one microsecond per `n`
/// keys.
///
/// Source: `rdb-key-save-delay` and `key-load-delay` of Redis 7.2.
public final class KeyThrottle {

    private final Stopwatch stopwatch;
    private double accumulatedDelayMicros;

    public KeyThrottle(long nowMillis) {
        stopwatch = new Stopwatch(nowMillis);
    }

    /// Returns the total delay for `keyCount` keys, in microseconds.
    public static double totalDelayMicros(long keyCount, int delay) {
        return delay >= 0 ? (double) keyCount * delay : (double) keyCount / -delay;
    }

    /// Records that `keyCount` more keys have been processed.
    public void recordKeys(long keyCount, int delay) {
        if (delay != 0) accumulatedDelayMicros += totalDelayMicros(keyCount, delay);
    }

    /// Returns whether the delay for all processed keys has elapsed.
    ///
    /// @param delay the current setting; resetting it to 0 ends the wait
    public boolean canProceed(int delay, long nowMillis) {
        return delay == 0 || accumulatedDelayMicros <= stopwatch.elapsedMillis(nowMillis) * 1000.0;
    }
}
