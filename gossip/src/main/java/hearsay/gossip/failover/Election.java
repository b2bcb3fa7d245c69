package hearsay.gossip.failover;

import hearsay.gossip.eventlog.ClusterLogEvent;
import hearsay.gossip.eventlog.ClusterLogEvent.CantFailoverReason;
import hearsay.gossip.eventlog.LoggedNodeName;
import hearsay.gossip.failover.ElectionState.AwaitingVotes;
import hearsay.gossip.failover.ElectionState.Delayed;
import hearsay.gossip.failover.ElectionState.Expired;
import hearsay.gossip.failover.ElectionState.Idle;
import hearsay.gossip.model.NodeId;
import hearsay.gossip.rules.Rules;
import hearsay.gossip.version.Difference;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;

/// A replica's attempts to replace its master, from the moment the master is flagged FAIL until the
/// replica wins. T is the node timeout.
///
/// ```
///        500 ms + 0–500 ms + 1 s × rank          2 T, at least 2 s
///   Idle ───────────▶ Delayed ─────────────▶ AwaitingVotes ────────────▶ Expired
///                                                  │ a majority            │ as long again
///                                                  ▼                       ▼
///                                               Promote                 Delayed
/// ```
///
/// [Rules#electionDelay] defines the delay; the diagram shows the values of Redis.
///
/// Winning does not reset an attempt, which has to time out like any other. A node that is demoted
/// soon after winning must wait for that before it can run again ([Rules#keepsWonElection]).
///
/// Source: Redis Cluster specification, "Replica election and promotion".
public final class Election {

    public sealed interface Event {
        /// Time has passed or the situation has changed, so the election must be re-evaluated.
        record CheckRequested(ElectionInputs inputs) implements Event {}

        /// A master with slots granted its vote in `epoch`.
        record VoteGranted(NodeId voter, long epoch) implements Event {}

        /// A master has a new config epoch.
        record EpochClaimed(LoggedNodeName master, long epoch) implements Event {}

        /// The current attempt, if any, no longer applies and must not delay the next.
        record Abandoned() implements Event {}
    }

    public sealed interface Effect {
        /// Sends this replica's offset to its siblings, so that those with less data wait longer.
        record AnnounceOffset() implements Effect {}

        /// Makes `epoch` the current epoch, persists it, and broadcasts a vote request.
        record RequestVotes(long epoch) implements Effect {}

        /// Promotes this replica to master with `configEpoch`.
        record Promote(long configEpoch) implements Effect {}

        record RecordEvent(ClusterLogEvent event) implements Effect {}
    }

    private final RandomGenerator random;
    private final Rules rules;
    private final StalledFailoverLog stallLog = new StalledFailoverLog();
    private ElectionState state = new Idle();

    /// The epoch in which votes were last requested.
    private long requestedEpoch;

    /// The [late][#isLate] votes that count for the current attempt.
    private int lateVoteCount;

    public Election(RandomGenerator random, Rules rules) {
        this.random = random;
        this.rules = rules;
    }

    public List<Effect> on(Event event, long nowMillis) {
        return switch (event) {
            case Event.CheckRequested(var inputs) -> check(inputs, nowMillis);
            case Event.VoteGranted(var voter, long epoch) -> countVote(voter, epoch);
            case Event.EpochClaimed(var master, long epoch) -> abortIfOvertaken(master, epoch);
            case Event.Abandoned() -> {
                state = new Idle();
                yield List.of();
            }
        };
    }

    /// Returns whether a vote is for the last election, and has arrived while the next one is
    /// scheduled. Redis and Valkey count it for the next one, because they reset the count when
    /// they schedule an election, but its epoch only when they start it.
    private boolean isLate(long voteEpoch) {
        return state instanceof Delayed && voteEpoch >= requestedEpoch;
    }

    private List<Effect> countVote(NodeId voter, long epoch) {
        if (isLate(epoch)) lateVoteCount++;
        if (state instanceof AwaitingVotes votes && epoch >= votes.epoch()) {
            state = votes.withVoter(voter);
        }
        return List.of();
    }

    private List<Effect> abortIfOvertaken(LoggedNodeName master, long claimedEpoch) {
        long ownEpoch =
                switch (state) {
                    case AwaitingVotes votes -> votes.epoch();
                    case Expired expired -> expired.epoch();
                    case Idle _ -> 0;
                    case Delayed _ -> 0;
                };
        if (ownEpoch == 0 || claimedEpoch < ownEpoch || !rules.restartsOvertakenElection())
            return List.of();
        state = new Idle();
        return List.of(
                new Effect.RecordEvent(
                        new ClusterLogEvent.ElectionOvertaken(ownEpoch, master, claimedEpoch)));
    }

    private List<Effect> check(ElectionInputs inputs, long nowMillis) {
        if (!inputs.eligible()) {
            stallLog.reset();
            return List.of();
        }
        if (isDataTooOld(inputs))
            return logStall(CantFailoverReason.DATA_AGE, 0, inputs, nowMillis);
        return switch (state) {
            case Idle _ -> schedule(inputs, nowMillis);
            case Delayed delayed -> waitForStart(delayed, inputs, nowMillis);
            case AwaitingVotes votes -> waitForVotes(votes, inputs, nowMillis);
            case Expired expired -> waitForRetry(expired, inputs, nowMillis);
        };
    }

    private boolean isDataTooOld(ElectionInputs inputs) {
        return !inputs.manual()
                && rules.isDataTooOld(inputs.effectiveDataAgeMillis(), inputs.maxDataAgeMillis());
    }

    private List<Effect> schedule(ElectionInputs inputs, long nowMillis) {
        int rank = inputs.manualPending() ? 0 : inputs.rank();
        long delayMillis =
                inputs.manualPending() || skipsDelay(inputs) ? 0 : drawDelayMillis(inputs);
        long priorityDelayMillis = inputs.manualPending() ? 0 : inputs.priorityDelayMillis();
        lateVoteCount = 0;
        state = new Delayed(nowMillis + delayMillis, rank, priorityDelayMillis);
        var effects = new ArrayList<Effect>();
        effects.add(
                new Effect.RecordEvent(
                        new ClusterLogEvent.ElectionScheduled(delayMillis, rank, inputs.offset())));
        effects.add(new Effect.AnnounceOffset());
        if (delayMillis == 0) effects.addAll(requestVotes(nowMillis, inputs));
        return effects;
    }

    private long drawDelayMillis(ElectionInputs inputs) {
        var delay = rules.electionDelay(inputs.nodeTimeoutMillis());
        return delay.of(inputs.rank(), inputs.offset(), random.nextInt(delay.random()))
                + inputs.priorityDelayMillis();
    }

    private boolean skipsDelay(ElectionInputs inputs) {
        return rules.has(Difference.BEST_REPLICA_DOES_NOT_WAIT)
                && !inputs.manualPending()
                && inputs.isBestRanked();
    }

    private List<Effect> waitForStart(Delayed scheduled, ElectionInputs inputs, long nowMillis) {
        var effects = new ArrayList<Effect>();
        var delayed =
                inputs.manualPending()
                        ? scheduled
                        : scheduled.withPriorityDelay(inputs.priorityDelayMillis());
        state = delayed;
        boolean isRankAdjusted =
                rules.has(Difference.BETTER_RANK_SHORTENS_DELAY)
                        ? inputs.rank() != scheduled.rank()
                        : inputs.rank() > scheduled.rank();
        if (isRankAdjusted && !inputs.manualPending()) {
            long perRankMillis = rules.electionDelay(inputs.nodeTimeoutMillis()).perRankMillis();
            long addedMillis = (inputs.rank() - scheduled.rank()) * perRankMillis;
            delayed =
                    new Delayed(
                            delayed.startsAtMillis() + addedMillis,
                            inputs.rank(),
                            delayed.priorityDelayMillis());
            state = delayed;
            effects.add(
                    new Effect.RecordEvent(
                            new ClusterLogEvent.RankGrew(inputs.rank(), addedMillis)));
        }
        long startsAt = skipsDelay(inputs) ? nowMillis : delayed.startsAtMillis();
        if (nowMillis < startsAt) {
            effects.addAll(logStall(CantFailoverReason.WAITING_DELAY, 0, inputs, nowMillis));
        } else if (nowMillis - startsAt > timeoutMillis(inputs)) {
            effects.addAll(
                    expire(
                            new Expired(
                                    startsAt + rules.electionRetryMillis(timeoutMillis(inputs)),
                                    0,
                                    0),
                            inputs,
                            nowMillis));
        } else {
            effects.addAll(requestVotes(startsAt, inputs));
        }
        return effects;
    }

    private List<Effect> requestVotes(long startedAtMillis, ElectionInputs inputs) {
        long epoch = rules.epochOfElection(inputs.currentEpoch());
        long expiresAt = startedAtMillis + timeoutMillis(inputs);
        long retryAt = startedAtMillis + rules.electionRetryMillis(timeoutMillis(inputs));
        requestedEpoch = epoch;
        state = new AwaitingVotes(epoch, expiresAt, retryAt, List.of());
        return List.of(
                new Effect.RecordEvent(new ClusterLogEvent.ElectionStarted(epoch)),
                new Effect.RequestVotes(epoch));
    }

    private List<Effect> waitForVotes(AwaitingVotes votes, ElectionInputs inputs, long nowMillis) {
        int received = votes.voters().size() + lateVoteCount;
        if (nowMillis > votes.expiresAtMillis()) {
            return expire(
                    new Expired(votes.retryAtMillis(), votes.epoch(), received), inputs, nowMillis);
        }
        if (!rules.isElected(received, inputs.quorum())) {
            return logStall(CantFailoverReason.WAITING_VOTES, received, inputs, nowMillis);
        }
        if (!rules.keepsWonElection()) state = new Idle();
        return List.of(
                new Effect.RecordEvent(new ClusterLogEvent.ElectionWon()),
                new Effect.Promote(votes.epoch()));
    }

    private List<Effect> expire(Expired expired, ElectionInputs inputs, long nowMillis) {
        state = expired;
        return waitForRetry(expired, inputs, nowMillis);
    }

    private List<Effect> waitForRetry(Expired expired, ElectionInputs inputs, long nowMillis) {
        if (nowMillis > expired.retryAtMillis()) return schedule(inputs, nowMillis);
        return logStall(CantFailoverReason.EXPIRED, expired.votes(), inputs, nowMillis);
    }

    private List<Effect> logStall(
            CantFailoverReason reason, int votes, ElectionInputs inputs, long nowMillis) {
        var effects = new ArrayList<Effect>();
        for (ClusterLogEvent event : stallLog.eventsFor(reason, votes, inputs, nowMillis)) {
            effects.add(new Effect.RecordEvent(event));
        }
        return effects;
    }

    private long timeoutMillis(ElectionInputs inputs) {
        return rules.electionTimeoutMillis(inputs.nodeTimeoutMillis());
    }
}
