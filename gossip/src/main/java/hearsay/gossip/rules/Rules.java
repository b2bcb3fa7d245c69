package hearsay.gossip.rules;

import hearsay.gossip.model.Health;
import hearsay.gossip.model.NodeId;
import hearsay.gossip.model.Role;
import hearsay.gossip.version.Difference;
import java.util.EnumSet;
import java.util.Set;

/// The decisions that make failover safe, one method each. Everything else in the protocol may be
/// slow, late or duplicated without any slot getting two owners in one epoch. If one of these
/// decisions is wrong, that will eventually happen.
///
/// A node follows Redis 7.2 ([#REDIS]) except for the [Difference]s of its version, unless
/// `hearsay-rules` selects one of [RuleVariants]. The rules are separate from their callers so that
/// they can be read side by side, and so that a test can break one and check that this is detected.
///
/// Source: Redis Cluster specification, the sections named below.
public class Rules {

    public static final Rules REDIS = new Rules();

    /// Rules under which a won election leaves no state behind, so that a demoted master can be
    /// promoted again immediately.
    public static final Rules SEPARATE_ELECTIONS = REDIS.with(Difference.WON_ELECTION_IS_CLEARED);

    /// Minimum number of nodes that a heartbeat mentions.
    protected static final int MIN_GOSSIP_ENTRIES = 3;

    private static final int NODES_PER_ENTRY = 10;
    private static final long MIN_ELECTION_TIMEOUT_MILLIS = 2_000;
    private static final long MIN_REJOIN_DELAY_MILLIS = 500;
    private static final long MAX_REJOIN_DELAY_MILLIS = 5_000;

    private final Set<Difference> differences;

    protected Rules() {
        this(Set.of());
    }

    Rules(Set<Difference> differences) {
        this.differences = differences;
    }

    Rules(Rules sameVersion) {
        this(sameVersion.differences);
    }

    /// Returns the rules of a server with these differences from Redis 7.2.
    public static Rules of(Set<Difference> differences) {
        return new Rules(differences);
    }

    /// Returns the standard rules with this version's differences plus `added`. Overrides in a
    /// subclass are not kept.
    public final Rules with(Difference added) {
        var all = EnumSet.of(added);
        all.addAll(differences);
        return new Rules(all);
    }

    public final boolean has(Difference difference) {
        return differences.contains(difference);
    }

    // ---- Quorums ("Cluster topology", "Failure detection"). ----

    /// Returns whether a node counts towards the cluster size: every master that owns slots, even a
    /// failed one. Otherwise each failure would shrink the majority, until two partitioned groups
    /// could both have one.
    public boolean countsTowardQuorum(Role role, boolean ownsSlots, Health health) {
        return role == Role.MASTER && ownsSlots;
    }

    /// Returns more than half of `masterCount`, so that any two majorities overlap.
    public int majority(int masterCount) {
        return masterCount / 2 + 1;
    }

    /// Returns whether a node's failure reports count. FAIL requires a majority of masters.
    /// Replicas detect the same failures, but any number of them may be on one side of a partition.
    ///
    /// @param ownsSlots whether the reporter is one of the masters that are
    ///   [counted][#countsTowardQuorum]
    public boolean isTrustedReporter(Role reporter, boolean ownsSlots) {
        return reporter == Role.MASTER && (ownsSlots || !has(Difference.ONLY_SLOT_OWNERS_REPORT));
    }

    /// Returns the number of masters that must suspect a node before it is flagged FAIL, including
    /// this node if it is a [trusted reporter][#isTrustedReporter].
    public int suspicionsNeeded(int masterCount) {
        return majority(masterCount);
    }

    /// Returns the time of the last sign of life from a node with a pending PING. Any packet
    /// counts, not just the PONG, which a busy link may delay.
    ///
    /// @param pingedAtMillis the time of the oldest unanswered PING
    /// @param lastPacketAtMillis the time of the last packet from the node
    public long lastSignOfLife(long pingedAtMillis, long lastPacketAtMillis) {
        return Math.max(pingedAtMillis, lastPacketAtMillis);
    }

    /// Returns the number of random nodes that a heartbeat mentions: a tenth of the cluster. A
    /// report is valid for 2 node timeouts, in which each pair of nodes exchanges at least eight
    /// heartbeats. Random selection alone therefore lets each master hear about a given suspect
    /// from about 80% of the masters.
    public int randomGossipCount(int nodeCount) {
        return Math.max(nodeCount / NODES_PER_ENTRY, MIN_GOSSIP_ENTRIES);
    }

    /// Returns whether a heartbeat also mentions every node that its sender suspects.
    public boolean gossipsAllSuspects() {
        return true;
    }

    /// Returns how long a failure report counts.
    public long reportLifetimeMillis(long nodeTimeoutMillis) {
        return 2 * nodeTimeoutMillis;
    }

    /// Returns how long a master with slots stays FAIL although it answers again. Its replicas may
    /// be about to take over.
    public long failUndoDelayMillis(long nodeTimeoutMillis) {
        return 2 * nodeTimeoutMillis;
    }

    // ---- Candidates ("Replica election and promotion", "Replica rank"). ----

    /// Returns whether a replica has been disconnected from its master for too long to replace it,
    /// because it may be missing an unacceptable amount of data.
    public boolean isDataTooOld(long dataAgeMillis, long limitMillis) {
        return dataAgeMillis > limitMillis;
    }

    /// Returns the time from which a replica's data age is measured: when it lost its last
    /// replication stream, even if it has never reached the master that it follows now.
    ///
    /// @param hasReachedMaster whether it has ever reached its current master
    public long dataAgeStartMillis(long lostAtMillis, boolean hasReachedMaster) {
        return lostAtMillis;
    }

    /// Returns a replica's delay before requesting votes: 500 ms, so that FAIL reaches every master
    /// first; up to 500 ms more at random, so that replicas with equal offsets do not start
    /// together; and 1 s for each sibling that has more data.
    public ElectionDelay electionDelay(long nodeTimeoutMillis) {
        return has(Difference.ELECTION_DELAY_SCALES)
                ? ElectionDelay.scaledTo(nodeTimeoutMillis)
                : ElectionDelay.REDIS;
    }

    /// Returns a replica's extra delay in milliseconds for each other failed master whose replicas
    /// go first. Redis has none, so the replicas of masters that failed together request votes
    /// together and may split the vote.
    public long delayPerFailedMaster(long nodeTimeoutMillis) {
        return has(Difference.FAILED_MASTERS_ARE_RANKED)
                ? electionDelay(nodeTimeoutMillis).fixedMillis()
                : 0;
    }

    /// Returns how long a candidate waits for votes.
    public long electionTimeoutMillis(long nodeTimeoutMillis) {
        return Math.max(2 * nodeTimeoutMillis, MIN_ELECTION_TIMEOUT_MILLIS);
    }

    /// Returns the time from the start of a failed election until the next one is scheduled.
    public long electionRetryMillis(long electionTimeoutMillis) {
        return 2 * electionTimeoutMillis;
    }

    /// Returns the epoch of a new attempt: one more than the greatest that the candidate has seen.
    public long epochOfElection(long currentEpoch) {
        return currentEpoch + 1;
    }

    public int votesNeeded(int masterCount) {
        return majority(masterCount);
    }

    /// Returns whether a replica has won, which takes the votes of a majority of all masters in its
    /// epoch. Any two majorities share a voter, and each voter has one vote per epoch, so an epoch
    /// has at most one winner.
    public boolean isElected(int votes, int needed) {
        return votes >= needed;
    }

    /// Returns whether a node that won an election and was then demoted still treats that election
    /// as its current attempt.
    ///
    /// Redis does, and keeps the votes. For 2 node timeouts, a new attempt "wins" with the old
    /// votes and the old epoch, which no other node accepts. The node then waits for 2 more.
    public boolean keepsWonElection() {
        return !has(Difference.WON_ELECTION_IS_CLEARED);
    }

    /// Returns whether a candidate restarts its election as soon as another master claims the
    /// election's epoch or a later one. Redis keeps waiting for votes that cannot come, and retries
    /// after 4 node timeouts.
    public boolean restartsOvertakenElection() {
        return has(Difference.OVERTAKEN_ELECTION_RESTARTS);
    }

    // ---- Voters ("Masters reply to replica vote request"). ----

    /// Returns whether a vote request belongs to a past epoch and must be denied.
    public boolean isOutdated(long requestedEpoch, long currentEpoch) {
        return requestedEpoch < currentEpoch;
    }

    /// Returns whether this master has already voted in the current epoch. It has one vote per
    /// epoch.
    public boolean hasVoted(long lastVoteEpoch, long currentEpoch) {
        return lastVoteEpoch == currentEpoch;
    }

    /// Returns how long a master waits before it votes about the same failed master again. This is
    /// not needed for safety: it gives the winner time to inform its siblings.
    public long millisBetweenVotes(long nodeTimeoutMillis) {
        return has(Difference.NO_WAIT_BETWEEN_VOTES) ? 0 : 2 * nodeTimeoutMillis;
    }

    /// Returns whether a voter that denies a candidate with a stale config epoch sends it the
    /// current one. Redis does not, so the candidate is denied forever if its master is dead.
    public boolean sendsUpdateOnDenial() {
        return has(Difference.DENIED_CANDIDATE_IS_UPDATED);
    }

    /// Returns whether a vote is persisted before it is sent, so that a master that crashes between
    /// two requests cannot vote twice.
    public boolean persistsVoteBeforeSending() {
        return true;
    }

    /// Returns the epoch of a master's last vote after a restart: the value saved in its file.
    public long restoredVoteEpoch(long savedVoteEpoch) {
        return savedVoteEpoch;
    }

    // ---- Slot ownership ("Hash slots configuration propagation", "configEpoch conflicts
    // resolution algorithm"). ----

    /// Returns whether a claim takes a slot from its owner. The last failover wins, so the claim
    /// needs a greater epoch.
    public boolean outranks(long claimedEpoch, long ownerEpoch) {
        return claimedEpoch > ownerEpoch;
    }

    /// Returns whether a slot that its owner no longer claims can be claimed by any master, with
    /// any epoch. Such a slot is not announced as the owner's either.
    public boolean isReleasedSlotClaimable() {
        return true;
    }

    /// Returns a replica's own config epoch after a restart: 0, as before the restart.
    ///
    /// @param masterEpoch the epoch stored in its nodes.conf
    public long epochOfRestartedReplica(long masterEpoch) {
        return 0;
    }

    /// Returns whether this master takes a new config epoch after a collision, which the one with
    /// the smaller ID does.
    public boolean yieldsOnCollision(NodeId myId, NodeId otherId) {
        return myId.compareTo(otherId) < 0;
    }

    // ---- Serving clients ("Availability", "Manual failover", "Replica migration"). ----

    /// Returns whether the offset reported by a paused master is valid. Even 0 is, because the
    /// master may never have received a write.
    public boolean isValidOffset(long offset) {
        return true;
    }

    /// Returns whether the old master's clients resume as soon as a manual failover completes or is
    /// aborted.
    public boolean resumesClientsAfterFailover() {
        return true;
    }

    /// Returns whether replicas may migrate to a promoted replica, which had siblings or may need
    /// some.
    public boolean migratesReplicasToPromoted() {
        return true;
    }

    /// Returns how long a master that was in the minority waits before it serves again, so that
    /// news of a failover reaches it before writes do.
    public long rejoinDelayMillis(long nodeTimeoutMillis) {
        return Math.clamp(nodeTimeoutMillis, MIN_REJOIN_DELAY_MILLIS, MAX_REJOIN_DELAY_MILLIS);
    }

    /// Returns whether a node may serve clients. It must reach a majority of the masters, because
    /// after one node timeout the others may be replacing it.
    public boolean mayServe(int reachableCount, int masterCount) {
        return reachableCount >= majority(masterCount);
    }
}
