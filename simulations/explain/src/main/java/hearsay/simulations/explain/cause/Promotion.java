package hearsay.simulations.explain.cause;

import static hearsay.simulations.explain.read.Signal.CLUSTER_OK;
import static hearsay.simulations.explain.read.Signal.DECLARES_FAILED;
import static hearsay.simulations.explain.read.Signal.ELECTION_PLANNED;
import static hearsay.simulations.explain.read.Signal.ELECTION_WON;
import static hearsay.simulations.explain.read.Signal.FAILOVER_ABORTED;
import static hearsay.simulations.explain.read.Signal.FAILOVER_ORDERED;
import static hearsay.simulations.explain.read.Signal.FAILOVER_TRIED;
import static hearsay.simulations.explain.read.Signal.FORCED_FAILOVER;
import static hearsay.simulations.explain.read.Signal.HEARS_FAILED;
import static hearsay.simulations.explain.read.Signal.MANUAL_FAILOVER;
import static hearsay.simulations.explain.read.Signal.MASTER_SWITCHED;
import static hearsay.simulations.explain.read.Signal.PROMOTED_BY_COMMAND;
import static hearsay.simulations.explain.read.Signal.PROMOTION_SEEN;
import static hearsay.simulations.explain.read.Signal.PROMOTION_SENT;
import static hearsay.simulations.explain.read.Signal.SEES_FAILOVER;
import static hearsay.simulations.explain.read.Signal.TAKEOVER;
import static hearsay.simulations.explain.read.Signal.VOTES;

import hearsay.simulations.explain.align.Node;
import hearsay.simulations.explain.align.Timeline;
import hearsay.simulations.explain.read.Event;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// A replica has become a master.
///
/// @param event the line that is closest to that moment
/// @param former the master that it replaced, if the logs name it
/// @param order the operator's command that caused it
record Promotion(Node winner, Event event, Optional<Node> former, Optional<Event> order) {

    /// The longest time from a promotion to the last log's record of it: a Sentinel's leader
    /// switches after it has reconfigured all replicas.
    static final long ECHO_MILLIS = 200_000;

    /// A manual failover in a cluster is abandoned after this time.
    private static final long ORDER_MILLIS = 5000;

    private static final long CONFIRMATION_MILLIS = 1000;

    /// Returns all promotions in the order of time, each from the best log that records it.
    static List<Promotion> allOf(Timeline timeline) {
        List<Promotion> records =
                timeline.all(
                                ELECTION_WON,
                                TAKEOVER,
                                PROMOTED_BY_COMMAND,
                                PROMOTION_SENT,
                                MASTER_SWITCHED,
                                VOTES)
                        .flatMap(event -> of(event, timeline).stream())
                        .toList();
        var promotions = new ArrayList<Promotion>();
        for (Promotion record : records) {
            int same = indexOfSame(promotions, record);
            if (same < 0) promotions.add(record);
            else promotions.set(same, promotions.get(same).combine(record));
        }
        promotions.sort(Comparator.comparingLong(promotion -> promotion.event.millis()));
        return promotions;
    }

    private static int indexOfSame(List<Promotion> earlier, Promotion record) {
        for (int i = earlier.size() - 1; i >= 0; i--) {
            Promotion other = earlier.get(i);
            long ageMillis = record.event.millis() - other.event.millis();
            if (ageMillis > ECHO_MILLIS && !record.event.is(MASTER_SWITCHED)) break;
            if (other.former.equals(Optional.of(record.winner))) break;
            boolean isEcho = record.event.is(MASTER_SWITCHED, VOTES) || ageMillis <= ORDER_MILLIS;
            if (other.winner.equals(record.winner) && isEcho) return i;
            if (earlier.size() - i > 100) break;
        }
        return -1;
    }

    private Promotion combine(Promotion other) {
        Promotion better = other.isOwnRecord() && !isOwnRecord() ? other : this;
        return new Promotion(
                winner,
                better.event,
                (event.log().isSentinel() ? former : other.former)
                        .or(() -> former)
                        .or(() -> other.former),
                order.or(() -> other.order));
    }

    /// Returns whether the winner's own log records it.
    boolean isOwnRecord() {
        return event.is(ELECTION_WON, TAKEOVER, PROMOTED_BY_COMMAND);
    }

    private static Optional<Promotion> of(Event event, Timeline timeline) {
        long millis = event.millis();
        return switch (event.signal()) {
            case PROMOTION_SENT, MASTER_SWITCHED ->
                    Optional.of(
                                    new Promotion(
                                            timeline.subjectOf(event),
                                            event,
                                            Optional.of(timeline.nodes().of(event.value(2))),
                                            findSentinelOrder(event, timeline)))
                            .filter(_ ->
                                    event.is(MASTER_SWITCHED)
                                            || findConfirmation(event, timeline).isPresent());
            case VOTES ->
                    timeline.in(
                                    event.log(),
                                    millis,
                                    millis + CONFIRMATION_MILLIS,
                                    CLUSTER_OK,
                                    SEES_FAILOVER)
                            .filter(next -> next.line().position() > event.line().position())
                            .filter(next -> event.line().role() == next.line().role())
                            .findFirst()
                            .map(_ ->
                                    new Promotion(
                                            timeline.subjectOf(event),
                                            event,
                                            Optional.empty(),
                                            Optional.empty()));
            default ->
                    Optional.of(
                            new Promotion(
                                    timeline.writerOf(event),
                                    event,
                                    findFormer(event, timeline),
                                    timeline.lastIn(
                                                    event.log(),
                                                    millis,
                                                    MANUAL_FAILOVER,
                                                    FORCED_FAILOVER,
                                                    TAKEOVER)
                                            .filter(order ->
                                                    millis - order.millis() <= ORDER_MILLIS)
                                            .or(() ->
                                                    Optional.of(event)
                                                            .filter(own ->
                                                                    own.line()
                                                                            .text()
                                                                            .contains(
                                                                                    "failover request")))));
        };
    }

    /// Finds the line with which a Sentinel sees that a replica has obeyed its order.
    static Optional<Event> findConfirmation(Event sent, Timeline timeline) {
        return timeline.firstIn(sent.log(), sent.millis(), PROMOTION_SEEN, FAILOVER_ABORTED)
                .filter(next -> next.is(PROMOTION_SEEN));
    }

    private static Optional<Event> findSentinelOrder(Event event, Timeline timeline) {
        return timeline.lastIn(event.log(), event.millis(), FAILOVER_TRIED)
                .filter(tried -> event.millis() - tried.millis() <= ECHO_MILLIS)
                .flatMap(tried ->
                        timeline.in(
                                        event.log(),
                                        tried.millis() - CONFIRMATION_MILLIS,
                                        tried.millis(),
                                        FAILOVER_ORDERED)
                                .findFirst());
    }

    private static Optional<Node> findFormer(Event promoted, Timeline timeline) {
        Optional<Event> planned =
                timeline.lastIn(promoted.log(), promoted.millis(), ELECTION_PLANNED);
        Stream<Event> failed =
                planned.stream()
                        .flatMap(event ->
                                timeline.in(
                                        event.log(),
                                        event.millis() - CONFIRMATION_MILLIS,
                                        event.millis(),
                                        DECLARES_FAILED,
                                        HEARS_FAILED));
        List<Node> candidates = failed.map(timeline::subjectOf).distinct().toList();
        return timeline.masterAt(promoted)
                .or(() ->
                        candidates.size() == 1
                                ? Optional.of(candidates.getFirst())
                                : Optional.empty());
    }
}
