package hearsay.simulations.scenario;

import hearsay.node.fault.ClientFaults;
import hearsay.simulations.check.CheckResults;
import hearsay.simulations.check.History;
import hearsay.simulations.check.InvariantResult;
import hearsay.simulations.check.Invariants;
import hearsay.simulations.check.MetricId;
import hearsay.simulations.check.Operation;
import hearsay.simulations.doubt.Doubt;
import hearsay.simulations.doubt.Doubt.Kind;
import hearsay.simulations.doubt.Doubts;
import hearsay.simulations.fault.ClientFaultSyntax;
import hearsay.simulations.fault.Fault;
import hearsay.simulations.nemesis.FaultScheduler;
import hearsay.simulations.simulated.SimulatedTestbed;
import hearsay.simulations.status.Durability;
import hearsay.simulations.syntax.FaultFormatter;
import hearsay.simulations.syntax.ScenarioSection;
import hearsay.simulations.workload.UnservedWorkloads;
import hearsay.simulations.workload.Workload;
import hearsay.simulations.world.WorldPlan;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Finds what a scenario requires but a run lacked: a fault that hit no node, or clients that were
/// never served. Such a run does not answer the scenario's question, however good its results look.
public record RunCoverageCheck(
        Scenario scenario, History history, CheckResults findings, FaultEffects faults) {

    /// Returns one doubt per problem; empty if the run is conclusive.
    public List<Doubt> findGaps() {
        List<Doubt> gaps = new ArrayList<>(faults.gaps());
        for (Workload workload : UnservedWorkloads.of(scenario.workloads(), history))
            gaps.add(
                    Kind.MISSING_LOAD.of(
                            "No client of the workload "
                                    + ScenarioSection.keyword(workload.kind())
                                    + " was ever served."));
        if (Doubts.at(Doubt.Level.INCONCLUSIVE, gaps).isEmpty() && refusesAllWrites())
            gaps.add(Kind.MISSING_LOAD.of("No write was ever acknowledged."));
        if (missesAllFaults())
            gaps.add(
                    Kind.MISSING_LOAD.of(
                            "The workloads end before the first fault. If the scenario is only about the data that survives, add invariants { acknowledged-writes = on }."));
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

    /// Returns the first fault that came when no client was left to notice an outage.
    public Optional<String> findUnobservedFault() {
        return disruptions()
                .filter(this::isAfterClients)
                .map(attempt -> FaultFormatter.summary(attempt.scheduled()))
                .findFirst();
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

    /// Writing first and crashing afterwards is a valid test of persistence or of a named
    /// invariant, and a loss is an answer too.
    private boolean missesAllFaults() {
        WorldPlan world = scenario.world();
        boolean isPersistent =
                IntStream.rangeClosed(world.firstPort(), world.lastPort())
                        .anyMatch(port -> !world.durabilityOf(port).equals(Durability.NONE));
        return disruptions().findFirst().filter(this::isAfterClients).isPresent()
                && !isPersistent
                && scenario.requiredInvariants().isEmpty()
                && MetricId.LOST_WRITES.find(findings.metrics()).orElse(0) == 0;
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

    /// Describes the client faults that were injected but hit nothing. A fault with a random time
    /// may miss without making the run inconclusive, but a misspelt key misses every time.
    static List<Doubt> findUnmatchedClientFaults(SimulatedTestbed testbed) {
        return testbed.clientFaultHits().entrySet().stream()
                .filter(hits -> hits.getValue() == 0)
                .map(hits -> ClientFaultSyntax.format(hits.getKey()))
                .map(fault ->
                        Kind.NO_EFFECT.about(
                                fault,
                                "A run injected the fault '%s', but it never matched a command. Check its command and its key."
                                        .formatted(fault)))
                .toList();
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
