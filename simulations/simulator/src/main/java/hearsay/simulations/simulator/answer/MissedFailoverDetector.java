package hearsay.simulations.simulator.answer;

import hearsay.gossip.eventlog.ClusterLogEvent;
import hearsay.simulations.observer.eventlog.PlatformEvents.Cause;
import hearsay.simulations.observer.timeline.Span;
import hearsay.simulations.observer.timeline.State;
import hearsay.simulations.observer.timeline.StateKind;
import hearsay.simulations.observer.timeline.Timeline;
import hearsay.simulations.simulator.answer.MissedFailover.Reason;
import hearsay.simulations.simulator.judge.shard.LossCause;
import hearsay.simulations.simulator.judge.shard.ShardHistory;
import hearsay.simulations.simulator.judge.shard.ShardHistory.Vacancy;
import hearsay.simulations.simulator.run.RunResult;
import hearsay.simulations.simulator.world.WorldPlan;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/// Finds out why no replica took over from a lost master.
final class MissedFailoverDetector {
    /// Sentinels ask each other once a second, so they agree within this time if they can.
    private static final long AGREEMENT_NANOS = 3_000_000_000L;

    private final WorldPlan world;
    private final Timeline timeline;
    private final ShardHistory shards;
    private final Vacancy lost;
    private final long sinceNanos;
    private final long untilNanos;
    private final List<String> replicas;

    private MissedFailoverDetector(RunResult result, Vacancy lost) {
        this.lost = lost;
        world = result.scenario().world();
        timeline = result.service().timeline();
        shards = result.shards();
        sinceNanos = absentSinceNanos();
        untilNanos = Math.min(lost.untilNanos(), shards.healedNanos());
        replicas = shards.peersOf(lost.master(), untilNanos - 1);
    }

    /// Returns empty if every lost master was replaced, or if its absence explains no outage.
    static Optional<MissedFailover> find(RunResult result, List<Outage> outages) {
        ShardHistory shards = result.shards();
        if (outages.isEmpty() && !result.service().requests().isEmpty()) return Optional.empty();
        // A master that has returned does not explain an outage without an end, however long it was
        // away.
        Optional<Vacancy> endless =
                shards.absences().stream()
                        .filter(lost ->
                                lost.untilNanos() >= shards.healedNanos()
                                        && shards.nanosOf(lost) > shards.failoverNanos())
                        .max(Comparator.comparingLong(shards::nanosOf));
        Optional<Vacancy> brief =
                shards.longestWithoutFailover()
                        .filter(_ -> shards.failovers().isEmpty())
                        .filter(lost ->
                                outages.stream()
                                        .anyMatch(outage -> explains(lost, outage, shards)));
        return endless.or(shards::findMissedFailover)
                .or(() -> brief)
                .or(() -> findForced(result))
                .map(lost -> new MissedFailoverDetector(result, lost).conclude());
    }

    /// Returns a loss of a master that outlasted a normal failover, until an operator forced one.
    private static Optional<Vacancy> findForced(RunResult result) {
        ShardHistory shards = result.shards();
        var orders = result.service().timeline().all(State.Ordered.class);
        return shards.vacancies().stream()
                .filter(lost -> lost.isReplaced() && lost.cause().callsForFailover())
                .filter(lost -> shards.nanosOf(lost) > shards.failoverNanos())
                .filter(lost ->
                        orders.stream()
                                .anyMatch(order ->
                                        order.state().isTakeover()
                                                && order.fromNanos() == lost.untilNanos()))
                .findFirst();
    }

    /// An outage that goes on long after the master's return has another cause.
    private static boolean explains(Vacancy lost, Outage outage, ShardHistory shards) {
        return outage.causes().contains(lost.cause())
                && (!outage.isOngoing()
                        || outage.nanos() <= shards.nanosOf(lost) + shards.failoverNanos());
    }

    /// A failure may have been detected in an earlier vacancy, such as the exit before a load.
    private long absentSinceNanos() {
        long since = lost.fromNanos();
        for (Vacancy earlier : shards.vacancies().reversed())
            if (earlier.master().equals(lost.master())
                    && earlier.untilNanos() >= since - Outage.MIN_OUTAGE_NANOS)
                since = Math.min(since, earlier.fromNanos());
        return since;
    }

    private MissedFailover conclude() {
        if (replicas.isEmpty()) return missed(Reason.NO_REPLICA);
        if (world.isStandalone()) return missed(Reason.STANDALONE);
        if (world.managed().isPresent()) return missed(Reason.UNKNOWN);
        OptionalLong detected = findDetection();
        Optional<MissedFailover> lackOfVoters =
                world.isCluster()
                        ? findMissingMajority()
                        : detected.isEmpty() ? findMissingQuorum() : Optional.empty();
        if (lackOfVoters.isPresent()) return lackOfVoters.get();
        if (detected.isEmpty())
            return missed(
                    shards.findMissedFailover().isPresent()
                            ? Reason.UNDETECTED
                            : Reason.BACK_IN_TIME);
        if (replicas.stream().noneMatch(replica -> hasRunSince(detected.getAsLong(), replica)))
            return missed(Reason.REPLICAS_DOWN);
        return world.isCluster() ? findObstacleInCluster() : missed(findObstacleOfSentinels());
    }

    /// Returns when the voters first took the master for failed.
    private OptionalLong findDetection() {
        var convictions =
                timeline.all(State.Convicts.class).stream()
                        .filter(span ->
                                span.state().peer().equals(lost.master())
                                        && span.untilNanos() > sinceNanos
                                        && span.fromNanos() < untilNanos);
        var attempts =
                Stream.<Span<?>>concat(
                        ofReplicas(State.Candidate.class),
                        during(State.TriesFailover.class)
                                .filter(span -> isOwn(span.state().group())));
        return Stream.concat(convictions, attempts)
                .mapToLong(span -> Math.max(sinceNanos, span.fromNanos()))
                .min();
    }

    private boolean hasRunSince(long nanos, String node) {
        var stops =
                timeline.of(node).stream()
                        .filter(span ->
                                List.of(StateKind.DOWN, StateKind.PAUSED, StateKind.STALLED)
                                        .contains(span.kind()))
                        .toList();
        long runningNanos = nanos;
        for (Span<?> stop : stops)
            if (stop.isActiveAt(runningNanos)) runningNanos = stop.untilNanos();
        return runningNanos < untilNanos;
    }

    /// Counts the masters shortly before the end, because only what lasted has kept the outage
    /// going.
    private Optional<MissedFailover> findMissingMajority() {
        long nanos = untilNanos - Math.min(shards.nanosOf(lost), shards.failoverNanos()) / 2;
        List<String> down =
                shards.vacancies().stream()
                        .filter(each ->
                                each.cause() == LossCause.DOWN || each.cause() == LossCause.PAUSED)
                        .filter(each -> each.fromNanos() <= nanos && nanos < each.untilNanos())
                        .map(Vacancy::master)
                        .distinct()
                        .toList();
        int masterCount = countMasters();
        if (masterCount - down.size() <= masterCount / 2)
            return Optional.of(missed(Reason.NO_MAJORITY, down, Optional.empty()));
        var refusals =
                during(State.VoteRefused.class)
                        .filter(vote -> replicas.contains(vote.state().peer()))
                        .toList();
        long refuserCount = refusals.stream().map(Span::subject).distinct().count();
        return refusals.stream()
                .findFirst()
                .filter(_ ->
                        masterCount - Math.max(1, down.size()) - refuserCount <= masterCount / 2)
                .map(vote ->
                        missed(
                                Reason.VOTE_REFUSED,
                                List.of(vote.subject()),
                                Optional.of(vote.state())));
    }

    private int countMasters() {
        return (int)
                shards.ranges().stream()
                        .mapToInt(ShardHistory.Range::owner)
                        .filter(owner -> owner >= 0)
                        .distinct()
                        .count();
    }

    private Optional<MissedFailover> findMissingQuorum() {
        if (timeline.all(State.Tilt.class).stream()
                .anyMatch(tilt -> tilt.isActiveAt(untilNanos - 1)))
            return Optional.of(
                    missed(
                            during(State.Stalled.class)
                                            .anyMatch(
                                                    stall -> stall.state().cause() == Cause.LOOKUP)
                                    ? Reason.SLOW_LOOKUPS
                                    : Reason.TILT));
        List<String> suspecting =
                during(State.Suspects.class)
                        .filter(span -> span.state().peer().equals(lost.master()))
                        .filter(span ->
                                span.fromNanos() + AGREEMENT_NANOS < untilNanos
                                        && span.untilNanos() >= untilNanos)
                        .map(Span::subject)
                        .toList();
        return suspecting.size() < Math.max(2, world.sentinelPlan().quorum())
                ? Optional.empty()
                : Optional.of(missed(Reason.NO_QUORUM, suspecting, Optional.empty()));
    }

    private MissedFailover findObstacleInCluster() {
        List<String> running =
                replicas.stream()
                        .filter(node -> !timeline.isAt(untilNanos - 1, node, State.Down.class))
                        .toList();
        if (running.isEmpty()) return missed(Reason.UNKNOWN);
        var outdated =
                ofReplicas(State.ElectionStalled.class)
                        .filter(span ->
                                span.state().reason()
                                        == ClusterLogEvent.CantFailoverReason.DATA_AGE)
                        .map(Span::subject)
                        .toList();
        if (outdated.containsAll(running))
            return missed(Reason.OUTDATED, running, Optional.empty());
        if (ofReplicas(State.Candidate.class).findAny().isPresent())
            return missed(Reason.NO_ELECTION_WON);
        boolean isForbidden =
                running.stream()
                        .map(node ->
                                world.directivesOf(Integer.parseInt(node))
                                        .get("cluster-replica-no-failover"))
                        .allMatch("yes"::equalsIgnoreCase);
        return missed(isForbidden ? Reason.FORBIDDEN : Reason.UNKNOWN);
    }

    /// Names the obstacle of the attempt that got furthest.
    private Reason findObstacleOfSentinels() {
        if (during(State.SelectedReplica.class).anyMatch(span -> isOwn(span.state().group()))
                && ofReplicas(State.Elected.class).findAny().isEmpty())
            return Reason.PROMOTION_UNCONFIRMED;
        if (during(State.GaveUp.class)
                .anyMatch(span ->
                        isOwn(span.state().group())
                                && span.state().reason().equals("no-good-slave")))
            return Reason.NO_GOOD_REPLICA;
        return during(State.TriesFailover.class).anyMatch(span -> isOwn(span.state().group()))
                        && during(State.Leads.class).noneMatch(span -> isOwn(span.state().group()))
                ? Reason.NO_LEADER
                : Reason.UNKNOWN;
    }

    private boolean isOwn(String group) {
        return world.masters() == 1
                || group.equals(world.masterName(shards.shardOf(lost.master(), sinceNanos)));
    }

    private <S extends State> Stream<Span<S>> ofReplicas(Class<S> type) {
        return during(type).filter(span -> replicas.contains(span.subject()));
    }

    private <S extends State> Stream<Span<S>> during(Class<S> type) {
        return timeline.all(type).stream().filter(span -> span.beganIn(sinceNanos, untilNanos));
    }

    private MissedFailover missed(Reason reason) {
        return missed(reason, List.of(), Optional.empty());
    }

    private MissedFailover missed(
            Reason reason, List<String> nodes, Optional<State.VoteRefused> refusal) {
        return new MissedFailover(
                lost.master(),
                reason,
                nodes,
                countMasters(),
                refusal,
                untilNanos < shards.healedNanos(),
                lost.isReplaced());
    }
}
