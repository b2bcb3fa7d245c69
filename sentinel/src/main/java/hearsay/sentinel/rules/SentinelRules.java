package hearsay.sentinel.rules;

import java.util.random.RandomGenerator;

/// The decisions that make a Sentinel's failover safe, one method each. All else in the protocol
/// may be slow, late or repeated, and still no epoch has two leaders for one master; if one of
/// these is wrong it has, some day.
///
/// All Sentinels have one set of rules: [#REDIS], unless `hearsay-rules` asks for
/// [OtherSentinelRules]. They are apart from those who ask so that they can be read side by side,
/// and so that a test can break one of them and see whether anybody notices.
///
/// Source: "High availability with Redis Sentinel", the sections named below.
public class SentinelRules {

    public static final SentinelRules REDIS = new SentinelRules();

    /// Failovers do not influence each other: votes count for the one for which they were asked,
    /// and one that a later one has overtaken is given up.
    public static final SentinelRules SEPARATE_ELECTIONS = new SeparateElections();

    protected static final int LEAST_TICKS = 10;

    /// As many hello periods does a replica that claims to be a master have, for the news that it
    /// really is one to arrive.
    private static final int HELLOS_TO_WAIT = 4;

    private static final class SeparateElections extends SentinelRules {
        @Override
        public long epochAskedFor(long failoverEpoch, long currentEpoch) {
            return failoverEpoch;
        }

        @Override
        public boolean isGivenUpWhenOvertaken() {
            return true;
        }
    }

    protected SentinelRules() {}

    // ---- When a master is down ("SDOWN and ODOWN failure state"). ----

    /// Whether an instance that owes an answer to INFO is still asked by PING, by which alone it
    /// can be found to be down.
    public boolean isPingSentBesideInfo() {
        return true;
    }

    /// As many Sentinels as the quorum says see the master down, this one among them. It starts a
    /// failover; it does not decide one.
    public boolean isObjectivelyDown(int agreeing, int quorum) {
        return agreeing >= quorum;
    }

    // ---- How a Sentinel votes ("Configuration epochs"). ----

    /// A Sentinel votes once per epoch and master, and only forward.
    public boolean mayVote(long requestedEpoch, long lastVoteEpoch, long currentEpoch) {
        return lastVoteEpoch < requestedEpoch && currentEpoch <= requestedEpoch;
    }

    /// A vote is on disk before it is said, so that it is one vote also for who crashes between two
    /// requests.
    public boolean isVoteSavedFirst() {
        return true;
    }

    /// What a Sentinel that restarts knows of its last vote: what its file says.
    public long rememberedVote(long savedLeaderEpoch) {
        return savedLeaderEpoch;
    }

    // ---- Who leads ("Quorum", "Configuration epochs"). ----

    /// How often a Sentinel looks around: another number after each time, so that Sentinels that
    /// were started together do not ask for votes together, again and again, and split them.
    public int ticksPerSecond(RandomGenerator random) {
        return LEAST_TICKS + random.nextInt(LEAST_TICKS);
    }

    /// Each attempt has an epoch of its own, one more than any that the Sentinel has heard of.
    public long epochOfFailover(long currentEpoch) {
        return currentEpoch + 1;
    }

    /// A candidate asks for votes in the current epoch, and counts only those of that epoch.
    ///
    /// All masters share the current epoch. While several that died together are replaced it moves
    /// on, and votes that were given already count no more: they are asked for again.
    public long epochAskedFor(long failoverEpoch, long currentEpoch) {
        return currentEpoch;
    }

    /// The majority is one of all Sentinels ever known, the dead among them: any two majorities
    /// have a Sentinel in common, and that has one vote per epoch. A quorum greater than the
    /// majority is asked of the vote, too.
    public boolean isElected(int votes, int voters, int quorum) {
        return votes >= voters / 2 + 1 && votes >= quorum;
    }

    /// A Sentinel that was not elected promotes no replica, unless a person orders it.
    public boolean mayPromote(boolean elected, boolean forced) {
        return elected || forced;
    }

    // ---- Who may be promoted ("Replica selection and priority"). ----

    /// A replica that was cut off from its master for too long may lack more than anybody is ready
    /// to lose.
    public boolean isTooOld(long linkDownMillis, long limitMillis) {
        return linkDownMillis > limitMillis;
    }

    /// Priority 0 is never promoted.
    public boolean isEligible(int priority) {
        return priority != 0;
    }

    // ---- Whose configuration holds ("Configuration propagation"). ----

    /// The last failover wins: a Sentinel takes a configuration of a greater epoch.
    public boolean outranks(long toldEpoch, long ownEpoch) {
        return toldEpoch > ownEpoch;
    }

    /// How long, in milliseconds, a replica may say that it is a master before it is told whom to
    /// follow: another Sentinel may have promoted it, and its hello is on the way.
    public long patienceWithMasters(long helloMillis) {
        return helloMillis * HELLOS_TO_WAIT;
    }

    /// Whether a Sentinel gives up its failover when it hears of a later one, after which the old
    /// master is the master again.
    ///
    /// Redis' goes on and ends its own failover under the later epoch. Then two Sentinels name two
    /// masters for one epoch, and neither will correct the other.
    public boolean isGivenUpWhenOvertaken() {
        return false;
    }
}
