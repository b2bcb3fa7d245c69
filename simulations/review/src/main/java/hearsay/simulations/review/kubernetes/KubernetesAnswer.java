package hearsay.simulations.review.kubernetes;

import hearsay.simulations.launcher.deployment.Notice;
import hearsay.simulations.review.trial.TrialScenario;
import java.util.List;

/// The result of reviewing manifests. Findings with the outcome UNKNOWN are also among the notices.
///
/// @param unmodelled a clause for each script or controller whose effects are not known
/// @param scenarios the rolling update and the drain that were simulated
public record KubernetesAnswer(
        Findings findings,
        List<String> unmodelled,
        List<Notice> notices,
        List<TrialScenario> scenarios) {

    public boolean isSafe() {
        return problems().isEmpty();
    }

    public List<String> problems() {
        return findings.sentences(Outcome::isProblem);
    }

    /// Returns the figures of the checks that passed.
    public List<String> details() {
        return findings.sentences(outcome -> outcome == Outcome.OK);
    }
}
