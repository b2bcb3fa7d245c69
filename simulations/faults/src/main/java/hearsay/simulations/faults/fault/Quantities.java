package hearsay.simulations.faults.fault;

import hearsay.node.config.SizeSyntax;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Parses and formats durations and numbers in scenario syntax: `500ms`, `2s`, `0.1`, `5%`.
public final class Quantities {

    private static final Pattern DURATION =
            Pattern.compile("(-?[0-9]+(?:\\.[0-9]+)?)\\s*([a-zµ]+)");

    /// Parsing a number takes quadratic time.
    private static final int MAX_LENGTH = 1_000;

    private Quantities() {}

    /// @throws IllegalArgumentException if the text is not a duration with a unit
    public static Duration parseDuration(String text) {
        Matcher matcher = DURATION.matcher(text.strip());
        long unit = matcher.matches() ? nanosPerUnit(matcher.group(2)) : 0;
        if (unit == 0)
            throw new IllegalArgumentException(
                    "'"
                            + text.strip()
                            + "' is not a duration; expected a number with one of the units ns, us,"
                            + " ms, s, m, h, d, as in 500ms");
        try {
            return Duration.ofNanos(
                    parseDecimal(matcher.group(1))
                            .multiply(BigDecimal.valueOf(unit))
                            .longValueExact());
        } catch (ArithmeticException _) {
            throw new IllegalArgumentException(
                    "'" + text.strip() + "' is finer than a nanosecond or longer than 290 years");
        }
    }

    private static long nanosPerUnit(String unit) {
        return switch (unit) {
            case "ns", "nano", "nanos", "nanosecond", "nanoseconds" -> 1;
            case "us", "µs", "micro", "micros", "microsecond", "microseconds" -> 1_000;
            case "ms", "msec", "milli", "millis", "millisecond", "milliseconds" -> 1_000_000;
            case "s", "sec", "secs", "second", "seconds" -> 1_000_000_000L;
            case "m", "min", "mins", "minute", "minutes" -> 60_000_000_000L;
            case "h", "hour", "hours" -> 3_600_000_000_000L;
            case "d", "day", "days" -> 86_400_000_000_000L;
            default -> 0;
        };
    }

    /// Parses a number from 0 to 1, or a percentage.
    ///
    /// @throws IllegalArgumentException if the text is neither
    public static double parseFraction(String text) {
        String trimmed = text.strip();
        boolean isPercent = trimmed.endsWith("%");
        double value =
                parseNumber(
                                isPercent
                                        ? trimmed.substring(0, trimmed.length() - 1).strip()
                                        : trimmed)
                        / (isPercent ? 100 : 1);
        if (value >= 0 && value <= 1) return value;
        throw new IllegalArgumentException(
                "'"
                        + trimmed
                        + "' is not a fraction; expected a number from 0 to 1, or from 0% to 100%");
    }

    /// @throws IllegalArgumentException if the text is not a number
    public static double parseNumber(String text) {
        return parseDecimal(text).doubleValue();
    }

    /// @throws IllegalArgumentException if the text is not a number
    public static BigDecimal parseDecimal(String text) {
        String number = text.strip();
        requireShort(number);
        try {
            return new BigDecimal(number);
        } catch (NumberFormatException _) {
            throw new IllegalArgumentException("'" + number + "' is not a number");
        }
    }

    private static void requireShort(String number) {
        ArgumentChecks.requireAtMost("the length of a number", number.length(), MAX_LENGTH);
    }

    /// Formats a duration in the largest exact unit up to seconds: `1500ms`, `2s`.
    public static String of(Duration duration) {
        long nanos = duration.toNanos();
        if (nanos % 1_000_000_000 == 0) return nanos / 1_000_000_000 + "s";
        if (nanos % 1_000_000 == 0) return nanos / 1_000_000 + "ms";
        if (nanos % 1_000 == 0) return nanos / 1_000 + "us";
        return nanos + "ns";
    }

    /// Parses a number of bytes with the units of redis.conf: `4k` is 4000, and `4kb` is 4096.
    public static long parseBytes(String text) {
        requireShort(text);
        OptionalLong size = SizeSyntax.REDIS_CONF.parse(text);
        if (size.isPresent()) return size.getAsLong();
        // HOCON also has numbers such as 1e6.
        double number = parseNumber(text);
        if (number >= 0 && number <= Long.MAX_VALUE && number == Math.rint(number))
            return (long) number;
        throw new IllegalArgumentException("'" + text + "' is not a number of bytes");
    }
}
