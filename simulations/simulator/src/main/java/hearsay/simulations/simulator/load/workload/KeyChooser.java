package hearsay.simulations.simulator.load.workload;

import java.util.Arrays;
import java.util.random.RandomGenerator;

/// Chooses among numbered keys according to a distribution.
final class KeyChooser {

    private final int keyCount;
    private final double hotFraction;

    /// The cumulative probability of each key, for a Zipf distribution.
    private final double[] cumulativeProbabilities;

    KeyChooser(KeyDistribution distribution, int keyCount) {
        this.keyCount = keyCount;
        hotFraction = distribution instanceof KeyDistribution.Hot(double fraction) ? fraction : 0;
        cumulativeProbabilities =
                distribution instanceof KeyDistribution.Zipf(double exponent)
                        ? zipfCdf(exponent, keyCount)
                        : new double[0];
    }

    int next(RandomGenerator rng) {
        if (cumulativeProbabilities.length > 0) {
            int index = Arrays.binarySearch(cumulativeProbabilities, rng.nextDouble());
            return Math.min(index < 0 ? -index - 1 : index, keyCount - 1);
        }
        if (hotFraction > 0 && rng.nextDouble() < hotFraction) return 0;
        return rng.nextInt(keyCount);
    }

    private static double[] zipfCdf(double exponent, int keyCount) {
        var sums = new double[keyCount];
        double sum = 0;
        for (int i = 0; i < keyCount; i++) {
            sum += StrictMath.pow(i + 1, -exponent);
            sums[i] = sum;
        }
        for (int i = 0; i < keyCount; i++) sums[i] /= sum;
        return sums;
    }
}
