package hearsay.simulations.simulator.answer;

import hearsay.simulations.faults.fault.ScheduledFault;
import hearsay.simulations.faults.syntax.FaultFormatter;
import hearsay.simulations.simulator.judge.invariant.InvariantResult;
import hearsay.simulations.simulator.judge.invariant.Invariants;
import hearsay.simulations.simulator.judge.metric.Evidence;
import hearsay.simulations.simulator.run.FaultResult;
import hearsay.simulations.simulator.run.OperationResult;
import hearsay.simulations.simulator.run.scenario.Scenario;
import hearsay.simulations.simulator.world.doubt.Doubt;
import hearsay.simulations.simulator.world.doubt.Doubt.Kind;
import hearsay.simulations.simulator.world.doubt.Doubts;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/// Collects the doubts about all runs of a scenario together.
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
    static List<Doubt> of(Scenario scenario, List<Verdict> runs, int plannedCount, Verdict all) {
        var found = new ScenarioDoubts(scenario, runs, all);
        if (runs.size() < plannedCount)
            found.doubts.add(
                    Kind.NO_RESULT.of(
                            "Only %s of %s runs were made.".formatted(runs.size(), plannedCount)));
        found.addUndecidedChecks();
        all.limits().forEach(limit -> limit.doubt().ifPresent(found.doubts::add));
        found.addMissedFaults(Verdict.ofAll(runs.stream().filter(run -> !run.hasGap()).toList()));
        found.judgeUnobservedFaults();
        found.addLibraries();
        found.dropWhollyUntestedRules();
        // One more check cannot change a violation.
        if (all.outcome() == Outcome.VIOLATED)
            found.doubts.removeIf(doubt -> doubt.kind() == Kind.UNCHECKED_INVARIANT);
        return found.doubts;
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

    /// A fault may miss with some seeds, but it must have an effect with one of them.
    private void addMissedFaults(Verdict runsWithoutGap) {
        for (FaultResult fault : runsWithoutGap.faults())
            if (fault.hits() == 0 && fault.needsEffect())
                doubts.add(Kind.MISSING_FAULT.about(fault.fault(), fault.describeMiss()));
        for (OperationResult operation : runsWithoutGap.operations())
            if (!operation.isCompleted()) doubts.add(operation.toDoubt());
    }

    /// A fault after the last request is right only if something other than the clients judges it.
    private void judgeUnobservedFaults() {
        boolean asksAboutData =
                !scenario.requiredInvariants().isEmpty()
                        || scenario.criteria().limits().stream()
                                .anyMatch(limit -> limit.metric().needs() != Evidence.REQUESTS);
        if (asksAboutData || scenario.hasSteps()) return;
        List<String> optional =
                scenario.faults().stream()
                        .filter(ScheduledFault::isOptional)
                        .map(FaultFormatter::summary)
                        .toList();
        doubts.replaceAll(doubt ->
                doubt.kind() == Kind.UNOBSERVED_FAULT && !optional.contains(doubt.subject())
                        ? Kind.MISSING_LOAD.about(
                                doubt.subject(),
                                doubt.text()
                                        + " Let the workloads run for longer. If only the data matters, add the limit \"lost writes = 0\".")
                        : doubt);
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

    /// Rules that no run has called at all are [Kind#UNUSED_RULES], or not the subject of this
    /// protocol test.
    private void dropWhollyUntestedRules() {
        if (scenario.world()
                .rules()
                .filter(rules -> rules.consultedDespite(doubts).isEmpty())
                .isPresent()) doubts.removeIf(doubt -> doubt.kind() == Kind.UNTESTED_RULE);
    }
}
