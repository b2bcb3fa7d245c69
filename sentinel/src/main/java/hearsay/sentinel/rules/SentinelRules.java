package hearsay.sentinel.rules;

import hearsay.gossip.version.Difference;
import hearsay.sentinel.model.Periods;
import java.util.Set;
import java.util.random.RandomGenerator;

/// The safety-critical decisions of a Sentinel failover, one method each. Everything else in the
/// protocol may be slow, late or duplicated without an epoch ever having two leaders for one
/// master; a mistake in one of these decisions eventually produces that.
///
/// All Sentinels use the same rules: [#REDIS], unless `hearsay-rules` selects one of the
/// [SentinelRuleVariants]. The decisions are separate from their callers so that they can be
/// reviewed together, and so that a test can break one and check that the violation is detected.
///
/// Source: "High availability with Redis Sentinel", the sections named below.
public class SentinelRules {

    public static final SentinelRules REDIS = new SentinelRules();

    /// Rules under which failovers do not interfere: votes count for the failover for which they
    /// were requested, and a failover superseded by a later one is aborted.
    public static final SentinelRules SEPARATE_ELECTIONS = new SeparateElections(Set.of());

    protected static final int MIN_TICKS_PER_SECOND = 10;

    /// Number of hello periods to wait before demoting a replica that reports the master role, so
    /// that news of a legitimate promotion can arrive.
    private static final int DEMOTION_DELAY_HELLO_PERIODS = 4;

    static final class SeparateElections extends SentinelRules {
        SeparateElections(Set<Difference> differences) {
            super(differences);
        }

        @Override
        public long voteRequestEpoch(long failoverEpoch, long currentEpoch) {
            return failoverEpoch;
        }

        @Override
        public boolean abortsWhenSuperseded() {
            return true;
        }
    }

    private final Set<Difference> differences;

    protected SentinelRules() {
        this(Set.of());
    }

    SentinelRules(Set<Difference> differences) {
        this.differences = differences;
    }

    SentinelRules(SentinelRules sameVersion) {
        this(sameVersion.differences);
    }

    /// Returns whether the Sentinel's version has this difference from Redis 7.2.
    public final boolean has(Difference difference) {
        return differences.contains(difference);
    }

    /// Returns the periods with which a Sentinel starts.
    public Periods initialPeriods(Periods defaults) {
        return defaults;
    }

    // ---- Failure detection ("SDOWN and ODOWN failure state"). ----

    /// Returns whether an instance is still pinged while its INFO reply is outstanding. Only PING
    /// can detect that it is down.
    public boolean pingsWhileInfoPending() {
        return true;
    }

    /// Returns whether a quorum of Sentinels, including this one, sees the master as down. This
    /// triggers a failover attempt but does not authorize it.
    public boolean isObjectivelyDown(int downVotes, int quorum) {
        return downVotes >= quorum;
    }

    // ---- Voting ("Configuration epochs"). ----

    /// Returns whether a vote may be granted: once per epoch and master, and never for an older
    /// epoch.
    public boolean canVote(long requestedEpoch, long lastVoteEpoch, long currentEpoch) {
        return lastVoteEpoch < requestedEpoch && currentEpoch <= requestedEpoch;
    }

    /// Returns whether a vote is persisted before it is sent, so that a Sentinel that crashes
    /// between two requests cannot vote twice.
    public boolean isVoteSavedFirst() {
        return true;
    }

    /// Returns the epoch of the last vote as known after a restart: the one saved in the file.
    public long restoredVoteEpoch(long savedLeaderEpoch) {
        return savedLeaderEpoch;
    }

    // ---- Leader election ("Quorum", "Configuration epochs"). ----

    /// Returns the tick rate, chosen randomly on each tick. Otherwise Sentinels started together
    /// would repeatedly request votes at the same time and split them.
    public int ticksPerSecond(RandomGenerator random) {
        return MIN_TICKS_PER_SECOND + random.nextInt(MIN_TICKS_PER_SECOND);
    }

    /// Returns the epoch of a new attempt: one greater than any the Sentinel has seen.
    public long nextFailoverEpoch(long currentEpoch) {
        return currentEpoch + 1;
    }

    /// Returns the epoch in which a candidate requests and counts votes: the current epoch.
    ///
    /// All masters share the current epoch. It advances while several masters that failed together
    /// are being replaced, so votes already granted stop counting and are requested again.
    public long voteRequestEpoch(long failoverEpoch, long currentEpoch) {
        return currentEpoch;
    }

    /// Returns whether the votes elect a leader. They must be a majority of all Sentinels ever
    /// known, including dead ones: any two majorities share a Sentinel, which has one vote per
    /// epoch. If the quorum exceeds the majority, the votes must reach it too.
    public boolean isElected(int votes, int voters, int quorum) {
        return votes >= voters / 2 + 1 && votes >= quorum;
    }

    /// Returns how long a candidate waits for votes.
    public long electionTimeoutMillis(long maxMillis, long failoverTimeoutMillis) {
        return Math.min(maxMillis, failoverTimeoutMillis);
    }

    /// Returns the time from a failover attempt, or a vote for another's, until the next attempt.
    public long retryMillis(long failoverTimeoutMillis) {
        return 2 * failoverTimeoutMillis;
    }

    /// Returns whether a Sentinel may promote a replica: only if it was elected or an operator
    /// forced the failover.
    public boolean canPromote(boolean elected, boolean forced) {
        return elected || forced;
    }

    // ---- Promotion candidates ("Replica selection and priority"). ----

    /// Returns whether a replica was disconnected from its master for so long that promoting it
    /// could lose too much data.
    public boolean isTooStale(long linkDownMillis, long limitMillis) {
        return linkDownMillis > limitMillis;
    }

    /// Returns whether a replica with this priority may be promoted. Priority 0 never is.
    public boolean isEligible(int priority) {
        return priority != 0;
    }

    // ---- Conflicting configurations ("Configuration propagation"). ----

    /// Returns whether to adopt an announced configuration. The greater epoch wins, which means the
    /// last failover.
    public boolean isNewerConfig(long announcedEpoch, long ownEpoch) {
        return announcedEpoch > ownEpoch;
    }

    /// Returns how long, in milliseconds, a replica may report the master role before it is
    /// demoted. Another Sentinel may have promoted it, with the hello still in transit.
    public long demotionDelayMillis(long helloPeriodMillis) {
        return helloPeriodMillis * DEMOTION_DELAY_HELLO_PERIODS;
    }

    /// Returns whether a Sentinel aborts its failover on learning of a later one that made the old
    /// master the master again.
    ///
    /// Redis' Sentinel continues and finishes its own failover under the later epoch. Two Sentinels
    /// then name different masters for one epoch, and neither corrects the other.
    public boolean abortsWhenSuperseded() {
        return false;
    }
}
