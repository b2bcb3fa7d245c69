package hearsay.simulations.explain.cause;

import hearsay.simulations.explain.align.Node;
import hearsay.simulations.explain.align.Timeline;
import hearsay.simulations.explain.read.Event;
import hearsay.simulations.explain.read.NodeLog;
import hearsay.simulations.explain.read.Signal;
import java.util.Optional;
import java.util.stream.Stream;

/// Searches all logs for a line that contradicts a conclusion. The rules that draw conclusions read
/// only the lines that support them.
final class CrossCheck {

    /// The error of aligned clocks, and the time that a replica needs to notice a closed
    /// connection.
    private static final long MARGIN_MILLIS = 2500;

    /// A bug report, with its memory test, is over after this time.
    private static final long BUG_REPORT_MILLIS = 600_000;

    private final Timeline timeline;

    CrossCheck(Timeline timeline) {
        this.timeline = timeline;
    }

    Finding check(Finding finding) {
        Statement statement = finding.statement();
        if (statement.certainty() == Certainty.CANNOT_TELL) return finding;
        Event basis = statement.evidence().getFirst();
        if (finding.cause() == Cause.PARTITION)
            return finding.with(
                    dispute(
                            statement,
                            findReset(basis),
                            "%s was reset at %s, which looks the same"),
                    finding.scenario());
        Statement checked =
                switch (basis.signal()) {
                    case CRASHED, KILLED_FOR_MEMORY ->
                            dispute(
                                    statement,
                                    findLaterWork(basis),
                                    "the same process of %s was running at %s");
                    case ELECTION_STARTED ->
                            finding.cause() == Cause.ELECTION_FAILED
                                    ? dispute(statement, findLateWin(basis), "%s won it at %s")
                                    : statement;
                    default ->
                            finding.cause() == Cause.CRASH
                                    ? dispute(
                                            statement,
                                            findSurvivor(finding.node(), basis),
                                            "the same process of %s was running at %s")
                                    : statement;
                };
        return finding.with(checked, finding.scenario());
    }

    /// Checks that a master was gone from one line to another.
    Statement checkOutage(Statement statement, Failure failure, Event first, Event end) {
        boolean isOwn = first.is(Signal.FINAL_SAVE, Signal.EXITED, Signal.CRASHED);
        // A master that was only out of reach may have worked for some nodes.
        if (!isOwn && !first.is(Signal.MASTER_LOST)) return statement;
        Optional<Event> running =
                isOwn
                        ? findLaterWork(first).filter(work -> work.millis() < end.millis())
                        : findSurvivor(failure.node, first);
        if (running.isPresent()) return dispute(statement, running, "%s was running at %s");

        // Connections stay open until the exit, and a new process accepts replicas before it serves
        // clients.
        long from = (isOwn ? first.process().events().getLast() : first).millis() + MARGIN_MILLIS;
        long to =
                Math.min(end.millis(), failure.first(Signal.STARTED).orElse(end).millis())
                        - MARGIN_MILLIS;
        Stream<Event> syncs =
                timeline.between(from, to, Signal.FULL_SYNC, Signal.PARTIAL_SYNC)
                        .filter(sync -> timeline.masterAt(sync).equals(Optional.of(failure.node)));
        Stream<Event> lateLosses =
                failure.signs(Signal.MASTER_LOST)
                        .filter(lost -> from <= lost.millis() && lost.millis() <= to);
        return dispute(
                statement,
                Stream.concat(syncs, lateLosses).findFirst(),
                "%s was still connected to that master at %s");
    }

    /// Checks another node's report of a promotion against the winner's own log.
    Statement checkPromotion(Statement statement, Promotion promotion) {
        NodeLog log = promotion.winner().log().orElse(null);
        if (log == null) return statement;
        if (promotion.isOwnRecord())
            return dispute(
                    statement,
                    findOtherMaster(promotion),
                    "%s had been a replica of another master since %s");
        long millis = promotion.event().millis();
        Optional<Event> stillReplica =
                timeline.firstIn(log, millis + MARGIN_MILLIS)
                        .filter(next ->
                                next.line().role() == 'S'
                                        && next.process()
                                                .isContinuous(
                                                        millis - MARGIN_MILLIS, next.millis()))
                        .filter(next ->
                                timeline.in(log, millis - Promotion.ECHO_MILLIS, next.millis())
                                        .noneMatch(own -> own.line().role() == 'M'));
        return dispute(statement, stillReplica, "%s was still a replica at %s");
    }

    /// Checks a claim that no write was lost against the old master's first sync with its
    /// successor, however late.
    Statement checkNoLoss(Statement statement, Failure failure) {
        Promotion promotion = failure.promotion;
        if (promotion == null || statement.certainty() != Certainty.SHOWN) return statement;
        Optional<Event> diverged =
                promotion
                        .winner()
                        .log()
                        .flatMap(log ->
                                timeline.firstIn(
                                        log,
                                        promotion.event().millis() + MARGIN_MILLIS,
                                        Signal.DIVERGED,
                                        Signal.NEW_HISTORY,
                                        Signal.STARTED))
                        .filter(event -> event.is(Signal.DIVERGED));
        return dispute(
                statement,
                diverged,
                "%s found at %s that another node had more of the old history");
    }

    /// Sentinels may promote a replica that has never followed the master that they replace. A node
    /// can have several addresses, so two masters are known to differ only if each has a log.
    private Optional<Event> findOtherMaster(Promotion promotion) {
        Optional<NodeLog> former = promotion.former().flatMap(Node::log);
        return timeline.lastIn(
                        promotion.event().log(), promotion.event().millis() - 1, Signal.CONNECTING)
                .filter(connecting -> {
                    Optional<NodeLog> followed = timeline.subjectOf(connecting).log();
                    return former.isPresent() && followed.isPresent() && !followed.equals(former);
                });
    }

    private Optional<Event> findLaterWork(Event end) {
        return timeline.in(
                        end.log(),
                        end.millis() + MARGIN_MILLIS,
                        end.process().events().getLast().millis())
                .filter(event -> event.process().equals(end.process()))
                .filter(event ->
                        event.is(Signal.ALIVE)
                                ? !end.is(Signal.FINAL_SAVE)
                                        && event.millis() - end.millis() > BUG_REPORT_MILLIS
                                : event.is(
                                        Signal.READY,
                                        Signal.SYNC_ASKED,
                                        Signal.CONNECTING,
                                        Signal.CLUSTER_OK,
                                        Signal.VOTES,
                                        Signal.SHUTDOWN,
                                        Signal.FOLLOWS,
                                        Signal.FOLLOWS_BY_COMMAND))
                .findFirst();
    }

    /// Finds a later line of the process that another node took to have ended.
    private Optional<Event> findSurvivor(Node node, Event sign) {
        if (timeline.writerOf(sign).equals(node)
                || !sign.is(Signal.MASTER_LOST, Signal.CONNECT_FAILED)) return Optional.empty();
        return node.log()
                .flatMap(log -> timeline.firstIn(log, sign.millis() + MARGIN_MILLIS))
                .filter(next ->
                        next.process().isContinuous(sign.millis() - MARGIN_MILLIS, next.millis()));
    }

    /// After CLUSTER RESET, a node has no peers and reports that its cluster is down.
    private Optional<Event> findReset(Event down) {
        return timeline.in(
                        down.log(),
                        down.millis() - MARGIN_MILLIS,
                        down.millis(),
                        Signal.OWN_ID,
                        Signal.ROLE_CHANGED)
                .filter(event -> event.line().text().matches("(Node hard|Cluster) reset.*"))
                .findFirst();
    }

    private Optional<Event> findLateWin(Event started) {
        return timeline.firstIn(
                        started.log(),
                        started.millis() + 1,
                        Signal.ELECTION_STARTED,
                        Signal.ELECTION_WON)
                .filter(next -> next.is(Signal.ELECTION_WON));
    }

    /// @param objection has the writer and the time of the line as its arguments
    private Statement dispute(Statement statement, Optional<Event> line, String objection) {
        return line.map(event ->
                        statement.contradictedBy(
                                event,
                                objection.formatted(timeline.writerOf(event), Times.of(event))))
                .orElse(statement);
    }
}
