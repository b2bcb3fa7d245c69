package hearsay.simulations.answer;

import hearsay.simulations.check.InvariantResult;
import hearsay.simulations.check.Invariants;
import hearsay.simulations.check.MetricId;
import hearsay.simulations.doubt.Doubt;
import hearsay.simulations.doubt.Doubt.Kind;
import hearsay.simulations.doubt.Doubt.Level;
import hearsay.simulations.doubt.Doubts;
import hearsay.simulations.limit.Criteria;
import hearsay.simulations.limit.Limit;
import hearsay.simulations.scenario.FaultResult;
import hearsay.simulations.scenario.OperationResult;
import hearsay.simulations.scenario.Scenario;
import hearsay.simulations.scenario.Study;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/// Collects the doubts about all runs of a scenario together, and about its limits.
final class ScenarioDoubts {
    private static final Doubt IDEAL_CLIENT =
            Kind.IDEAL_CLIENT.of(
                    "The client is ideal, and a library can fare worse (connection.library).");

    private final Scenario scenario;
    private final Verdict all;
    private final List<Doubt> doubts;

    private ScenarioDoubts(Scenario scenario, List<Verdict> runs, Verdict all) {
        this.scenario = scenario;
        this.all = all;
        doubts = new ArrayList<>(Doubts.ofSeeds(runs.stream().map(Verdict::doubts).toList()));
    }

    /// @param all the combined runs with the results of their limits
    static List<Doubt> of(
            Scenario scenario,
            List<Verdict> runs,
            List<RunRow> rows,
            int plannedCount,
            Verdict all) {
        var found = new ScenarioDoubts(scenario, runs, all);
        List<Verdict> conclusive = runs.stream().filter(run -> !run.isInconclusive()).toList();
        found.judgeCoverage(conclusive.size(), runs.size(), plannedCount);
        found.addUndecidedChecks();
        all.limits().forEach(limit -> found.doubts.addAll(limit.doubts()));
        found.addWarnings(Verdict.ofAll(conclusive));
        found.addMissedGoals(rows);
        found.addLibraries();
        found.dropWhollyUntestedRules();
        return found.doubts;
    }

    /// Returns the reasons why a scenario may meet a limit too easily.
    static List<Doubt> about(Limit limit, Scenario scenario) {
        if (!limit.metric().equals(MetricId.AVAILABILITY)
                || scenario.schedule().healthyTime().isEmpty()) return List.of();
        return List.of(
                Kind.EARLY_END.about(
                        limit.metric().name(),
                        "These runs end when they are healthy, so their availability depends on their length. Limit the outage, or set ends-when-healthy=off."));
    }

    /// Inconclusive runs are only a warning if one conclusive run is enough.
    private void judgeCoverage(int conclusiveCount, int runCount, int plannedCount) {
        List<Doubt> gaps = Doubts.at(Level.INCONCLUSIVE, doubts);
        if (!gaps.isEmpty() && conclusiveCount > 0 && !scenario.criteria().needsAllConclusive()) {
            doubts.removeAll(gaps);
            int count = runCount - conclusiveCount;
            doubts.add(
                    Kind.INCONCLUSIVE_RUN.of(
                            "%s of %s runs %s inconclusive: %s To require all runs, set conclusive = all."
                                    .formatted(
                                            count,
                                            runCount,
                                            count == 1 ? "is" : "are",
                                            String.join(" ", Doubts.texts(gaps)))));
        }
        if (runCount < plannedCount)
            doubts.add(
                    Kind.NO_RESULT.of(
                            "Only %s of %s runs were made.".formatted(runCount, plannedCount)));
    }

    private void addUndecidedChecks() {
        Set<String> named = new TreeSet<>();
        for (InvariantResult failure : all.failures()) {
            String name = failure.invariant().name();
            if (!(failure instanceof InvariantResult.Unknown unknown) || !named.add(name)) continue;
            String check =
                    failure.invariant().equals(Invariants.STEPS)
                            ? "A step"
                            : "The invariant " + name;
            doubts.add(
                    Kind.UNDECIDED_CHECK.about(name, check + " is undecided: " + unknown.reason()));
        }
    }

    private void addWarnings(Verdict conclusive) {
        for (FaultResult fault : conclusive.faults())
            if (fault.hits() == 0)
                doubts.add(
                        Kind.NO_EFFECT.about(
                                fault.fault(),
                                fault.describeMiss()
                                        + " Change the scenario so that it hits, or remove it."));
        for (OperationResult operation : conclusive.operations())
            if (!operation.isCompleted()) doubts.add(operation.toDoubt());
        // The answer reports such a failure itself. Only the level all needs a name to reject it
        // by.
        if (conclusive.hasAllowedFailure()
                && all.violated().isEmpty()
                && scenario.criteria().rejects(Kind.ALLOWED_FAILURE))
            doubts.add(
                    Kind.ALLOWED_FAILURE.of(
                            "A run had a failure that violates no invariant. Remove its cause, or accept it."));
    }

    private void addLibraries() {
        if (scenario.workloads().stream().anyMatch(load -> load.connection().library().isEmpty()))
            doubts.add(IDEAL_CLIENT);
        scenario.workloads().stream()
                .flatMap(workload -> workload.connection().library().stream())
                .map(library ->
                        library.kind().title()
                                + (library.attempts() > 1
                                        ? ", with %s attempts of its own"
                                                .formatted(library.attempts())
                                        : ""))
                .distinct()
                .map(title ->
                        Kind.CLIENT_LIBRARY.about(
                                title,
                                "Clients that retry handle their connections like %s. Another library may not recover where this one does."
                                        .formatted(title)))
                .forEach(doubts::add);
    }

    private void addMissedGoals(List<RunRow> rows) {
        if (all.outcome() == Outcome.VIOLATED) return;
        for (Limit goal : Study.of(scenario).map(study -> study.goals(scenario)).orElse(List.of()))
            if (LimitCheck.of(goal, Criteria.NONE, rows, rows.size(), List.of()).outcome()
                    == Outcome.VIOLATED)
                doubts.add(
                        Kind.MISSED_GOAL.about(
                                goal.text(),
                                "The study's goal '%s' is missed. Try other values, or set your own limit on it."
                                        .formatted(goal.text())));
    }

    /// Rules that no run has called at all are [Kind#UNUSED_RULES], or not the subject of this
    /// protocol test.
    private void dropWhollyUntestedRules() {
        if (scenario.world()
                .rules()
                .filter(rules -> rules.consultedDespite(doubts).isEmpty())
                .isPresent()) doubts.removeIf(doubt -> doubt.kind() == Kind.UNTESTED_RULE);
    }
}
