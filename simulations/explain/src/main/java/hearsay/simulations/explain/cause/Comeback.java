package hearsay.simulations.explain.cause;

import hearsay.simulations.explain.align.Timeline;
import hearsay.simulations.explain.read.Event;
import hearsay.simulations.explain.read.Signal;
import hearsay.simulations.explain.state.NodeState;
import hearsay.simulations.explain.state.NodeStates;
import java.util.Optional;

/// A master that has restarted serves as a master again.
///
/// @param event the line with which it begins to serve
/// @param hasKeptRole true if the logs show that no replica had replaced it
record Comeback(Event event, boolean hasKeptRole) {
    /// Within this time, a master that returns learns that it has been replaced, or that it has no
    /// peers.
    private static final long NOTICE_MILLIS = 60_000;

    /// Within this time, a node has read the messages that were waiting for it.
    private static final long CATCH_UP_MILLIS = 1000;

    static Optional<Comeback> of(Failure failure, Timeline timeline, NodeStates states) {
        Optional<Event> started = failure.first(Signal.STARTED);
        if (started.isEmpty()) return Optional.empty();
        String formerId =
                states.before(failure.node, started.get().millis()).map(NodeState::id).orElse("");
        // A node that returns with another ID, or as a replica, does not serve its shard.
        return states.from(failure.node, started.get().millis())
                .takeWhile(state ->
                        state.role() != NodeState.Role.REPLICA
                                && (formerId.isEmpty()
                                        || state.id().isEmpty()
                                        || state.id().equals(formerId)))
                .filter(NodeState::servesAsMaster)
                .map(NodeState::since)
                .findFirst()
                .filter(ready ->
                        !isAlone(ready, timeline) && !yieldsAtOnce(ready, timeline, states))
                .map(ready -> new Comeback(ready, hasKeptRole(ready, timeline, states)));
    }

    /// A master that has stalled may declare itself ready before it reads its successor's claim.
    private static boolean yieldsAtOnce(Event ready, Timeline timeline, NodeStates states) {
        return states.from(timeline.writerOf(ready), ready.millis())
                .takeWhile(state -> state.since().millis() < ready.millis() + CATCH_UP_MILLIS)
                .anyMatch(state -> state.role() == NodeState.Role.REPLICA);
    }

    /// A cluster node serves for a node timeout after its start, even if it never reaches a peer.
    private static boolean isAlone(Event ready, Timeline timeline) {
        return timeline.firstIn(ready.log(), ready.millis() + 1, Signal.CLUSTER_DOWN)
                .filter(down ->
                        down.millis() - ready.millis() < NOTICE_MILLIS
                                && !hasReplica(ready, down.millis(), timeline))
                .isPresent();
    }

    private static boolean hasKeptRole(Event ready, Timeline timeline, NodeStates states) {
        long until = ready.millis() + NOTICE_MILLIS;
        return hasReplica(ready, until, timeline)
                && states.from(timeline.writerOf(ready), ready.millis())
                        .takeWhile(state -> state.since().millis() < until)
                        .noneMatch(state -> state.role() == NodeState.Role.REPLICA);
    }

    private static boolean hasReplica(Event ready, long untilMillis, Timeline timeline) {
        return timeline.in(
                        ready.log(),
                        ready.process().events().getFirst().millis(),
                        untilMillis,
                        Signal.SYNC_ASKED)
                .anyMatch(asked -> asked.process().equals(ready.process()));
    }
}
