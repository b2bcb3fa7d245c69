package hearsay.simulations.simulator.run;

import hearsay.node.fault.ClientFaults;
import hearsay.simulations.faults.fault.Fault;
import hearsay.simulations.faults.fault.ScheduledFault;
import hearsay.simulations.faults.nemesis.FaultScheduler;
import hearsay.simulations.faults.syntax.FaultFormatter;
import hearsay.simulations.faults.syntax.ScenarioSection;
import hearsay.simulations.simulator.judge.history.History;
import hearsay.simulations.simulator.judge.history.Operation;
import hearsay.simulations.simulator.judge.invariant.CheckResults;
import hearsay.simulations.simulator.judge.invariant.InvariantResult;
import hearsay.simulations.simulator.judge.invariant.Invariants;
import hearsay.simulations.simulator.load.workload.UnservedWorkloads;
import hearsay.simulations.simulator.load.workload.Workload;
import hearsay.simulations.simulator.run.scenario.Scenario;
import hearsay.simulations.simulator.run.testbed.SimulatedTestbed;
import hearsay.simulations.simulator.world.doubt.Doubt;
import hearsay.simulations.simulator.world.doubt.Doubt.Kind;
import hearsay.simulations.simulator.world.doubt.Doubts;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Finds what a scenario requires but a run lacked: a fault that hit no node, or clients that were
/// never served. Such a run does not answer the scenario's question, however good its results look.
public record RunCoverageCheck(
        Scenario scenario, History history, CheckResults findings, FaultEffects faults) {

    /// Returns one doubt per problem; empty if there is none.
    public List<Doubt> findGaps() {
        List<Doubt> gaps = new ArrayList<>(faults.gaps());
        for (Workload workload : UnservedWorkloads.of(scenario.workloads(), history))
            gaps.add(
                    Kind.MISSING_LOAD.of(
                            "No client of the workload "
                                    + ScenarioSection.keyword(workload.kind())
                                    + " was ever served."));
        if (Doubts.gaps(gaps).isEmpty() && refusesAllWrites())
            gaps.add(Kind.MISSING_LOAD.of("No write was ever acknowledged."));
        for (String name : scenario.requiredInvariants())
            whyUnchecked(name)
                    .ifPresent(reason ->
                            gaps.add(
                                    Kind.UNEXERCISED_INVARIANT.about(
                                            name,
                                            "The invariant %s was asked for, but %s."
                                                    .formatted(name, reason))));
        if (!scenario.programs().isEmpty() && history.workerRecords().entries().isEmpty())
            gaps.add(Kind.MISSING_LOAD.of(noRecordsMessage(history.workerRecords().failure())));
        return gaps;
    }

    /// Returns the first fault that came when no client was left to notice an outage. An optional
    /// one is returned only if there is no other.
    public Optional<String> findUnobservedFault() {
        return disruptions()
                .filter(this::isAfterClients)
                .map(FaultScheduler.Attempt::scheduled)
                .min(Comparator.comparing(ScheduledFault::isOptional))
                .map(FaultFormatter::summary);
    }

    private Stream<FaultScheduler.Attempt> disruptions() {
        return faults.effective().stream()
                .filter(attempt ->
                        !(attempt.injection().fault() instanceof Fault.Order
                                || attempt.injection().fault() instanceof Fault.Heal));
    }

    private boolean isAfterClients(FaultScheduler.Attempt attempt) {
        return scenario.programs().isEmpty()
                && !scenario.workloads().isEmpty()
                && scenario.workloads().stream()
                        .allMatch(load -> load.end().compareTo(attempt.elapsed()) <= 0);
    }

    private boolean refusesAllWrites() {
        boolean hasWrites = false;
        for (int i = 0; i < history.size(); i++) {
            Operation operation = history.get(i);
            if (!operation.call().writes()) continue;
            if (operation.isOk()) return false;
            hasWrites = true;
        }
        return hasWrites;
    }

    private Optional<String> whyUnchecked(String name) {
        for (InvariantResult result : findings.verdicts()) {
            if (!result.invariant().name().equals(name)) continue;
            return switch (result) {
                case InvariantResult.NotExercised _ ->
                        Optional.of(
                                "the run had no %s that it applies to"
                                        .formatted(Invariants.evidenceOf(name)));
                case InvariantResult.NotObservable hidden -> Optional.of(hidden.reason());
                default -> Optional.empty();
            };
        }
        return Optional.of("it does not apply to this scenario");
    }

    static Optional<Doubt> findRejectedClientFaults(SimulatedTestbed testbed) {
        if (testbed.rejectedClientFaultCount() == 0) return Optional.empty();
        return Optional.of(
                Kind.MISSING_FAULT.of(
                        "Client faults were left out because %s were already active; limit them with 'for' or 'times'."
                                .formatted(ClientFaults.MAX_RULES)));
    }

    private static String noRecordsMessage(String failure) {
        return "No worker recorded anything, so its promises were not checked."
                + (failure.isEmpty() ? "" : " Its code failed: " + failure + ".");
    }
}
