package hearsay.simulations.console;

import hearsay.simulations.faults.fault.Quantities;
import java.time.Duration;

/// Converters for times on the command line. All accept the durations of a scenario, such as
/// `500ms`, `1.5s` and `2m`. They differ in the meaning of a bare number, and in the type that the
/// command needs.
public final class TimeOption {

    private TimeOption() {}

    /// Requires a unit.
    public static final class WithUnit extends ValueConverter<Duration> {
        @Override
        protected Duration parse(String text) {
            return Quantities.parseDuration(text);
        }
    }

    /// Checks a time like [WithUnit], and keeps its text for the output.
    public static final class AsWritten extends ValueConverter<String> {
        @Override
        protected String parse(String text) {
            var _ = Quantities.parseDuration(text);
            return text;
        }
    }

    /// Converts a moment of a run. A bare number is in seconds, as the event log prints it.
    public static final class Moment extends ValueConverter<Duration> {
        @Override
        protected Duration parse(String text) {
            try {
                return parseWithDefaultUnit(text, "s");
            } catch (IllegalArgumentException e) {
                throw new IllegalArgumentException(
                        "'%s' is not a time; expected seconds since the scenario's start, such as 12.5 or 12500ms"
                                .formatted(text),
                        e);
            }
        }
    }

    /// Converts a command's timeout to seconds, which are also the unit of a bare number. It rounds
    /// up, so that a command never gives up early.
    public static final class Seconds extends ValueConverter<Integer> {
        @Override
        protected Integer parse(String text) {
            Duration time = parseWithDefaultUnit(text, "s");
            boolean roundsUp = time.isPositive() && time.toNanosPart() > 0;
            return toInt(time.toSeconds() + (roundsUp ? 1 : 0), text);
        }
    }

    /// Converts a server's setting to milliseconds, which are also the unit of a bare number.
    public static final class Millis extends ValueConverter<Long> {
        @Override
        protected Long parse(String text) {
            Duration time = parseWithDefaultUnit(text, "ms");
            if (!time.equals(Duration.ofMillis(time.toMillis())))
                throw new IllegalArgumentException(
                        "'%s' is not a whole number of milliseconds; expected a time such as 1500ms or 1.5s"
                                .formatted(text));
            return time.toMillis();
        }
    }

    /// Converts like [Millis], to an `int`.
    public static final class IntMillis extends ValueConverter<Integer> {
        @Override
        protected Integer parse(String text) {
            return toInt(new Millis().parse(text), text);
        }
    }

    private static Duration parseWithDefaultUnit(String text, String unit) {
        boolean isBare = text.matches("[-+]?[0-9]+(\\.[0-9]+)?");
        return Quantities.parseDuration(isBare ? text.replace("+", "") + unit : text);
    }

    private static int toInt(long value, String text) {
        if (value != (int) value)
            throw new IllegalArgumentException(
                    "'%s' is too long; choose a shorter time".formatted(text));
        return (int) value;
    }
}
