package hearsay.gossip.migration;

import hearsay.gossip.model.NodeId;
import org.jspecify.annotations.Nullable;

/// The source's side of an atomic slot migration. The node opens the link when it creates the job.
///
/// ```
/// CONNECTING ─▶ (AUTH) ─▶ ESTABLISH ─▶ WAITING_TO_SNAPSHOT ─▶ SNAPSHOTTING ─▶ STREAMING
///            ─▶ WAITING_TO_PAUSE ─▶ PAUSED ─▶ AWAITING_TAKEOVER ─▶ SUCCESS
/// ```
///
/// The job can fail in every state. The source then still has all keys and serves them.
public final class ExportJob extends MigrationJob {

    /// The pause lasts at least this long after the grant, so that the target's claim can arrive.
    private static final long TAKEOVER_PAUSE_MILLIS = 2_000;

    private static final long NOT_PAUSED = -1;

    private final Peers peers;
    private long pausedSinceMillis = NOT_PAUSED;
    private long pausedUntilMillis;

    public ExportJob(MigrationSpec spec, Peers peers, long nowMillis) {
        super(
                spec,
                "export, target_node_id: " + peers.target(),
                MigrationState.CONNECTING,
                nowMillis);
        this.peers = peers;
    }

    @Override
    public Peers peers() {
        return peers;
    }

    /// In [MigrationState#WAITING_TO_PAUSE], the node delays the step until the target has nearly
    /// caught up.
    @Override
    public boolean hasStep() {
        return switch (state()) {
            case SENDING_AUTH, SENDING_ESTABLISH, WAITING_TO_SNAPSHOT, WAITING_TO_PAUSE -> true;
            default -> false;
        };
    }

    /// Returns whether the job needs the node's writes to stay paused.
    public boolean isPausingWrites() {
        return state() == MigrationState.PAUSED || state() == MigrationState.AWAITING_TAKEOVER;
    }

    /// Returns for how long a finished job paused writes.
    public long pauseMillis() {
        if (pausedSinceMillis == NOT_PAUSED || !state().isFinal()) return 0;
        return updatedMillis() - pausedSinceMillis;
    }

    @Override
    void handle(MigrationEvent event, MigrationLimits limits) {
        switch (event) {
            case MigrationEvent.Connected(boolean needsAuth) -> {
                notice("Slot migration %s connection established.");
                moveTo(needsAuth ? MigrationState.SENDING_AUTH : MigrationState.SENDING_ESTABLISH);
            }
            case MigrationEvent.Stepped() -> step(limits);
            case MigrationEvent.Replied(String line) -> onReply(line);
            case MigrationEvent.SnapshotWritten() -> {
                send(SyncMessage.SNAPSHOT_EOF);
                moveTo(MigrationState.STREAMING);
                notice("Slot migration %s snapshot finished, starting streaming.");
            }
            case MigrationEvent.Received(var message) -> onMessage(message);
            case MigrationEvent.Ticked _ -> onTick(limits);
            case MigrationEvent.LinkClosed() -> onLinkClosed();
            case MigrationEvent.TopologyChanged(boolean _, var owner) -> onOwner(owner);
            case MigrationEvent.Aborted(String reason) -> fail(reason);
            case MigrationEvent.Cancelled() -> finish(MigrationState.CANCELLED, "");
            case MigrationEvent.FinishReported _ -> {}
        }
    }

    private void step(MigrationLimits limits) {
        switch (state()) {
            case SENDING_AUTH -> {
                emit(new MigrationEffect.SendAuth());
                moveTo(MigrationState.READING_AUTH_RESPONSE);
            }
            case SENDING_ESTABLISH -> {
                emit(new MigrationEffect.SendEstablish());
                moveTo(MigrationState.READING_ESTABLISH_RESPONSE);
            }
            case WAITING_TO_SNAPSHOT -> {
                notice("Beginning snapshot of slot migration %s.");
                emit(new MigrationEffect.StartSnapshot());
                moveTo(MigrationState.SNAPSHOTTING);
            }
            case WAITING_TO_PAUSE -> {
                notice("Pausing writes to allow slot migration %s to finalize failover.");
                pausedSinceMillis = now;
                pauseFor(limits.pauseMillis());
                send(SyncMessage.PAUSED);
                moveTo(MigrationState.PAUSED);
            }
            default -> {}
        }
    }

    private void pauseFor(long millis) {
        long until = millis > Long.MAX_VALUE - now ? Long.MAX_VALUE : now + millis;
        pausedUntilMillis = Math.max(pausedUntilMillis, until);
        emit(new MigrationEffect.PauseWrites(pausedUntilMillis));
    }

    private void onReply(String line) {
        boolean isError = line.startsWith("-");
        if (state() == MigrationState.READING_AUTH_RESPONSE) {
            if (isError) {
                fail("Failed to AUTH to target node: " + line);
                return;
            }
            notice("Successfully authenticated slot migration %s");
            moveTo(MigrationState.SENDING_ESTABLISH);
        } else if (isError || state() != MigrationState.READING_ESTABLISH_RESPONSE) {
            fail("Received error during handshake to target: " + line);
        } else {
            moveTo(MigrationState.WAITING_TO_SNAPSHOT);
            send(SyncMessage.ACK);
        }
    }

    private void onMessage(SyncMessage message) {
        switch (message) {
            case ACK -> {}
            case REQUEST_PAUSE -> {
                if (expect(MigrationState.STREAMING, message))
                    moveTo(MigrationState.WAITING_TO_PAUSE);
            }
            case REQUEST_FAILOVER -> {
                if (expect(MigrationState.PAUSED, message)) grantTakeover();
            }
            case SNAPSHOT_EOF, PAUSED, FAILOVER_GRANTED -> rejectUnexpected(message);
        }
    }

    private void grantTakeover() {
        // Writes accepted since the pause ended may not have reached the target.
        if (now >= pausedUntilMillis) {
            warn(
                    "Received CLUSTER SYNCSLOTS REQUEST-FAILOVER on slot migration %s, but we are"
                            + " not paused. Denying failover.");
            fail("Unpaused before failover completed");
            return;
        }
        pauseFor(TAKEOVER_PAUSE_MILLIS);
        send(SyncMessage.FAILOVER_GRANTED);
        moveTo(MigrationState.AWAITING_TAKEOVER);
    }

    private void onTick(MigrationLimits limits) {
        if (state() == MigrationState.AWAITING_TAKEOVER) {
            if (now < pausedUntilMillis) return;
            warn(
                    "Write loss risk! During slot migration %s, new owner did not broadcast"
                            + " ownership before we unpaused ourselves. Any writes we have recorded"
                            + " since unpausing may be lost!");
            fail(
                    "Unpaused before migration completed (migration may have succeeded with lost"
                            + " writes)");
        } else if (state() == MigrationState.PAUSED && now >= pausedUntilMillis) {
            warn("Slot migration %s timed out during slot failover.");
            fail("Timed out before streaming completed");
        } else if (!failIfSilent(ackReceivedMillis(), limits)
                && state().compareTo(MigrationState.WAITING_TO_SNAPSHOT) >= 0) {
            sendAckIfDue();
        }
    }

    private void onLinkClosed() {
        notice("Slot migration %s connection lost");
        // After the grant the target may own the slots, so writes stay paused until that is known.
        if (state() == MigrationState.AWAITING_TAKEOVER) return;
        fail(
                "Connection lost to target. Check CLUSTER GETSLOTMIGRATIONS on the target node for"
                        + " more information.");
    }

    private void onOwner(@Nullable NodeId owner) {
        if (peers.source().equals(owner)) return;
        if (peers.target().equals(owner)) {
            notice("Slot migration %s slots are now owned by target node.");
            finish(MigrationState.SUCCESS, "");
        } else {
            warn("Slot migration %s contains slots that are no longer all owned by myself");
            fail("Slots are no longer owned by myself");
        }
    }

    @Override
    void fail(String reason) {
        finish(MigrationState.FAILED, reason);
    }
}
