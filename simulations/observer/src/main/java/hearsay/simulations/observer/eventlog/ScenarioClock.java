package hearsay.simulations.observer.eventlog;

import java.math.BigDecimal;

/// Converts between the two sides of a run's boundary: the runtime, whose timer starts with the
/// boot, and all input and output, in which time 0 is the scenario's start.
///
/// A simulation cannot count from the scenario's start itself, because the length of its boot is
/// known only afterwards. Its records therefore have raw timer readings, which mean as little to a
/// user as those of [System#nanoTime]. Each time that is printed, saved or parsed passes through
/// this class.
///
/// Times are rounded up. An event has thus happened by its printed time, and `--at` with that time
/// finds its effect.
///
/// @param startNanos the timer's reading at the scenario's start
public record ScenarioClock(long startNanos) {

    /// The clock of a runtime whose timer starts at time 0, such as a run on real processes.
    public static final ScenarioClock ZERO = new ScenarioClock(0);

    private static final long NANOS_PER_MICRO = 1_000;
    private static final long NANOS_PER_MILLI = 1_000_000;

    /// Returns the nanoseconds from the scenario's start to a reading; negative during the boot.
    public long nanos(long timerNanos) {
        return timerNanos - startNanos;
    }

    public long micros(long timerNanos) {
        return Math.ceilDiv(nanos(timerNanos), NANOS_PER_MICRO);
    }

    public long millis(long timerNanos) {
        return Math.ceilDiv(nanos(timerNanos), NANOS_PER_MILLI);
    }

    /// Returns the timer's reading at a time of the scenario. It saturates, so that a time in the
    /// far future stays there.
    public long toTimer(long scenarioNanos) {
        return Math.min(scenarioNanos, Long.MAX_VALUE - startNanos) + startNanos;
    }

    /// Formats a reading as seconds with three decimals and no unit: `13.124`, `-0.500`.
    public String format(long timerNanos) {
        return BigDecimal.valueOf(millis(timerNanos), 3).toPlainString();
    }

    /// Like [#format], with six decimals.
    public String formatMicros(long timerNanos) {
        return BigDecimal.valueOf(micros(timerNanos), 6).toPlainString();
    }
}
