package hearsay.simulations.simulator.judge.limit;

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.OptionalInt;
import org.apache.commons.statistics.distribution.BetaDistribution;
import org.apache.commons.statistics.distribution.BinomialDistribution;

/// The runs beyond a bound, as evidence about their share among all seeds.
///
/// The intervals are one-sided and exact. Source: Clopper and Pearson, "The Use of Confidence or
/// Fiducial Limits Illustrated in the Case of the Binomial", 1934.
public record Share(int count, int runCount) {

    private static final int MAX_RUN_COUNT = 10_000_000;

    /// Returns the largest share that these runs cannot rule out.
    public double upperBound(double confidence) {
        if (count == runCount) return 1;
        return BetaDistribution.of(count + 1, runCount - count)
                .inverseCumulativeProbability(confidence);
    }

    public boolean isShownBelow(double share, double confidence) {
        return BinomialDistribution.of(runCount, share).cumulativeProbability(count)
                <= 1 - confidence;
    }

    public boolean isShownAbove(double share, double confidence) {
        return new Share(runCount - count, runCount).isShownBelow(1 - share, confidence);
    }

    /// Returns how many runs would show on which side of a share this one lies, if it stays the
    /// same. Empty if the two are too close.
    public OptionalInt runsNeeded(double share, double confidence) {
        int tooFew = runCount;
        int enough = runCount;
        do {
            if (enough > MAX_RUN_COUNT) return OptionalInt.empty();
            enough *= 2;
        } while (!wouldDecide(enough, share, confidence));
        while (enough - tooFew > 1) {
            int middle = (tooFew + enough) / 2;
            if (wouldDecide(middle, share, confidence)) enough = middle;
            else tooFew = middle;
        }
        return OptionalInt.of(enough);
    }

    private boolean wouldDecide(int runs, double share, double confidence) {
        var larger = new Share((int) Math.round((double) count * runs / runCount), runs);
        return larger.isShownBelow(share, confidence) || larger.isShownAbove(share, confidence);
    }

    /// Formats 0.999 as `99.9`.
    public static String formatPercent(double share) {
        return BigDecimal.valueOf(100 * share)
                .round(new MathContext(8))
                .stripTrailingZeros()
                .toPlainString();
    }

    /// Rounds up to a whole percent, or to one digit below that.
    public static double roundUp(double share) {
        return BigDecimal.valueOf(share)
                .round(new MathContext(8))
                .round(new MathContext(share < 0.1 ? 1 : 2, RoundingMode.UP))
                .doubleValue();
    }
}
