package hearsay.gossip.rules;

import hearsay.gossip.model.Health;
import hearsay.gossip.model.NodeId;
import hearsay.gossip.model.Role;

/// The decisions that make failover safe, one method each. All else in the protocol may be slow,
/// late or repeated, and still no slot has two owners in one epoch; if one of these is wrong it
/// has, some day.
///
/// A cluster has one set of rules, and every node must keep to it: [#REDIS], unless `hearsay-rules`
/// asks for [OtherRules]. They are apart from those who ask so that they can be read side by side,
/// and so that a test can break one of them and see whether anybody notices.
///
/// Source: Redis Cluster specification, the sections named below.
public class Rules {

    public static final Rules REDIS = new Rules();

    /// An election that was won leaves nothing to the next: a master that was replaced can be
    /// promoted again at once.
    public static final Rules SEPARATE_ELECTIONS = new SeparateElections();

    /// A heartbeat speaks of so many nodes at least.
    protected static final int LEAST_TOLD = 3;

    private static final int NODES_PER_ENTRY = 10;

    private static final class SeparateElections extends Rules {
        @Override
        public boolean isWonAttemptKept() {
            return false;
        }
    }

    protected Rules() {}

    // ---- Who decides ("Cluster topology", "Failure detection"). ----

    /// The majority is one of all masters that own slots. Those that failed are among them: if the
    /// dead were not counted, every death would make a smaller crowd a majority, until two crowds
    /// that cannot see each other are one.
    public boolean isCounted(Role role, boolean ownsSlots, Health health) {
        return role == Role.MASTER && ownsSlots;
    }

    /// More than half: any two majorities have a master in common.
    public int majority(int masters) {
        return masters / 2 + 1;
    }

    /// A node is FAIL when a majority of the masters says that it cannot be reached. Replicas see
    /// the same silence, but there may be any number of them on one side of a broken network.
    ///
    /// @param ownsSlots whether the reporter is one of the masters that are [counted][#isCounted]
    public boolean isBelieved(Role reporter, boolean ownsSlots) {
        return reporter == Role.MASTER;
    }

    /// Of how many masters, its own included if it is one, a node must know that they suspect
    /// another before it calls that FAIL.
    public int suspicionsNeeded(int masters) {
        return majority(masters);
    }

    /// When a node that owes an answer last gave a sign of life. Anything that arrives from it is
    /// one, not just the answer, since a busy link may delay that.
    ///
    /// @param pingedAtMillis when the oldest PING was sent that it has not answered
    /// @param heardAtMillis when anything last came from it
    public long lastSignOfLife(long pingedAtMillis, long heardAtMillis) {
        return Math.max(pingedAtMillis, heardAtMillis);
    }

    /// Of how many nodes, picked at random, a heartbeat speaks in a cluster of so many: a tenth.
    /// Within the 2 node timeouts for which a report counts, a node exchanges at least eight
    /// heartbeats with every other, so each master hears of a given suspect from about 80 % of the
    /// masters by chance alone.
    public int toldByChance(int nodes) {
        return Math.max(nodes / NODES_PER_ENTRY, LEAST_TOLD);
    }

    /// Besides, a heartbeat speaks of every node that its sender suspects.
    public boolean areAllSuspectsTold() {
        return true;
    }

    // ---- Who may stand ("Replica election and promotion", "Replica rank"). ----

    /// A replica that was cut off from its master for too long does not try to replace it: it may
    /// lack more than anybody is ready to lose.
    public boolean isTooOld(long dataAgeMillis, long limitMillis) {
        return dataAgeMillis > limitMillis;
    }

    /// Since when a replica has had no master's data: since it lost the last one's stream, also if
    /// it has never reached the one that it was told to follow then.
    ///
    /// @param hasReachedMaster whether it has ever reached its present master
    public long streamLostAt(long lostAtMillis, boolean hasReachedMaster) {
        return lostAtMillis;
    }

    /// How long a replica waits before it asks for votes: 500 ms, so that the FAIL message reaches
    /// every master before; up to 500 ms more, so that replicas with equal offsets do not ask at
    /// the same moment; and a second for each that has more data.
    public ElectionDelay electionDelay(long nodeTimeoutMillis) {
        return ElectionDelay.REDIS;
    }

    /// How long a replica waits, in milliseconds, for each other master that failed and whose
    /// replicas may go first. In Redis not at all: the replicas of masters that failed together ask
    /// for votes together, and may split them.
    public long delayPerFailedMaster(long nodeTimeoutMillis) {
        return 0;
    }

    /// Each attempt has an epoch of its own, one more than any that the candidate has heard of.
    public long epochOfElection(long currentEpoch) {
        return currentEpoch + 1;
    }

    public int votesNeeded(int masters) {
        return majority(masters);
    }

    /// A replica replaces its master when a majority of all masters voted for it in its epoch. Two
    /// majorities share a voter, and that has one vote per epoch: so an epoch has one winner.
    public boolean isElected(int votes, int needed) {
        return votes >= needed;
    }

    /// Whether a replica that was elected still counts that attempt as its last one if it has to
    /// stand again, having been replaced meanwhile.
    ///
    /// In Redis it does, with its votes. For 2 node timeouts from then on a new attempt "wins" with
    /// the old votes and the old epoch, which no other node accepts; for as long again it waits.
    public boolean isWonAttemptKept() {
        return true;
    }

    /// Whether a candidate begins anew as soon as another master has taken the epoch of its
    /// election, or a later one. In Redis it goes on waiting for votes that cannot come, and tries
    /// again after 4 node timeouts.
    public boolean isOvertakenElectionRepeated() {
        return false;
    }

    // ---- How masters vote ("Masters reply to replica vote request"). ----

    /// A request of an epoch that is over is void.
    public boolean isOutdated(long requestedEpoch, long currentEpoch) {
        return requestedEpoch < currentEpoch;
    }

    /// A master votes once per epoch.
    public boolean hasVoted(long lastVoteEpoch, long currentEpoch) {
        return lastVoteEpoch == currentEpoch;
    }

    /// Whether a candidate that does not know its master's last epoch hears from the voter that
    /// refuses it which one that is. In Redis it does not, and will be refused for good if that
    /// master is dead.
    public boolean isRefusalExplained() {
        return false;
    }

    /// A vote is on disk before it is said, so that it is one vote also for who crashes between two
    /// requests.
    public boolean isVoteSavedFirst() {
        return true;
    }

    /// What a master that restarts knows of its last vote: what its file says.
    public long rememberedVote(long savedVoteEpoch) {
        return savedVoteEpoch;
    }

    // ---- Whose slot it is ("Hash slots configuration propagation", "configEpoch conflicts
    // resolution algorithm"). ----

    /// The last failover wins: a slot goes from its owner to who claims it with a greater epoch.
    public boolean outranks(long claimedEpoch, long ownersEpoch) {
        return claimedEpoch > ownersEpoch;
    }

    /// A slot that its owner no longer claims is free for any master that claims it, by whatever
    /// epoch; and no node is told that it is the owner's.
    public boolean isGivenUpSlotFree() {
        return true;
    }

    /// Whether a node that takes an epoch without asking anybody may go on with the one that it
    /// has, the greatest of all.
    ///
    /// @param isShared whether another master has it too; Redis 7.2 does not ask
    public boolean isGreatestEpochKept(boolean isShared) {
        return !isShared;
    }

    /// The config epoch that a replica has of its own after a restart: none, as before.
    ///
    /// @param mastersEpoch what stands in its nodes.conf
    public long epochOfRestartedReplica(long mastersEpoch) {
        return 0;
    }

    /// Of two masters that find out that they have the same config epoch, the one with the smaller
    /// id takes a new one.
    public boolean givesWay(NodeId mine, NodeId others) {
        return mine.compareTo(others) < 0;
    }

    // ---- Who serves ("Availability", "Manual failover", "Replica migration"). ----

    /// What a paused master says of its offset is one, also if it is 0 since no client has ever
    /// written there.
    public boolean isOffset(long told) {
        return true;
    }

    /// The clients of a master that hands over wait until that is done or given up, and no longer.
    public boolean isPauseEndedWithFailover() {
        return true;
    }

    /// A replica that was promoted had siblings, or may need some: others can spare one for it.
    public boolean areHeirsGivenReplicas() {
        return true;
    }

    /// A node that does not reach a majority of the masters stops to serve: after one node timeout
    /// the others may be replacing it.
    public boolean mayServe(int reachableMasters, int masters) {
        return reachableMasters >= majority(masters);
    }
}
