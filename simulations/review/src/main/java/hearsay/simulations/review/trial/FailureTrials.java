package hearsay.simulations.review.trial;

import hearsay.simulations.console.statistics.Sample;
import hearsay.simulations.review.analysis.Failure;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;

/// The trials of one failure. Their results also apply to all equivalent failures.
public record FailureTrials(Failure failure, List<FailureTrial> runs) {

    public boolean allRecovered() {
        return runs.stream().allMatch(FailureTrial::hasRecovered);
    }

    /// Returns a trial that did not recover, or else the one with the longest outage.
    public FailureTrial worst() {
        return Collections.max(
                runs,
                Comparator.comparingLong(trial -> trial.outageMillis().orElse(Long.MAX_VALUE)));
    }

    public List<Long> outagesMillis() {
        return runs.stream()
                .flatMapToLong(trial -> trial.outageMillis().stream())
                .sorted()
                .boxed()
                .toList();
    }

    /// @throws IllegalArgumentException if no trial recovered
    public long medianOutageMillis() {
        return Math.round(Sample.of(outagesMillis()).median());
    }

    public long survivorOutageMedianMillis() {
        return Math.round(Sample.of(runs, FailureTrial::survivorOutageMillis).median());
    }
}
