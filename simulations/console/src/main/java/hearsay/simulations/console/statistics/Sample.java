package hearsay.simulations.console.statistics;

import java.util.Arrays;
import java.util.Collection;
import java.util.function.LongToDoubleFunction;
import java.util.function.ToDoubleFunction;

/// An immutable, non-empty sample of numbers, with its summary statistics.
///
/// The p-th percentile is the smallest value that at least p % of the sample do not exceed. If
/// exactly p % do not exceed it, the percentile lies halfway to the next value. The 50th percentile
/// is therefore the usual median, and a tail percentile of a small sample is its maximum.
///
/// Source: Hyndman and Fan, "Sample Quantiles in Statistical Packages", 1996, definition 2.
public final class Sample {

    private final double[] sorted;

    private Sample(double[] values) {
        if (values.length == 0)
            throw new IllegalArgumentException("a sample needs at least one value");
        sorted = values;
        Arrays.sort(sorted);
    }

    /// @throws IllegalArgumentException if there are no values
    public static Sample of(double... values) {
        return new Sample(values.clone());
    }

    /// @throws IllegalArgumentException if there are no values
    public static Sample of(Collection<? extends Number> values) {
        return of(values, Number::doubleValue);
    }

    /// @throws IllegalArgumentException if there are no items
    public static <T> Sample of(Collection<T> items, ToDoubleFunction<? super T> value) {
        return new Sample(items.stream().mapToDouble(value).toArray());
    }

    /// Returns a percentile of values that are stored elsewhere, such as in a histogram.
    ///
    /// @param size the number of values, at least 1
    /// @param valueAt returns the value at an index of the ascending order, counted from 0
    public static double percentile(double percent, long size, LongToDoubleFunction valueAt) {
        if (size < 1 || !(percent >= 0 && percent <= 100))
            throw new IllegalArgumentException(
                    "%s values have no percentile %s".formatted(size, percent));
        double rank = percent * size / 100;
        long lower = Math.max(0, (long) Math.ceil(rank) - 1);
        long upper = Math.min(size - 1, (long) rank);
        double value = valueAt.applyAsDouble(lower);
        return lower == upper ? value : (value + valueAt.applyAsDouble(upper)) / 2;
    }

    /// @param percent from 0 to 100
    public double percentile(double percent) {
        return percentile(percent, sorted.length, index -> sorted[(int) index]);
    }

    public double median() {
        return percentile(50);
    }

    public double p90() {
        return percentile(90);
    }

    public double min() {
        return sorted[0];
    }

    public double max() {
        return sorted[sorted.length - 1];
    }

    public double sum() {
        return Arrays.stream(sorted).sum();
    }

    public double mean() {
        return sum() / sorted.length;
    }

    public int size() {
        return sorted.length;
    }

    /// Returns the values in ascending order.
    public double[] toArray() {
        return sorted.clone();
    }
}
