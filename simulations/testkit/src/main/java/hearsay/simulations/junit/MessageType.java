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
    FULLRESYNC,
    CONTINUE,
    REPL_ACK;

    String keyword() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
