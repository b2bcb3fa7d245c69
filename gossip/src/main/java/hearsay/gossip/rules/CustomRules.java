package hearsay.gossip.rules;

import hearsay.gossip.model.Health;
import hearsay.gossip.model.NodeId;
import hearsay.gossip.model.Role;
import hearsay.rules.ProtocolRules;

/// Passes the answers of a node's configured rules through a user's [ProtocolRules].
public final class CustomRules extends Rules {

    private final Rules standard;
    private final ProtocolRules custom;

    public CustomRules(Rules standard, ProtocolRules custom) {
        super(standard);
        this.standard = standard;
        this.custom = custom;
    }

    @Override
    public boolean isTrustedReporter(Role reporter, boolean ownsSlots) {
        return custom.isTrustedReporter(
                reporter == Role.MASTER,
                ownsSlots,
                standard.isTrustedReporter(reporter, ownsSlots));
    }

    @Override
    public int suspicionsNeeded(int masterCount) {
        return custom.suspicionsNeeded(masterCount, standard.suspicionsNeeded(masterCount));
    }

    @Override
    public int randomGossipCount(int nodeCount) {
        return custom.gossipCount(nodeCount, standard.randomGossipCount(nodeCount));
    }

    @Override
    public long reportLifetimeMillis(long nodeTimeoutMillis) {
        return custom.reportLifetimeMillis(
                nodeTimeoutMillis, standard.reportLifetimeMillis(nodeTimeoutMillis));
    }

    @Override
    public long failUndoDelayMillis(long nodeTimeoutMillis) {
        return custom.failUndoDelayMillis(
                nodeTimeoutMillis, standard.failUndoDelayMillis(nodeTimeoutMillis));
    }

    @Override
    public boolean isDataTooOld(long dataAgeMillis, long limitMillis) {
        return custom.isDataTooOld(
                dataAgeMillis, limitMillis, standard.isDataTooOld(dataAgeMillis, limitMillis));
    }

    @Override
    public ElectionDelay electionDelay(long nodeTimeoutMillis) {
        var delay = standard.electionDelay(nodeTimeoutMillis);
        long randomMillis = custom.randomElectionDelayMillis(nodeTimeoutMillis, delay.random());
        return new ElectionDelay(
                custom.fixedElectionDelayMillis(nodeTimeoutMillis, delay.fixedMillis()),
                // The bound is exclusive, so 1 means no random delay.
                Math.clamp(randomMillis, 1, Integer.MAX_VALUE),
                custom.delayPerRankMillis(nodeTimeoutMillis, delay.perRankMillis()),
                delay.noDataMillis());
    }

    @Override
    public long delayPerFailedMaster(long nodeTimeoutMillis) {
        return custom.delayPerFailedMasterMillis(
                nodeTimeoutMillis, standard.delayPerFailedMaster(nodeTimeoutMillis));
    }

    @Override
    public long electionTimeoutMillis(long nodeTimeoutMillis) {
        return custom.electionTimeoutMillis(
                nodeTimeoutMillis, standard.electionTimeoutMillis(nodeTimeoutMillis));
    }

    @Override
    public long electionRetryMillis(long electionTimeoutMillis) {
        return custom.electionRetryMillis(
                electionTimeoutMillis, standard.electionRetryMillis(electionTimeoutMillis));
    }

    @Override
    public long epochOfElection(long currentEpoch) {
        return custom.epochOfElection(currentEpoch, standard.epochOfElection(currentEpoch));
    }

    @Override
    public int votesNeeded(int masterCount) {
        return custom.votesNeeded(masterCount, standard.votesNeeded(masterCount));
    }

    @Override
    public boolean restartsOvertakenElection() {
        return custom.restartsOvertakenElection(standard.restartsOvertakenElection());
    }

    @Override
    public boolean isOutdated(long requestedEpoch, long currentEpoch) {
        return custom.isRequestOutdated(
                requestedEpoch, currentEpoch, standard.isOutdated(requestedEpoch, currentEpoch));
    }

    @Override
    public boolean hasVoted(long lastVoteEpoch, long currentEpoch) {
        return custom.hasVoted(
                lastVoteEpoch, currentEpoch, standard.hasVoted(lastVoteEpoch, currentEpoch));
    }

    @Override
    public long millisBetweenVotes(long nodeTimeoutMillis) {
        return custom.delayBetweenVotesMillis(
                nodeTimeoutMillis, standard.millisBetweenVotes(nodeTimeoutMillis));
    }

    @Override
    public boolean persistsVoteBeforeSending() {
        return custom.persistsVoteBeforeSending(standard.persistsVoteBeforeSending());
    }

    @Override
    public boolean outranks(long claimedEpoch, long ownerEpoch) {
        return custom.outranks(
                claimedEpoch, ownerEpoch, standard.outranks(claimedEpoch, ownerEpoch));
    }

    @Override
    public boolean yieldsOnCollision(NodeId myId, NodeId otherId) {
        return custom.yieldsOnCollision(
                myId.hex(), otherId.hex(), standard.yieldsOnCollision(myId, otherId));
    }

    @Override
    public long rejoinDelayMillis(long nodeTimeoutMillis) {
        return custom.rejoinDelayMillis(
                nodeTimeoutMillis, standard.rejoinDelayMillis(nodeTimeoutMillis));
    }

    @Override
    public boolean mayServe(int reachableCount, int masterCount) {
        return custom.mayServe(
                reachableCount, masterCount, standard.mayServe(reachableCount, masterCount));
    }

    // ---- Decisions that only the version and `hearsay-rules` change. ----

    @Override
    public boolean countsTowardQuorum(Role role, boolean ownsSlots, Health health) {
        return standard.countsTowardQuorum(role, ownsSlots, health);
    }

    @Override
    public int majority(int masterCount) {
        return standard.majority(masterCount);
    }

    @Override
    public long lastSignOfLife(long pingedAtMillis, long lastPacketAtMillis) {
        return standard.lastSignOfLife(pingedAtMillis, lastPacketAtMillis);
    }

    @Override
    public boolean gossipsAllSuspects() {
        return standard.gossipsAllSuspects();
    }

    @Override
    public long dataAgeStartMillis(long lostAtMillis, boolean hasReachedMaster) {
        return standard.dataAgeStartMillis(lostAtMillis, hasReachedMaster);
    }

    @Override
    public boolean isElected(int votes, int needed) {
        return standard.isElected(votes, needed);
    }

    @Override
    public boolean keepsWonElection() {
        return standard.keepsWonElection();
    }

    @Override
    public boolean sendsUpdateOnDenial() {
        return standard.sendsUpdateOnDenial();
    }

    @Override
    public long restoredVoteEpoch(long savedVoteEpoch) {
        return standard.restoredVoteEpoch(savedVoteEpoch);
    }

    @Override
    public boolean isReleasedSlotClaimable() {
        return standard.isReleasedSlotClaimable();
    }

    @Override
    public long epochOfRestartedReplica(long masterEpoch) {
        return standard.epochOfRestartedReplica(masterEpoch);
    }

    @Override
    public boolean isValidOffset(long offset) {
        return standard.isValidOffset(offset);
    }

    @Override
    public boolean resumesClientsAfterFailover() {
        return standard.resumesClientsAfterFailover();
    }

    @Override
    public boolean migratesReplicasToPromoted() {
        return standard.migratesReplicasToPromoted();
    }
}
