package hearsay.simulations.explain.cause;

import hearsay.simulations.explain.align.Timeline;
import hearsay.simulations.explain.cause.Failover.WriteLoss;
import hearsay.simulations.explain.read.Event;
import hearsay.simulations.explain.read.Signal;
import hearsay.simulations.explain.state.NodeState;
import hearsay.simulations.explain.state.NodeStates;
import java.util.Optional;
import java.util.stream.Stream;

/// Decides whether a failure has lost acknowledged writes. "None" needs evidence that the successor
/// had them all, and no sign that the old master accepted more.
final class LossFinder {
    /// An old master that returns asks its successor for a sync within this time.
    private static final long REJOIN_MILLIS = 60_000;

    /// A master pauses its clients for at least this long in a manual failover.
    private static final long PAUSE_MILLIS = 5000;

    private static final long SAME_MOMENT_MILLIS = 1000;

    /// @param isStandard whether it is true of every failover, and so not worth a statement
    record Loss(WriteLoss verdict, Statement statement, boolean isStandard) {
        Loss(WriteLoss verdict, Statement statement) {
            this(verdict, statement, false);
        }
    }

    private final Failure failure;
    private final Timeline timeline;
    private final NodeStates states;

    LossFinder(Failure failure, Timeline timeline, NodeStates states) {
        this.failure = failure;
        this.timeline = timeline;
        this.states = states;
    }

    Loss find() {
        Promotion promotion = failure.promotion;
        if (promotion == null) return withoutFailover();
        boolean hasExited =
                failure.first(Signal.CRASHED, Signal.EXITED, Signal.MASTER_LOST).isPresent();
        return findDivergence(promotion)
                .or(() -> findSecondMaster(promotion))
                .or(() -> findHandover(promotion))
                .or(() -> findOrderlyShutdown(promotion))
                .orElseGet(() ->
                        hasExited
                                ? new Loss(
                                        WriteLoss.POSSIBLE,
                                        Statement.cannotTell(
                                                "Its last writes may be lost.", promotion.event()),
                                        /* isStandard= */ true)
                                : possible(
                                        "Writes may be lost: all that the old master accepted after it had last reached its successor.",
                                        promotion.event()));
    }

    private static Loss possible(String text, Event... evidence) {
        return new Loss(WriteLoss.POSSIBLE, Statement.cannotTell(text, evidence));
    }

    private Optional<Loss> findDivergence(Promotion promotion) {
        long from = promotion.event().millis();
        return promotion
                .winner()
                .log()
                .flatMap(log ->
                        timeline.in(
                                        log,
                                        from,
                                        Math.max(from, failure.recoveryMillisOr(from))
                                                + REJOIN_MILLIS,
                                        Signal.DIVERGED)
                                .findFirst())
                .map(diverged ->
                        new Loss(
                                WriteLoss.LIKELY,
                                Statement.suggested(
                                        "Writes were probably lost: %,d bytes of the old master's replication stream were discarded. They may include pings and Sentinels' messages."
                                                .formatted(diverged.number(0) - diverged.number(1)),
                                        diverged)));
    }

    /// A restart begins a history of its own, which the old master discards when it follows its
    /// successor.
    private Optional<Loss> findSecondMaster(Promotion promotion) {
        Optional<Event> back =
                states.from(failure.node, failure.startMillis())
                        .takeWhile(state -> state.role() != NodeState.Role.REPLICA)
                        .dropWhile(state -> !state.since().is(Signal.STARTED))
                        .filter(NodeState::servesAsMaster)
                        .map(NodeState::since)
                        .findFirst()
                        .or(() ->
                                timeline.between(
                                                promotion.event().millis(),
                                                failure.recoveryMillisOr(promotion.event().millis())
                                                        + REJOIN_MILLIS,
                                                Signal.RECONFIGURES)
                                        .filter(order ->
                                                order.line().text().startsWith("+convert")
                                                        && timeline.subjectOf(order)
                                                                .equals(failure.node)
                                                        && failure.first(Signal.EXITED).isPresent())
                                        .findFirst());
        return back.map(event -> {
            Optional<Event> discarded =
                    states.from(failure.node, event.millis())
                            .filter(state ->
                                    state.role() == NodeState.Role.REPLICA
                                            && !state.history().isEmpty())
                            .map(NodeState::since)
                            .findFirst();
            return new Loss(
                    WriteLoss.POSSIBLE,
                    Statement.cannotTell(
                                    "Writes may be lost: its last ones, and all that it accepted after it had returned as a master.",
                                    event)
                            .citing(discarded.stream()));
        });
    }

    private Optional<Loss> findHandover(Promotion promotion) {
        long millis = promotion.event().millis();
        Optional<Event> synced =
                Stream.concat(
                                promotion.winner().log().stream()
                                        .flatMap(log ->
                                                timeline.in(
                                                        log,
                                                        millis - PAUSE_MILLIS,
                                                        millis,
                                                        Signal.CAUGHT_UP)),
                                failure.node.log().stream()
                                        .flatMap(log ->
                                                timeline.in(
                                                        log,
                                                        millis - PAUSE_MILLIS,
                                                        millis + SAME_MOMENT_MILLIS,
                                                        Signal.HANDOVER_SYNCED)))
                        .findFirst();
        // Once its pause is over, an old master that has not heard of its successor accepts writes
        // again.
        Optional<Event> steppedDown =
                states.from(failure.node, millis - SAME_MOMENT_MILLIS)
                        .filter(state ->
                                state.role() == NodeState.Role.REPLICA
                                        || state.service() == NodeState.Service.STOPPED)
                        .map(NodeState::since)
                        .findFirst()
                        .or(() ->
                                promotion
                                        .winner()
                                        .log()
                                        .flatMap(log ->
                                                timeline.in(
                                                                log,
                                                                millis,
                                                                millis + PAUSE_MILLIS,
                                                                Signal.PARTIAL_SYNC_ACCEPTED)
                                                        .filter(sync ->
                                                                timeline.subjectOf(sync)
                                                                        .equals(failure.node))
                                                        .findFirst()))
                        .filter(event -> event.millis() <= millis + PAUSE_MILLIS);
        if (synced.isEmpty() || steppedDown.isEmpty() || hasRestartedBefore(promotion))
            return Optional.empty();
        return Optional.of(
                new Loss(
                        WriteLoss.NONE,
                        Statement.shown(
                                "No write was lost in this handover: the master paused its clients until the replica had caught up, and then stepped down.",
                                synced.get(),
                                steppedDown.get())));
    }

    private Optional<Loss> findOrderlyShutdown(Promotion promotion) {
        Event exit = failure.first(Signal.EXITED).orElse(null);
        if (exit == null || exit.millis() > promotion.event().millis()) return Optional.empty();
        boolean wasConnected =
                failure.signs(Signal.MASTER_LOST)
                        .anyMatch(lost ->
                                lost.process().equals(promotion.event().process())
                                        && Math.abs(lost.millis() - exit.millis())
                                                <= SAME_MOMENT_MILLIS);
        // Others have seen it return, but its own log does not show in which role.
        boolean hasUnseenReturn =
                failure.recovery != null
                        && states.from(failure.node, exit.millis())
                                .noneMatch(state -> state.role() == NodeState.Role.REPLICA);
        if (!wasConnected || hasUnseenReturn || hasRestartedBefore(promotion))
            return Optional.empty();
        return timeline.lastIn(exit.log(), exit.millis(), Signal.SHUTDOWN_SYNC)
                .filter(event ->
                        event.process().equals(exit.process())
                                && event.value(0).equals(event.value(1)))
                .map(inSync ->
                        wouldShowReturn(promotion, exit)
                                ? new Loss(
                                        WriteLoss.NONE,
                                        Statement.shown(
                                                "No write was lost in this shutdown: its replicas were in sync when it ended.",
                                                inSync))
                                : possible(
                                        "Its replicas were in sync when it ended, but writes are lost if it returned as a master. Its later log or a Sentinel's would tell.",
                                        inSync));
    }

    private boolean hasRestartedBefore(Promotion promotion) {
        return failure.signs(Signal.STARTED)
                .anyMatch(start -> start.millis() < promotion.event().millis());
    }

    /// Returns whether the logs would show that the old master returned as a master. The replicas
    /// of a cluster log its return, but others may not notice it between their attempts to connect.
    private boolean wouldShowReturn(Promotion promotion, Event exit) {
        return promotion.event().is(Signal.ELECTION_WON, Signal.TAKEOVER)
                || states.from(failure.node, exit.millis())
                        .anyMatch(state -> state.role() == NodeState.Role.REPLICA)
                || failure.signs(Signal.MASTER_DOWN)
                        .anyMatch(down ->
                                down.log().events().getLast().lastMillis()
                                        >= promotion.event().millis());
    }

    private Loss withoutFailover() {
        Optional<Event> loaded =
                failure.first(Signal.STARTED)
                        .flatMap(started -> started.process().first(Signal.DATA_LOADED));
        if (loaded.isPresent())
            return possible(
                    "It loaded its files, so writes that were not in them are lost.", loaded.get());
        return possible(
                failure.node.log().isPresent()
                        ? "The logs do not show whether writes were lost."
                        : "The log of %s would tell whether it kept its data."
                                .formatted(failure.node),
                failure.firstSign());
    }
}
