package hearsay.simulations.explain.cause;

import static hearsay.simulations.explain.cause.Statement.shown;
import static hearsay.simulations.explain.cause.Statement.suggested;
import static hearsay.simulations.explain.read.Signal.CLUSTER_DOWN;
import static hearsay.simulations.explain.read.Signal.DATA_TOO_OLD;
import static hearsay.simulations.explain.read.Signal.DECLARES_FAILED;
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
import static hearsay.simulations.explain.read.Signal.REPLICA_UP;
import static hearsay.simulations.explain.read.Signal.SENTINEL_DOWN;
import static hearsay.simulations.explain.read.Signal.SENTINEL_UP;
import static hearsay.simulations.explain.read.Signal.TILT;
import static hearsay.simulations.explain.read.Signal.TILT_ENDED;
import static hearsay.simulations.explain.read.Signal.VOTES;
import static hearsay.simulations.explain.read.Signal.VOTES_MISSING;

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
        if (noReplica.isPresent()) {
            Optional<Event> down =
                    timeline.lastIn(
                                    noReplica.get().log(),
                                    noReplica.get().millis(),
                                    REPLICA_DOWN,
                                    REPLICA_UP)
                            .filter(event -> event.is(REPLICA_DOWN));
            String why =
                    down.map(event ->
                                    "It had lost the replica %s."
                                            .formatted(timeline.subjectOf(event)))
                            .orElse(
                                    "A replica is passed over if it is down, unknown to the Sentinel, has priority 0, or lost its master long before.");
            return Optional.of(
                    finding(
                            Cause.NO_ELIGIBLE_REPLICA,
                            shown(
                                            "%s was elected, but found no replica to promote. %s"
                                                    .formatted(
                                                            timeline.writerOf(noReplica.get()),
                                                            why),
                                            noReplica.get())
                                    .citing(down.stream()),
                            "replica-priority"));
        }
        // A Sentinel that loses to another one aborts too.
        return aborts.stream()
                .filter(abort ->
                        !abort.value(2).equals("not-elected")
                                || during(LEADER_ELECTED)
                                        .noneMatch(elected -> elected.millis() <= abort.millis()))
                .findFirst()
                .map(abort ->
                        finding(
                                Cause.ELECTION_FAILED,
                                shown(describeAbort(abort), abort)
                                        .citing(missedSentinels(abort).stream()),
                                "failover-timeout"));
    }

    private String describeAbort(Event abort) {
        String sentinel = timeline.writerOf(abort).name();
        if (!abort.value(2).equals("not-elected"))
            return "%s gave up its failover at %s (%s): the chosen replica did not become a master."
                    .formatted(sentinel, Times.of(abort), Printable.of(abort.value(2)));
        int missed = missedSentinels(abort).size();
        return "%s did not get the votes of a majority of all Sentinels that it knows, %s."
                .formatted(
                        sentinel,
                        missed == 0
                                ? "because the votes were split or did not arrive"
                                : "of which it could not reach " + missed);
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

    private Finding describeLostElection(Event started) {
        long from = started.millis() - FAILOVER_MILLIS;
        long to = started.millis() + FAILOVER_MILLIS;
        Optional<Event> refusal = timeline.between(from, to, REFUSES_VOTE).findFirst();
        Optional<Event> vote =
                timeline.between(from, to, VOTES)
                        .filter(event -> event.value(2).equals(started.value(0)))
                        .findFirst();
        Optional<Event> count =
                timeline.in(started.log(), started.millis(), untilMillis, VOTES_MISSING)
                        .findFirst();
        String votes =
                count.map(event ->
                                ", with %s of the %s votes that it needed"
                                        .formatted(event.value(1), event.value(0)))
                        .orElse("");
        String why =
                refusal.map(event ->
                                "%s refused its vote: %s."
                                        .formatted(
                                                timeline.writerOf(event),
                                                Printable.of(event.value(2))))
                        .or(() ->
                                vote.map(event ->
                                        "%s voted in that epoch, but too few votes arrived."
                                                .formatted(timeline.writerOf(event))))
                        .orElse(
                                "The logs of the other masters would tell whether they refused or never got its request.");
        String text =
                "%s lost the election for epoch %s%s. %s"
                        .formatted(timeline.writerOf(started), started.value(0), votes, why);
        return finding(
                Cause.ELECTION_FAILED,
                shown(text, started)
                        .restingOnAbsence(started.process(), started.millis(), to)
                        .citing(Stream.concat(count.stream(), refusal.or(() -> vote).stream())),
                "cluster-node-timeout");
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
                                Cause.ELECTION_FAILED,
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
        List<Event> missed = missedSentinels(down);
        String why =
                missed.isEmpty()
                        ? "The others still reached the master, or do not know each other."
                        : "It could not reach %s of the others.".formatted(missed.size());
        return Optional.of(
                finding(
                        Cause.ELECTION_FAILED,
                        suggested(
                                        "No failover began, because too few Sentinels agreed with %s that the master was down. %s"
                                                .formatted(timeline.writerOf(down), why),
                                        down)
                                .citing(missed.stream()),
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
        return finding(
                Cause.NO_ELIGIBLE_REPLICA,
                suggested(
                        "No replica asked for votes, probably because %s had none that was running. The log of its replica would tell."
                                .formatted(failure.node),
                        failed),
                "cluster-allow-replica-migration");
    }
}
