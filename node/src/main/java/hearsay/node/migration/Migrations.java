package hearsay.node.migration;

import hearsay.node.keyspace.Entry;
import hearsay.node.keyspace.Keyspace;
import hearsay.node.keyspace.KeyspaceObserver.EventClass;
import hearsay.node.resp.Arguments;
import hearsay.node.server.Blocked;
import hearsay.node.server.Component;
import hearsay.node.server.Conditions.Condition;
import hearsay.node.server.Server;
import hearsay.node.server.Session;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/// Manages running MIGRATE commands and applies their local effects once the target has replied.
///
/// Source: Redis documentation of MIGRATE.
public final class Migrations implements Component {

    private static final byte[] DEL = "DEL".getBytes(StandardCharsets.US_ASCII);

    private static final String DEMOTED_ERROR =
            "UNBLOCKED force unblock from blocking operation, instance state changed (master ->"
                    + " replica?)";

    private final Server server;
    private final List<KeyMigration> running = new ArrayList<>();
    private final TargetLinkPool links;

    public Migrations(Server server) {
        this.server = server;
        links =
                new TargetLinkPool(
                        server.environment().migrationLinks(), server.clock(), this::runAsTurn);
        server.info().registerGauge("migrate_cached_sockets", links::idleCount);
    }

    /// Returns whether a MIGRATE is waiting for its target.
    @Override
    public boolean isBusy() {
        return !running.isEmpty();
    }

    /// Returns the number of links cached for later MIGRATE commands.
    public int idleLinkCount() {
        return links.idleCount();
    }

    /// Starts migrating keys. The session is blocked and gets its reply when the migration
    /// finishes.
    ///
    /// @param entries keys of `db`, none of which is already in flight
    /// @param commandId the command's index in [hearsay.node.server.CommandStatistics]
    public void begin(
            MigrateOptions options,
            Session session,
            Keyspace db,
            List<Entry> entries,
            int commandId) {
        server.blockedClients().block(session, new Blocked.OnMigration(commandId));
        var inFlight = server.keyspaces().inFlight();
        for (var entry : entries) {
            // A key that is listed twice is sent twice, as in Redis, and so needs REPLACE.
            if (!inFlight.contains(entry.key())) inFlight.add(entry.key());
        }
        server.conditions().set(Condition.KEYS_IN_FLIGHT, true);
        boolean wasMaster = isMaster();
        var done = new CompletableFuture<Boolean>();
        var migration =
                new KeyMigration(
                        links,
                        server.settings(),
                        server.clock(),
                        server.log(),
                        options,
                        entries,
                        (completedMigration, accepted, error) -> {
                            server.currentRequest()
                                    .begin(session.isClosed() ? null : session, null);
                            boolean demoted = wasMaster && !isMaster();
                            if (!options.copy() && !demoted) deleteMigratedKeys(db, accepted);
                            // Clients blocked on these keys run before any commands that this
                            // client has sent in the meantime.
                            finish(completedMigration, entries);
                            if (!session.isClosed())
                                sendReply(session, demoted ? DEMOTED_ERROR : error);
                            server.currentRequest().end();
                            done.complete(true);
                        });
        running.add(migration);
        migration.begin();
        if (!done.isDone())
            server.environment()
                    .machine()
                    .awaitMigration(done, () -> runAsTurn(() -> tick(server.clock().nowMillis())));
    }

    /// Returns whether no migration is running, so that there are no timeouts to check.
    @Override
    public boolean isIdle() {
        return running.isEmpty();
    }

    @Override
    public void tick(long nowMillis) {
        if (!running.isEmpty()) {
            for (var migration : List.copyOf(running)) migration.checkTimeout(nowMillis);
        }
        links.tick(nowMillis);
    }

    private void runAsTurn(Runnable task) {
        server.now();
        task.run();
        server.flush();
    }

    private boolean isMaster() {
        return !server.conditions().isSet(Condition.REPLICA);
    }

    /// Deletes the keys that the target accepted and propagates the DEL to replicas and the AOF.
    private void deleteMigratedKeys(Keyspace db, List<Entry> accepted) {
        var args = new ArrayList<byte[]>(accepted.size() + 1);
        args.add(DEL);
        for (var entry : accepted) {
            var key = entry.key();
            // The key may have been replaced or removed since; delete only the entry that was sent.
            if (db.lookupForRemoval(key, 0, key.length) != entry) continue;
            db.remove(entry);
            server.dataset().observer().onKeyGivenUp(key);
            db.signalModified(entry, EventClass.GENERIC, "del");
            args.add(key);
        }
        if (args.size() == 1) return;
        server.propagation().propagate(db.index(), Arguments.of(args.toArray(new byte[0][])));
    }

    private void sendReply(Session session, @Nullable String error) {
        if (error != null) {
            server.blockedClients().fail(session, error);
            return;
        }
        if (!session.isMuted()) session.replies().ok();
        server.blockedClients().unblock(session);
    }

    /// Clears the in-flight state of a finished migration's keys and releases the clients waiting
    /// for them.
    private void finish(KeyMigration migration, List<Entry> entries) {
        running.remove(migration);
        var inFlight = server.keyspaces().inFlight();
        for (var entry : entries) inFlight.remove(entry.key());
        server.conditions().set(Condition.KEYS_IN_FLIGHT, !inFlight.isEmpty());
        server.blockedClients().releaseInFlight();
    }
}
