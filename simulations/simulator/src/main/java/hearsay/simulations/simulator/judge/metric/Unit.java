package hearsay.simulations.simulator.judge.metric;

import hearsay.simulations.faults.fault.Quantities;
import hearsay.simulations.faults.text.ByteSizes;
import hearsay.simulations.faults.text.Durations;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.Locale;
import java.util.OptionalDouble;
import java.util.stream.Stream;

/// The unit of a metric. It parses the amounts in bounds, and prints values.
public enum Unit {
    COUNT(""),
    MILLIS("ms"),
    MEGABYTES("MB"),

    /// A percentage that may well be below 1, so that a bare `0.5` means 0.5 %.
    PERCENT("%"),

    /// A percentage that matters near 100, so that a bare `0.5` means 50 %.
    SHARE("%");

    private static final double BYTES_PER_MB = 1 << 20;

    /// A bare number of this size was meant as bytes.
    private static final double MAX_BARE_MEGABYTES = 1_000_000;

    /// This share of a value just covers the margin of the memory model.
    private static final double RESOLUTION = 0.125;

    /// Real servers are observed through requests, of which a shard usually gets several a second.
    private static final double TIME_RESOLUTION_MILLIS = 500;

    private final String symbol;

    Unit(String symbol) {
        this.symbol = symbol;
    }

    public String symbol() {
        return symbol;
    }

    static Unit ofSymbol(String symbol) {
        return Stream.of(values())
                .filter(unit -> unit.symbol.equals(symbol))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("unknown unit '" + symbol + "'"));
    }

    /// Parses an amount such as `2s`, `2G` or `95%`. Returns empty if it has another unit.
    ///
    /// @param suffix the letters after the number, in lower case
    /// @throws IllegalArgumentException if a size is evidently in bytes
    public OptionalDouble parse(String number, String suffix) {
        if (suffix.isEmpty()) return OptionalDouble.of(parseBare(new BigDecimal(number)));
        try {
            return switch (this) {
                case COUNT -> OptionalDouble.empty();
                case MILLIS ->
                        OptionalDouble.of(
                                Quantities.parseDuration(number + suffix).toNanos() / 1e6);
                case MEGABYTES ->
                        OptionalDouble.of(
                                Double.parseDouble(number)
                                        * Quantities.parseBytes("1" + suffix)
                                        / BYTES_PER_MB);
                case PERCENT, SHARE ->
                        suffix.equals(symbol)
                                ? OptionalDouble.of(Double.parseDouble(number))
                                : OptionalDouble.empty();
            };
        } catch (IllegalArgumentException _) {
            return OptionalDouble.empty();
        }
    }

    private double parseBare(BigDecimal number) {
        double value = number.doubleValue();
        if (this == MEGABYTES && value >= MAX_BARE_MEGABYTES)
            throw new IllegalArgumentException(
                    "'%s' counts megabytes, not bytes; expected a unit, as in 4gb"
                            .formatted(number));
        return this == SHARE && value <= 1 ? number.movePointRight(2).doubleValue() : value;
    }

    /// Returns the error that a measured value may have and still be reported as one number.
    double resolutionAt(double value) {
        return switch (this) {
            case COUNT, PERCENT -> 0;
            case MILLIS -> Math.max(TIME_RESOLUTION_MILLIS, RESOLUTION * value);
            case MEGABYTES, SHARE -> RESOLUTION * value;
        };
    }

    /// Formats a value with as many digits as a reader needs.
    public String format(double value) {
        if (Double.isInfinite(value)) return "never";
        if (this == MILLIS) return value == 0 ? "0 ms" : Durations.formatMillis(value);
        if (this == MEGABYTES) return ByteSizes.format(value * BYTES_PER_MB);
        // An availability differs in its distance from 100 %.
        if (this != COUNT && value > 90 && value <= 100)
            return BigDecimal.valueOf(100).subtract(round(100 - value, 2)).toPlainString() + " %";
        String number =
                value >= 100
                        ? String.format(Locale.ROOT, "%,.0f", value)
                        : round(value, value < 10 ? 2 : 3).toPlainString();
        return (number + " " + symbol).strip();
    }

    /// Formats the range of a reading that has a value, such as `at least 4.2 s`.
    public String formatRange(Reading reading) {
        if (reading.isExact()) return format(reading.low());
        return Double.isInfinite(reading.high())
                ? "at least " + format(reading.low())
                : format(reading.low()) + " to " + format(reading.high());
    }

    /// Uses as many digits as it takes to show on which side of a bound the value is.
    public String formatAgainst(double value, double bound) {
        if (Double.isInfinite(value)) return "never";
        if (!format(value).equals(format(bound)) || (this == COUNT && value == Math.rint(value)))
            return format(value);
        var exact = BigDecimal.valueOf(value);
        int digits = this == MILLIS ? 3 : Math.max(5, exact.precision() - exact.scale());
        BigDecimal rounded;
        do rounded = round(value, digits++);
        while (Math.signum(rounded.doubleValue() - bound) != Math.signum(value - bound));
        if (this == MILLIS && value >= 1000)
            return rounded.movePointLeft(3).stripTrailingZeros().toPlainString() + " s";
        return (rounded.toPlainString() + " " + symbol).strip();
    }

    private static BigDecimal round(double value, int digits) {
        return BigDecimal.valueOf(value).round(new MathContext(digits)).stripTrailingZeros();
    }
}
