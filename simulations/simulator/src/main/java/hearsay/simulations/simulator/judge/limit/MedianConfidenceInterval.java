package hearsay.simulations.simulator.judge.limit;

import java.util.List;
import java.util.Optional;
import org.apache.commons.statistics.distribution.BinomialDistribution;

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
    /// with a probability of at most 2.5 %.
    private static int rank(int count) {
        return BinomialDistribution.of(count, 0.5).inverseCumulativeProbability(ALPHA / 2);
    }
}
