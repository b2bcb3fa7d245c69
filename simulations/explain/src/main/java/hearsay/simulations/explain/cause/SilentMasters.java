package hearsay.simulations.explain.cause;

import hearsay.simulations.explain.align.Node;
import hearsay.simulations.explain.align.Timeline;
import hearsay.simulations.explain.read.Event;
import hearsay.simulations.explain.read.NodeLog;
import hearsay.simulations.explain.read.Signal;
import hearsay.simulations.explain.state.NodeState;
import hearsay.simulations.explain.state.NodeStates;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/// Finds the masters that may have stopped answering although no node declared them failed.
///
/// That declaration needs a majority of the masters. If half of them stall, the other nodes log
/// only that the cluster is down, and the stalled ones log nothing. Valkey also logs whom it
/// suspects.
final class SilentMasters {

    private final Map<Node, List<Failure>> failures; // never iterated
    private final Timeline timeline;
    private final NodeStates states;

    SilentMasters(List<Failure> failures, Timeline timeline, NodeStates states) {
        this.failures = failures.stream().collect(Collectors.groupingBy(failure -> failure.node));
        this.timeline = timeline;
        this.states = states;
    }

    List<Finding> during(ClusterOutage outage) {
        long start = outage.start().millis();
        // Nodes serve again only some time after a master is back, so the second half does not
        // count.
        long middle = (start + outage.end().millis()) / 2;
        long earliest = start - ClusterOutage.SPREAD_MILLIS;
        if (timeline.between(earliest, middle, Signal.DECLARES_FAILED, Signal.HEARS_FAILED)
                .findAny()
                .isPresent()) return List.of();
        List<Node> silent =
                timeline.logs().stream()
                        .filter(log -> isSilentMaster(log, start, middle))
                        .map(timeline.nodes()::of)
                        .filter(master -> !hasKnownFailure(master, outage))
                        .toList();
        List<Finding> findings = new ArrayList<>();
        for (Node master : silent) {
            Optional<Event> suspicion =
                    timeline.between(earliest, middle, Signal.SUSPECTS)
                            .filter(line -> timeline.subjectOf(line).equals(master))
                            .findFirst();
            // If few nodes report the outage, the problem is more likely their own.
            if (suspicion.isPresent() || silent.size() <= outage.nodeCount())
                findings.add(describe(master, outage, suspicion));
        }
        return findings;
    }

    private boolean isSilentMaster(NodeLog log, long fromMillis, long toMillis) {
        return timeline.in(log, fromMillis, toMillis).findAny().isEmpty()
                && states.before(timeline.nodes().of(log), fromMillis)
                        .filter(state -> state.role() == NodeState.Role.MASTER)
                        .filter(state ->
                                state.servesAsMaster()
                                        || state.service() == NodeState.Service.UNKNOWN)
                        .isPresent();
    }

    private boolean hasKnownFailure(Node master, ClusterOutage outage) {
        return failures.getOrDefault(master, List.of()).stream()
                .anyMatch(failure ->
                        failure.startMillis() <= outage.end().millis()
                                && failure.repairedMillis() >= outage.start().millis());
    }

    private Finding describe(Node master, ClusterOutage outage, Optional<Event> suspicion) {
        Statement statement =
                Statement.cannotTell(
                                "The master %s may have stalled or been cut off: it logged nothing when %s found the cluster down at %s.%s"
                                        .formatted(
                                                master,
                                                timeline.writerOf(outage.start()),
                                                Times.of(outage.start()),
                                                suspicion.isPresent()
                                                        ? ""
                                                        : " A command that removes a node or its slots looks the same."),
                                outage.start())
                        .adding(
                                suspicion,
                                line ->
                                        "%s got no answer from it."
                                                .formatted(timeline.writerOf(line)));
        return Finding.of(Cause.UNREACHABLE, master, statement)
                .with("cluster-node-timeout")
                .during(outage.start().millis(), outage.end().millis());
    }
}
