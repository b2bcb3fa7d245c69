package hearsay.simulations.run.sample;

import hearsay.simulations.console.statistics.Sample;
import java.util.List;

/// The two-sample Kolmogorov-Smirnov test, which compares whole distributions rather than only
/// their medians.
///
/// ```
///   share of a sample that does not exceed x
///   1          ____┌───
///        ___┌─┘ ┌──┘
///      ┌┘   ↕   │           the distance is the longest ↕
///   0 ─┴────────┴──── x
/// ```
///
/// Commons Statistics has this test, but rejects a sample of one value, as `--runs 1` gives.
///
/// @param distance the test statistic, from 0 (identical samples) to 1 (one sample lies entirely
///   below the other)
/// @param probability the p-value: the probability that two samples from the same distribution are
///   at least this far apart
public record KolmogorovSmirnov(double distance, double probability) {

    /// @throws IllegalArgumentException if either sample is empty
    public static KolmogorovSmirnov of(List<Double> sampleA, List<Double> sampleB) {
        double[] first = Sample.of(sampleA).toArray();
        double[] second = Sample.of(sampleB).toArray();
        long gap = maxGap(first, second);
        return new KolmogorovSmirnov(
                (double) gap / ((long) first.length * second.length),
                1 - probabilityBelow(gap, first.length, second.length));
    }

    /// Returns the distance multiplied by both sample sizes, which is an integer. Values tied
    /// across the samples are consumed together.
    private static long maxGap(double[] first, double[] second) {
        long maxGap = 0;
        int i = 0;
        int j = 0;
        while (i < first.length && j < second.length) {
            double next = Math.min(first[i], second[j]);
            while (i < first.length && first[i] == next) i++;
            while (j < second.length && second[j] == next) j++;
            maxGap = Math.max(maxGap, gap(i, j, first.length, second.length));
        }
        return maxGap;
    }

    private static long gap(int i, int j, int first, int second) {
        return Math.abs((long) i * second - (long) j * first);
    }

    /// Returns the probability that two samples from the same distribution stay less than `gap`
    /// apart.
    ///
    /// Under that hypothesis, all interleavings of their values are equally likely. Taking the
    /// values one by one, the next belongs to each sample in proportion to that sample's remaining
    /// values. `inside[j]` is the probability of having taken `i` and `j` values without ever being
    /// `gap` apart. The result is exact if there are no ties. With ties, the true probability of
    /// reaching such a distance is smaller.
    private static double probabilityBelow(long gap, int first, int second) {
        var inside = new double[second + 1];
        for (int i = 0; i <= first; i++) {
            for (int j = 0; j <= second; j++) {
                double remaining = first - i + second - j + 1.0;
                double fromFirst = i == 0 ? 0 : inside[j] * (first - i + 1) / remaining;
                double fromSecond = j == 0 ? 0 : inside[j - 1] * (second - j + 1) / remaining;
                double probability = i + j == 0 ? 1 : fromFirst + fromSecond;
                inside[j] = gap(i, j, first, second) < gap ? probability : 0;
            }
        }
        return inside[second];
    }
}
