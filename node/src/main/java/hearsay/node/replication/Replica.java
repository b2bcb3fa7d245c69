package hearsay.node.replication;

import static java.nio.charset.StandardCharsets.US_ASCII;

import hearsay.node.persistence.ByteSink;
import hearsay.node.server.Session;

/// This node's view of one of its replicas.
///
/// ```
/// REPLCONF …   PSYNC                                     first REPLCONF ACK
/// Handshaking ──┬──→ Waiting ─┬─→ SendingDiskless ──→ Loading ──┐
///               │             └─→ Saving ──→ SendingFile ───────┤
///               ├──→ Buffering (dual-channel sync) ─────────────┤
///               └──────────── partial resync ───────────────────┴──→ Streaming
/// ```
final class Replica {

    sealed interface State {
        /// The replica has sent REPLCONF but has not requested a sync yet.
        record Handshaking() implements State {}

        /// The replica waits for a snapshot, to be shared with others that arrive before it starts.
        record Waiting(long sinceMillis) implements State {}

        /// A snapshot for the replica is being saved to disk.
        record Saving(SharedSave save) implements State {}

        /// The saved snapshot is being sent to the replica.
        record SendingFile(SnapshotFileSender file, SharedSave save) implements State {}

        /// A diskless snapshot is being streamed to the replica.
        record SendingDiskless(FullSync sync) implements State {}

        /// The whole snapshot has been sent. The stream must wait for the replica's
        /// acknowledgement, because the replica looks for the EOF marker at the end of its input.
        record Loading(FullSync sync) implements State {}

        /// The replica buffers the stream while it gets the snapshot on a second connection.
        ///
        /// @param declaredBefore the declared writes up to the snapshot
        record Buffering(long declaredBefore) implements State {}

        record Streaming() implements State {}
    }

    /// Twice the period of a loading replica's keepalives.
    private static final long SILENCE_MILLIS = 2000;

    final Session session;
    final ByteSink sink;

    private State state = new State.Handshaking();
    int listeningPort;
    String announcedAddress = "";

    /// The replica's ID in the cluster, or "" if it has not sent it.
    String nodeId = "";

    boolean supportsEof;
    boolean supportsPsync2;
    boolean supportsSetSlot;
    boolean supportsDualChannel;

    /// Whether this is the second connection of a [DualChannelSync].
    boolean isSnapshotConnection;

    /// The client ID of the replica's second connection, or 0 if it has none.
    long snapshotClientId;

    /// Whether the replica has announced Valkey 9 or later, and so reads Valkey's own RDB format.
    boolean readsValkeyRdb;

    /// Whether the replica used SYNC, and so never sends acknowledgements.
    boolean usesLegacySync;

    /// Whether the replica wants only a snapshot, without the stream.
    boolean snapshotOnly;

    /// Whether the replica wants no keys (`REPLCONF rdb-filter-only`).
    boolean withoutKeys;

    /// Whether the replica wants no function libraries.
    boolean withoutFunctions;

    /// Returns whether both replicas want the same snapshot contents.
    boolean hasSameFilters(Replica other) {
        return withoutKeys == other.withoutKeys
                && withoutFunctions == other.withoutFunctions
                && isSnapshotConnection == other.isSnapshotConnection;
    }

    /// Returns whether this replica can share a snapshot that is being saved for `other`.
    boolean canShareWith(Replica other) {
        return hasSameFilters(other)
                && (supportsEof || !other.supportsEof)
                && (supportsPsync2 || !other.supportsPsync2)
                && (snapshotOnly || !other.snapshotOnly);
    }

    /// Whether a tick has passed since the replica's diskless snapshot was sent. Only then does a
    /// real server notice that the child process has exited.
    boolean isSnapshotEndNoticed;

    long acknowledgedOffset;
    long acknowledgedAofOffset;
    long acknowledgedMillis;

    /// The offset of the next byte of the stream to be sent.
    long next;

    /// The offset up to which the replica is known to have the stream, or to be getting it in a
    /// snapshot.
    long knownOffset;

    /// The size of the [SyncBuffer] that a Redis 8 replica has announced, or 0.
    long syncBufferLimit;

    /// The offset up to which the stream counts as being in that buffer, although it is unsent.
    long bufferedOffset = Long.MIN_VALUE;

    /// The part of [DeclaredWrites#total] that the replica has, or that its link has been given.
    long declaredSent;

    long previousUnsentBytes;
    long lastProgressMillis;

    Replica(Session session) {
        this.session = session;
        sink = session.link()::write;
    }

    /// Starts a full resync at the given offset and sends +FULLRESYNC. The stream after that offset
    /// is retained for this replica.
    void beginFullResync(String streamId, long offset, long nowMillis) {
        lastProgressMillis = nowMillis;
        next = offset + 1;
        knownOffset = offset;
        if (usesLegacySync) return;
        var reply = ("+FULLRESYNC " + streamId + " " + offset + "\r\n").getBytes(US_ASCII);
        sink.write(reply, 0, reply.length);
        session.link().flush();
    }

    State state() {
        return state;
    }

    void transitionTo(State next) {
        state = next;
    }

    boolean isOnline() {
        return state instanceof State.Streaming || state instanceof State.Loading;
    }

    /// Returns whether the replica is being sent the stream.
    boolean isStreaming() {
        return state instanceof State.Streaming || state instanceof State.Buffering;
    }

    /// Returns whether the replica has lately shown that it is receiving or loading a diskless
    /// snapshot.
    boolean isReadingSnapshot(long nowMillis) {
        if (state instanceof State.Loading) return nowMillis - acknowledgedMillis <= SILENCE_MILLIS;
        return state instanceof State.SendingDiskless
                && nowMillis - lastProgressMillis <= SILENCE_MILLIS;
    }

    /// Returns whether the replica counts towards `min-replicas-to-write`.
    boolean isGood(long nowMillis, int maxLagSeconds) {
        return isOnline() && lagSeconds(nowMillis) <= maxLagSeconds;
    }

    long lagSeconds(long nowMillis) {
        return isOnline() ? nowMillis / 1000 - acknowledgedMillis / 1000 : 0;
    }

    String address() {
        if (!announcedAddress.isEmpty()) return announcedAddress;
        var remote = session.link().remoteAddress();
        var host = remote.substring(0, Math.max(0, remote.lastIndexOf(':')));
        return host.startsWith("[") ? host.substring(1, host.length() - 1) : host;
    }

    /// Returns the replica's name for the log.
    String name() {
        return listeningPort == 0 ? "client id #" + session.id() : address() + ":" + listeningPort;
    }

    /// Returns the state's name for INFO.
    String stateName() {
        return switch (state) {
            case State.Handshaking _ -> "";
            case State.Waiting _ -> "wait_bgsave";
            case State.Saving _ -> "wait_bgsave";
            case State.SendingDiskless _ -> "wait_bgsave";
            case State.SendingFile _ -> "send_bulk";
            case State.Loading _ -> "online";
            case State.Buffering _ -> "bg_transfer";
            case State.Streaming _ -> "online";
        };
    }

    /// Returns the connection's type for Valkey's INFO.
    String typeName() {
        if (isSnapshotConnection) return "rdb-channel";
        return state instanceof State.Buffering ? "main-channel" : "replica";
    }
}
