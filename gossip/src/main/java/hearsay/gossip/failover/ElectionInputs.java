package hearsay.gossip.failover;

/// The inputs to the election of a replica that may have to replace its master.
///
/// @param eligible this node is a replica of a master with slots, and either the master has failed
///   and automatic failover is allowed, or an operator requested a failover
/// @param manual a manual failover is ready to start its election
/// @param manualPending a manual failover is in progress, ready or not
/// @param masterFailedAtMillis the time at which the master failed, [Node#NEVER] if it has not
/// @param dataAgeMillis the time since the last contact with the master
/// @param maxDataAgeMillis the maximum data age that still permits a failover, [Long#MAX_VALUE] for
///   no limit
/// @param rank the number of siblings with more data
/// @param offset this replica's replication offset
/// @param quorum the number of votes needed
/// @param currentEpoch the greatest known epoch
/// @param priorityDelayMillis the extra delay that lets replicas of other failed masters go first
/// @param siblingsSawFailure all replicas of the master have announced that they flagged it FAIL
public record ElectionInputs(
        boolean eligible,
        boolean manual,
        boolean manualPending,
        long masterFailedAtMillis,
        long dataAgeMillis,
        long maxDataAgeMillis,
        int rank,
        long offset,
        int quorum,
        long currentEpoch,
        long nodeTimeoutMillis,
        long priorityDelayMillis,
        boolean siblingsSawFailure) {

    /// Returns whether no other replica, of this shard or another, is entitled to go first or could
    /// still report more data.
    public boolean isBestRanked() {
        return siblingsSawFailure && rank == 0 && offset != 0 && priorityDelayMillis == 0;
    }

    /// Returns the data age without the node timeout, because the time needed to detect the failure
    /// does not count against the replica.
    long effectiveDataAgeMillis() {
        return dataAgeMillis > nodeTimeoutMillis
                ? dataAgeMillis - nodeTimeoutMillis
                : dataAgeMillis;
    }
}
