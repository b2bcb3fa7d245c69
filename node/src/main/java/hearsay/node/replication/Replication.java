package hearsay.node.replication;

import hearsay.gossip.version.Difference;
import hearsay.node.cluster.Membership;
import hearsay.node.config.HostPort;
import hearsay.node.config.ReplicationSettings;
import hearsay.node.info.InfoText;
import hearsay.node.persistence.LoadProgress;
import hearsay.node.persistence.SnapshotHeader;
import hearsay.node.port.Stopwatch;
import hearsay.node.resp.Arguments;
import hearsay.node.resp.Replies;
import hearsay.node.script.Functions;
import hearsay.node.server.Server;
import hearsay.node.server.Session;
import hearsay.node.server.TurnComponent;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The replication component of a node. The node is either a master or a replica, and may have
/// replicas in both cases.
///
/// The event loop calls [#sendSlice] while [#hasWork] returns true. The cluster, or REPLICAOF,
/// calls [#replicateFrom] and [#becomeMaster].
///
/// Source: Redis documentation of replication; protocol as of Redis 7.2.
public final class Replication implements TurnComponent.Sending {

    /// The backlog's name in [hearsay.node.server.MemoryUsage].
    public static final String BACKLOG_MEMORY_NAME = "replication.backlog";

    private static final long TICK_MILLIS = 100;

    private final Server server;
    private final Replicas replicas;
    private final ReplicationStream stream;
    private final ReplicationFeed feed;
    private final DatasetReplacement replacement;
    private final OffsetWaiters offsetWaiters;
    private final SetSlotReplication setSlotReplication;
    private final CoordinatedFailover failover;
    private final NodeRole role;
    private final PsyncHandler psync;
    private @Nullable Membership membership;
    private @Nullable SnapshotFiles files;

    /// The stream offset up to which the AOF is durable, or -1 without an AOF.
    private long aofOffset = -1;

    private Stopwatch sinceCron = new Stopwatch(0);

    /// The time for which a full sync has buffered declared writes.
    private long bufferingMillis;

    /// The stream offset at the end of the last turn.
    private long turnEndOffset;

    /// @param functions the function libraries, which are replicated along with the keys
    public Replication(Server server, Functions functions) {
        this.server = server;
        replicas =
                new Replicas(
                        server,
                        functions,
                        this::files,
                        this::streamDatabase,
                        new ReplicasListener());
        stream = replicas.stream();
        feed = new ReplicationFeed(server, replicas, this::isMaster);
        offsetWaiters = new OffsetWaiters(server.blockedClients(), replicas);
        setSlotReplication =
                new SetSlotReplication(
                        server.settings(),
                        replicas,
                        server.blockedClients(),
                        server.clock(),
                        server.pause(),
                        this::isMaster,
                        feed::append);
        failover = new CoordinatedFailover(server, replicas, new FailoverRole());
        replacement =
                new DatasetReplacement(
                        server.keyspaces(),
                        server.changes(),
                        server.clock(),
                        functions,
                        replicas,
                        server.environment().machine(),
                        this::files);
        role =
                new NodeRole(
                        server,
                        replicas,
                        feed,
                        replacement,
                        offsetWaiters,
                        failover,
                        this::onMasterCommandsExecuted);
        psync = new PsyncHandler(server, replicas, feed, role, failover);
        server.memory().track(BACKLOG_MEMORY_NAME, feed::memory);
        server.memory().registerReplicaBacklog(feed::bytesRetainedForReplicas);
        server.debugHooks().register("CHANGE-REPL-ID", _ -> stream.changeReplicationId());
        server.settings()
                .onChange(
                        List.of(
                                "min-replicas-to-write",
                                "min-replicas-max-lag",
                                "replica-read-only",
                                "replica-serve-stale-data"),
                        _ -> replicas.updateGoodCount());
        server.settings().onChange(List.of("repl-backlog-size"), _ -> stream.resizeBacklog());
    }

    /// Attaches the cluster membership, which must be notified when the data is replaced.
    public void attach(Membership newMembership) {
        membership = newMembership;
        replicas.setOwnNodeId(() -> newMembership.member().myId().hex());
        replicas.setOpenSlots(() -> newMembership.member().openSlotsForSnapshot());
        replacement.attach(newMembership);
    }

    // ---- Status. ----

    public boolean isMaster() {
        return role.isMaster();
    }

    /// Returns the link to the master, or null if there is none.
    public @Nullable MasterLink master() {
        return role.master();
    }

    /// Returns the master's address, as in `replicaof`.
    public Optional<HostPort> masterAddress() {
        return Optional.ofNullable(master()).map(link -> new HostPort(link.host(), link.port()));
    }

    /// Returns the error that redirects a replica's client to the master: `REDIRECT
    /// 127.0.0.1:6379`. Returns null while a FAILOVER awaits its answer, because the target may
    /// refuse and would redirect the client back.
    public @Nullable String redirectError() {
        if (failover.isRequestingPromotion()) return null;
        return masterAddress().map(OffsetWaiters::redirectError).orElse(null);
    }

    public Replicas replicas() {
        return replicas;
    }

    /// Returns the clients that are blocked on replicas or on the disk.
    public OffsetWaiters offsetWaiters() {
        return offsetWaiters;
    }

    /// Returns the component that replicates CLUSTER SETSLOT.
    public SetSlotReplication setSlotReplication() {
        return setSlotReplication;
    }

    /// Returns the handler of PSYNC and SYNC.
    public PsyncHandler psync() {
        return psync;
    }

    /// Returns the handler of FAILOVER.
    public CoordinatedFailover failover() {
        return failover;
    }

    /// Returns this node's replication offset: how much of the stream it has written or executed.
    public long offset() {
        return stream.offset();
    }

    /// Returns the IDs of the replication stream and of the one that it continues.
    public ReplicationHistory history() {
        return stream.history();
    }

    /// Returns the ID of the replication stream.
    public String id() {
        return stream.history().id();
    }

    /// Returns the offset to report to other nodes. It is 0 for a replica that was refused a
    /// partial resync and is still waiting for the full data, so that it cannot outrank replicas
    /// that have it.
    public long reportedOffset() {
        return master() == null || stream.isResumable() ? offset() : 0;
    }

    /// Returns whether a master's data is being loaded.
    public boolean isLoading() {
        var link = master();
        return link != null && link.isLoading();
    }

    /// Returns whether a master's data is being loaded alongside the old data, which is still
    /// served.
    public boolean isAsyncLoading() {
        var link = master();
        return link != null && link.isAsyncLoading();
    }

    /// Returns the progress of a diskless load, or null if none is running.
    public @Nullable LoadProgress loadProgress() {
        var link = master();
        return link == null ? null : link.loadProgress();
    }

    /// Returns the size of the data that a diskless load has read so far.
    public long loadingBytes() {
        var link = master();
        var snapshot = link == null ? null : link.snapshot();
        return snapshot == null ? 0 : snapshot.loadingBytes();
    }

    /// Returns the size of the stream that this replica buffers during a full sync.
    public long syncBufferBytes() {
        var link = master();
        if (link == null || !isBuffering(link)) return 0;
        long declared = (long) (bufferingMillis / 1e3 * replicas.declaredWrites().bytesPerSecond());
        return Math.min(link.statistics().bufferedBytes() + declared, syncBufferLimit());
    }

    /// Returns the most that [#syncBufferBytes] can reach.
    public long syncBufferLimit() {
        return SyncBuffer.limit(server.settings());
    }

    /// A Redis 8 replica does not learn its master's version, and assumes its own.
    private boolean isBuffering(MasterLink link) {
        var snapshot = link.snapshot();
        boolean isDiskless = snapshot != null && snapshot.size() == 0;
        return link.statistics().bufferedBytes() > 0
                || (isDiskless && SyncBuffer.hasRdbChannel(server.settings()));
    }

    /// Sets the storage for snapshot files.
    public void files(SnapshotFiles newFiles) {
        files = newFiles;
    }

    private SnapshotFiles files() {
        return Objects.requireNonNull(files, "no storage");
    }

    private ReplicationSettings settings() {
        return server.settings().replication();
    }

    // ---- Role changes. ----

    /// Starts replicating from a master, with a partial resync if possible. Reconnects if it is
    /// already this node's master.
    public void replicateFrom(String host, int port) {
        role.replicateFrom(host, port);
    }

    /// Starts replicating from a master whose data is unrelated to this node's.
    public void replicateFromScratch(String host, int port) {
        role.replicateFromScratch(host, port);
    }

    /// Promotes this node to master. Replicas of the same former master can partially resync with
    /// it.
    public void becomeMaster() {
        role.becomeMaster();
    }

    /// Assumes the role configured in redis.conf or nodes.conf. Must be called before data is
    /// loaded, because only a master drops expired keys and starts its own replication history.
    public void begin() {
        role.begin(membership != null && !membership.member().isMaster());
    }

    /// Restores the replication ID and offset of the data on disk, which allows a partial resync.
    public void resume(String id, long offset, int database) {
        stream.resume(id, offset, database, !isMaster());
        feed.updateSubscription();
    }

    /// Connects to the master, if any, once the data on disk has been loaded.
    public void onDataLoaded() {
        var link = master();
        if (link != null) link.connect();
    }

    /// Registers callbacks for when loading a master's data starts and when it is over: either the
    /// data has been replaced, or the node no longer has a master.
    public void onDatasetReplacement(Runnable onStart, Runnable onEnd) {
        replacement.setCallbacks(onStart, onEnd);
    }

    /// Called for each command that is appended to the AOF.
    public void onAofAppended() {
        feed.countUnstreamedWrite();
    }

    /// Records the offset up to which the AOF is durable, or -1 if the AOF has been disabled, and
    /// unblocks the clients waiting for it.
    public void onAofSynced(long offset) {
        aofOffset = offset;
        offsetWaiters.unblockSatisfied();
    }

    /// SHUTDOWN FAILOVER: tells a replica that has acknowledged the whole stream to start an
    /// election. All replicas read the command, so all must understand its REPLICAID.
    public void promoteReplicaBeforeShutdown() {
        if (!isMaster()) return;
        String successor = "";
        for (var replica : replicas.all()) {
            if (!replica.readsValkeyRdb) {
                server.log()
                        .notice(
                                "Unable to perform auto failover on shutdown since there are legacy replicas.");
                return;
            }
            boolean isInSync = replica.isOnline() && replica.acknowledgedOffset == offset();
            if (isInSync && !replica.nodeId.isEmpty()) successor = replica.nodeId;
        }
        if (successor.isEmpty()) {
            server.log()
                    .notice("Unable to find a replica to perform the auto failover on shutdown.");
            return;
        }
        feed.append(Arguments.of("CLUSTER", "FAILOVER", "FORCE", "REPLICAID", successor));
        server.log().notice("Perform auto failover to replica " + successor + " on shutdown.");
    }

    /// Closes the link to the master permanently, at shutdown.
    public void disconnectFromMaster() {
        var link = master();
        if (link != null) link.disconnect();
    }

    // ---- Server callbacks. ----

    @Override
    public boolean isIdle() {
        return !isLoading()
                && !hasWork()
                && !failover.isRunning()
                && replicas.isIdle()
                && (master() == null || master().isUp());
    }

    @Override
    public void tick(long nowMillis) {
        replicas.everyTick();
        takeDeclaredWrites();
        var link = master();
        if (link != null) link.everyTick();
        if (!tryStartCron(nowMillis)) return;
        if (link != null) link.everySecond();
        boolean canPing = failover.isSyncingWithoutDeadline() || !setSlotReplication.mustWait();
        replicas.everySecond(isMaster() && canPing);
        feed.everySecond();
        role.updateConditions();
    }

    /// Returns true once a second.
    private boolean tryStartCron(long nowMillis) {
        if (sinceCron.elapsedMillis(nowMillis) < 1000) return false;
        sinceCron = new Stopwatch(nowMillis - nowMillis % TICK_MILLIS);
        return true;
    }

    /// Accounts for one tick of declared writes. A master refuses them when it is out of memory.
    private void takeDeclaredWrites() {
        var link = master();
        boolean isWritten = link == null ? !server.pause().isActive() : link.isUp();
        if (replicas.declaredWrites().bytesPerSecond() > 0) {
            if (isMaster() && server.eviction().evictAndCheckOom()) isWritten = false;
            replicas.recordDeclaredWrites(isMaster() && isWritten);
            if (link != null) countBufferingTick(link);
        }
        if (isWritten) server.dataset().onDeclaredWrites(TICK_MILLIS);
    }

    private void countBufferingTick(MasterLink link) {
        bufferingMillis = isBuffering(link) ? bufferingMillis + TICK_MILLIS : 0;
    }

    /// Keeps sending keepalives to the master and reading from it while its data loads.
    @Override
    public void tickWhileLoading(long nowMillis) {
        var link = master();
        if (link == null || !link.isLoading()) return;
        countBufferingTick(link);
        link.everyTick();
        if (!tryStartCron(nowMillis)) return;
        link.everySecond();
    }

    @Override
    public void endTurn() {
        failover.checkProgress();
        turnEndOffset = stream.offset();
        replicas.endTurn();
    }

    /// Sends new data to the replicas and any pending acknowledgement to the master.
    @Override
    public void send() {
        replicas.send();
        var link = master();
        if (link != null) link.sendAck(turnEndOffset, aofOffset);
    }

    /// Returns whether more snapshot or backlog data could be sent immediately.
    public boolean hasWork() {
        return replicas.hasWork();
    }

    /// Sends a slice of a snapshot.
    public void sendSlice() {
        replicas.sendSlice();
    }

    /// Returns whether any replica has not yet acknowledged the whole stream.
    @Override
    public boolean isBusy() {
        return !replicas.allInSync();
    }

    @Override
    public void prepareForShutdown() {
        replicas.requestAcksNow();
    }

    /// Handles a closed session. A session that is only reset remains the same replica.
    @Override
    public void onSessionEnded(Session session) {
        if (!session.isClosed()) return;
        replicas.onDisconnected(session);
        var link = master();
        if (link != null) link.onSessionClosed(session);
    }

    // ---- Replication stream. ----

    /// Returns the replication position to store in a snapshot, or null if no replica could resume
    /// from it.
    public SnapshotHeader.@Nullable ReplicationPosition snapshotPosition() {
        boolean isKnown = isMaster() ? stream.backlog() != null : stream.isResumable();
        return isKnown
                ? new SnapshotHeader.ReplicationPosition(
                        stream.history().id(),
                        stream.offset(),
                        streamDatabase(),
                        replicas.openSlots())
                : null;
    }

    /// Returns the database selected for the stream's next command.
    public int streamDatabase() {
        if (isMaster()) return stream.selectedDatabase();
        var link = master();
        var session = link == null ? null : link.session();
        return session == null ? stream.resumedDatabase() : session.database();
    }

    /// Schedules an acknowledgement to the master for the end of the turn, after any writes that
    /// must be durable are on disk.
    public void scheduleAck() {
        var link = master();
        if (link != null) link.scheduleAck();
    }

    /// Resumes the master's session after a pause.
    public void resume(Session session) {
        var link = master();
        if (link != null) link.resume(session);
    }

    // ---- Reporting. ----

    /// Writes the Replication section of INFO.
    public void describe(InfoText text) {
        long now = server.nowMillis();
        var version = server.settings().server().version();
        text.line("role", isMaster() ? "master" : "slave");
        var link = master();
        if (link != null) {
            ReplicationInfo.writeMasterLink(link, reportedOffset(), settings(), now, version, text);
        }
        ReplicationInfo.writeReplicas(replicas, settings(), now, version, text);
        ReplicationInfo.writeStream(stream, failover.stateName(), settings().backlogSize(), text);
    }

    /// Writes the reply to ROLE.
    public void describe(Replies reply) {
        var link = master();
        if (link == null) RoleReply.writeMaster(offset(), replicas, reply);
        else RoleReply.writeReplica(link, offset(), reply);
    }

    private final class ReplicasListener implements Replicas.Listener {

        @Override
        public void acknowledged() {
            offsetWaiters.unblockSatisfied();
        }

        @Override
        public void onGoodCountChanged() {
            role.updateConditions();
        }
    }

    /// Rechecks the offset after the master's commands were executed, because a manual failover may
    /// be waiting for it.
    private void onMasterCommandsExecuted() {
        if (membership != null) membership.checkOffset(server.nowMillis());
    }

    private final class FailoverRole implements CoordinatedFailover.Role {

        @Override
        public boolean isMaster() {
            return role.isMaster();
        }

        @Override
        public void onHandedOver(HostPort master) {
            var version = server.settings().server().version();
            if (version.has(Difference.BLOCKED_CLIENTS_ARE_REDIRECTED))
                offsetWaiters.unblockOnDemotion(master, version);
        }

        @Override
        public void replicate(HostPort master) {
            role.replicateFrom(master.host(), master.port());
            server.settings().assign("replicaof", master.host(), Integer.toString(master.port()));
        }

        @Override
        public void becomeMaster() {
            role.becomeMaster();
            server.settings().assign("replicaof", "no", "one");
        }
    }
}
