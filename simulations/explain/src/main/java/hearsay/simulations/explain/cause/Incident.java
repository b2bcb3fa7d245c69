package hearsay.simulations.explain.cause;

import hearsay.simulations.faults.fault.Topology;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/// Findings and failovers that follow each other closely.
///
/// @param findings the one that explains most comes first; there is at least one
public record Incident(
        long fromMillis, long toMillis, List<Finding> findings, List<Failover> failovers) {

    /// Returns the main cause.
    public Finding headline() {
        return findings.getFirst();
    }

    /// Returns the answer: each finding, and after the failure of a master what followed it.
    public List<Statement> statements() {
        Map<Finding, Failover> byFailure = new HashMap<>(); // never iterated
        for (Failover failover : failovers) byFailure.put(failover.failure(), failover);
        var statements = new ArrayList<Statement>();
        for (Finding finding : findings) {
            statements.add(finding.statement());
            Failover failover = byFailure.get(finding);
            if (failover != null) statements.addAll(failover.statements());
        }
        return statements;
    }

    /// Returns the incident with a scenario for each finding, and with each statement dated and
    /// weakened.
    Incident complete(Topology.Kind topology, UnaryOperator<Statement> weaken) {
        UnaryOperator<Statement> adjust =
                each ->
                        weaken.apply(
                                new Statement(
                                        each.certainty(),
                                        Times.addDays(each.text(), each.evidence(), fromMillis),
                                        each.evidence()));
        Map<Cause, String> scenarios = new EnumMap<>(Cause.class);
        UnaryOperator<Finding> completed =
                finding ->
                        finding.with(
                                adjust.apply(finding.statement()),
                                finding.isAboutMaster()
                                        ? scenarios.computeIfAbsent(
                                                finding.cause(),
                                                cause ->
                                                        Example.scenarioFor(
                                                                cause, topology, failovers))
                                        : "");
        return new Incident(
                fromMillis,
                toMillis,
                findings.stream().map(completed).toList(),
                failovers.stream()
                        .map(each ->
                                new Failover(
                                        completed.apply(each.failure()),
                                        each.noticedBy(),
                                        each.successor(),
                                        each.timeWithoutMaster(),
                                        each.writeLoss(),
                                        each.statements().stream().map(adjust).toList()))
                        .toList());
    }
}
