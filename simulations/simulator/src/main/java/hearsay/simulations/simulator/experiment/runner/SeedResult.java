package hearsay.simulations.simulator.experiment.runner;

import hearsay.simulations.simulator.answer.RunRow;
import hearsay.simulations.simulator.answer.RunSummary;
import hearsay.simulations.simulator.answer.Verdict;
import hearsay.simulations.simulator.judge.invariant.InvariantResult;
import hearsay.simulations.simulator.judge.limit.Readings;
import hearsay.simulations.simulator.judge.metric.Metric;
import hearsay.simulations.simulator.judge.metric.MetricId;
import hearsay.simulations.simulator.run.RunResult;
import hearsay.simulations.simulator.world.RulesPlan;
import java.util.List;
import java.util.Optional;

/// The compact result of one seed in a campaign.
///
/// @param failedVerdicts the verdicts of violated or undecided invariants
/// @param durationNanos the run's duration in virtual time
/// @param runSummary the input for the textual summary; empty if the simulator failed, and for a
///   probe of an [Exploration]
public record SeedResult(
        long seed,
        List<InvariantResult> failedVerdicts,
        List<Metric> metrics,
        long hash,
        long durationNanos,
        Optional<RunSummary> runSummary) {

    /// A probe has no summary. Its only metrics name the user's rules that it has consulted.
    static SeedResult ofProbe(long number, RunResult result) {
        List<String> consulted =
                result.scenario()
                        .world()
                        .rules()
                        .map(rules -> rules.consultedDespite(result.doubts()))
                        .orElse(List.of());
        return new SeedResult(
                number,
                failedVerdictsOf(result),
                consulted.stream().map(rule -> Metric.count(rule, 1)).toList(),
                result.hash(),
                result.nanos(),
                Optional.empty());
    }

    /// Returns whether a probe has run to its end. An agent that is too old for probes runs a seed
    /// of the campaign instead, and returns its summary.
    public boolean isOfCompletedProbe() {
        return durationNanos > 0 && runSummary.isEmpty();
    }

    /// Returns the names of the overridden methods that the run has called.
    public List<String> consultedRules(RulesPlan rules) {
        if (isOfCompletedProbe()) return metrics.stream().map(Metric::name).toList();
        return MetricId.RULE_CALLS.find(metrics).orElse(0) == 0
                ? List.of()
                : rules.consultedDespite(verdict().doubts());
    }

    private static List<InvariantResult> failedVerdictsOf(RunResult result) {
        return result.verdicts().stream().filter(InvariantResult::isFailure).toList();
    }

    public static SeedResult of(RunResult result) {
        return new SeedResult(
                result.seed(),
                failedVerdictsOf(result),
                result.metrics(),
                result.hash(),
                result.nanos(),
                Optional.of(RunSummary.of(result)));
    }

    /// Returns whether the run has tried something other than what was asked.
    public boolean hasGap() {
        return verdict().hasGap();
    }

    public Verdict verdict() {
        return runSummary
                .map(RunSummary::verdict)
                .orElseGet(() -> Verdict.of(failedVerdicts, List.of()));
    }

    /// A run that has not reached its end has no evidence.
    public Readings readings() {
        return runSummary
                .map(summary -> summary.readings(metrics))
                .orElseGet(() -> new Readings(metrics, List.of()));
    }

    public RunRow toRow() {
        Verdict verdict = verdict();
        return new RunRow(
                seed,
                verdict.outcome(),
                verdict.hasGap(),
                readings(),
                verdict.incompleteOperation(),
                runSummary.flatMap(RunSummary::recovery),
                runSummary.map(RunSummary::breakdowns).orElse(List.of()));
    }
}
