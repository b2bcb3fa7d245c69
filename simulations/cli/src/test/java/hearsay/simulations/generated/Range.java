package hearsay.simulations.generated;

import static java.lang.Double.POSITIVE_INFINITY;

import java.util.Locale;

/// The values of a metric that an oracle considers possible, including both ends.
record Range(String metric, double low, double high) {

    /// Saved times are rounded to microseconds.
    private static final double ROUNDING = 0.002;

    static Range atLeast(String metric, double low) {
        return new Range(metric, low, POSITIVE_INFINITY);
    }

    boolean excludes(double value) {
        return value < low - ROUNDING || value > high + ROUNDING;
    }

    boolean refutes(Rung limit) {
        return limit.metric().equals(metric) && !limit.holds(low) && !limit.holds(high);
    }

    boolean confirms(Rung limit) {
        return limit.metric().equals(metric) && limit.holds(low) && limit.holds(high);
    }

    @Override
    public String toString() {
        return String.format(Locale.ROOT, "%.1f to %.1f", low, high);
    }
}
