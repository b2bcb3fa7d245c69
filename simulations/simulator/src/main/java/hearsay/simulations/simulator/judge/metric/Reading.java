package hearsay.simulations.simulator.judge.metric;

/// A measurement, with the range in which the run shows the true value to lie. It is made where the
/// metric is measured, because only that code knows what it could not observe.
///
/// @param seen the number that was observed; NaN if there is none
/// @param why the reason for the range, as a clause such as "the run ended in an outage"; "" if the
///   reading is exact
/// @param needed false for the duration of something that the run had no need of
public record Reading(double seen, double low, double high, String why, boolean needed) {

    private static final double INFINITY = Double.POSITIVE_INFINITY;

    public Reading {
        if (!(low <= high))
            throw new IllegalArgumentException("%s to %s is not a range".formatted(low, high));
    }

    public static Reading exact(double value) {
        return Double.isNaN(value) ? unmeasured() : new Reading(value, value, value, "", true);
    }

    public static Reading between(double seen, double low, double high, String why) {
        return new Reading(seen, low, high, low == high ? "" : why, true);
    }

    public static Reading atLeast(double seen, String why) {
        return between(seen, seen, INFINITY, why);
    }

    /// Returns a reading between 0 and what was seen.
    public static Reading atMost(double seen, String why) {
        return between(seen, 0, seen, why);
    }

    /// Returns the duration of something that did not end, which exceeds every bound.
    ///
    /// @param seen its duration until the end of the run, or NaN
    public static Reading never(double seen) {
        return new Reading(seen, INFINITY, INFINITY, "", true);
    }

    public static Reading unknown(String why) {
        return new Reading(Double.NaN, -INFINITY, INFINITY, why, true);
    }

    /// Returns the reading of a metric that the run does not have.
    public static Reading unmeasured() {
        return unknown("the run did not measure it");
    }

    /// Returns the duration of a failover in a run that needed none. Statistics omit such a run.
    public static Reading notNeeded() {
        return notNeeded(0, "");
    }

    /// Returns [#notNeeded()] for a run that waited for some time before the need went away. It
    /// leaves a bound below that time undecided.
    public static Reading notNeeded(double atMost, String why) {
        return new Reading(Double.NaN, 0, atMost, why, false);
    }

    /// Returns the best single number: what was seen, infinity for what never ended, or NaN.
    public double value() {
        return isNever() ? INFINITY : Math.clamp(seen, low, high);
    }

    public boolean hasValue() {
        return !Double.isNaN(value());
    }

    /// Returns whether the run has shown anything, if only for how long something was unfinished.
    public boolean isMeasured() {
        return needed && low > -INFINITY;
    }

    public boolean isExact() {
        return needed && low == high;
    }

    public boolean isNever() {
        return low == INFINITY;
    }
}
