package hearsay.node.replication;

import hearsay.gossip.version.Difference;
import hearsay.node.config.ReplicationSettings;
import hearsay.node.link.Link;
import hearsay.node.persistence.LoadException;
import hearsay.node.persistence.RdbException;
import hearsay.node.resp.ProtocolException;
import hearsay.node.server.Server;
import hearsay.node.server.Session;
import java.io.IOException;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/// The replica's side of the replication protocol on one link.
///
/// ```
/// Handshaking ──→ Receiving ──→ Streaming
///      ├──────→ DualChannel ───────┤
///      └────── partial resync ─────┘
/// ```
///
/// First the two sides agree where the replica resumes ([Handshake]). Then a snapshot may follow
/// ([IncomingSnapshot]), and finally the command stream ([MasterStream]).
final class ReplicaProtocol {

    private static final int GETACK_BYTES =
            Handshake.encodeCommand("REPLCONF", "GETACK", "*").length;

    /// Receives the protocol's progress events.
    interface Listener {

        /// Called when the node is in sync and starts following the master's stream.
        void onSynced();

        /// Opens a second connection to the same master.
        void connect(SnapshotConnection second);

        /// Called when a snapshot has been loaded, so that buffered input can be processed.
        void acceptsInput();

        /// Called when replication on this link has failed. The reason has been logged.
        void onFailed();
    }

    private sealed interface Phase {
        record Handshaking(Handshake handshake) implements Phase {}

        record Receiving(IncomingSnapshot snapshot) implements Phase {}

        record DualChannel(DualChannelSync sync) implements Phase {}

        record Streaming(MasterStream stream) implements Phase {}

        record Closed() implements Phase {}
    }

    private final Server server;
    private final Link link;
    private final Replicas replicas;
    private final ReplicationStream stream;
    private final DatasetReplacement replacement;
    private final CoordinatedFailover failover;
    private final MasterLinkStatistics statistics;
    private final Listener listener;
    private final LineReader lines = new LineReader();
    private Phase phase;
    private boolean ackPending;
    private int unacknowledgedBytes;

    ReplicaProtocol(
            Server server,
            Link link,
            Replicas replicas,
            DatasetReplacement replacement,
            CoordinatedFailover failover,
            MasterLinkStatistics statistics,
            Listener listener) {
        this.server = server;
        this.link = link;
        this.replicas = replicas;
        this.replacement = replacement;
        this.failover = failover;
        this.statistics = statistics;
        this.listener = listener;
        stream = replicas.stream();
        phase = new Phase.Handshaking(new Handshake(handshakeParameters()));
    }

    void begin() {
        if (phase instanceof Phase.Handshaking(Handshake handshake)) send(handshake.begin());
    }

    private ReplicationSettings settings() {
        return server.settings().replication();
    }

    private Handshake.HandshakeParameters handshakeParameters() {
        var replicationSettings = settings();
        var tls = server.settings().tls();
        boolean hasTlsPort = tls.replication() && tls.port() != 0;
        int ownPort = hasTlsPort ? tls.port() : server.settings().network().port();
        boolean isResumable = stream.isResumable();
        return new Handshake.HandshakeParameters(
                replicationSettings.masteruser(),
                replicationSettings.masterauth(),
                replicationSettings.announcePort() != 0
                        ? replicationSettings.announcePort()
                        : ownPort,
                replicationSettings.announceIp(),
                isResumable ? stream.history().id() : "?",
                isResumable ? stream.offset() + 1 : -1,
                failover.isRequestingPromotion(),
                server.settings().server().version(),
                replicas.ownNodeId(),
                replicationSettings.dualChannel(),
                SyncBuffer.announcedLimit(server.settings()));
    }

    /// Returns the snapshot being received, or null.
    @Nullable IncomingSnapshot snapshot() {
        if (phase instanceof Phase.DualChannel(DualChannelSync sync)) return sync.snapshot();
        return phase instanceof Phase.Receiving receiving ? receiving.snapshot() : null;
    }

    /// Returns the second connection of a dual-channel sync, or null.
    @Nullable SnapshotConnection snapshotConnection() {
        return phase instanceof Phase.DualChannel(DualChannelSync sync) ? sync.connection() : null;
    }

    /// Returns the session that executes the master's commands, or null if the stream is not being
    /// followed.
    @Nullable Session session() {
        return phase instanceof Phase.Streaming streaming ? streaming.stream().session() : null;
    }

    long unappliedBytes() {
        return phase instanceof Phase.Streaming streaming ? streaming.stream().unappliedBytes() : 0;
    }

    /// Returns the phase's name for ROLE.
    String phaseName() {
        return switch (phase) {
            case Phase.Handshaking _ -> "handshake";
            case Phase.Receiving _ -> "sync";
            case Phase.DualChannel(DualChannelSync sync) ->
                    sync.snapshot() == null ? "handshake" : "sync";
            case Phase.Streaming _ -> "connected";
            case Phase.Closed _ -> "connect";
        };
    }

    /// Returns whether input is accepted now. It is not while a snapshot loads from its file or is
    /// throttled.
    boolean acceptsInput() {
        if (phase instanceof Phase.DualChannel(DualChannelSync sync)) return sync.acceptsInput();
        var snapshot = snapshot();
        return snapshot == null || snapshot.acceptsInput();
    }

    /// Consumes input of one kind: a handshake line, part of the snapshot, or commands.
    ///
    /// @return the number of bytes consumed
    int feed(byte[] bytes, int from, int to) {
        return switch (phase) {
            case Phase.Handshaking(Handshake handshake) ->
                    lines.feed(bytes, from, to, line -> onHandshakeLine(handshake, line));
            case Phase.DualChannel(DualChannelSync sync) -> sync.feedMain(bytes, from, to);
            case Phase.Receiving(IncomingSnapshot snapshot) ->
                    feedSnapshot(snapshot, bytes, from, to);
            case Phase.Streaming(MasterStream streaming) -> feedStream(streaming, bytes, from, to);
            case Phase.Closed _ -> to - from;
        };
    }

    // ---- Handshake. ----

    private void onHandshakeLine(Handshake handshake, String line) {
        var outcome = handshake.onLine(line);
        for (var message : handshake.takeLogMessages()) server.log().notice(message);
        switch (outcome) {
            case Handshake.Outcome.Wait _ -> {}
            case Handshake.Outcome.Send(byte[] requestBytes) -> send(requestBytes);
            case Handshake.Outcome.FullResync(String id, long offset) -> {
                server.log().notice("Full resync from master: " + id + ":" + offset);
                failover.onAccepted();
                awaitSnapshot(id, offset);
            }
            case Handshake.Outcome.Sync(byte[] request) -> {
                server.log().notice("Retrying with SYNC...");
                send(request);
                awaitSnapshot(ReplicationHistory.NO_ID, 0);
            }
            case Handshake.Outcome.Continue(String id) -> {
                failover.onAccepted();
                continueWith(id);
            }
            case Handshake.Outcome.DualChannel _ -> {
                failover.onAccepted();
                beginDualChannelSync();
            }
            case Handshake.Outcome.Refused _ -> failover.onRefused();
            case Handshake.Outcome.Failed(String reason, boolean severe) -> {
                if (severe) {
                    server.log().warning(reason);
                } else {
                    server.log().notice(reason);
                }
                listener.onFailed();
            }
        }
    }

    private void continueWith(String id) {
        server.log().notice("Successful partial resynchronization with master.");
        stream.ensureBacklog();
        if (!id.isEmpty() && stream.continueAs(id)) {
            // Our own replicas must reconnect to learn the new ID.
            replicas.disconnectAll();
            server.log().notice("Master replication ID changed to " + id);
        }
        startStreaming(stream.resumedDatabase(), true);
        server.log()
                .notice("MASTER <-> REPLICA sync: Master accepted a Partial Resynchronization.");
    }

    // ---- Snapshot transfer. ----

    private void awaitSnapshot(String id, long offset) {
        phase = new Phase.Receiving(newSnapshot(id, offset));
    }

    private IncomingSnapshot newSnapshot(String id, long offset) {
        return new IncomingSnapshot(
                replacement,
                server.conditions(),
                server.clock(),
                server.settings(),
                server.log(),
                id,
                offset,
                server.environment().machine().isSimulated(),
                new SnapshotLoadListener(),
                () -> send(new byte[] {'\n'}));
    }

    private int feedSnapshot(IncomingSnapshot snapshot, byte[] bytes, int from, int to) {
        try {
            return snapshot.feed(bytes, from, to - from);
        } catch (RdbException | LoadException failure) {
            // A line in place of the snapshot's header, such as an error, is no failure to load.
            boolean hasBegun = snapshot.size() >= 0;
            fail(
                    (hasBegun
                                    ? "Failed trying to load the MASTER synchronization DB from socket: "
                                    : "")
                            + failure.getMessage()
                            + (failure instanceof RdbException error ? error.advice() : ""));
        } catch (IOException e) {
            fail(
                    "Write error or short write writing to the DB dump file needed for MASTER <-> REPLICA synchronization: "
                            + e.getMessage());
        }
        return to - from;
    }

    private void fail(String reason) {
        server.log().warning(reason);
        listener.onFailed();
    }

    private final class SnapshotLoadListener implements SnapshotFiles.Listener {

        @Override
        public void onLoaded(int streamDatabase, String openSlots) {
            if (phase instanceof Phase.DualChannel(DualChannelSync sync)) {
                sync.onLoaded(streamDatabase);
                return;
            }
            var snapshot = snapshot();
            if (snapshot == null) return;
            startStreaming(streamDatabase, snapshot.hasOffsets());
            server.log().notice("MASTER <-> REPLICA sync: Finished with success");
            listener.acceptsInput();
        }

        @Override
        public void onFailed(String reason) {
            fail(reason);
        }
    }

    // ---- Dual-channel sync. ----

    private void beginDualChannelSync() {
        server.log()
                .notice("Dual channel replication: PSYNC is not possible, initialize RDB channel.");
        var sync =
                new DualChannelSync(
                        server, handshakeParameters(), statistics, new MainConnection());
        phase = new Phase.DualChannel(sync);
        listener.connect(sync.connection());
    }

    private final class MainConnection implements DualChannelSync.MainConnection {

        @Override
        public void send(byte[] bytes) {
            ReplicaProtocol.this.send(bytes);
        }

        @Override
        public IncomingSnapshot receiveSnapshot(String id, long offset) {
            return newSnapshot(id, offset);
        }

        @Override
        public int feed(IncomingSnapshot snapshot, byte[] bytes, int from, int to) {
            return feedSnapshot(snapshot, bytes, from, to);
        }

        @Override
        public void onComplete(String id, int database, Queue<byte[]> buffered) {
            if (!id.isEmpty()) stream.continueAs(id);
            var version = server.settings().server().version();
            startStreaming(
                    version.has(Difference.DUAL_CHANNEL_FORGETS_DATABASE) ? 0 : database, true);
            while (!buffered.isEmpty()) {
                var bytes = buffered.remove();
                ReplicaProtocol.this.feed(bytes, 0, bytes.length);
            }
            server.log()
                    .notice(
                            "Dual channel replication: Successfully streamed replication data into memory");
            server.log().notice("MASTER <-> REPLICA sync: Finished with success");
            listener.acceptsInput();
        }

        @Override
        public void fail(String reason) {
            ReplicaProtocol.this.fail(reason);
        }
    }

    // ---- Command stream. ----

    /// @param supportsAcks true if the master supports offset acknowledgements
    private void startStreaming(int database, boolean supportsAcks) {
        var session = server.sessions().open(link, server.nowMillis());
        session.kind(Session.Kind.MASTER);
        session.authenticated(true);
        server.limits().apply(session);
        session.database(database);
        phase =
                new Phase.Streaming(
                        new MasterStream(
                                server.runner(), server.clock(), stream, session, supportsAcks));
        // The master does not start streaming until it receives this acknowledgement.
        scheduleAck();
        listener.onSynced();
    }

    private int feedStream(MasterStream streaming, byte[] bytes, int from, int to) {
        try {
            streaming.feed(bytes, from, to - from);
        } catch (ProtocolException error) {
            onProtocolError(error);
        }
        return to - from;
    }

    /// Resumes executing the master's commands after a pause.
    void resume(Session session) {
        if (!(phase instanceof Phase.Streaming(MasterStream streaming))) return;
        if (streaming.session() != session) return;
        try {
            streaming.resume();
        } catch (ProtocolException error) {
            onProtocolError(error);
        }
    }

    private void onProtocolError(ProtocolException error) {
        server.log().warning("Protocol error (" + error.getMessage() + ") from master");
        var session = session();
        if (session != null) server.close(session, true);
    }

    /// Schedules an acknowledgement for the end of the turn.
    void scheduleAck() {
        ackPending = true;
        unacknowledgedBytes = 0;
    }

    /// Like [#scheduleAck], for REPLCONF GETACK. As in Redis, the answer does not cover the request
    /// itself, so a master that shuts down waits for the next periodic one.
    void scheduleRequestedAck() {
        if (!ackPending) unacknowledgedBytes = GETACK_BYTES;
        ackPending = true;
    }

    /// Sends the scheduled acknowledgement, if any.
    ///
    /// @param offset this node's replication offset
    /// @param aofOffset the offset that the AOF has reached, or -1 without an AOF
    void send(long offset, long aofOffset) {
        if (!ackPending) return;
        ackPending = false;
        if (phase instanceof Phase.Streaming(MasterStream streaming)) {
            streaming.sendAck(Math.max(0, offset - unacknowledgedBytes), aofOffset);
        }
    }

    private void send(byte[] bytes) {
        link.write(bytes, 0, bytes.length);
        link.flush();
    }

    /// Closes the protocol. If the stream was being followed, a later connection can resume from
    /// this point.
    void close() {
        var snapshot = snapshot();
        var session = session();
        if (session != null) stream.saveSelectedDatabase(session.database());
        if (phase instanceof Phase.DualChannel(DualChannelSync sync)) {
            sync.cancel();
            // Valkey does not resume from a snapshot whose stream it never followed.
            if (sync.isLoaded()) stream.setResumable(false);
        }
        phase = new Phase.Closed();
        if (snapshot != null) snapshot.cancel();
    }
}
