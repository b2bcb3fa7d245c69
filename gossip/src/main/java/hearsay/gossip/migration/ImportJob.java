package hearsay.gossip.migration;

import hearsay.gossip.model.NodeId;
import org.jspecify.annotations.Nullable;

/// The target's side of an atomic slot migration, or a replica's mirror of it.
///
/// ```
/// WAITING_FOR_ACK ─▶ RECEIVING_SNAPSHOT ─▶ WAITING_FOR_PAUSED ─▶ FAILOVER_REQUESTED
///                 ─▶ FAILOVER_GRANTED ─▶ SUCCESS
///
/// any state ── failure ──▶ CLEANING_UP ─▶ FAILED
///           ── demotion ─▶ OCCURRING_ON_PRIMARY ── promotion ─▶ CLEANING_UP
/// ```
///
/// Only a master deletes the keys of a failed import. A replica waits for the deletions in its
/// master's stream, or it would diverge from the master.
public final class ImportJob extends MigrationJob {

    private @Nullable Peers peers;
    private MigrationState outcomeAfterCleanup = MigrationState.FAILED;

    private ImportJob(
            MigrationSpec spec, @Nullable Peers peers, MigrationState state, long nowMillis) {
        super(
                spec,
                "import, source_node_id: " + (peers == null ? "unknown" : peers.source()),
                state,
                nowMillis);
        this.peers = peers;
    }

    /// Creates the job of a master that has accepted ESTABLISH.
    public static ImportJob accepted(MigrationSpec spec, Peers peers, long nowMillis) {
        return new ImportJob(spec, peers, MigrationState.WAITING_FOR_ACK, nowMillis);
    }

    /// Creates the job of a node that has read the import in its master's stream or in a file.
    public static ImportJob mirrored(MigrationSpec spec, long nowMillis) {
        return new ImportJob(spec, null, MigrationState.OCCURRING_ON_PRIMARY, nowMillis);
    }

    @Override
    public @Nullable Peers peers() {
        return peers;
    }

    @Override
    public boolean hasStep() {
        return state() == MigrationState.FAILOVER_GRANTED || state() == MigrationState.CLEANING_UP;
    }

    @Override
    void handle(MigrationEvent event, MigrationLimits limits) {
        switch (event) {
            case MigrationEvent.Received(var message) -> {
                if (hasLink()) onMessage(message);
            }
            case MigrationEvent.Stepped() -> step();
            case MigrationEvent.Ticked(long lastInputMillis) -> {
                // The first ACK must not be mistaken for the reply to ESTABLISH.
                if (hasLink()
                        && !failIfSilent(lastInputMillis, limits)
                        && state() != MigrationState.WAITING_FOR_ACK) sendAckIfDue();
            }
            case MigrationEvent.LinkClosed() -> onLinkClosed();
            case MigrationEvent.TopologyChanged(boolean isMaster, var owner) ->
                    onTopology(isMaster, owner);
            case MigrationEvent.Aborted(String reason) -> fail(reason);
            case MigrationEvent.Cancelled() -> cleanUp(MigrationState.CANCELLED, "");
            case MigrationEvent.FinishReported(boolean isSuccess, String message) ->
                    finish(isSuccess ? MigrationState.SUCCESS : MigrationState.FAILED, message);
            case MigrationEvent.Connected _ -> {}
            case MigrationEvent.Replied _ -> {}
            case MigrationEvent.SnapshotWritten _ -> {}
        }
    }

    private boolean hasLink() {
        return peers != null && state() != MigrationState.CLEANING_UP;
    }

    private void onMessage(SyncMessage message) {
        switch (message) {
            case ACK -> {
                if (state() == MigrationState.WAITING_FOR_ACK)
                    moveTo(MigrationState.RECEIVING_SNAPSHOT);
            }
            case SNAPSHOT_EOF -> {
                if (!expect(MigrationState.RECEIVING_SNAPSHOT, message)) return;
                notice(
                        "Slot migration %s successfully received slot snapshot. Beginning"
                                + " incremental stream...");
                send(SyncMessage.REQUEST_PAUSE);
                moveTo(MigrationState.WAITING_FOR_PAUSED);
            }
            case PAUSED -> {
                if (!expect(MigrationState.WAITING_FOR_PAUSED, message)) return;
                send(SyncMessage.REQUEST_FAILOVER);
                moveTo(MigrationState.FAILOVER_REQUESTED);
            }
            case FAILOVER_GRANTED -> {
                if (expect(MigrationState.FAILOVER_REQUESTED, message))
                    moveTo(MigrationState.FAILOVER_GRANTED);
            }
            case REQUEST_PAUSE, REQUEST_FAILOVER -> rejectUnexpected(message);
        }
    }

    private void step() {
        if (state() == MigrationState.FAILOVER_GRANTED) {
            emit(new MigrationEffect.TakeSlots());
            notice(
                    "Slot migration %s completed successfully. This node is now the owner of the"
                            + " slots");
            finish(MigrationState.SUCCESS, "");
        } else if (state() == MigrationState.CLEANING_UP) {
            notice("Cleaning up slot migration %s after " + outcomeAfterCleanup.id());
            emit(new MigrationEffect.DeleteKeys());
            finish(outcomeAfterCleanup, message());
        }
    }

    private void onLinkClosed() {
        if (!hasLink()) return;
        notice("Slot migration %s connection lost");
        fail(
                "Connection lost to source. Check CLUSTER GETSLOTMIGRATIONS on the source node for"
                        + " more information.");
    }

    private void onTopology(boolean isMaster, @Nullable NodeId owner) {
        var current = peers;
        if (!isMaster) {
            if (state() == MigrationState.OCCURRING_ON_PRIMARY) return;
            peers = null;
            moveTo(MigrationState.OCCURRING_ON_PRIMARY);
            emit(new MigrationEffect.CloseLink());
        } else if (current != null && !current.source().equals(owner)) {
            fail("Slots are no longer owned by source node");
        }
    }

    @Override
    void fail(String reason) {
        cleanUp(MigrationState.FAILED, reason);
    }

    private void cleanUp(MigrationState outcome, String reason) {
        if (state() == MigrationState.CLEANING_UP) return;
        outcomeAfterCleanup = outcome;
        setMessage(reason);
        moveTo(MigrationState.CLEANING_UP);
        emit(new MigrationEffect.CloseLink());
    }
}
