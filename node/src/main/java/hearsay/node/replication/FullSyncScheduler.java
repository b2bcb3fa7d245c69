package hearsay.node.replication;

import hearsay.gossip.version.Difference;
import hearsay.node.config.ReplicationSettings;
import hearsay.node.persistence.RdbWriter;
import hearsay.node.port.DeclaredData;
import hearsay.node.replication.Replica.State;
import hearsay.node.script.Functions;
import hearsay.node.server.Server;
import hearsay.node.version.ServerVersion;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Schedules full syncs: decides when a snapshot starts, which replicas share it, and whether it
/// goes through a file.
///
/// With `repl-diskless-sync yes`, the scheduler waits until `repl-diskless-sync-delay` has passed
/// or `repl-diskless-sync-max-replicas` replicas are waiting. It then streams one snapshot to all
/// of them while generating it. Replicas that arrive later wait for the next snapshot.
///
/// With `repl-diskless-sync no`, the snapshot is written to a file, which is then sent to each
/// replica. Replicas that arrive before the file is complete share it.
///
/// Replicas without `capa eof` always sync through a file. Replicas that request only part of the
/// data never do, because the file would replace the node's own.
///
/// Source: Redis documentation of replication, and `syncCommand` in replication.c of Redis 7.2.
final class FullSyncScheduler {

    private final Server server;
    private final Functions functions;
    private final Replicas replicas;
    private final Supplier<SnapshotFiles> files;
    private final IntSupplier streamDatabase;
    private final List<FullSync> syncs = new ArrayList<>();

    /// @param streamDatabase supplies the database selected for the stream's next command
    FullSyncScheduler(
            Server server,
            Functions functions,
            Replicas replicas,
            Supplier<SnapshotFiles> files,
            IntSupplier streamDatabase) {
        this.server = server;
        this.functions = functions;
        this.replicas = replicas;
        this.files = files;
        this.streamDatabase = streamDatabase;
    }

    private ReplicationSettings settings() {
        return server.settings().replication();
    }

    // ---- Replicas that need a full sync. ----

    /// Registers a replica that needs a full sync.
    void add(Replica replica) {
        var settings = settings();
        var save = findSharedSave(replica);
        if (save != null) {
            attachToSave(replica, save);
            server.log().notice("Waiting for end of BGSAVE for SYNC");
        } else if (runningSync() != null) {
            server.log()
                    .notice("Current BGSAVE has socket target. Waiting for next BGSAVE for SYNC");
        } else if (files.get().isSaving()) {
            server.log()
                    .notice(
                            "Can't attach the replica to the current BGSAVE. Waiting for next BGSAVE for SYNC");
        } else if (settings.disklessSync()
                && replica.supportsEof
                && settings.disklessSyncDelaySeconds() > 0) {
            server.log().notice("Delay next BGSAVE for diskless SYNC");
        } else if (files.get().isWriting()) {
            server.log()
                    .notice(
                            "No BGSAVE in progress, but another BG operation is active. BGSAVE for replication delayed");
        } else {
            begin(true);
        }
    }

    /// Returns a running save that this replica can share, or null. Another replica must still be
    /// waiting for it, so that the changes since its start are retained.
    private @Nullable SharedSave findSharedSave(Replica replica) {
        for (var other : replicas.all()) {
            if (other.state() instanceof State.Saving(SharedSave save)
                    && replica.canShareWith(other)
                    && !needsOldRdb(replica)) return save;
        }
        return null;
    }

    private void attachToSave(Replica replica, SharedSave save) {
        replica.transitionTo(new State.Saving(save));
        replica.beginFullResync(save.id(), save.offset(), server.nowMillis());
    }

    void onDisconnected(Replica replica) {
        if (replica.state() instanceof State.Saving && !isSaveNeeded()) files.get().cancelSave();
        if (replica.state() instanceof State.SendingFile(SnapshotFileSender file, SharedSave _)) {
            close(file);
            releaseFileIfUnneeded();
        }
        for (var sync : syncs) {
            if (!sync.replicas().contains(replica)) continue;
            boolean isRunning = !sync.isFinished();
            sync.leave(replica);
            if (isRunning && sync.isFinished()) {
                server.log()
                        .warning(
                                "Diskless rdb transfer, last replica dropped: aborting the snapshot");
            }
        }
        syncs.removeIf(sync -> sync.replicas().isEmpty());
    }

    private boolean isSaveNeeded() {
        return !server.settings().storage().savePoints().isEmpty()
                || replicas.all().stream().anyMatch(other -> other.state() instanceof State.Saving);
    }

    // ---- Starting a snapshot. ----

    /// Starts a snapshot for the waiting replicas if one is due.
    void begin(boolean immediately) {
        var waitingReplicas = new ArrayList<Replica>();
        long longestWaitMillis = 0;
        for (var replica : replicas.all()) {
            if (!(replica.state() instanceof State.Waiting(long sinceMillis))) continue;
            if (!waitingReplicas.isEmpty()
                    && !needSameSnapshot(waitingReplicas.getFirst(), replica)) continue;
            waitingReplicas.add(replica);
            longestWaitMillis = Math.max(longestWaitMillis, server.nowMillis() - sinceMillis);
        }
        if (waitingReplicas.isEmpty() || runningSync() != null || files.get().isWriting()) return;
        var settings = settings();
        int maxReplicas = settings.disklessSyncMaxReplicas();
        if (immediately
                || !settings.disklessSync()
                || longestWaitMillis >= settings.disklessSyncDelaySeconds() * 1000L
                || (maxReplicas > 0 && waitingReplicas.size() >= maxReplicas)) {
            begin(waitingReplicas);
        }
    }

    private boolean needSameSnapshot(Replica first, Replica second) {
        return first.hasSameFilters(second) && needsOldRdb(first) == needsOldRdb(second);
    }

    private boolean needsOldRdb(Replica replica) {
        return server.settings().server().version().has(Difference.OLD_REPLICAS_GET_OLD_RDB)
                && replica.supportsEof
                && !replica.readsValkeyRdb;
    }

    private void begin(List<Replica> waitingReplicas) {
        boolean allSupportEof = true;
        for (var replica : waitingReplicas) allSupportEof &= replica.supportsEof;
        boolean diskless =
                allSupportEof
                        && (settings().disklessSync()
                                || waitingReplicas.getFirst().withoutKeys
                                || waitingReplicas.getFirst().isSnapshotConnection
                                || needsOldRdb(waitingReplicas.getFirst()));
        server.log()
                .notice(
                        "Starting BGSAVE for SYNC with target: "
                                + (diskless ? "replicas sockets" : "disk"));
        if (diskless) startDisklessSync(waitingReplicas);
        else startDiskSync(waitingReplicas);
    }

    // ---- Diskless sync. ----

    private void startDisklessSync(List<Replica> waitingReplicas) {
        var options = RdbWriter.Options.of(server.settings());
        if (needsOldRdb(waitingReplicas.getFirst()))
            options =
                    new RdbWriter.Options(options.compression(), true, ServerVersion.VALKEY_8_1_7);
        var sync =
                new FullSync(
                        waitingReplicas,
                        replicas.turnCount(),
                        options,
                        server.environment().random());
        var keyspaces = waitingReplicas.getFirst().withoutKeys ? null : server.keyspaces();
        var libraries =
                waitingReplicas.getFirst().withoutFunctions
                        ? List.<byte[]>of()
                        : functions.sources();
        int database = streamDatabase.getAsInt();
        var stream = replicas.stream();
        stream.resetSelectedDatabase();
        syncs.add(sync);
        for (var replica : waitingReplicas) {
            if (replica.isSnapshotConnection) announceEndOffset(replica, database);
        }
        var policy = server.settings().memory().policy();
        sync.begin(
                libraries,
                keyspaces,
                policy,
                stream,
                database,
                replicas.openSlots(),
                server.nowMillis());
        if (keyspaces != null) {
            sync.include(declaredData(), server.dataset());
            server.dataset().fork();
            if (needsOldRdb(waitingReplicas.getFirst())
                    && keyspaces.all().stream().anyMatch(db -> db.expiringHashCount() > 0))
                sync.markFormatTooOld();
        }
        server.log()
                .notice(
                        "Background RDB transfer started by pid "
                                + server.environment().machine().processId());
    }

    /// Tells a replica's second connection where the stream for its main connection begins.
    private void announceEndOffset(Replica replica, int database) {
        var stream = replicas.stream();
        long clientId = replica.session.id();
        replicas.psyncWaits().add(clientId, stream.offset() + 1);
        Replicas.send(
                replica,
                "$ENDOFF:%s %s %s %s\r\n"
                        .formatted(stream.offset(), stream.history().id(), database, clientId));
    }

    /// Returns the diskless sync in progress, or null.
    @Nullable FullSync runningSync() {
        for (int i = 0; i < syncs.size(); i++) {
            if (!syncs.get(i).isFinished()) return syncs.get(i);
        }
        return null;
    }

    private DeclaredData declaredData() {
        return server.environment().machine().declaredData();
    }

    private int keySaveDelay() {
        return settings().keySaveDelay();
    }

    private void onSnapshotSent(FullSync sync) {
        var log = server.log();
        log.notice(
                "Diskless rdb transfer, done reading from pipe, %s replicas still up."
                        .formatted(sync.replicas().size()));
        log.notice("Background RDB transfer terminated with success");
        for (var replica : List.copyOf(sync.replicas())) {
            log.notice(
                    "Streamed RDB transfer with replica %s succeeded (socket). Waiting for REPLCONF ACK from replica to enable streaming"
                            .formatted(replica.name()));
            if (closeIfSnapshotOnly(replica)) continue;
            replica.acknowledgedMillis = server.nowMillis();
            replica.transitionTo(new State.Loading(sync));
            log.notice("Synchronization with replica " + replica.name() + " succeeded");
            if (replica.usesLegacySync) startStreaming(replica, sync);
        }
        replicas.updateGoodCount();
    }

    private boolean closeIfSnapshotOnly(Replica replica) {
        if (!replica.snapshotOnly) return false;
        server.log()
                .notice(
                        "RDB transfer completed, rdb only replica ("
                                + replica.name()
                                + ") should be disconnected asap");
        server.close(replica.session, false);
        return true;
    }

    /// Switches a replica that has received the whole snapshot to the command stream.
    void startStreaming(Replica replica, FullSync sync) {
        sync.removeSynced(replica);
        if (sync.replicas().isEmpty()) syncs.remove(sync);
        replicas.startStreaming(replica);
    }

    /// Aborts the running diskless sync by disconnecting its replicas, which must then request
    /// another.
    void abort() {
        var sync = runningSync();
        if (sync == null) return;
        for (var replica : List.copyOf(sync.replicas())) {
            replicas.psyncWaits().remove(replica.session.id());
            server.close(replica.session, true);
        }
    }

    // ---- Disk-based sync. ----

    private void startDiskSync(List<Replica> waitingReplicas) {
        var stream = replicas.stream();
        var save = new SharedSave(stream.history().id(), stream.offset(), replicas.turnCount());
        files.get().save(succeeded -> onSaved(save, succeeded));
        stream.resetSelectedDatabase();
        for (var replica : waitingReplicas) attachToSave(replica, save);
    }

    private void onSaved(SharedSave save, boolean succeeded) {
        for (var replica : List.copyOf(replicas.all())) {
            if (!(replica.state() instanceof State.Saving(SharedSave replicaSave))
                    || replicaSave != save) continue;
            try {
                if (!succeeded) throw new IOException("BGSAVE child returned an error");
                var file =
                        new SnapshotFileSender(
                                replica,
                                files.get().openSaved(),
                                declaredData(),
                                server.dataset().timedStoredBytes(),
                                server.clock());
                replica.transitionTo(new State.SendingFile(file, save));
            } catch (IOException e) {
                server.log().warning("SYNC failed. " + e.getMessage());
                server.close(replica.session, true);
            }
        }
        // All replicas that were waiting for the file may have disconnected.
        if (succeeded) releaseFileIfUnneeded();
    }

    /// Returns a replica whose link can accept more of its file, or null.
    private @Nullable Replica nextFileReceiver() {
        var allReplicas = replicas.all();
        for (int i = 0; i < allReplicas.size(); i++) {
            if (allReplicas.get(i).state()
                            instanceof State.SendingFile(SnapshotFileSender file, SharedSave save)
                    && replicas.isReleased(save.turn())
                    && file.isWritable()) return allReplicas.get(i);
        }
        return null;
    }

    private void sendSlice(Replica replica, SnapshotFileSender file) {
        try {
            file.sendNextChunk();
        } catch (IOException e) {
            server.log().warning("Read error sending DB to replica: " + e.getMessage());
            server.close(replica.session, true);
            return;
        }
        if (!file.isSent()) return;
        close(file);
        if (!closeIfSnapshotOnly(replica)) {
            replica.acknowledgedMillis = server.nowMillis();
            server.log().notice("Synchronization with replica " + replica.name() + " succeeded");
            replicas.startStreaming(replica);
            replicas.updateGoodCount();
        }
        releaseFileIfUnneeded();
    }

    private void releaseFileIfUnneeded() {
        if (!isFileNeeded()) files.get().release();
    }

    private boolean isFileNeeded() {
        for (var replica : replicas.all()) {
            if (replica.state() instanceof State.Saving) return true;
            if (replica.state() instanceof State.SendingFile(SnapshotFileSender file, SharedSave _)
                    && !file.isSent()) return true;
        }
        return false;
    }

    private void close(SnapshotFileSender file) {
        try {
            file.close();
        } catch (IOException e) {
            server.log().warning("Could not close the DB: " + e.getMessage());
        }
    }

    // ---- Incremental work. ----

    boolean hasWork() {
        if (nextFileReceiver() != null) return true;
        var sync = runningSync();
        return sync != null
                && canAdvance(sync)
                && !sync.isThrottled(keySaveDelay(), server.nowMillis());
    }

    /// Flushes the links for which the diskless sync waits. Clients fill them between slices too,
    /// because the old value of a key is written before the key changes.
    void flushFullLinks() {
        var sync = runningSync();
        if (sync != null && replicas.isReleased(sync.turn()) && !sync.isWritable())
            sync.flushLinks();
    }

    /// Sends the next slice of a file transfer and of the diskless sync.
    void sendSlice() {
        var replica = nextFileReceiver();
        if (replica != null
                && replica.state()
                        instanceof State.SendingFile(SnapshotFileSender file, SharedSave _)) {
            sendSlice(replica, file);
        }
        var sync = runningSync();
        if (sync == null || !canAdvance(sync)) return;
        if (sync.isFormatTooOld()) {
            server.log().warning("SYNC failed. RDB version 11 cannot store expiring hash fields");
            sync.flushLinks();
            abort();
            return;
        }
        sync.sendSlice(keySaveDelay(), server.nowMillis());
        if (sync.isFinished() && !sync.replicas().isEmpty()) onSnapshotSent(sync);
    }

    /// Returns whether more of the snapshot can be sent. The event loop iteration in which it began
    /// must have ended and had its writes cleared for sending ([Replicas#isReleased]), and the
    /// links must be able to accept more data.
    private boolean canAdvance(FullSync sync) {
        return replicas.isReleased(sync.turn()) && sync.isWritable();
    }
}
