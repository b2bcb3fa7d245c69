package hearsay.node.server;

import hearsay.node.blocking.BlockingKeys;
import hearsay.node.keyspace.Keyspaces;
import hearsay.node.keyspace.Value;
import hearsay.node.resp.Replies;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Manages blocked sessions (see [Blocked]) and those that have been unblocked and are about to
/// resume.
///
/// A blocked session is not served. Requests that arrive meanwhile stay in its buffer and are
/// served in order afterwards.
public final class BlockedClients {

    private final Keyspaces keyspaces;
    private final Sessions sessions;
    private final Statistics statistics;
    private final CommandStatistics commandStatistics;
    private final CommandObserver observer;
    private final BlockingKeys<Session> awaitedKeys;
    private final Set<Session> blocked = new LinkedHashSet<>();
    private final List<Session> unblocked = new ArrayList<>();
    private boolean servingReady;
    private boolean readyDeferred;

    /// Earliest time at which a blocked session times out or retries.
    private long nextDeadlineMillis = Blocked.NO_DEADLINE;

    BlockedClients(
            BlockingKeys<Session> awaitedKeys,
            Keyspaces keyspaces,
            Sessions sessions,
            Statistics statistics,
            CommandStatistics commandStatistics,
            CommandObserver observer) {
        this.awaitedKeys = awaitedKeys;
        this.keyspaces = keyspaces;
        this.sessions = sessions;
        this.statistics = statistics;
        this.commandStatistics = commandStatistics;
        this.observer = observer;
    }

    /// Blocks the session. The blocking command writes no reply.
    public void block(Session session, Blocked reason) {
        session.blocked(reason);
        blocked.add(session);
        nextDeadlineMillis = Math.min(nextDeadlineMillis, nextWakeMillis(reason));
    }

    private static long nextWakeMillis(Blocked reason) {
        return Math.min(reason.deadlineMillis(), reason.retryAtMillis());
    }

    /// Blocks the session until one of these keys in its database is ready, then executes
    /// [Session#postponedRequest].
    public void block(Session session, List<byte[]> blockingKeys, Blocked.OnKeys reason) {
        awaitedKeys.add(
                session, session.database(), blockingKeys, reason.type(), reason.wakeOnDelete());
        block(session, reason);
    }

    /// Unblocks a session whose reply has been written. Its remaining requests are served before
    /// the node sends its replies.
    public void unblock(Session session) {
        if (!blocked.remove(session)) return;
        awaitedKeys.remove(session);
        var reason = session.blocked();
        if (reason != null) reason.onUnblocked(session);
        session.blocked(null);
        var watcher = session.watcher();
        if (watcher != null && session.postponedRequest() == null) watcher.onUnblocked();
        unblocked.add(session);
        sessions.markForFlush(session);
    }

    /// Unblocks the session with an error reply.
    public void fail(Session session, String error) {
        statistics.errorReplies++;
        commandStatistics.recordError(error);
        switch (session.blocked()) {
            case Blocked.OnKeys wait -> {
                commandStatistics.failed(wait.commandId());
                countCall(session, wait);
            }
            case Blocked.OnMigration wait -> commandStatistics.failed(wait.commandId());
            case null, default -> {}
        }
        var watcher = session.watcher();
        if (watcher != null && !(session.blocked() instanceof Blocked.Uninterruptible))
            watcher.onRejected();
        session.writeReply(reply -> reply.error(error));
        unblock(session);
    }

    /// CLIENT UNBLOCK: replies as on a timeout, or with an error.
    ///
    /// @return true if the session was in a wait that can be aborted
    public boolean abort(Session session, boolean withError) {
        var reason = session.blocked();
        if (reason == null || !reason.isAbortable()) return false;
        if (withError) {
            fail(session, "UNBLOCKED client unblocked via CLIENT UNBLOCK");
        } else {
            timeOut(session, reason);
        }
        return true;
    }

    /// Serves the clients blocked on ready keys, in the order in which the keys became ready and
    /// the clients blocked. Serving them can make more keys ready; those are served afterwards.
    ///
    /// Called after each command or transaction.
    public void serveReady(RequestRunner runner) {
        if (!awaitedKeys.hasReadyKeys() || servingReady || readyDeferred) return;
        servingReady = true;
        try {
            for (var readyKey = awaitedKeys.pollReady();
                    readyKey != null;
                    readyKey = awaitedKeys.pollReady()) {
                serve(readyKey, runner);
            }
        } finally {
            servingReady = false;
        }
    }

    /// Defers serving ready keys. A busy script counts as one command, so clients blocked on keys
    /// it fills are served only after it finishes.
    public void deferReady(boolean defer) {
        readyDeferred = defer;
    }

    private void serve(BlockingKeys.DbKey readyKey, RequestRunner runner) {
        for (var session : awaitedKeys.waiters(readyKey)) {
            var value = value(readyKey);
            if (value == null && !awaitedKeys.wakesOnDelete(readyKey)) return;
            if (session.isClosed()) continue;
            if (!(session.blocked() instanceof Blocked.OnKeys wait)) continue;
            if (wait.wakeOnDelete() || wait.type().isInstance(value)) retry(session, wait, runner);
        }
    }

    /// Returns the key's value, or null if it is missing or expired. An expired key is not deleted
    /// here, because the deletion would be replicated before the command that woke the session.
    private @Nullable Value value(BlockingKeys.DbKey readyKey) {
        var db = keyspaces.get(readyKey.database());
        var entry = db.find(readyKey.key().array());
        return entry == null || db.isExpired(entry) ? null : entry.value();
    }

    private void retry(Session session, Blocked.OnKeys wait, RequestRunner runner) {
        var request = session.postponedRequest();
        if (request == null)
            throw new IllegalStateException("a blocked client has no command to run");
        blocked.remove(session);
        awaitedKeys.remove(session);
        session.blocked(null);
        session.postponedRequest(null);
        session.deadlineMillis(wait.deadlineMillis());
        runner.execute(session, request);
        session.deadlineMillis(0);
        sessions.markForFlush(session);
        if (!session.isBlocked()) unblocked.add(session);
    }

    /// Times out the clients whose deadline has passed, and retries those due for a retry.
    void processTimeouts(long nowMillis) {
        if (nowMillis < nextDeadlineMillis) return;
        nextDeadlineMillis = Blocked.NO_DEADLINE;
        for (var session : List.copyOf(blocked)) {
            var reason = session.blocked();
            if (reason == null) continue;
            if (reason.deadlineMillis() <= nowMillis) {
                timeOut(session, reason);
            } else if (reason.retryAtMillis() <= nowMillis) {
                awaitedKeys.signalReady(session);
            } else {
                nextDeadlineMillis = Math.min(nextDeadlineMillis, nextWakeMillis(reason));
            }
        }
    }

    /// Retries all paused clients after a pause has ended or become less strict. They may block
    /// again.
    public void releasePaused() {
        for (var session : all(Blocked.OnPause.class)) unblock(session);
    }

    /// Retries, in arrival order, all clients waiting for migrating keys after some migration has
    /// finished. They may block again.
    public void releaseInFlight() {
        for (var session : all(Blocked.OnKeysInFlight.class)) unblock(session);
    }

    /// Returns whether a client is waiting for all key migrations to finish.
    public boolean hasAllKeysWaiter() {
        for (var session : blocked) {
            if (session.blocked() instanceof Blocked.OnKeysInFlight(boolean allKeys, long _)
                    && allKeys) return true;
        }
        return false;
    }

    void remove(Session session) {
        awaitedKeys.remove(session);
        blocked.remove(session);
        unblocked.remove(session);
    }

    /// Resumes the unblocked clients in the order in which they were unblocked. They may unblock
    /// others.
    void resumeUnblocked(RequestRunner runner) {
        while (!unblocked.isEmpty()) {
            var batch = List.copyOf(unblocked);
            unblocked.clear();
            for (var session : batch) if (!session.isClosed()) runner.resume(session);
        }
    }

    /// Returns INFO's blocked_clients. Includes paused clients, but not those waiting for migrating
    /// keys, a state that Redis does not have.
    public int count() {
        return blocked.size() - all(Blocked.OnKeysInFlight.class).size();
    }

    /// Returns all blocked clients in the order in which they blocked.
    public List<Session> all() {
        return List.copyOf(blocked);
    }

    /// Returns the clients blocked for the given kind of reason.
    List<Session> all(Class<? extends Blocked> reasonType) {
        return blocked.stream()
                .filter(session -> reasonType.isInstance(session.blocked()))
                .toList();
    }

    private void timeOut(Session session, Blocked reason) {
        long startNanos = observer.startTimer();
        replyOnTimeout(session, reason);
        observer.stopTimer("command-unblocking", startNanos);
    }

    private void replyOnTimeout(Session session, Blocked reason) {
        switch (reason) {
            case Blocked.OnKeys wait -> {
                session.writeReply(Replies::nilArray);
                countCall(session, wait);
            }
            case Blocked.OnReplicas wait ->
                    session.writeReply(reply -> reply.integer(wait.acknowledged().getAsInt()));
            case Blocked.OnAofSync wait -> wait.writeReply().run();
            case Blocked.OnSetSlotAck _ -> {
                fail(session, Rejection.TOO_FEW_REPLICAS.text());
                return;
            }
            case Blocked.Uninterruptible wait ->
                    throw new IllegalStateException(wait + " has no deadline");
            case Blocked.OnPause _ -> {
                // No reply: the request is executed again.
            }
        }
        unblock(session);
    }

    private void countCall(Session session, Blocked.OnKeys wait) {
        session.countCommand();
        statistics.commandsProcessed++;
        commandStatistics.recordCall(wait.commandId(), 0);
        // The duration is 0, because time spent blocked delays no other client.
        var request = session.postponedRequest();
        if (request != null && observer.thresholdNanos() <= 0) {
            observer.recordCommand(session, request, 0, false, true);
        }
    }
}
