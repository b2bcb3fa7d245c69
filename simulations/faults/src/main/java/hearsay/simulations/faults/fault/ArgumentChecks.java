package hearsay.simulations.faults.fault;

import java.time.Duration;

/// Argument validation shared by several value types.
public final class ArgumentChecks {

    private ArgumentChecks() {}

    public static void requireProbability(double probability) {
        if (!(probability >= 0 && probability <= 1))
            throw new IllegalArgumentException(
                    "a probability must be from 0 to 1, but was " + probability);
    }

    public static void requireAtMost(String name, long value, long max) {
        if (value > max)
            throw new IllegalArgumentException(
                    "%s must be at most %s, but was %s".formatted(name, max, value));
    }

    public static void requirePositive(String name, Duration duration) {
        if (duration.isNegative() || duration.isZero())
            throw new IllegalArgumentException(
                    name + " must be longer than 0s, but was " + Quantities.of(duration));
    }

    public static void requireNonNegative(String name, Duration duration) {
        if (duration.isNegative())
            throw new IllegalArgumentException(
                    name + " must not be negative, but was " + Quantities.of(duration));
    }
}
