package hearsay.simulations.review.trial;

import hearsay.simulations.review.analysis.Failure;
import hearsay.simulations.simulator.experiment.runner.SeedRuns;
import hearsay.simulations.simulator.judge.invariant.Invariants;
import hearsay.simulations.simulator.judge.metric.MetricId;
import hearsay.simulations.simulator.run.RunResult;
import java.time.Duration;
import java.util.List;

/// The writes that are lost when a machine or zone is cut off, with clients on both sides.
public record PartitionTrial(
        Failure failure, int lostWrites, long acknowledgedWrites, TrialScenario scenario) {

    public static final int CLIENT_COUNT = 100;

    private static final Duration WARM_UP = Duration.ofSeconds(5);

    public static PartitionTrial run(ScenarioWriter writer, Failure failure) {
        TrialScenario scenario =
                writer.scenario(
                        failure + " is cut off",
                        writer.fault(
                                WARM_UP, "isolate", failure.memberIds(), ", clients = both-sides"),
                        WARM_UP.plus(writer.deployment().detectionTimeout().multipliedBy(2))
                                .plusSeconds(15),
                        1,
                        "{ kind = counters, rate = 200, clients = %s }".formatted(CLIENT_COUNT));
        RunResult result =
                SeedRuns.of(
                        scenario.parse().with(List.of(Invariants.ACKNOWLEDGED_WRITES.name())), 1);
        return new PartitionTrial(
                failure,
                (int) MetricId.LOST_WRITES.require(result.metrics()),
                (long) MetricId.ACKNOWLEDGED_WRITES.require(result.metrics()),
                scenario);
    }
}
