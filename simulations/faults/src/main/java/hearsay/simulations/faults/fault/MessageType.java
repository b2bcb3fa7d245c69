package hearsay.simulations.faults.fault;

import hearsay.gossip.bus.BusMessage;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/// The types of message between servers. Those of the bus are named as in CLUSTER INFO.
public enum MessageType {
    PING,
    PONG,
    MEET,
    FAIL,
    PUBLISH,
    AUTH_REQ,
    AUTH_ACK,
    UPDATE,
    MFSTART,
    MODULE,
    PUBLISHSHARD,
    /// A Sentinel announces itself and its configuration.
    HELLO,
    /// A Sentinel asks another whether a master is down, without asking for a vote.
    DOWN_QUERY,
    DOWN_REPLY,
    /// A Sentinel asks for a vote.
    LEADER_REQ,
    /// A Sentinel says whom it has voted for, who need not be the one that asked.
    LEADER_ACK,
    /// A Sentinel changes the role of a node.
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

    public static MessageType of(BusMessage.Type type) {
        return values()[type.code()];
    }

    /// Finds a type by its keyword, or by its name in Java, in any case.
    public static Optional<MessageType> find(String text) {
        String name = text.toUpperCase(Locale.ROOT).replace('-', '_');
        return Stream.of(values())
                .filter(type ->
                        type.name().equals(name)
                                || (type.isOfBus() && type.toBusType().name().equals(name)))
                .findFirst();
    }

    public static boolean isKeyword(String text) {
        return Stream.of(values()).anyMatch(type -> type.keyword().equals(text));
    }

    public String keyword() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    public boolean isOfBus() {
        return compareTo(PUBLISHSHARD) <= 0;
    }

    public boolean isOfSentinel() {
        return !isOfBus() && compareTo(REPLICAOF) <= 0;
    }

    /// Returns whether healthy servers send it all the time.
    public boolean isRoutine() {
        return this == PING || this == PONG || this == HELLO || this == REPL_ACK;
    }

    public boolean occursIn(Topology.Kind topology) {
        if (isOfBus() || this == SYNCSLOTS) return topology == Topology.Kind.CLUSTER;
        return !isOfSentinel() || topology == Topology.Kind.SENTINEL;
    }

    public BusMessage.Type toBusType() {
        return Stream.of(BusMessage.Type.values())
                .filter(type -> of(type) == this)
                .findFirst()
                .orElseThrow(() ->
                        new IllegalArgumentException(
                                keyword()
                                        + " is part of a stream, so it can be held but not dropped"));
    }
}
