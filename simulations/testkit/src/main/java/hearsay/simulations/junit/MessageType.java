package hearsay.simulations.junit;

import java.util.Locale;

/// The types of message between servers, with the names that scenarios use.
public enum MessageType {
    PING,
    PONG,
    MEET,
    FAIL,
    PUBLISH,
    /// A replica asks for a vote.
    AUTH_REQ,
    /// A master grants its vote.
    AUTH_ACK,
    UPDATE,
    MFSTART,
    MODULE,
    PUBLISHSHARD,
    HELLO,
    /// A Sentinel asks another whether a master is down.
    DOWN_QUERY,
    DOWN_REPLY,
    /// A Sentinel asks for a vote.
    LEADER_REQ,
    /// A Sentinel says whom it has voted for.
    LEADER_ACK,
    REPLICAOF,
    PSYNC,
    /// A master begins a full sync, on one connection or on two.
    FULLRESYNC,
    CONTINUE,
    REPL_ACK,
    /// A master tells a replica to fetch a snapshot on a second connection.
    DUAL_CHANNEL,
    /// The first bytes of a snapshot.
    SNAPSHOT,
    /// The last bytes of a snapshot, which follow all its keys.
    SNAPSHOT_END,
    /// MIGRATE sends keys to its target.
    RESTORE,
    /// CLUSTER SYNCSLOTS, which requests or announces the next phase of an atomic migration.
    SYNCSLOTS;

    String keyword() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
