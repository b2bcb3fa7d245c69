package hearsay.node.replication;

import hearsay.gossip.version.Difference;
import hearsay.node.config.ReplicationSettings;
import hearsay.node.replication.Replica.State;
import hearsay.node.resp.Arguments;
import hearsay.node.script.Functions;
import hearsay.node.server.Server;
import hearsay.node.server.Session;
import hearsay.node.version.ServerVersion;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The replicas of this node and the data to be sent to each.
///
/// The backlog doubles as the send buffer: at the end of each turn, a replica is sent the new
/// bytes, as far as its link has room.
public final class Replicas implements ReplicationStream.StreamForwarder {

    private static final int FIRST_VALKEY_WITH_SETSLOT = 8;

    /// Receives replica events that concern other components.
    interface Listener {

        /// Called when a replica has acknowledged an offset.
        void acknowledged();

        /// Called when the number of good replicas may have changed.
        void onGoodCountChanged();
    }

    private static final Arguments PING = Arguments.of("PING");
    private static final Arguments GET_ACK = Arguments.of("REPLCONF", "GETACK", "*");

    /// Maximum number of unsent bytes per link. The rest waits in the backlog.
    private static final long MAX_UNSENT_BYTES = 4L * 1024 * 1024;

    /// A turn that writes this much is checked against the output limits before any of it is sent.
    /// Redis checks them whenever it adds a block of this size to the stream.
    private static final long LARGE_WRITE_BYTES = 16 * 1024;

    private final Server server;
    private final Listener listener;
    private final ReplicationStream stream;
    private final Map<Long, Replica> handshaking = new LinkedHashMap<>();
    private final List<Replica> attached = new ArrayList<>();
    private final FullSyncScheduler syncs;
    private final DeclaredWrites declaredWrites;
    private final PsyncWaits psyncWaits = new PsyncWaits();
    private Supplier<String> ownNodeId = () -> "";
    private Supplier<String> openSlots = () -> "";
    private int goodCount;

    private boolean acksRequested;
    private boolean hasUnsentData;

    /// Number of completed event loop turns, and the stream offset at the end of the last one.
    private long turnCount;

    private long turnEndOffset;

    /// Turn count and stream offset as of the last turn whose effects may be sent to replicas.
    private long releasedTurnCount;

    private long releasedOffset;
    private long noReplicasSinceMillis;
    private long secondsElapsed;

    /// @param functions the function libraries, which are included in snapshots
    /// @param files storage for disk-based syncs
    /// @param streamDatabase supplies the database selected for the stream's next command
    Replicas(
            Server server,
            Functions functions,
            Supplier<SnapshotFiles> files,
            IntSupplier streamDatabase,
            Listener listener) {
        this.server = server;
        this.listener = listener;
        declaredWrites = new DeclaredWrites(server.environment().machine().declaredData());
        stream = new ReplicationStream(server.environment(), server.settings(), this);
        syncs = new FullSyncScheduler(server, functions, this, files, streamDatabase);
        noReplicasSinceMillis = server.nowMillis();
    }

    private ReplicationSettings settings() {
        return server.settings().replication();
    }

    /// Returns the stream that is sent to the replicas.
    ReplicationStream stream() {
        return stream;
    }

    DeclaredWrites declaredWrites() {
        return declaredWrites;
    }

    PsyncWaits psyncWaits() {
        return psyncWaits;
    }

    /// Returns this node's ID in the cluster, which it sends to its own master, or "" outside
    /// cluster mode.
    String ownNodeId() {
        return ownNodeId.get();
    }

    void setOwnNodeId(Supplier<String> nodeId) {
        ownNodeId = nodeId;
    }

    /// Returns the migrating and importing slots to put into a snapshot, or "".
    String openSlots() {
        return openSlots.get();
    }

    void setOpenSlots(Supplier<String> slots) {
        openSlots = slots;
    }

    /// Returns the number of replicas in any state.
    public int count() {
        return attached.size();
    }

    /// Returns the number of online replicas that have acknowledged within `min-replicas-max-lag`.
    public int goodCount() {
        return goodCount;
    }

    /// Returns the number of replicas that have acknowledged this offset.
    public int acknowledged(long offset) {
        int count = 0;
        for (var replica : attached) {
            if (replica.isOnline() && replica.acknowledgedOffset >= offset) count++;
        }
        return count;
    }

    /// Returns the number of online replicas that support [SetSlotReplication].
    int countOnlineWithSetSlot() {
        int count = 0;
        for (var replica : attached)
            if (isOnlineForSetSlot(replica) && replica.supportsSetSlot) count++;
        return count;
    }

    /// Valkey does not replicate a SETSLOT that directly follows the snapshot of its only replica,
    /// which therefore keeps the slot open (valkey#998).
    private boolean isOnlineForSetSlot(Replica replica) {
        if (!(replica.state() instanceof State.Loading)) return replica.isOnline();
        return replica.isSnapshotEndNoticed
                || !server.settings().server().version().has(Difference.SETSLOT_WAITS_FOR_REPLICAS);
    }

    /// Returns the number of replicas whose AOF has reached this offset.
    public int countAofAcknowledged(long offset) {
        int count = 0;
        for (var replica : attached) {
            if (replica.isOnline() && replica.acknowledgedAofOffset >= offset) count++;
        }
        return count;
    }

    List<Replica> all() {
        return attached;
    }

    /// Returns whether a diskless sync is in progress.
    public boolean isSyncing() {
        return syncs.runningSync() != null;
    }

    /// Returns whether a diskless sync of stored keys is still taking its simulated time.
    public boolean isSyncingKeys() {
        var sync = syncs.runningSync();
        return sync != null && sync.hasTimedKeys();
    }

    /// Returns how long the current diskless sync has been running in seconds, or -1 if there is
    /// none.
    public long syncElapsedSeconds() {
        var sync = syncs.runningSync();
        return sync == null ? -1 : (server.nowMillis() - sync.startMillis()) / 1000;
    }

    // ---- Messages from replicas. ----

    /// Returns the replica state of a session, creating it if the session has not synced yet.
    Replica of(Session session) {
        for (var replica : attached) if (replica.session == session) return replica;
        return handshaking.computeIfAbsent(session.id(), _ -> new Replica(session));
    }

    public void setListeningPort(Session session, int port) {
        of(session).listeningPort = port;
    }

    public void setNodeId(Session session, String nodeId) {
        of(session).nodeId = nodeId;
    }

    public void setAnnouncedAddress(Session session, String address) {
        of(session).announcedAddress = address;
    }

    /// @param capability `eof`, `psync2`, `dual-channel` or that of a [SyncBuffer]; others are
    ///   meant for future versions and are ignored
    public void addCapability(Session session, String capability) {
        if (capability.equalsIgnoreCase("eof")) of(session).supportsEof = true;
        if (capability.equalsIgnoreCase("psync2")) of(session).supportsPsync2 = true;
        if (capability.equalsIgnoreCase(Handshake.DUAL_CHANNEL_CAPABILITY))
            of(session).supportsDualChannel = settings().dualChannel() && settings().disklessSync();
        if (SyncBuffer.hasRdbChannel(server.settings()))
            SyncBuffer.parseCapability(capability)
                    .ifPresent(limit -> of(session).syncBufferLimit = limit);
    }

    /// Records the version that a replica sent with `REPLCONF version`.
    public void setMajorVersion(Session session, int major) {
        of(session).supportsSetSlot = major >= FIRST_VALKEY_WITH_SETSLOT;
        of(session).readsValkeyRdb = major >= ServerVersion.VALKEY_9_0_3.release().major();
    }

    public void setSnapshotOnly(Session session, boolean snapshotOnly) {
        of(session).snapshotOnly = snapshotOnly;
    }

    /// Marks a session as the second connection of a [DualChannelSync].
    public void setSnapshotConnection(Session session, boolean isSnapshotConnection) {
        of(session).isSnapshotConnection = isSnapshotConnection;
    }

    /// Makes a session the main connection of the [DualChannelSync] whose second connection has
    /// this client ID. Returns false if no such sync waits for one.
    public boolean pairWithSnapshotConnection(Session session, long clientId) {
        if (!psyncWaits.contains(clientId)) return false;
        of(session).snapshotClientId = clientId;
        return true;
    }

    public void excludeKeys(Session session, boolean wantsFunctions) {
        of(session).withoutKeys = true;
        of(session).withoutFunctions = !wantsFunctions;
    }

    /// Records a keepalive, which a replica sends for example while loading a snapshot that may
    /// take longer than `repl-timeout`.
    public void onKeepAlive(Session session) {
        of(session).acknowledgedMillis = server.nowMillis();
    }

    /// @param offset the last stream offset that the replica has executed
    /// @param aofOffset the last stream offset that is durable in its AOF
    public void acknowledged(Session session, long offset, long aofOffset) {
        var replica = of(session);
        replica.acknowledgedOffset = Math.max(replica.acknowledgedOffset, offset);
        replica.knownOffset = Math.max(replica.knownOffset, offset);
        replica.acknowledgedAofOffset = Math.max(replica.acknowledgedAofOffset, aofOffset);
        replica.acknowledgedMillis = server.nowMillis();
        if (replica.state() instanceof State.Loading(FullSync sync))
            syncs.startStreaming(replica, sync);
        if (replica.state() instanceof State.Buffering) {
            server.log().notice("Synchronization with replica " + replica.name() + " succeeded");
            startStreaming(replica);
            updateGoodCount();
        }
        listener.acknowledged();
    }

    /// Returns whether all replicas have acknowledged the whole stream.
    boolean allInSync() {
        long offset = stream.offset();
        for (var replica : attached) {
            if (!replica.isOnline() || replica.acknowledgedOffset != offset) return false;
        }
        return true;
    }

    /// Logs the replicas that are lagging at shutdown.
    public void logLag() {
        if (attached.isEmpty()) return;
        long offset = stream.offset();
        int inSync = 0;
        for (var replica : attached) {
            long lagBytes = offset - replica.acknowledgedOffset;
            if (lagBytes == 0) {
                inSync++;
                continue;
            }
            server.log()
                    .notice(
                            "Lagging replica %s reported offset %s behind master, lag=%s, state=%s."
                                    .formatted(
                                            replica.name(),
                                            lagBytes,
                                            replica.lagSeconds(server.nowMillis()),
                                            replica.stateName()));
        }
        server.log()
                .notice(
                        "%s of %s replicas are in sync when shutting down."
                                .formatted(inSync, attached.size()));
    }

    /// Adds a replica for a partial resync from `offset`, the first byte it lacks.
    void continueFrom(Replica replica, long offset) {
        attach(replica);
        var reply =
                replica.supportsPsync2
                        ? "+CONTINUE " + stream.history().id() + "\r\n"
                        : "+CONTINUE\r\n";
        send(replica, reply);
        replica.transitionTo(
                psyncWaits.remove(replica.snapshotClientId)
                        ? new State.Buffering(
                                declaredWrites.total() - declaredWrites.bytesAfter(offset - 1))
                        : new State.Streaming());
        replica.acknowledgedMillis = server.nowMillis();
        replica.next = offset;
        replica.knownOffset = offset - 1;
        replica.declaredSent = declaredWrites.total() - declaredWrites.bytesAfter(offset - 1);
        hasUnsentData = true;
        updateGoodCount();
    }

    /// Adds a replica that needs a full sync.
    void waitForSnapshot(Replica replica) {
        attach(replica);
        replica.transitionTo(new State.Waiting(server.nowMillis()));
        syncs.add(replica);
    }

    private void attach(Replica replica) {
        handshaking.remove(replica.session.id());
        replica.session.kind(Session.Kind.REPLICA);
        server.limits().apply(replica.session);
        attached.add(replica);
    }

    void onDisconnected(Session session) {
        handshaking.remove(session.id());
        for (var replica : attached) {
            if (replica.session != session) continue;
            attached.remove(replica);
            server.log().verbose("Connection with replica " + replica.name() + " lost.");
            syncs.onDisconnected(replica);
            psyncWaits.onSnapshotConnectionClosed(session.id(), server.nowMillis());
            var backlog = stream.backlog();
            if (backlog != null) backlog.trim();
            if (attached.isEmpty()) noReplicasSinceMillis = server.nowMillis();
            updateGoodCount();
            return;
        }
    }

    /// Disconnects all replicas, so that they reconnect and learn of the new replication history.
    void disconnectAll() {
        for (var replica : List.copyOf(attached)) server.close(replica.session, true);
        psyncWaits.clear();
    }

    void resetBacklogTtl(long nowMillis) {
        noReplicasSinceMillis = nowMillis;
    }

    // ---- Sending to replicas. ----

    @Override
    public void onAppended() {
        hasUnsentData = true;
    }

    @Override
    public long oldestNeededOffset() {
        long oldest = psyncWaits.oldestNeededOffset();
        for (int i = 0; i < attached.size(); i++) {
            var replica = attached.get(i);
            if (needsStream(replica))
                oldest = Math.min(oldest, replica.next - unsentBytes(replica));
        }
        return oldest;
    }

    /// Returns whether the stream is retained for this connection. For a snapshot connection that
    /// ends when the main connection takes over.
    private boolean needsStream(Replica replica) {
        if (replica.isSnapshotConnection) return psyncWaits.contains(replica.session.id());
        return !(replica.state() instanceof State.Waiting);
    }

    /// Returns the number of stream bytes queued on the replica's link.
    private static long unsentBytes(Replica replica) {
        return replica.isStreaming() ? replica.session.link().unsent() : 0;
    }

    /// Returns the number of stream bytes that wait for the slowest replica.
    long largestOutputBuffer() {
        long largest = 0;
        for (int i = 0; i < attached.size(); i++)
            largest = Math.max(largest, backlogBytes(attached.get(i)));
        return largest;
    }

    /// Returns the number of stream bytes not yet sent to the replica.
    private long backlogBytes(Replica replica) {
        if (!needsStream(replica)) return 0;
        long declared = Math.max(declaredBytes(replica), declaredBytesBehindLink(replica));
        long sentOffset = replica.next - 1 - unsentBytes(replica);
        return stream.offset() - Math.max(sentOffset, replica.bufferedOffset) + declared;
    }

    /// Returns the declared writes for which the replica's link has had no bandwidth yet.
    private long declaredBytesBehindLink(Replica replica) {
        long waiting = declaredWrites.bytesAfter(replica.next - 1);
        return waiting == 0
                ? 0
                : Math.min(waiting, replica.session.link().declaredTraffic().unsent());
    }

    /// Returns the declared writes that wait for the replica. A streaming replica acknowledges once
    /// a second, so it is assumed to have the last second's. A buffering replica is assumed to have
    /// this node's buffer limit, and holds that much itself.
    private long declaredBytes(Replica replica) {
        if (replica.state() instanceof State.Buffering(long declaredBefore))
            return Math.max(
                    0,
                    declaredWrites.total() - declaredBefore - SyncBuffer.limit(server.settings()));
        long bytes =
                declaredWrites.bytesAfter(Math.max(replica.knownOffset, replica.bufferedOffset));
        return replica.isStreaming() ? Math.max(0, bytes - declaredWrites.bytesPerSecond()) : bytes;
    }

    void endTurn() {
        // The stream must not grow while clients are paused, because a replica may have been told
        // its final offset.
        if (acksRequested && !server.pause().isActive()) sendGetAck();
        if (stream.offset() - turnEndOffset >= LARGE_WRITE_BYTES) enforceOutputLimits();
        turnCount++;
        turnEndOffset = stream.offset();
        var backlog = stream.backlog();
        if (backlog != null) backlog.trim();
    }

    /// Sends all replicas the new data up to the end of the last turn.
    void send() {
        releasedTurnCount = turnCount;
        releasedOffset = turnEndOffset;
        syncs.flushFullLinks();
        if (!hasUnsentData) return;
        hasUnsentData = releasedOffset < stream.offset();
        for (int i = 0; i < attached.size(); i++) {
            var replica = attached.get(i);
            if (replica.isStreaming()) send(replica);
        }
    }

    /// Sends as much as the replica's link has room for. The rest stays in the shared backlog.
    private void send(Replica replica) {
        var backlog = stream.backlog();
        if (backlog == null) return;
        if (replica.declaredSent < declaredWrites.total()) {
            replica.session
                    .link()
                    .declaredTraffic()
                    .send(declaredWrites.total() - replica.declaredSent);
            replica.declaredSent = declaredWrites.total();
        }
        long length = Math.min(sendLimitOffset(replica) - replica.next, freeSpace(replica));
        if (length <= 0) return;
        server.statistics().replicationOutputBytes += length;
        backlog.copy(replica.next, length, replica.sink);
        replica.next += length;
        replica.session.link().flush();
    }

    /// Returns the offset after the last byte that may be sent.
    private long sendLimitOffset(Replica replica) {
        long end = Math.min(releasedOffset, stream.offset()) + 1;
        if (declaredWrites.total() == 0 || replica.next >= end) return end;
        long unsent = replica.session.link().declaredTraffic().unsent();
        if (unsent == 0) return end;
        return Math.min(
                end,
                declaredWrites.firstWaitingOffset(replica.next, replica.declaredSent - unsent));
    }

    private static long freeSpace(Replica replica) {
        return MAX_UNSENT_BYTES - replica.session.link().unsent();
    }

    /// Returns a lagging replica whose link has room, or null.
    private @Nullable Replica nextLagging() {
        for (int i = 0; i < attached.size(); i++) {
            var replica = attached.get(i);
            if (replica.isStreaming()
                    && replica.next < sendLimitOffset(replica)
                    && freeSpace(replica) > 0) return replica;
        }
        return null;
    }

    /// Schedules a request for acknowledgements from all replicas.
    public void requestAcks() {
        acksRequested = !attached.isEmpty();
    }

    private void sendGetAck() {
        acksRequested = false;
        stream.append(GET_ACK);
    }

    /// Requests acknowledgements immediately, before clients are paused for a shutdown or failover.
    void requestAcksNow() {
        if (!attached.isEmpty()) sendGetAck();
    }

    /// Switches a replica to the command stream.
    void startStreaming(Replica replica) {
        if (!replica.isStreaming())
            replica.declaredSent = declaredWrites.total() - unbufferedDeclaredBytes(replica);
        replica.transitionTo(new State.Streaming());
        send(replica);
    }

    /// Returns the number of completed event loop turns.
    long turnCount() {
        return turnCount;
    }

    /// Returns whether the effects of the given turn may be revealed to replicas.
    boolean isReleased(long turn) {
        return turn < releasedTurnCount;
    }

    /// Returns whether [#sendSlice] has work to do.
    boolean hasWork() {
        return nextLagging() != null || syncs.hasWork();
    }

    /// Sends the next slice of a snapshot, and more of the stream to a lagging replica.
    void sendSlice() {
        var lagging = nextLagging();
        if (lagging != null) send(lagging);
        syncs.sendSlice();
    }

    /// Aborts the running diskless sync. Its replicas must request another.
    public void abortSnapshot() {
        syncs.abort();
    }

    // ---- Timers. ----

    /// Returns whether all replicas are online and have no unsent data.
    boolean isIdle() {
        if (declaredWrites.bytesPerSecond() > 0) return false;
        for (int i = 0; i < attached.size(); i++) {
            var replica = attached.get(i);
            if (!replica.isOnline() || replica.session.link().unsent() > 0) return false;
        }
        return true;
    }

    void everyTick() {
        for (var replica : attached)
            replica.isSnapshotEndNoticed = replica.state() instanceof State.Loading;
        syncs.begin(false);
        if (attached.isEmpty()) return;
        for (var replica : attached) trackProgress(replica);
        enforceOutputLimits();
    }

    private void enforceOutputLimits() {
        for (var replica : List.copyOf(attached)) {
            if (server.limits().exceedsOutputLimit(replica.session, backlogBytes(replica))) {
                server.statistics().outputLimitDisconnections++;
                psyncWaits.remove(replica.session.id());
                server.log()
                        .warning(
                                "Client id #%s (replica %s) scheduled to be closed ASAP for overcoming of output buffer limits."
                                        .formatted(replica.session.id(), replica.name()));
                server.close(replica.session, true);
            } else {
                fillSyncBuffer(replica);
            }
        }
    }

    /// Counts the stream so far as sent, if it fits into the [SyncBuffer] of a Redis 8 replica.
    private void fillSyncBuffer(Replica replica) {
        if (replica.syncBufferLimit == 0 || !replica.isReadingSnapshot(server.nowMillis())) return;
        long snapshotOffset = replica.next - 1;
        long bytes = stream.offset() - snapshotOffset + declaredWrites.bytesAfter(snapshotOffset);
        if (bytes > replica.syncBufferLimit) return;
        replica.session.link().declaredTraffic().send(unbufferedDeclaredBytes(replica));
        replica.bufferedOffset = stream.offset();
    }

    private long unbufferedDeclaredBytes(Replica replica) {
        return declaredWrites.bytesAfter(Math.max(replica.next - 1, replica.bufferedOffset));
    }

    /// Accounts for one tick of declared writes.
    ///
    /// @param canWrite true if this node is a master that accepts writes
    void recordDeclaredWrites(boolean canWrite) {
        var backlog = stream.backlog();
        if (backlog == null) return;
        if (canWrite) stream.append(PING);
        declaredWrites.record(backlog, server.nowMillis());
    }

    /// @param canPing true if a PING may be appended to the stream
    void everySecond(boolean canPing) {
        secondsElapsed++;
        if (psyncWaits.expire(server.nowMillis()))
            server.log()
                    .notice(
                            "Dual channel replication: Replica main channel failed to establish PSYNC within the grace period (60 seconds).");
        if (canPing && !attached.isEmpty() && isPingDue()) {
            stream.append(PING);
        }
        for (var replica : attached) sendKeepAlive(replica);
        for (var replica : List.copyOf(attached)) {
            var phase = timedOutPhase(replica);
            if (phase.isEmpty()) continue;
            server.log()
                    .warning(
                            "Disconnecting timedout replica (%s): %s"
                                    .formatted(phase, replica.name()));
            server.close(replica.session, true);
        }
        updateGoodCount();
    }

    private void sendKeepAlive(Replica replica) {
        boolean isWaiting =
                replica.state() instanceof State.Waiting || replica.state() instanceof State.Saving;
        if (isWaiting) send(replica, "\n");
    }

    private void trackProgress(Replica replica) {
        long unsent = replica.session.link().unsent();
        if (unsent == 0 || unsent < replica.previousUnsentBytes) {
            replica.lastProgressMillis = server.nowMillis();
        }
        replica.previousUnsentBytes = unsent;
    }

    /// Returns the name of the phase in which the replica timed out, or "" if it has not.
    private String timedOutPhase(Replica replica) {
        long timeoutMillis = settings().timeoutSeconds() * 1000L;
        long now = server.nowMillis();
        return switch (replica.state()) {
            case State.Handshaking _ -> "";
            case State.Waiting _ -> "";
            case State.Buffering _ -> "";
            // No timeout is needed: a replica that does not read its file delays no others.
            case State.Saving _ -> "";
            case State.SendingFile _ -> "";
            case State.SendingDiskless _ ->
                    now - replica.lastProgressMillis > timeoutMillis ? "full sync" : "";
            case State.Loading _ ->
                    millisSinceAck(replica, now) > timeoutMillis ? "streaming sync" : "";
            case State.Streaming _ ->
                    millisSinceAck(replica, now) > timeoutMillis ? "streaming sync" : "";
        };
    }

    private static long millisSinceAck(Replica replica, long nowMillis) {
        return replica.usesLegacySync ? 0 : nowMillis - replica.acknowledgedMillis;
    }

    /// Returns how long there have been no replicas, in milliseconds.
    long millisWithoutReplicas() {
        return attached.isEmpty() ? server.nowMillis() - noReplicasSinceMillis : 0;
    }

    void updateGoodCount() {
        int count = 0;
        int maxLag = settings().minReplicasMaxLagSeconds();
        for (var replica : attached) if (replica.isGood(server.nowMillis(), maxLag)) count++;
        goodCount = count;
        listener.onGoodCountChanged();
    }

    /// Sends a replica text that is not part of the stream.
    static void send(Replica replica, String text) {
        var bytes = text.getBytes(StandardCharsets.US_ASCII);
        replica.sink.write(bytes, 0, bytes.length);
        replica.session.link().flush();
    }

    private boolean isPingDue() {
        return (secondsElapsed - 1) % settings().pingPeriodSeconds() == 0
                || (stream.offset() == 0
                        && server.settings()
                                .server()
                                .version()
                                .has(Difference.EMPTY_STREAM_GETS_PING));
    }
}
