package hearsay.simulations.review.verdict;

import hearsay.simulations.launcher.deployment.Deployment;
import hearsay.simulations.review.analysis.Failure;
import hearsay.simulations.review.analysis.FailureCause;
import hearsay.simulations.review.analysis.Impact;
import hearsay.simulations.review.trial.FailureTrials;
import java.util.Optional;
import java.util.OptionalLong;

/// The result for one failure.
///
/// @param trials of this failure or an equivalent one; empty if only the rules were applied
public record Finding(Failure failure, Impact impact, Optional<FailureTrials> trials) {

    static Finding byRules(Deployment deployment, Failure failure) {
        return new Finding(failure, Impact.of(deployment, failure.memberIds()), Optional.empty());
    }

    /// Returns true unless the rules and all trials show a recovery.
    public boolean isFatal() {
        return impact.isFatal() || trials.filter(results -> !results.allRecovered()).isPresent();
    }

    /// Returns a clause that explains why the failure is fatal.
    public String reason() {
        return impact.cause()
                .map(FailureCause::text)
                .orElseGet(() ->
                        "no healthy replica won an election in the simulation with seed "
                                + trials.orElseThrow().worst().seed());
    }

    /// Returns the median outage; empty if the failure is fatal or needs a trial that was not run.
    public OptionalLong outageMillis() {
        if (isFatal()) return OptionalLong.empty();
        if (trials.isPresent()) return OptionalLong.of(trials.get().medianOutageMillis());
        return impact.failedMasters().isEmpty() ? OptionalLong.of(0) : OptionalLong.empty();
    }
}
