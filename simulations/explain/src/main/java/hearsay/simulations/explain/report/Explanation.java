package hearsay.simulations.explain.report;

import hearsay.simulations.explain.align.Timeline;
import hearsay.simulations.explain.cause.Incident;
import hearsay.simulations.explain.cause.IncidentFinder;
import hearsay.simulations.explain.read.FoldedLines;
import hearsay.simulations.explain.read.Logs;
import hearsay.simulations.explain.read.NodeLog;
import hearsay.simulations.explain.read.Timeouts;
import hearsay.simulations.explain.state.NodeState;
import hearsay.simulations.explain.state.NodeStates;
import java.util.List;
import java.util.Optional;

/// The incidents that a set of logs shows.
public record Explanation(
        Logs logs, Timeline timeline, NodeStates states, List<Incident> incidents) {

    /// @param timeouts take precedence over those in the logs
    public static Explanation of(Logs logs, Timeouts timeouts) {
        Timeline timeline = Timeline.of(logs.nodes());
        var states = new NodeStates(timeline);
        return new Explanation(
                logs,
                timeline,
                states,
                IncidentFinder.find(
                        timeline,
                        states,
                        timeouts.or(logs.timeouts()),
                        !logs.unknownLines().areMany()));
    }

    /// Returns the explanation with only the incidents that overlap a period.
    public Explanation during(long fromMillis, long toMillis) {
        return new Explanation(
                logs,
                timeline,
                states,
                incidents.stream()
                        .filter(incident ->
                                incident.toMillis() >= fromMillis
                                        && incident.fromMillis() <= toMillis)
                        .toList());
    }

    /// Returns a server's state at the last line of its log; empty for a Sentinel.
    Optional<NodeState> finalStateOf(NodeLog log) {
        return states.of(log).reversed().stream().findFirst();
    }

    /// Returns the known warnings that no statement cites.
    List<FoldedLines.Group> uncitedWarnings() {
        return logs.unknownLines()
                .uncited(
                        incidents.stream()
                                .flatMap(incident -> incident.statements().stream())
                                .flatMap(statement -> statement.evidence().stream())
                                .distinct()
                                .toList());
    }
}
