package hearsay.simulations.answer;

import hearsay.simulations.check.InvariantResult;
import hearsay.simulations.check.MetricId;
import hearsay.simulations.doubt.Doubt;
import hearsay.simulations.doubt.Doubt.Kind;
import hearsay.simulations.limit.Limit;
import hearsay.simulations.scenario.FaultResult;
import hearsay.simulations.scenario.RunResult;
import hearsay.simulations.scenario.Scenario;
import java.util.ArrayList;
import java.util.List;

/// Collects the doubts about one run, and those that only all runs of a scenario together show.
final class RunDoubts {
    static final Doubt UNANSWERED_ATTEMPTS =
            Kind.HIDDEN_LOSS.of(
                    "Later writes to the same keys may hide lost writes. To count losses exactly, use kind = sets.");

    static final Doubt NOT_RECORDED =
            Kind.EARLIER_RELEASE.of(
                    "A run was made by an earlier release, which did not name its warnings. Run it again.");

    private RunDoubts() {}

    static List<Doubt> of(RunResult run) {
        List<Doubt> doubts = new ArrayList<>(run.doubts());
        run.unobservedFault().map(RunDoubts::unobservedFault).ifPresent(doubts::add);
        if (isPositive(MetricId.AMBIGUOUS_KEYS, run)
                && isPositive(MetricId.ACKNOWLEDGED_WRITES, run)) doubts.add(UNANSWERED_ATTEMPTS);
        if (isPositive(MetricId.UNREADABLE_KEYS, run) || isPositive(MetricId.EVICTED_OR_LOST, run))
            doubts.add(
                    Kind.HIDDEN_LOSS.of(
                            "Keys that were evicted or could not be read back may hide lost writes."));
        for (InvariantResult result : run.verdicts()) {
            String name = result.invariant().name();
            if (result instanceof InvariantResult.NotObservable
                    && !run.scenario().uncheckedInvariants().contains(name))
                doubts.add(
                        Kind.UNCHECKED_INVARIANT.of(
                                "The invariant %s could not be checked in every run."
                                        .formatted(name)));
        }
        return doubts;
    }

    static List<Doubt> ofAll(List<Verdict> runs) {
        List<Verdict> conclusive = runs.stream().filter(run -> run.gaps().isEmpty()).toList();
        Verdict all = Verdict.ofAll(conclusive);
        List<Doubt> doubts = new ArrayList<>();
        if (!conclusive.isEmpty() && conclusive.size() < runs.size())
            doubts.add(Kind.INCONCLUSIVE_RUN.of("Some runs are inconclusive."));
        for (FaultResult fault : all.faults())
            if (fault.hits() == 0) doubts.add(Kind.NO_EFFECT.of(fault.describeMiss()));
        if (all.hasAllowedFailure() && all.violated().isEmpty())
            doubts.add(Kind.ALLOWED_FAILURE.of("A run had a failure that violates no invariant."));
        all.incompleteOperation()
                .map(operation -> "In a run, " + operation.describe())
                .map(Kind.INCOMPLETE_OPERATION::of)
                .ifPresent(doubts::add);
        return doubts;
    }

    /// Returns the reasons why a scenario may meet a limit too easily.
    static List<Doubt> about(Limit limit, Scenario scenario) {
        List<Doubt> doubts = new ArrayList<>();
        if (scenario.world().platform().original().lacksTimeout())
            doubts.add(
                    Kind.GUESSED_TIMEOUT.of(
                            "the copy may not have your cluster-node-timeout, on which the result depends. Set node-timeout"));
        if (limit.metric().equals(MetricId.AVAILABILITY)
                && scenario.schedule().healthyTime().isPresent())
            doubts.add(
                    Kind.EARLY_END.of(
                            "these runs end when they are healthy, so their availability depends on their length. Limit the outage, or set ends-when-healthy=off"));
        return doubts;
    }

    static Doubt unobservedFault(String fault) {
        return Kind.UNOBSERVED_FAULT.of(
                "The clients had stopped before the fault '%s', so no outage could be measured for it."
                        .formatted(fault));
    }

    private static boolean isPositive(MetricId metric, RunResult run) {
        return metric.find(run.metrics()).orElse(0) > 0;
    }
}
