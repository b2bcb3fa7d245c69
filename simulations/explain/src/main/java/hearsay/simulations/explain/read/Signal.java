package hearsay.simulations.explain.read;

/// The kinds of log lines that matter in an incident. A comment lists the [values][Event#value] of
/// a signal; `address` is `host:port`.
public enum Signal {
    // The life of a process.
    STARTED,
    /// An error that ends a new process before it listens, so another one may be running.
    START_FAILED,
    /// mode, port
    MODE,
    /// id
    OWN_ID,
    /// ip
    OWN_IP,
    READY,
    DATA_LOADED,
    /// count
    KEYS_LOADED,
    SHUTDOWN,
    /// replicas in sync, replicas
    SHUTDOWN_SYNC,
    /// The server writes its data before it exits, and answers nobody meanwhile.
    FINAL_SAVE,
    EXITED,
    SHUTDOWN_FAILED,
    /// A bug report, or an error after which the server exits.
    CRASHED,
    OUT_OF_MEMORY,
    /// The kernel's own line about this process.
    KILLED_FOR_MEMORY,
    BLOCKED,

    /// A routine line, which shows only that the process ran.
    ALIVE,

    /// A failure from which no conclusion is drawn. Only the timeline and the list of warnings show
    /// it.
    PROBLEM,
    /// A step of a failover, or an unknown line. Only the timeline shows it.
    REMARK,
    /// A warning about the machine that reports no failure. It is only listed too.
    ADVICE,
    /// A change of role whose reason another line has.
    ROLE_CHANGED,
    /// The master has paused its clients for the FAILOVER command, and its successor has all
    /// writes.
    HANDOVER_SYNCED,

    // Disks.
    DATA_DELETED,
    /// signal
    SAVE_KILLED,
    /// reason
    FORK_FAILED,
    SAVE_FAILED,

    DISK_FULL,
    /// reason
    DISK_ERROR,
    SLOW_FSYNC,

    // Replication, on a replica.
    /// address
    CONNECTING,
    /// reason
    CONNECT_FAILED,
    MASTER_LOST,
    MASTER_SILENT,
    /// reason
    AUTH_FAILED,
    /// replication ID, offset
    SYNC_REQUESTED,
    /// replication ID, offset; both are empty if the snapshot has its own connection
    FULL_SYNC,
    PARTIAL_SYNC,
    SYNC_DONE,
    TRANSFER_TIMED_OUT,
    TRANSFER_FAILED,
    /// version
    UNKNOWN_RDB_VERSION,
    LOAD_FAILED,
    /// the client
    PROMOTED_BY_COMMAND,
    /// address, the client
    FOLLOWS_BY_COMMAND,

    // Replication, on a master.
    /// replication ID
    NEW_HISTORY,
    /// address
    SYNC_ASKED,
    /// address, offset
    PARTIAL_SYNC_ACCEPTED,
    /// address, offset
    BACKLOG_EXCEEDED,
    BACKLOG_FREED,
    REPLICA_AHEAD,
    /// replication ID
    UNKNOWN_HISTORY,
    /// the replica's offset, the last offset that both have
    DIVERGED,
    SNAPSHOT_FOR_SYNC,
    /// address
    REPLICA_LOST,
    /// phase, address
    REPLICA_TIMED_OUT,
    REPLICA_BUFFER_EXCEEDED,

    // The cluster. The first value of a signal about a node is its ID, and the second its name.
    SUSPECTS,
    DECLARES_FAILED,
    /// The third value is the sender's ID.
    HEARS_FAILED,
    /// The third value is the reason.
    CLEARS_FAILURE,
    ELECTION_PLANNED,
    /// epoch
    ELECTION_STARTED,
    ELECTION_EXPIRED,
    DATA_TOO_OLD,
    /// needed, received
    VOTES_MISSING,
    ELECTION_WON,
    /// The third value is the epoch.
    VOTES,
    /// The third value is the reason.
    REFUSES_VOTE,
    FOLLOWS,
    /// old master, new master
    SEES_FAILOVER,
    CLUSTER_DOWN,
    CLUSTER_OK,
    MANUAL_FAILOVER,
    FORCED_FAILOVER,
    TAKEOVER,
    CAUGHT_UP,
    MANUAL_FAILOVER_TIMED_OUT,

    // Sentinel. The first value of a signal about an instance is its address, and the second the
    // name of its master.
    /// The third value is the quorum.
    MONITORS,
    MASTER_DOWN,
    MASTER_UP,
    REPLICA_DOWN,
    REPLICA_UP,
    SENTINEL_DOWN,
    SENTINEL_UP,
    QUORUM_REACHED,
    FAILOVER_TRIED,
    LEADER_ELECTED,
    /// The third value is the reason.
    FAILOVER_ABORTED,
    /// The third value is the old master's address.
    PROMOTION_SENT,
    /// The third value is the old master's address.
    PROMOTION_SEEN,
    /// The third value is the old master's address.
    MASTER_SWITCHED,
    RECONFIGURES,
    MASTER_REBOOTED,
    FAILOVER_ORDERED,
    /// epoch
    NEW_EPOCH,
    /// leader, epoch
    LEADER_VOTE,
    /// leader, epoch, voter
    PEER_VOTE,
    TILT,
    TILT_ENDED,
    /// name
    UNRESOLVED_NAME;

    /// Returns whether the line reports no problem, although some versions log it as a warning.
    public boolean isProgress() {
        return switch (this) {
            case ALIVE,
                    REMARK,
                    STARTED,
                    OWN_ID,
                    OWN_IP,
                    KEYS_LOADED,
                    NEW_HISTORY,
                    MONITORS,
                    NEW_EPOCH,
                    LEADER_VOTE,
                    PEER_VOTE,
                    CLUSTER_OK,
                    MASTER_UP,
                    REPLICA_UP,
                    SENTINEL_UP,
                    TILT_ENDED ->
                    true;
            default -> false;
        };
    }

    /// Returns whether the line follows from a failure or a failover, whatever its log level.
    public boolean impliesFailure() {
        return switch (this) {
            case MASTER_LOST,
                    REPLICA_LOST,
                    SUSPECTS,
                    CLEARS_FAILURE,
                    ELECTION_PLANNED,
                    ELECTION_STARTED,
                    VOTES_MISSING,
                    VOTES,
                    MASTER_UP,
                    REPLICA_UP,
                    SENTINEL_UP,
                    LEADER_VOTE,
                    PEER_VOTE,
                    RECONFIGURES,
                    TILT_ENDED ->
                    true;
            default -> false;
        };
    }

    /// Returns whether a server repeats the line for as long as a condition lasts.
    public boolean isRepeated() {
        return switch (this) {
            case DATA_DELETED,
                    FORK_FAILED,
                    SAVE_FAILED,
                    CONNECTING,
                    CONNECT_FAILED,
                    AUTH_FAILED,
                    DISK_FULL,
                    DISK_ERROR,
                    SLOW_FSYNC,
                    OUT_OF_MEMORY,
                    BLOCKED,
                    DATA_TOO_OLD,
                    VOTES_MISSING,
                    UNRESOLVED_NAME ->
                    true;
            default -> false;
        };
    }
}
