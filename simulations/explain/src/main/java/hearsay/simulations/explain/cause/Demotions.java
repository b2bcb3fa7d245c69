package hearsay.simulations.explain.cause;

import hearsay.simulations.explain.align.Node;
import hearsay.simulations.explain.align.Timeline;
import hearsay.simulations.explain.read.Event;
import hearsay.simulations.explain.read.Signal;
import hearsay.simulations.explain.state.NodeState;
import hearsay.simulations.explain.state.NodeStates;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Finds the masters that a client, and not a Sentinel, has made replicas.
final class Demotions {

    /// A server logs its new role at most this long before it logs the command.
    private static final long COMMAND_MILLIS = 200;

    /// Matches a Sentinel's connection. If names are redacted, its transaction identifies it.
    private static final Pattern SENTINEL = Pattern.compile("name=sentinel-|redacted.* cmd=exec");

    /// Valkey 9 logs neither the name nor the command of a connection.
    private static final Pattern ANONYMOUS = Pattern.compile(" name=\\*redacted\\*(?!.* cmd=)");

    private static final long CLOCK_ERROR_MILLIS = 2500;

    /// A script that sets up a new replica sends its command within this time after the start.
    private static final long SETUP_MILLIS = 60_000;

    private final Timeline timeline;
    private final NodeStates states;

    private Demotions(Timeline timeline, NodeStates states) {
        this.timeline = timeline;
        this.states = states;
    }

    static Stream<Finding> find(Timeline timeline, NodeStates states) {
        var demotions = new Demotions(timeline, states);
        return timeline.all(Signal.FOLLOWS_BY_COMMAND)
                .filter(order -> !SENTINEL.matcher(order.value(1)).find())
                .filter(demotions::wasMasterInUse)
                .flatMap(order -> demotions.describe(order).stream());
    }

    /// The same command sets up a new replica, which has just started, and has neither replicas nor
    /// a history.
    private boolean wasMasterInUse(Event order) {
        long before = order.millis() - COMMAND_MILLIS;
        boolean wasMaster =
                states.before(timeline.writerOf(order), before)
                        .map(state -> state.role() == NodeState.Role.MASTER)
                        .orElseGet(() ->
                                timeline.in(
                                                order.log(),
                                                before,
                                                order.millis(),
                                                Signal.ROLE_CHANGED)
                                        .findAny()
                                        .isPresent());
        boolean hasLed =
                timeline.lastIn(
                                order.log(),
                                order.millis(),
                                Signal.PROMOTED_BY_COMMAND,
                                Signal.SYNC_ASKED,
                                Signal.STARTED)
                        .filter(event -> !event.is(Signal.STARTED))
                        .isPresent();
        boolean hasJustStarted =
                timeline.in(
                                order.log(),
                                order.millis() - SETUP_MILLIS,
                                order.millis(),
                                Signal.STARTED,
                                Signal.READY)
                        .findAny()
                        .isPresent();
        return wasMaster
                && (hasLed
                        || !hasJustStarted
                        || next(order, Signal.SYNC_REQUESTED)
                                .filter(request -> request.number(1) > 1)
                                .isPresent());
    }

    private Optional<Finding> describe(Event order) {
        Optional<Event> sync = next(order, Signal.PARTIAL_SYNC, Signal.SYNC_DONE);
        // After a partial sync, the new master has all of its writes.
        if (sync.isPresent() && sync.get().is(Signal.PARTIAL_SYNC)) return Optional.empty();
        Node node = timeline.writerOf(order);
        boolean isAnonymous = ANONYMOUS.matcher(order.value(1)).find();
        if (isAnonymous && isLoggedBySentinel(order)) return Optional.empty();
        String text =
                "%s made the master %s a replica of %s at %s."
                        .formatted(
                                isAnonymous ? "A client or a Sentinel" : "A client",
                                node,
                                timeline.subjectOf(order),
                                Times.of(order));
        Statement statement =
                isAnonymous
                        ? Statement.suggested(text + " The log hides the sender's name.", order)
                        : Statement.shown(text, order);
        return Optional.of(
                Finding.of(
                        Cause.DEMOTED,
                        node,
                        statement.adding(
                                sync,
                                _ ->
                                        "A full sync replaced its data, which undid any write that only it had.")));
    }

    private boolean isLoggedBySentinel(Event order) {
        return timeline.between(
                        order.millis() - CLOCK_ERROR_MILLIS,
                        order.millis() + CLOCK_ERROR_MILLIS,
                        Signal.RECONFIGURES)
                .anyMatch(sent -> timeline.subjectOf(sent).equals(timeline.writerOf(order)));
    }

    /// Returns the first of some events while an order is in force.
    private Optional<Event> next(Event order, Signal... signals) {
        long until =
                timeline.firstIn(
                                order.log(),
                                order.millis() + 1,
                                Signal.FOLLOWS_BY_COMMAND,
                                Signal.PROMOTED_BY_COMMAND,
                                Signal.STARTED)
                        .map(Event::millis)
                        .orElse(Long.MAX_VALUE);
        return timeline.firstIn(order.log(), order.millis(), signals)
                .filter(event -> event.millis() <= until);
    }
}
