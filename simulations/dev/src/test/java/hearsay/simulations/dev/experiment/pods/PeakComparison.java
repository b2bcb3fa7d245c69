package hearsay.simulations.dev.experiment.pods;

import static hearsay.simulations.dev.experiment.pods.RecordedResult.OVERESTIMATED_PEAKS;
import static hearsay.simulations.dev.experiment.pods.RecordedResult.PEAK_ERROR_PERCENT;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.simulator.judge.metric.Reading;
import java.util.List;
import java.util.Locale;

/// The peak memory of plain servers with some data, and the simulator's estimate, in megabytes.
record PeakComparison(String data, double plain, Reading predicted) {

    private static final double TOLERANCE = 0.15;

    /// Only estimates that are too high are a known difference. A low one could approve a memory
    /// limit that gets the server killed.
    static void assertAccurate(List<PeakComparison> comparisons, boolean hasDefaultSettings) {
        assertThat(comparisons)
                .filteredOn(comparison -> !comparison.agrees())
                .as("estimates that disagree")
                .hasSizeLessThanOrEqualTo(OVERESTIMATED_PEAKS.upperBound(0, hasDefaultSettings))
                .allSatisfy(miss ->
                        assertThat(Math.round(100 * miss.error()))
                                .isBetween(0L, (long) PEAK_ERROR_PERCENT.value()));
    }

    private boolean agrees() {
        return Math.abs(error()) <= TOLERANCE
                || (predicted.low() <= plain && plain <= predicted.high());
    }

    private double error() {
        return predicted.seen() / plain - 1;
    }

    @Override
    public String toString() {
        return String.format(
                Locale.ROOT,
                "plain %.0f MB, predicted %.0f (%.0f to %.0f), error %+.1f %%: %s",
                plain,
                predicted.seen(),
                predicted.low(),
                predicted.high(),
                100 * error(),
                data);
    }
}
