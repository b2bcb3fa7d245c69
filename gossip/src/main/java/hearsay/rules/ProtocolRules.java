package hearsay.rules;

/// Changes decisions and delays of Redis Cluster and Sentinel in the simulator's model.
///
/// ```java
/// public class FastElection implements ProtocolRules {
///     @Override
///     public long fixedElectionDelayMillis(long nodeTimeoutMillis, long standard) {
///         return 0;
///     }
/// }
/// ```
///
/// The setting `rules` takes the name of the class, which needs a constructor without parameters.
/// Each node and Sentinel gets a new instance whenever it starts.
///
/// The last parameter of each method, `standard`, is the answer that the node's version gives. The
/// comments describe Redis 7.2. A number must not be negative, and a time is at most one day.
///
/// An answer should depend only on the arguments. A clock, random numbers or static state would
/// keep a seed from repeating its run.
public interface ProtocolRules {

    // ---- Cluster: failure detection. ----

    /// Returns the number of random nodes that a heartbeat mentions: a tenth, and at least 3.
    default int gossipCount(int nodeCount, int standard) {
        return standard;
    }

    /// Returns whether a node's failure reports count. Only those of masters do.
    default boolean isTrustedReporter(boolean isMaster, boolean ownsSlots, boolean standard) {
        return standard;
    }

    /// Returns how long a failure report counts: 2 node timeouts.
    default long reportLifetimeMillis(long nodeTimeoutMillis, long standard) {
        return standard;
    }

    /// Returns the number of reporters that turn PFAIL into FAIL: a majority of the masters.
    default int suspicionsNeeded(int masterCount, int standard) {
        return standard;
    }

    /// Returns how long a master with slots stays FAIL although it answers: 2 node timeouts.
    default long failUndoDelayMillis(long nodeTimeoutMillis, long standard) {
        return standard;
    }

    // ---- Cluster: candidates. ----

    /// Returns whether a replica has been disconnected for too long to replace its master.
    default boolean isDataTooOld(long dataAgeMillis, long limitMillis, boolean standard) {
        return standard;
    }

    /// Returns the delay before any vote request: 500 ms, so that FAIL reaches the voters first.
    default long fixedElectionDelayMillis(long nodeTimeoutMillis, long standard) {
        return standard;
    }

    /// Returns the upper bound of the random delay that keeps candidates apart: 500 ms.
    default long randomElectionDelayMillis(long nodeTimeoutMillis, long standard) {
        return standard;
    }

    /// Returns a candidate's delay for each sibling that has more data: 1 s.
    default long delayPerRankMillis(long nodeTimeoutMillis, long standard) {
        return standard;
    }

    /// Returns a candidate's delay for each failed master whose replicas go first: none.
    default long delayPerFailedMasterMillis(long nodeTimeoutMillis, long standard) {
        return standard;
    }

    /// Returns the epoch in which a candidate requests votes: one more than the current epoch.
    default long epochOfElection(long currentEpoch, long standard) {
        return standard;
    }

    /// Returns the number of votes that win an election: a majority of the masters.
    default int votesNeeded(int masterCount, int standard) {
        return standard;
    }

    /// Returns how long a candidate waits for votes: 2 node timeouts, and at least 2 s.
    default long electionTimeoutMillis(long nodeTimeoutMillis, long standard) {
        return standard;
    }

    /// Returns the time from the start of a failed election until the next is scheduled: 2 election
    /// timeouts. A value below the election timeout acts as that timeout.
    default long electionRetryMillis(long electionTimeoutMillis, long standard) {
        return standard;
    }

    /// Returns whether a candidate starts again as soon as another has won its epoch. Redis waits.
    default boolean restartsOvertakenElection(boolean standard) {
        return standard;
    }

    // ---- Cluster: voters. ----

    /// Returns whether a vote request belongs to a past epoch, and is denied.
    default boolean isRequestOutdated(long requestedEpoch, long currentEpoch, boolean standard) {
        return standard;
    }

    /// Returns whether a master has used its vote in the current epoch, and denies a request.
    default boolean hasVoted(long lastVoteEpoch, long currentEpoch, boolean standard) {
        return standard;
    }

    /// Returns the time between two votes about the same failed master: 2 node timeouts.
    default long delayBetweenVotesMillis(long nodeTimeoutMillis, long standard) {
        return standard;
    }

    /// Returns whether a master saves its vote before it sends it. Redis does.
    default boolean persistsVoteBeforeSending(boolean standard) {
        return standard;
    }

    // ---- Cluster: slots and clients. ----

    /// Returns whether a claim takes a slot from its owner. It needs a greater epoch.
    default boolean outranks(long claimedEpoch, long ownerEpoch, boolean standard) {
        return standard;
    }

    /// Returns whether a master takes a new config epoch when another has the same. The one with
    /// the smaller ID does.
    default boolean yieldsOnCollision(String myId, String otherId, boolean standard) {
        return standard;
    }

    /// Returns whether a node reaches enough masters to serve clients. It needs a majority.
    default boolean mayServe(int reachableCount, int masterCount, boolean standard) {
        return standard;
    }

    /// Returns how long a master that was in the minority still refuses clients: the node timeout,
    /// within 0.5 to 5 s.
    default long rejoinDelayMillis(long nodeTimeoutMillis, long standard) {
        return standard;
    }

    // ---- Sentinel. ----

    /// Returns the longest interval between PINGs: 1 s. It is read when the Sentinel starts.
    default long sentinelPingPeriodMillis(long standard) {
        return standard;
    }

    /// Returns the interval between INFOs outside a failover: 10 s. It is read when the Sentinel
    /// starts.
    default long sentinelInfoPeriodMillis(long standard) {
        return standard;
    }

    /// Returns the interval between hellos: 2 s. It is read when the Sentinel starts.
    default long sentinelHelloPeriodMillis(long standard) {
        return standard;
    }

    /// Returns the interval at which a Sentinel asks the others about a master that is down: 1 s.
    /// It is read when the Sentinel starts.
    default long sentinelAskPeriodMillis(long standard) {
        return standard;
    }

    /// Returns whether enough Sentinels agree for ODOWN. They must reach the quorum.
    default boolean sentinelDeclaresDown(int downVotes, int quorum, boolean standard) {
        return standard;
    }

    /// Returns whether a Sentinel grants its vote: once in an epoch, and never in a past one.
    default boolean sentinelCanVote(
            long requestedEpoch, long lastVoteEpoch, long currentEpoch, boolean standard) {
        return standard;
    }

    /// Returns whether the votes elect a leader. They must reach a majority and the quorum.
    default boolean sentinelIsElected(int votes, int voters, int quorum, boolean standard) {
        return standard;
    }

    /// Returns how long a Sentinel waits for votes: the failover timeout, and at most 10 s.
    default long sentinelElectionTimeoutMillis(long failoverTimeoutMillis, long standard) {
        return standard;
    }

    /// Returns the time between two failover attempts: 2 failover timeouts.
    default long sentinelRetryMillis(long failoverTimeoutMillis, long standard) {
        return standard;
    }

    /// Returns whether a replica has been disconnected for too long to be promoted.
    default boolean sentinelSkipsStaleReplica(
            long linkDownMillis, long limitMillis, boolean standard) {
        return standard;
    }

    /// Returns whether a Sentinel adopts another's configuration. That needs a greater epoch.
    default boolean sentinelAdoptsConfig(long announcedEpoch, long ownEpoch, boolean standard) {
        return standard;
    }

    /// Returns how long a replica may claim to be a master before it is demoted: 4 hello periods.
    default long sentinelDemotionDelayMillis(long helloPeriodMillis, long standard) {
        return standard;
    }
}
