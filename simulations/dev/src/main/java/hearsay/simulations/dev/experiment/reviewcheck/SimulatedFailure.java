package hearsay.simulations.dev.experiment.reviewcheck;

import hearsay.simulations.launcher.deployment.Deployment;
import hearsay.simulations.launcher.deployment.Member;
import hearsay.simulations.launcher.deployment.Notices;
import hearsay.simulations.review.analysis.Failure;
import hearsay.simulations.review.trial.FailureTrials;
import hearsay.simulations.review.verdict.Finding;
import hearsay.simulations.review.verdict.ReviewEffort;
import hearsay.simulations.review.verdict.Survey;
import hearsay.simulations.review.verdict.Surveyor;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/// The outcome of a machine or zone failure in virtual time, for comparison with real servers.
///
/// @param nodeIndexes indexes of the failing nodes in the cluster's member list, masters first
/// @param outagesMillis one outage for each trial that recovered
record SimulatedFailure(
        String name, Set<Integer> nodeIndexes, boolean isFatal, List<Long> outagesMillis) {

    /// Simulates one failure of each kind that includes a master.
    static List<SimulatedFailure> simulateAll(
            Deployment cluster, int seedCount, Consumer<String> progress)
            throws InterruptedException {
        List<String> orderedIds = cluster.mastersFirst().stream().map(Member::id).toList();
        Survey survey =
                new Surveyor(new ReviewEffort(seedCount, false, true), new Notices(), progress)
                        .survey(cluster);
        List<SimulatedFailure> failures = new ArrayList<>();
        for (Finding finding : survey.findings()) {
            Failure failure = finding.failure();
            Optional<FailureTrials> trials =
                    finding.trials().filter(candidate -> candidate.failure().equals(failure));
            if (trials.isEmpty()
                    || failure.kind() == Failure.Kind.PROCESS
                    || finding.impact().failedMasters().isEmpty()) continue;
            Set<Integer> nodeIndexes =
                    failure.memberIds().stream()
                            .map(orderedIds::indexOf)
                            .collect(Collectors.toCollection(TreeSet::new));
            failures.add(
                    new SimulatedFailure(
                            failure.toString(),
                            nodeIndexes,
                            finding.isFatal(),
                            trials.get().outagesMillis()));
        }
        return failures;
    }
}
