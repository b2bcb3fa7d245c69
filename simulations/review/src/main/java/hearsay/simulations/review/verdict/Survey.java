package hearsay.simulations.review.verdict;

import hearsay.simulations.launcher.deployment.Deployment;
import hearsay.simulations.review.analysis.DoubleFailures;
import hearsay.simulations.review.analysis.Remedy;
import hearsay.simulations.review.trial.PartitionTrial;
import hearsay.simulations.review.trial.PauseTrial;
import hearsay.simulations.review.trial.TrialScenario;
import hearsay.simulations.simulator.world.binary.ServerPlan;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The consequences of all single failures of one deployment.
///
/// @param findings empty if the deployment is down already
/// @param fatalCountAfterRemedy the number of fatal failures that remain with the remedy
/// @param trialCount the number of failure trials
public record Survey(
        Deployment deployment,
        List<Finding> findings,
        DoubleFailures doubleFailures,
        Optional<Remedy> remedy,
        int fatalCountAfterRemedy,
        Optional<PartitionTrial> partition,
        Optional<PauseTrial> pause,
        int trialCount) {

    static Survey ofOutage(Deployment deployment) {
        return new Survey(
                deployment,
                List.of(),
                DoubleFailures.NONE,
                Optional.empty(),
                0,
                Optional.empty(),
                Optional.empty(),
                0);
    }

    public List<Finding> fatalFindings() {
        return findings.stream().filter(Finding::isFatal).toList();
    }

    /// Returns the scenarios of the worst trial of each simulated failure, and of the partition and
    /// pause trials.
    public List<TrialScenario> scenarios() {
        List<TrialScenario> scenarios = new ArrayList<>();
        for (Finding finding : findings)
            finding.trials()
                    .filter(trials -> trials.failure().equals(finding.failure()))
                    .ifPresent(trials -> scenarios.add(trials.worst().scenario()));
        partition.ifPresent(trial -> scenarios.add(trial.scenario()));
        pause.ifPresent(trial -> scenarios.add(trial.scenario()));
        return scenarios;
    }

    /// Returns the names of the real servers on which the trials ran; empty for the model.
    public Optional<String> realServers() {
        return scenarios().stream()
                .map(TrialScenario::servers)
                .filter(servers -> !servers.isEmpty())
                .findFirst()
                .map(ServerPlan::describe);
    }
}
