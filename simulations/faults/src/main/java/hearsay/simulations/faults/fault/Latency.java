package hearsay.simulations.faults.fault;

import java.time.Duration;
import java.util.Locale;
import java.util.Objects;

/// A latency distribution, for example of packets or fsyncs.
///
/// ```
/// 1ms            constant
/// 1ms..5ms       uniform
/// about 1ms 0.5  log-normal with median 1ms and sigma 0.5, like network round trips: few are
///                much shorter, some much longer
/// normal 1ms 0.2 normal with mean 1ms and a standard deviation of 0.2 times the mean
/// tail 1ms..3ms  at least 1ms and 3ms on average, exponentially distributed: a few take very long
/// ```
///
/// @param shape the type of distribution
/// @param low the minimum; the median for `about`, the mean for `normal`
/// @param high the maximum; the mean for `tail`; equal to `low` for the others
/// @param deviation of the natural logarithm for `about`, relative to the mean for `normal`; 0 for
///   the others
public record Latency(Shape shape, Duration low, Duration high, double deviation) {

    /// The type of distribution.
    public enum Shape {
        FIXED,
        UNIFORM,
        LOG_NORMAL,
        NORMAL,
        EXPONENTIAL
    }

    /// Typical latency between two machines on a local network.
    public static final Latency LOCAL = uniform(Duration.ofNanos(100_000), Duration.ofMillis(1));

    /// Zero latency.
    public static final Latency NONE = fixed(Duration.ZERO);

    public Latency {
        Objects.requireNonNull(shape);
        if (low.isNegative()) throw new IllegalArgumentException("a latency must not be negative");
        if (high.compareTo(low) < 0)
            throw new IllegalArgumentException(
                    "a latency range must give the minimum first, but "
                            + Quantities.of(high)
                            + " is below "
                            + Quantities.of(low));
        if (!(deviation >= 0 && deviation <= 5))
            throw new IllegalArgumentException(
                    "a latency's deviation must be from 0 to 5, but was " + deviation);
    }

    public static Latency fixed(Duration duration) {
        return new Latency(Shape.FIXED, duration, duration, 0);
    }

    public static Latency uniform(Duration low, Duration high) {
        return new Latency(Shape.UNIFORM, low, high, 0);
    }

    public static Latency logNormal(Duration median, double deviation) {
        return new Latency(Shape.LOG_NORMAL, median, median, deviation);
    }

    /// Returns a normal distribution, with negative samples clamped to 0.
    ///
    /// @param deviation relative to the mean
    public static Latency normal(Duration mean, double deviation) {
        return new Latency(Shape.NORMAL, mean, mean, deviation);
    }

    /// Returns a distribution with the minimum `low`, the mean `mean` and an exponential tail.
    public static Latency exponential(Duration low, Duration mean) {
        return new Latency(Shape.EXPONENTIAL, low, mean, 0);
    }

    /// @throws IllegalArgumentException if the text is not a valid latency
    public static Latency parse(String text) {
        String normalized = text.strip().toLowerCase(Locale.ROOT);
        if (normalized.startsWith("about ") || normalized.startsWith("normal ")) {
            String[] parts = normalized.split("\\s+");
            if (parts.length > 3)
                throw new IllegalArgumentException(
                        "'" + text + "' is not a latency; expected for instance 'about 1ms 0.5'");
            Duration center = Quantities.parseDuration(parts[1]);
            double deviation = parts.length == 2 ? 0.5 : Quantities.parseNumber(parts[2]);
            return parts[0].equals("about")
                    ? logNormal(center, deviation)
                    : normal(center, deviation);
        }
        if (normalized.startsWith("tail ")) {
            var range = parse(normalized.substring("tail ".length()));
            return exponential(range.low, range.high);
        }
        int separatorIndex = normalized.indexOf("..");
        if (separatorIndex < 0) return fixed(Quantities.parseDuration(normalized));
        return uniform(
                Quantities.parseDuration(normalized.substring(0, separatorIndex)),
                Quantities.parseDuration(normalized.substring(separatorIndex + 2)));
    }

    /// Formats the latency in the form that [#parse] accepts.
    @Override
    public String toString() {
        return switch (shape) {
            case FIXED -> Quantities.of(low);
            case UNIFORM -> Quantities.of(low) + ".." + Quantities.of(high);
            case LOG_NORMAL -> "about " + Quantities.of(low) + " " + deviation;
            case NORMAL -> "normal " + Quantities.of(low) + " " + deviation;
            case EXPONENTIAL -> "tail " + Quantities.of(low) + ".." + Quantities.of(high);
        };
    }
}
