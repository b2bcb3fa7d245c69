package hearsay.simulations.console.statistics;

import java.util.List;
import java.util.Optional;

/// A distribution-free 95 % confidence interval for the median of a sample.
///
/// Each value falls below or above the true median with equal probability, so it is unlikely that
/// nearly all fall on one side. The interval runs from the k-th smallest value to the k-th largest.
public record MedianConfidenceInterval(double lower, double to) {

    private static final double ALPHA = 0.05;

    /// Returns the interval, or empty for fewer than six values, which may all lie on one side of
    /// the median.
    public static Optional<MedianConfidenceInterval> of(List<Double> values) {
        int rank = rank(values.size());
        if (rank == 0) return Optional.empty();
        List<Double> sorted = values.stream().sorted().toList();
        return Optional.of(
                new MedianConfidenceInterval(
                        sorted.get(rank - 1), sorted.get(sorted.size() - rank)));
    }

    /// Returns the largest rank k such that fewer than k values lie on a given side of the median
    /// with a probability of at most 2.5 %. Uses logarithms, because 0.5 to the power of several
    /// thousand underflows a `double`.
    private static int rank(int count) {
        double cumulativeProbability = 0;
        double logBinomial = 0;
        for (int k = 0; k < count; k++) {
            cumulativeProbability += Math.exp(logBinomial - count * Math.log(2));
            if (cumulativeProbability > ALPHA / 2) return k;
            logBinomial += Math.log(count - k) - Math.log(k + 1);
        }
        return 0;
    }
}
