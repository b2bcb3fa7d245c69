package hearsay.simulations.simulator.judge.metric;

import java.util.Locale;
import java.util.Optional;

/// The value of a metric in one run. [MetricId] creates and finds them.
///
/// @param name the quantity, such as "lost acknowledged writes"
/// @param value the number that was seen, for output; bounds are compared with [#reading()]
/// @param unit the symbol of its [Unit]
/// @param range empty if the value is exact
public record Metric(String name, double value, String unit, Optional<Reading> range) {

    public Metric(String name, double value, String unit) {
        this(name, value, unit, Optional.empty());
    }

    public static Metric count(String name, long value) {
        return new Metric(name, value, "");
    }

    public Reading reading() {
        return range.orElseGet(() -> Reading.exact(value));
    }

    /// Returns whether the run has seen a number that can be printed.
    public boolean wasSeen() {
        return !Double.isNaN(value);
    }

    public MetricId id() {
        return MetricId.named(name, Unit.ofSymbol(unit));
    }

    @Override
    public String toString() {
        var formatted =
                value == Math.rint(value)
                        ? Long.toString((long) value)
                        : String.format(Locale.ROOT, "%.3f", value);
        return name + ": " + formatted + (unit.isEmpty() ? "" : " " + unit);
    }
}
