package hearsay.simulations.faults.text;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.Locale;

/// Formats durations for people to read, independent of the locale.
public final class Durations {

    private static final double NANOS_PER_MILLI = 1e6;
    private static final double MILLIS_PER_SECOND = 1e3;

    private Durations() {}

    /// Rounds to a unit and precision that suit the size: `0.4 ms`, `12 ms`, `8.7 s`.
    public static String format(Duration duration) {
        return formatNanos(duration.toNanos());
    }

    /// Like [#format], for a number of nanoseconds.
    public static String formatNanos(double nanos) {
        return formatMillis(nanos / NANOS_PER_MILLI);
    }

    /// Like [#format], for a number of milliseconds.
    public static String formatMillis(double millis) {
        // The thresholds are the values at which rounding would give "10.0 ms" and "1000 ms".
        double magnitude = Math.abs(millis);
        if (magnitude >= 999.5) return formatSeconds(millis / MILLIS_PER_SECOND, 1);
        return formatDecimal(millis, magnitude >= 9.95 || millis == Math.rint(millis) ? 0 : 1)
                + " ms";
    }

    /// Formats seconds with a fixed precision, for times that are compared: `8.70 s`.
    public static String formatSeconds(double seconds, int decimals) {
        return formatDecimal(seconds, decimals) + " s";
    }

    /// Formats seconds without rounding and without trailing zeros: `27.5 s`, `2 s`.
    public static String formatExactSeconds(Duration duration) {
        return BigDecimal.valueOf(duration.toNanos(), 9).stripTrailingZeros().toPlainString()
                + " s";
    }

    /// Formats a number without a unit, for a table cell whose heading names the unit: `8.70`.
    public static String formatDecimal(double value, int decimals) {
        return String.format(Locale.ROOT, "%." + decimals + "f", value);
    }
}
