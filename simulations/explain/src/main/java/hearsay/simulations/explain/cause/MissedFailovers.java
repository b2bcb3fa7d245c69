package hearsay.simulations.explain.cause;

import static hearsay.simulations.explain.cause.Statement.shown;
import static hearsay.simulations.explain.cause.Statement.suggested;
import static hearsay.simulations.explain.read.Signal.CLUSTER_DOWN;
import static hearsay.simulations.explain.read.Signal.DATA_TOO_OLD;
import static hearsay.simulations.explain.read.Signal.DECLARES_FAILED;
import static hearsay.simulations.explain.read.Signal.ELECTION_EXPIRED;
import static hearsay.simulations.explain.read.Signal.ELECTION_PLANNED;
import static hearsay.simulations.explain.read.Signal.ELECTION_STARTED;
import static hearsay.simulations.explain.read.Signal.ELECTION_WON;
import static hearsay.simulations.explain.read.Signal.FAILOVER_ABORTED;
import static hearsay.simulations.explain.read.Signal.FAILOVER_TRIED;
import static hearsay.simulations.explain.read.Signal.FOLLOWS;
import static hearsay.simulations.explain.read.Signal.HEARS_FAILED;
import static hearsay.simulations.explain.read.Signal.LEADER_ELECTED;
import static hearsay.simulations.explain.read.Signal.MASTER_DOWN;
import static hearsay.simulations.explain.read.Signal.QUORUM_REACHED;
import static hearsay.simulations.explain.read.Signal.REFUSES_VOTE;
import static hearsay.simulations.explain.read.Signal.REPLICA_DOWN;
import static hearsay.simulations.explain.read.Signal.REPLICA_LOST;
import static hearsay.simulations.explain.read.Signal.REPLICA_UP;
import static hearsay.simulations.explain.read.Signal.SENTINEL_DOWN;
import static hearsay.simulations.explain.read.Signal.SENTINEL_UP;
import static hearsay.simulations.explain.read.Signal.SYNC_ASKED;
import static hearsay.simulations.explain.read.Signal.TILT;
import static hearsay.simulations.explain.read.Signal.TILT_ENDED;
import static hearsay.simulations.explain.read.Signal.VOTES;
import static hearsay.simulations.explain.read.Signal.VOTES_MISSING;

import hearsay.simulations.explain.align.Node;
import hearsay.simulations.explain.align.Timeline;
import hearsay.simulations.explain.read.Event;
import hearsay.simulations.explain.read.Printable;
import hearsay.simulations.explain.read.Signal;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Decides why no replica replaced a failed master, or none at the first attempt.
final class MissedFailovers {

    /// A failover that nothing hinders has begun after this time.
    private static final long FAILOVER_MILLIS = 3000;

    /// On aligned clocks, an answer may seem to precede its request by this time.
    private static final long CLOCK_ERROR_MILLIS = 1200;

    private final Timeline timeline;
    private final Failure failure;
    private final long untilMillis;

    private MissedFailovers(Timeline timeline, Failure failure) {
        this.timeline = timeline;
        this.failure = failure;
        untilMillis =
                Math.min(
                        failure.repairedMillis(), failure.signs.getLast().lastMillis() + 3_600_000);
    }

    static Optional<Finding> diagnose(Failure failure, Timeline timeline) {
        var causes = new MissedFailovers(timeline, failure);
        return causes.findSentinelAbort()
                .or(causes::findStaleReplica)
                .or(causes::findLostElection)
                .or(() ->
                        failure.promotion != null ? Optional.empty() : causes.findMissingAttempt())
                .map(finding -> finding.during(failure.startMillis(), failure.endMillis()));
    }

    private Stream<Event> during(Signal... signals) {
        return timeline.between(failure.startMillis(), untilMillis, signals);
    }

    private Finding finding(Cause cause, Statement statement, String setting) {
        return Finding.of(cause, failure.node, statement).with(setting);
    }

    private Optional<Finding> findSentinelAbort() {
        List<Event> aborts =
                during(FAILOVER_ABORTED)
                        .filter(abort -> timeline.subjectOf(abort).equals(failure.node))
                        .toList();
        Optional<Event> noReplica =
                aborts.stream().filter(abort -> abort.value(2).startsWith("no-good-")).findFirst();
        if (noReplica.isPresent()) return noReplica.map(this::describeNoReplica);
        // A Sentinel that loses to another one aborts too.
        return aborts.stream()
                .filter(abort ->
                        !abort.value(2).equals("not-elected")
                                || during(LEADER_ELECTED)
                                        .noneMatch(elected -> elected.millis() <= abort.millis()))
                .findFirst()
                .map(abort ->
                        finding(Cause.ELECTION_FAILED, describeAbort(abort), "failover-timeout"));
    }

    private Finding describeNoReplica(Event abort) {
        Optional<Event> down =
                timeline.lastIn(abort.log(), abort.millis(), REPLICA_DOWN, REPLICA_UP)
                        .filter(event ->
                                event.is(REPLICA_DOWN) && event.value(1).equals(abort.value(1)));
        return finding(
                Cause.NO_ELIGIBLE_REPLICA,
                shown(
                                "%s was elected, but found no replica to promote."
                                        .formatted(timeline.writerOf(abort)),
                                abort)
                        .adding(
                                down,
                                line ->
                                        "It had lost the replica %s."
                                                .formatted(timeline.subjectOf(line))),
                "replica-priority");
    }

    private Statement describeAbort(Event abort) {
        String sentinel = timeline.writerOf(abort).name();
        // The replica may have obeyed an order whose result the Sentinel never saw.
        if (!abort.value(2).equals("not-elected"))
            return suggested(
                    "%s gave up its failover at %s (%s). The log of the chosen replica would tell whether it became a master all the same."
                            .formatted(sentinel, Times.of(abort), Printable.of(abort.value(2))),
                    abort);
        return shown(
                        "%s was not elected. It needs its quorum and a majority of all Sentinels that it knows, even of those that no longer exist."
                                .formatted(sentinel),
                        abort)
                .adding(
                        SentinelVotes.before(abort, timeline),
                        votes -> SentinelVotes.describe(votes, timeline))
                .adding(missedSentinels(abort), MissedFailovers::describeMissed);
    }

    private static String describeMissed(List<Event> missed) {
        return "It marked %s of the other Sentinels as down.".formatted(missed.size());
    }

    /// Returns the events with which a Sentinel has lost the others that it still misses.
    private List<Event> missedSentinels(Event now) {
        List<Event> changes =
                timeline.in(
                                now.log(),
                                Long.MIN_VALUE,
                                now.millis() + FAILOVER_MILLIS,
                                SENTINEL_DOWN,
                                SENTINEL_UP)
                        .toList();
        var seen = new HashSet<String>();
        return changes.reversed().stream()
                .filter(change -> change.value(1).equals(now.value(1)))
                .limit(100)
                .filter(change -> seen.add(change.value(0)))
                .filter(change -> change.is(SENTINEL_DOWN))
                .toList();
    }

    private boolean isOwnReplica(Event event) {
        return timeline.masterAt(event).map(failure.node::equals).orElse(true)
                || failure.node.address().isEmpty();
    }

    private Optional<Finding> findStaleReplica() {
        if (failure.promotion != null) return Optional.empty();
        return during(DATA_TOO_OLD)
                .filter(this::isOwnReplica)
                .findFirst()
                .map(event ->
                        finding(
                                Cause.NO_ELIGIBLE_REPLICA,
                                shown(
                                        "%s did not ask for votes, because it had been without its master for too long, or had never completed a sync."
                                                .formatted(timeline.writerOf(event)),
                                        event),
                                "cluster-replica-validity-factor"));
    }

    private Optional<Finding> findLostElection() {
        return during(ELECTION_STARTED)
                .filter(this::isOwnReplica)
                .filter(this::isLost)
                .findFirst()
                .map(this::describeLostElection);
    }

    /// An election that has its majority is won within a round trip.
    private boolean isLost(Event started) {
        long deadline = started.millis() + FAILOVER_MILLIS;
        if (untilMillis <= deadline) return false;
        return timeline.in(started.log(), started.millis(), deadline, ELECTION_WON, FOLLOWS)
                        .findAny()
                        .isEmpty()
                && timeline.firstIn(started.log(), deadline).isPresent();
    }

    /// The loss is shown by the line with which the candidate gives up, or plans its next election.
    private Finding describeLostElection(Event started) {
        Node candidate = timeline.writerOf(started);
        Optional<Event> end =
                timeline.firstIn(
                                started.log(),
                                started.millis() + 1,
                                ELECTION_EXPIRED,
                                ELECTION_PLANNED,
                                ELECTION_WON,
                                FOLLOWS)
                        .filter(line ->
                                line.is(ELECTION_EXPIRED, ELECTION_PLANNED)
                                        && line.process().equals(started.process()));
        long endMillis = end.map(Event::millis).orElse(untilMillis);
        long from = started.millis() - CLOCK_ERROR_MILLIS;
        long to = Math.min(endMillis, started.millis() + FAILOVER_MILLIS);
        Optional<Event> count =
                timeline.lastIn(started.log(), endMillis, VOTES_MISSING)
                        .filter(line -> line.millis() >= started.millis());
        Optional<Event> answer =
                timeline.between(from, to, REFUSES_VOTE)
                        .filter(line -> timeline.subjectOf(line).equals(candidate))
                        .findFirst()
                        .or(() ->
                                timeline.between(from, to, VOTES)
                                        .filter(line -> line.value(2).equals(started.value(0)))
                                        .findFirst());
        String lost = "lost the election for epoch %s.".formatted(started.value(0));
        if (answer.isEmpty()) lost += " The logs of the other masters would tell why.";
        Statement statement =
                end.isPresent()
                        ? shown(candidate + " " + lost, started, end.get())
                        : suggested(candidate + " probably " + lost, started);
        return finding(
                Cause.ELECTION_FAILED,
                statement
                        .adding(
                                count,
                                line ->
                                        "It had %s of the %s votes that it needed."
                                                .formatted(line.value(1), line.value(0)))
                        .adding(answer, this::describeAnswer),
                "cluster-node-timeout");
    }

    private String describeAnswer(Event answer) {
        Node voter = timeline.writerOf(answer);
        return answer.is(VOTES)
                ? "%s voted for %s.".formatted(voter, timeline.subjectOf(answer))
                : "%s refused its vote: %s.".formatted(voter, Printable.of(answer.value(2)));
    }

    private Optional<Finding> findMissingAttempt() {
        if (during(ELECTION_PLANNED, FAILOVER_TRIED).findAny().isPresent()) return Optional.empty();
        Optional<Event> down = failure.first(MASTER_DOWN).filter(this::isLongAgo);
        if (down.isPresent()) return findMissingQuorum(down.get());
        Optional<Event> failed = failure.first(DECLARES_FAILED, HEARS_FAILED);
        if (failed.isPresent())
            return failed.filter(this::isLongAgo).map(this::describeIdleReplicas);
        return during(CLUSTER_DOWN)
                .findFirst()
                .map(event ->
                        finding(
                                Cause.NO_QUORUM,
                                suggested(
                                        "No election could start, probably because most masters were down or out of reach: the cluster was down, but no majority declared %s failed."
                                                .formatted(failure.node),
                                        event),
                                ""));
    }

    /// Returns whether the logs go on for long enough after an event to have shown a failover.
    private boolean isLongAgo(Event event) {
        long deadline = event.millis() + FAILOVER_MILLIS;
        return untilMillis > deadline
                && timeline.between(deadline, Long.MAX_VALUE).findAny().isPresent();
    }

    private Optional<Finding> findMissingQuorum(Event down) {
        boolean isInTilt =
                timeline.lastIn(down.log(), down.millis() + FAILOVER_MILLIS, TILT, TILT_ENDED)
                        .filter(event -> event.is(TILT))
                        .isPresent();
        if (isInTilt
                || failure.first(QUORUM_REACHED).isPresent()
                || timeline.firstIn(down.log(), down.millis() + FAILOVER_MILLIS).isEmpty())
            return Optional.empty();
        return Optional.of(
                finding(
                        Cause.NO_QUORUM,
                        suggested(
                                        "No failover began, probably because too few Sentinels agreed with %s that the master was down."
                                                .formatted(timeline.writerOf(down)),
                                        down)
                                .adding(missedSentinels(down), MissedFailovers::describeMissed),
                        "the quorum of sentinel monitor"));
    }

    private Finding describeIdleReplicas(Event failed) {
        Optional<Event> idle =
                failure.signs(DECLARES_FAILED, HEARS_FAILED)
                        .filter(sign ->
                                sign.line().role() == 'S'
                                        && timeline.masterAt(sign)
                                                .equals(Optional.of(failure.node)))
                        .findFirst();
        if (idle.isPresent())
            return finding(
                    Cause.NO_ELIGIBLE_REPLICA,
                    suggested(
                            "Its replica %s knew of the failure and did not ask for votes, probably because it may not."
                                    .formatted(timeline.writerOf(idle.get())),
                            idle.get()),
                    "cluster-replica-no-failover");
        Optional<Event> lost =
                failure.node
                        .log()
                        .flatMap(log ->
                                timeline.lastIn(log, failed.millis(), REPLICA_LOST, SYNC_ASKED))
                        .filter(line -> line.is(REPLICA_LOST));
        boolean knowsReplica =
                timeline.all(Signal.CONNECTING)
                        .anyMatch(line -> timeline.subjectOf(line).equals(failure.node));
        if (lost.isEmpty() && !knowsReplica)
            return finding(
                    Cause.NO_ELIGIBLE_REPLICA,
                    Statement.cannotTell(
                            "These logs show no election for %s. The log of its replica would tell why."
                                    .formatted(failure.node),
                            failed),
                    "");
        return finding(
                Cause.NO_ELIGIBLE_REPLICA,
                suggested(
                                "Probably no replica of %s could take over: these logs show none that asked for votes."
                                        .formatted(failure.node),
                                failed)
                        .adding(
                                lost,
                                line ->
                                        "The master had lost its replica %s."
                                                .formatted(timeline.subjectOf(line))),
                lost.isEmpty() ? "" : "cluster-allow-replica-migration");
    }
}
