package hearsay.sentinel.rules;

import hearsay.rules.ProtocolRules;
import hearsay.sentinel.model.Periods;
import java.util.random.RandomGenerator;

/// Passes the answers of a Sentinel's configured rules through a user's [ProtocolRules].
public final class CustomSentinelRules extends SentinelRules {

    private final SentinelRules standard;
    private final ProtocolRules custom;

    public CustomSentinelRules(SentinelRules standard, ProtocolRules custom) {
        super(standard);
        this.standard = standard;
        this.custom = custom;
    }

    @Override
    public Periods initialPeriods(Periods defaults) {
        var periods = standard.initialPeriods(defaults);
        return periods.withPeriod("PING-PERIOD", custom.sentinelPingPeriodMillis(periods.ping()))
                .withPeriod("INFO-PERIOD", custom.sentinelInfoPeriodMillis(periods.info()))
                .withPeriod("PUBLISH-PERIOD", custom.sentinelHelloPeriodMillis(periods.publish()))
                .withPeriod("ASK-PERIOD", custom.sentinelAskPeriodMillis(periods.ask()));
    }

    @Override
    public boolean isObjectivelyDown(int downVotes, int quorum) {
        return custom.sentinelDeclaresDown(
                downVotes, quorum, standard.isObjectivelyDown(downVotes, quorum));
    }

    @Override
    public boolean canVote(long requestedEpoch, long lastVoteEpoch, long currentEpoch) {
        return custom.sentinelCanVote(
                requestedEpoch,
                lastVoteEpoch,
                currentEpoch,
                standard.canVote(requestedEpoch, lastVoteEpoch, currentEpoch));
    }

    @Override
    public boolean isElected(int votes, int voters, int quorum) {
        return custom.sentinelIsElected(
                votes, voters, quorum, standard.isElected(votes, voters, quorum));
    }

    @Override
    public long electionTimeoutMillis(long maxMillis, long failoverTimeoutMillis) {
        return custom.sentinelElectionTimeoutMillis(
                failoverTimeoutMillis,
                standard.electionTimeoutMillis(maxMillis, failoverTimeoutMillis));
    }

    @Override
    public long retryMillis(long failoverTimeoutMillis) {
        return custom.sentinelRetryMillis(
                failoverTimeoutMillis, standard.retryMillis(failoverTimeoutMillis));
    }

    @Override
    public boolean isTooStale(long linkDownMillis, long limitMillis) {
        return custom.sentinelSkipsStaleReplica(
                linkDownMillis, limitMillis, standard.isTooStale(linkDownMillis, limitMillis));
    }

    @Override
    public boolean isNewerConfig(long announcedEpoch, long ownEpoch) {
        return custom.sentinelAdoptsConfig(
                announcedEpoch, ownEpoch, standard.isNewerConfig(announcedEpoch, ownEpoch));
    }

    @Override
    public long demotionDelayMillis(long helloPeriodMillis) {
        return custom.sentinelDemotionDelayMillis(
                helloPeriodMillis, standard.demotionDelayMillis(helloPeriodMillis));
    }

    // ---- Decisions that only the version and `hearsay-rules` change. ----

    @Override
    public boolean pingsWhileInfoPending() {
        return standard.pingsWhileInfoPending();
    }

    @Override
    public boolean isVoteSavedFirst() {
        return standard.isVoteSavedFirst();
    }

    @Override
    public long restoredVoteEpoch(long savedLeaderEpoch) {
        return standard.restoredVoteEpoch(savedLeaderEpoch);
    }

    @Override
    public int ticksPerSecond(RandomGenerator random) {
        return standard.ticksPerSecond(random);
    }

    @Override
    public long nextFailoverEpoch(long currentEpoch) {
        return standard.nextFailoverEpoch(currentEpoch);
    }

    @Override
    public long voteRequestEpoch(long failoverEpoch, long currentEpoch) {
        return standard.voteRequestEpoch(failoverEpoch, currentEpoch);
    }

    @Override
    public boolean canPromote(boolean elected, boolean forced) {
        return standard.canPromote(elected, forced);
    }

    @Override
    public boolean isEligible(int priority) {
        return standard.isEligible(priority);
    }

    @Override
    public boolean abortsWhenSuperseded() {
        return standard.abortsWhenSuperseded();
    }
}
