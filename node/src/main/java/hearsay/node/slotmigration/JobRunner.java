package hearsay.node.slotmigration;

import hearsay.gossip.migration.ExportJob;
import hearsay.gossip.migration.ImportJob;
import hearsay.gossip.migration.MigrationEffect;
import hearsay.gossip.migration.MigrationEvent;
import hearsay.gossip.migration.MigrationJob;
import hearsay.gossip.migration.MigrationLimits;
import hearsay.gossip.migration.MigrationState;
import hearsay.gossip.migration.SyncMessage;
import hearsay.gossip.model.Address;
import hearsay.node.cluster.Membership;
import hearsay.node.persistence.TransferPace;
import hearsay.node.port.DeclaredData;
import hearsay.node.port.Log;
import hearsay.node.resp.Arguments;
import hearsay.node.server.Conditions.Condition;
import hearsay.node.server.Pause;
import hearsay.node.server.Propagation;
import hearsay.node.server.Server;
import hearsay.node.server.Session;
import java.util.ArrayDeque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Delivers events to one [MigrationJob] and executes its effects.
///
/// While the job is in a held state, events that would advance it are queued. Failures and timeouts
/// still take effect, so a test can crash a node in any state and see what a real one would do.
final class JobRunner {

    /// The node's side of all jobs.
    interface Host {
        Membership membership();

        MigrationLimits limits();

        boolean isHeld(MigrationState state);

        /// Returns how many unsent bytes the source tolerates when it pauses; negative for any.
        long maxLagBytes();

        /// Called after every event, when the job may have changed its state.
        void onChanged(JobRunner runner);
    }

    /// Copying pauses while more than this is unsent, so that it needs little memory and the
    /// handover does not wait long for the target.
    private static final long MAX_UNSENT_BYTES = 4L << 20;

    /// Output up to this size does not count as lag: Valkey keeps it in a static buffer.
    private static final long FREE_LAG_BYTES = 16 * 1024;

    private final Server server;
    private final Host host;
    private final MigrationJob job;
    private final ArrayDeque<MigrationEvent> heldEvents = new ArrayDeque<>();
    private @Nullable MigrationLink link;
    private @Nullable Session session;
    private @Nullable SlotStream stream;
    private TransferPace pace = new TransferPace(0, DeclaredData.UNLIMITED, 0);

    /// The size of the exported slots, as far as copying them takes simulated time.
    private long timedBytes;

    /// @param session the source's connection, for an import that is not mirrored
    JobRunner(Server server, Host host, MigrationJob job, @Nullable Session session) {
        this.server = server;
        this.host = host;
        this.job = job;
        this.session = session;
    }

    MigrationJob job() {
        return job;
    }

    boolean uses(Session other) {
        return session == other;
    }

    /// Opens the link of an export.
    void connect(Address target) {
        server.log()
                .notice(
                        "Connecting slot migration %s (ip: %s, port %s)"
                                .formatted(job.description(), target.ip(), target.port()));
        var opening = new MigrationLink(server, new TargetListener());
        link = opening;
        opening.open(target);
    }

    void on(MigrationEvent event) {
        if (mustQueue(event)) heldEvents.add(event);
        else deliver(event);
    }

    private boolean mustQueue(MigrationEvent event) {
        if (!(event instanceof MigrationEvent.Progress)) return false;
        // Only the first ACK advances a job. The others must keep a held one alive.
        boolean isAck = event.equals(new MigrationEvent.Received(SyncMessage.ACK));
        if (isAck && job.state() != MigrationState.WAITING_FOR_ACK) return false;
        return host.isHeld(job.state()) || !heldEvents.isEmpty();
    }

    /// Handles a subcommand of CLUSTER SYNCSLOTS from the peer.
    void onSubcommand(String subcommand) {
        var message = SyncMessage.of(subcommand);
        if (message != null) {
            on(new MigrationEvent.Received(message));
        } else if (!subcommand.equalsIgnoreCase("CAPA")) {
            server.log()
                    .warning(
                            "Received unknown SYNCSLOTS subcommand from slot migration %s. Failing the migration."
                                    .formatted(job.description()));
            on(new MigrationEvent.Aborted("Unknown SYNCSLOTS subcommand used"));
        }
    }

    void onSessionClosed() {
        session = null;
        on(new MigrationEvent.LinkClosed());
    }

    void tick() {
        on(new MigrationEvent.Ticked(session == null ? 0 : session.lastInteractionMillis()));
    }

    /// Returns whether [#work] has something to do, at once or when the link has drained.
    boolean hasWork() {
        if (job.state().isFinal() || host.isHeld(job.state())) return false;
        return !heldEvents.isEmpty() || job.hasStep() || job.state() == MigrationState.SNAPSHOTTING;
    }

    /// Returns whether the work must wait until the target has read more, or for a set delay.
    boolean isBackpressured() {
        return switch (job.state()) {
            case SNAPSHOTTING ->
                    unsentBytes() > MAX_UNSENT_BYTES
                            || isAheadOfPace()
                            || (stream != null && stream.isThrottled());
            case WAITING_TO_PAUSE -> host.maxLagBytes() >= 0 && lagBytes() > host.maxLagBytes();
            default -> false;
        };
    }

    /// Takes the job's next steps, or copies one slice. Must be called between commands.
    void work() {
        while (hasWork() && !isBackpressured()) {
            if (job.hasStep()) {
                deliver(new MigrationEvent.Stepped());
            } else if (stream != null && job.state() == MigrationState.SNAPSHOTTING) {
                var copying = stream;
                copying.writeSlice();
                if (copying.isCopied()) deliver(new MigrationEvent.SnapshotWritten());
                return;
            } else {
                deliver(heldEvents.remove());
            }
        }
    }

    long lagBytes() {
        return job instanceof ExportJob ? Math.max(0, unsentBytes() - FREE_LAG_BYTES) : 0;
    }

    private long unsentBytes() {
        return session == null ? 0 : session.replies().length() + session.link().unsent();
    }

    private void deliver(MigrationEvent event) {
        for (var effect : job.on(event, host.limits(), server.nowMillis())) execute(effect);
        host.onChanged(this);
    }

    private void execute(MigrationEffect effect) {
        switch (effect) {
            case MigrationEffect.SendAuth() -> send(MigrationLink.authCommand(server));
            case MigrationEffect.SendEstablish() ->
                    send(
                            SyncSlotsRequests.establish(
                                    job.spec(), host.membership().member().myId()));
            case MigrationEffect.Send(var message) -> send(SyncSlotsRequests.of(message));
            case MigrationEffect.StartSnapshot() -> {
                var started = new SlotStream(server, job.slots(), this::write);
                stream = started;
                beginTransfer();
                server.propagation().add(started);
            }
            case MigrationEffect.PauseWrites(long untilMillis) ->
                    server.pause(Pause.Purpose.SLOT_MIGRATION, Pause.Scope.WRITES, untilMillis);
            case MigrationEffect.TakeSlots() -> {
                var membership = host.membership();
                var source = membership.member().ownerOf(job.slots());
                if (source != null) server.dataset().importSlots(job.slots(), source);
                membership.applyEffects(
                        membership.member().takeSlots(job.slots(), server.nowMillis()));
            }
            case MigrationEffect.DeleteKeys() ->
                    SlotKeyDeleter.drop(
                            server, job.slots().minus(host.membership().member().mySlots()));
            case MigrationEffect.CloseLink() -> closeLink();
            case MigrationEffect.Finish() -> finishImport();
            case MigrationEffect.Log(boolean isWarning, String text) ->
                    server.log().log(isWarning ? Log.Level.WARNING : Log.Level.NOTICE, text);
        }
    }

    private DeclaredData declaredData() {
        return server.environment().machine().declaredData();
    }

    /// Starts the simulated time of an export, which is that of the slots' share of all data.
    private void beginTransfer() {
        var declared = declaredData();
        int slotCount = job.slots().size();
        int ownedCount = Math.max(1, host.membership().member().mySlots().size());
        long declaredBytes = declared.bytes() * slotCount / ownedCount;
        timedBytes =
                declaredBytes
                        + declared.timed(server.dataset().storedBytes() * slotCount / ownedCount);
        pace =
                new TransferPace(
                        declaredBytes, declared.migrationBytesPerSecond(), server.nowMillis());
    }

    private boolean isAheadOfPace() {
        return timedBytes > 0
                && session != null
                && pace.advance(List.of(session.link()), server.nowMillis()) < timedBytes;
    }

    private void send(List<String> command) {
        if (session != null) MigrationLink.send(server, session, command);
    }

    private void write(byte[] bytes, int from, int length) {
        if (session == null) return;
        session.replies().raw(bytes, from, length);
        server.sessions().markForFlush(session);
    }

    private void closeLink() {
        heldEvents.clear();
        if (stream != null) server.propagation().remove(stream);
        stream = null;
        if (link != null) link.close();
        else if (session != null) server.sessions().closeAsap(session);
        link = null;
        session = null;
    }

    private void finishImport() {
        if (!(job instanceof ImportJob)) return;
        server.keyspaces().importing().remove(job.spec());
        if (server.conditions().isSet(Condition.LOADING)) return;
        var finish = SyncSlotsRequests.finish(job).toArray(String[]::new);
        server.propagation().propagate(Propagation.NO_DATABASE, Arguments.of(finish));
    }

    private final class TargetListener implements MigrationLink.Listener {

        @Override
        public void onConnected() {
            session = link == null ? null : link.session();
            on(new MigrationEvent.Connected(!MigrationLink.authCommand(server).isEmpty()));
        }

        @Override
        public void onRefused(String reason) {
            on(new MigrationEvent.Aborted("Unable to connect to target node: " + reason));
        }

        @Override
        public void onLine(String line) {
            if (link != null && job.state() == MigrationState.READING_ESTABLISH_RESPONSE)
                link.expectCommands();
            on(new MigrationEvent.Replied(line));
        }

        @Override
        public void onCommand(Arguments command) {
            boolean isSyncSlots = command.count() >= 3 && command.equalsIgnoreCase(1, "SYNCSLOTS");
            onSubcommand(isSyncSlots ? command.text(2) : "");
        }
    }
}
