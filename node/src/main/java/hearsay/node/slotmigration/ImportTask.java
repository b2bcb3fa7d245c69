package hearsay.node.slotmigration;

import hearsay.gossip.migration.MigrationJob;
import hearsay.gossip.migration.MigrationSpec;
import hearsay.gossip.model.NodeId;
import hearsay.node.cluster.Membership;
import hearsay.node.port.Stopwatch;
import hearsay.node.resp.Arguments;
import hearsay.node.server.Server;
import hearsay.node.server.Session;
import hearsay.node.slotmigration.MigrationTask.State;
import org.jspecify.annotations.Nullable;

/// One CLUSTER MIGRATION IMPORT. Each attempt asks the owner of the slots to start an ordinary
/// export, and then follows the import that results. A failed attempt is repeated.
final class ImportTask {

    private static final long RETRY_DELAY_MILLIS = 500;

    private final Server server;
    private final Membership membership;
    private final MigrationSpec spec;
    private final long createdMillis;
    private NodeId source;
    private State state = State.REQUESTING;
    private String lastError = "";
    private int retries;
    private long startMillis;
    private long changedMillis;
    private Stopwatch sinceChange = new Stopwatch(0);
    private @Nullable MigrationLink link;

    ImportTask(Server server, Membership membership, MigrationSpec spec, NodeId source) {
        this.server = server;
        this.membership = membership;
        this.spec = spec;
        this.source = source;
        createdMillis = server.nowMillis();
        log(
                "created: src=%s, dest=%s, slots=%s"
                        .formatted(source, membership.member().myId(), spec.rangesText()));
    }

    MigrationSpec spec() {
        return spec;
    }

    State state() {
        return state;
    }

    boolean hasEnded() {
        return state == State.COMPLETED || state == State.CANCELLED;
    }

    MigrationTask status() {
        return new MigrationTask(
                spec,
                new MigrationJob.Peers(source, membership.member().myId()),
                true,
                state,
                lastError,
                retries,
                createdMillis,
                startMillis,
                hasEnded() ? changedMillis : -1,
                0);
    }

    /// Starts an attempt with the present owner, which is another node after a failover.
    void attempt() {
        var member = membership.member();
        var owner = member.ownerOf(spec.slots());
        var address = owner == null || owner.equals(member.myId()) ? null : member.addressOf(owner);
        if (owner == null || address == null) {
            cancel("a change of the slots' owner");
            return;
        }
        source = owner;
        startMillis = server.nowMillis();
        moveTo(State.REQUESTING);
        log(
                "started for slots: %s, source address: %s:%s"
                        .formatted(spec.rangesText(), address.ip(), address.port()));
        var opening = new MigrationLink(server, new SourceListener());
        link = opening;
        opening.open(address);
    }

    void tick() {
        long elapsedMillis = sinceChange.elapsedMillis(server.nowMillis());
        if (state == State.FAILED && elapsedMillis >= RETRY_DELAY_MILLIS) {
            retries++;
            attempt();
        } else if (state == State.REQUESTING
                && elapsedMillis > server.settings().replication().timeoutSeconds() * 1000L) {
            fail("Main channel - The source did not begin in time");
        }
    }

    /// Follows the import of the current attempt.
    void onJobChanged(MigrationJob job) {
        if (hasEnded()) return;
        switch (job.state()) {
            case SUCCESS -> {
                moveTo(State.COMPLETED);
                log("completed for slots: " + spec.rangesText());
            }
            case FAILED, CANCELLED -> fail("Main channel - " + MigrationTask.explain(job));
            case OCCURRING_ON_PRIMARY -> cancel("switching to replica");
            default -> {
                if (state == State.REQUESTING) moveTo(State.IMPORTING);
            }
        }
    }

    void onSessionEnded(Session session) {
        if (link != null && link.session() == session) fail("Main channel - Connection is closed");
    }

    void cancel(String cause) {
        lastError = MigrationTask.cancellation(cause, state);
        moveTo(State.CANCELLED);
        log("cancelled: slots=%s, err=%s".formatted(spec.rangesText(), lastError));
    }

    private void fail(String reason) {
        lastError = "%s (state: %s, rdb_channel_state: none)".formatted(reason, state.id());
        moveTo(State.FAILED);
        log("failed: slots=%s, err=%s".formatted(spec.rangesText(), lastError));
    }

    /// The link is only needed until the source has opened its own.
    private void moveTo(State next) {
        var closing = link;
        link = null;
        if (closing != null) closing.close();
        state = next;
        changedMillis = server.nowMillis();
        sinceChange = new Stopwatch(changedMillis);
    }

    private void log(String text) {
        server.log().notice("Import task " + spec.name() + " " + text);
    }

    private final class SourceListener implements MigrationLink.Listener {

        @Override
        public void onConnected() {
            var session = link == null ? null : link.session();
            if (session == null) return;
            var auth = MigrationLink.authCommand(server);
            if (!auth.isEmpty()) MigrationLink.send(server, session, auth);
            MigrationLink.send(
                    server, session, SyncSlotsRequests.export(spec, membership.member().myId()));
        }

        @Override
        public void onRefused(String reason) {
            fail("Main channel - Failed to connect to source node: " + reason);
        }

        @Override
        public void onLine(String line) {
            if (line.startsWith("-"))
                fail("Main channel - Failed to sync with source node: " + line);
        }

        @Override
        public void onCommand(Arguments command) {
            throw new IllegalStateException("this link carries only replies");
        }
    }
}
