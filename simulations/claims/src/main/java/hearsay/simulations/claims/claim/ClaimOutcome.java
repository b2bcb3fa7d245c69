package hearsay.simulations.claims.claim;

import hearsay.simulations.claims.claim.metric.MetricQuery;
import hearsay.simulations.claims.claim.metric.RunMetrics;
import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.simulator.answer.LimitResult;
import hearsay.simulations.simulator.answer.Outcome;
import hearsay.simulations.simulator.answer.Verdict;
import hearsay.simulations.simulator.judge.invariant.Invariants;
import hearsay.simulations.simulator.judge.limit.Bound;
import hearsay.simulations.simulator.judge.limit.Judgement;
import hearsay.simulations.simulator.judge.metric.Reading;
import hearsay.simulations.simulator.load.pattern.SessionLine;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/// The result of testing a claim.
///
/// @param runs the metrics of each run, by the subject of its trial
/// @param queries the query for each metric name that the claim uses, by that name
/// @param transcript the commands and replies of the first run; empty unless its workload is a
///   scripted client session
/// @param firstSeed the seed of the first run
record ClaimOutcome(
        Claim claim,
        Map<Trial.Subject, List<RunMetrics>> runs,
        Verdict verdictOfRuns,
        Map<String, MetricQuery> queries,
        List<SessionLine> transcript,
        long firstSeed) {

    static final String NOT_MEASURED = "(not measured)";
    static final List<String> HEADINGS = List.of("", "claimed", "measured", "runs");

    /// @throws CommandFailedException if the claim uses an unknown metric
    ClaimOutcome(
            Claim claim,
            Map<Trial.Subject, List<RunMetrics>> runs,
            Verdict verdictOfRuns,
            List<SessionLine> transcript,
            long firstSeed) {
        this(
                claim,
                runs,
                verdictOfRuns,
                claim.resolveMetrics(runs.values().stream().flatMap(List::stream).toList()),
                transcript,
                firstSeed);
    }

    ClaimVerdict verdict() {
        return ClaimVerdict.of(claim.trials().stream().map(this::holds).toList());
    }

    /// Returns true if the verdict matches the one in the claim's file and is based on measured
    /// values. A metric that no run reported neither confirms nor refutes a claim.
    boolean isAsExpected() {
        return isDecided() && verdict() == claim.verdict();
    }

    boolean isDecided() {
        return gaps().isEmpty()
                && claim.trials().stream().allMatch(trial -> judge(trial) != Judgement.UNDECIDED);
    }

    /// Returns why the runs cannot decide the claim. A violated invariant is no such reason,
    /// because many claims are about one.
    List<String> gaps() {
        List<String> gaps = new ArrayList<>(verdictOfRuns.gaps());
        for (LimitResult limit : verdictOfRuns.limits())
            if (limit.outcome() != Outcome.PASSED) gaps.add(limit.describe());
        if (verdictOfRuns.violated().contains(Invariants.STEPS.name())) gaps.add("A step failed.");
        for (Trial trial : claim.trials()) {
            MetricQuery query = query(trial.bound().metric());
            if (judge(trial) == Judgement.UNDECIDED && query.evaluate(runsOf(trial)).hasValue())
                gaps.add(
                        "The bound on '%s' is undecided: %s."
                                .formatted(
                                        trial.bound().metric(),
                                        query.describeDoubt(runsOf(trial))));
        }
        return gaps;
    }

    boolean holds(Trial trial) {
        return judge(trial) == Judgement.HOLDS;
    }

    private Judgement judge(Trial trial) {
        return query(trial.bound().metric()).judge(trial.bound(), runsOf(trial));
    }

    List<RunMetrics> runsOf(Trial trial) {
        return Objects.requireNonNull(runs.get(trial.subject()));
    }

    String answer() {
        return substituteMetrics(claim.answer());
    }

    /// Replaces placeholders with metric values: `{failover}` refers to the first trial, and `{with
    /// WAIT: failover}` to the trial named `with WAIT`.
    String substituteMetrics(String text) {
        return Claim.PLACEHOLDER
                .matcher(text)
                .replaceAll(match -> format(query(match.group(2)), claim.trialOf(match)));
    }

    /// Returns a trial's cells for a table with [#HEADINGS]. If some runs lack the metric, the last
    /// cell shows how many have it.
    List<String> tableRow(Trial trial) {
        Bound bound = trial.bound();
        MetricQuery query = query(bound.metric());
        int runCount = runsOf(trial).size();
        long measuredRunCount = query.measuredCount(runsOf(trial));
        return List.of(
                trial.name().isEmpty() ? bound.metric() : trial.name() + ": " + bound.metric(),
                bound.comparison() + " " + query.format(query.resolve(bound).limit()),
                format(query, trial),
                measuredRunCount == runCount
                        ? "" + runCount
                        : measuredRunCount + " of " + runCount);
    }

    private String format(MetricQuery query, Trial trial) {
        Reading reading = query.evaluate(runsOf(trial));
        return reading.hasValue() ? query.format(reading.value()) : NOT_MEASURED;
    }

    private MetricQuery query(String name) {
        return Objects.requireNonNull(queries.get(name), name);
    }
}
