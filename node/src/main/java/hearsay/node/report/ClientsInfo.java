package hearsay.node.report;

import hearsay.gossip.version.Difference;
import hearsay.node.blocking.BlockingKeys;
import hearsay.node.config.Settings;
import hearsay.node.info.InfoText;
import hearsay.node.server.Blocked;
import hearsay.node.server.BlockedClients;
import hearsay.node.server.Pause;
import hearsay.node.server.ReplyPeaks;
import hearsay.node.server.Server;
import hearsay.node.server.Session;
import hearsay.node.server.Sessions;
import hearsay.node.transaction.Watches;
import hearsay.node.version.ServerVersion;
import java.util.function.LongSupplier;
import java.util.function.ToLongFunction;

/// The Clients section of INFO.
final class ClientsInfo {

    private final ServerVersion version;
    private final Settings settings;
    private final Sessions sessions;
    private final ReplyPeaks peaks;
    private final BlockedClients blockedClients;
    private final BlockingKeys<Session> awaitedKeys;
    private final Watches<Session> watches;
    private final Pause pause;
    private final LongSupplier nowMillis;

    ClientsInfo(Server server) {
        settings = server.settings();
        version = settings.server().version();
        sessions = server.sessions();
        peaks = server.replyPeaks();
        blockedClients = server.blockedClients();
        awaitedKeys = server.awaitedKeys();
        watches = server.watches();
        pause = server.pause();
        nowMillis = server::nowMillis;
    }

    void write(InfoText text) {
        text.line("connected_clients", sumOverSessions(session -> session.isReplica() ? 0 : 1));
        text.gauge("cluster_connections");
        text.line("maxclients", settings.network().maxclients());
        text.line("client_recent_max_input_buffer", maxOverSessions(ClientsInfo::inputBytes));
        text.line("client_recent_max_output_buffer", maxOverSessions(this::recentOutputBytes));
        text.line("blocked_clients", blockedClients.count());
        text.gauge("tracking_clients");
        boolean reportsWatches = version.has(Difference.INFO_WATCHES);
        if (reportsWatches) {
            text.line(
                    "pubsub_clients",
                    sumOverSessions(session -> session.kind() == Session.Kind.PUBSUB ? 1 : 0));
            text.line("watching_clients", watches.watcherCount());
        }
        text.line(
                "clients_in_timeout_table",
                sumOverSessions(session -> hasDeadline(session) ? 1 : 0));
        if (reportsWatches) text.line("total_watched_keys", watches.keyCount());
        text.line("total_blocking_keys", awaitedKeys.count());
        text.line("total_blocking_keys_on_nokey", awaitedKeys.countWakeOnDelete());
        if (version.has(Difference.INFO_PAUSES)) writePause(text);
    }

    private void writePause(InfoText text) {
        text.line("paused_reason", pauseReason());
        text.line(
                "paused_actions",
                switch (pause.effectiveScope()) {
                    case NONE -> "none";
                    case WRITES -> "write";
                    case ALL -> "all";
                });
        long remainingMillis = pause.isActive() ? pause.endMillis() - nowMillis.getAsLong() : 0;
        text.line("paused_timeout_milliseconds", remainingMillis);
    }

    private String pauseReason() {
        if (pause.scope(Pause.Purpose.SHUTDOWN) != Pause.Scope.NONE) return "shutdown_in_progress";
        if (pause.scope(Pause.Purpose.FAILOVER) != Pause.Scope.NONE) return "failover_in_progress";
        if (pause.scope(Pause.Purpose.SLOT_MIGRATION) != Pause.Scope.NONE)
            return "slot_migration_in_progress";
        return pause.isActive() ? "client_pause" : "none";
    }

    private static long inputBytes(Session session) {
        return session.requests().pendingBytes();
    }

    private static long outputBytes(Session session) {
        return session.replies().length() + session.link().unsent();
    }

    private long recentOutputBytes(Session session) {
        return Math.max(outputBytes(session), peaks.of(session));
    }

    private static boolean hasDeadline(Session session) {
        var blocked = session.blocked();
        return blocked != null && blocked.deadlineMillis() != Blocked.NO_DEADLINE;
    }

    private long sumOverSessions(ToLongFunction<Session> counter) {
        long sum = 0;
        for (var session : sessions.all()) sum += counter.applyAsLong(session);
        return sum;
    }

    private long maxOverSessions(ToLongFunction<Session> size) {
        long max = 0;
        for (var session : sessions.all()) max = Math.max(max, size.applyAsLong(session));
        return max;
    }
}
