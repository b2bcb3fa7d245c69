package hearsay.node.server;

import hearsay.node.config.NetworkSettings;
import hearsay.node.config.OutputLimits.ClientClass;
import hearsay.node.config.Settings;
import hearsay.node.port.Log;
import java.util.List;
import java.util.function.IntSupplier;

/// How much a client may ask of the node: how many there may be, how much they may leave unread,
/// how much they may send without a request ending, how long they may be silent.
///
/// A client that exceeds a limit is disconnected at once; the others do not notice.
///
/// Source: Redis documentation of clients, "Maximum concurrent connected clients", "Output buffer
/// limits", "Query buffer hard limit", "Client timeouts".
public final class Limits {

    /// What is received has to fit into one array of the JVM, and so does what comes next.
    private static final int PENDING_MAX = Integer.MAX_VALUE - 256 * 1024 * 1024;

    /// What a client that has not logged in may leave unread, as in Redis since 7.2.8.
    private static final int UNAUTHENTICATED_UNREAD_MAX = 16 * 1024;

    /// What a node has open without clients: data, classes, connections to other nodes. A JVM that
    /// can open no file to load a class from is at its end.
    private static final int FILES_OF_NODE = 300;

    /// So that a client can always come and say what to do.
    private static final int FEWEST_CLIENTS = 32;

    private final Settings settings;
    private final Sessions sessions;
    private final Statistics statistics;
    private final TurnClock clock;
    private final SessionText text;
    private final Logins logins;
    private final Log log;
    private final long heapHolds;
    private final long openFiles;
    private IntSupplier otherConnections = () -> 0;
    private long lastSecond;
    private long longestWord = Long.MAX_VALUE;

    /// @param heapHolds for how many clients there is memory, whatever `maxclients` says
    /// @param openFiles see [hearsay.node.port.Machine#openFiles]
    Limits(
            Settings settings,
            Sessions sessions,
            Statistics statistics,
            TurnClock clock,
            SessionText text,
            Logins logins,
            Log log,
            long heapHolds,
            long openFiles) {
        this.settings = settings;
        this.sessions = sessions;
        this.statistics = statistics;
        this.clock = clock;
        this.text = text;
        this.logins = logins;
        this.log = log;
        this.heapHolds = heapHolds;
        this.openFiles = openFiles;
        settings.whenChanged(
                List.of("proto-max-bulk-len", "client-output-buffer-limit"),
                changed -> sessions.all().forEach(this::apply));
    }

    /// These connections take the place of clients too: those of the cluster's bus, of which a
    /// server knows nothing before it is part of one.
    public void countAlso(IntSupplier connections) {
        otherConnections = connections;
    }

    /// No word of a request is longer here, whatever `proto-max-bulk-len` says: there is room for a
    /// long one as soon as it is announced.
    public void limitWords(long bytes) {
        longestWord = bytes;
    }

    /// Says at the start if there can be fewer clients than the operator allows.
    public void announce() {
        long wanted = network().maxclients();
        if (wanted > heapHolds) {
            log.warning(
                    "The JVM's heap has room for %s clients, and maxclients is %s: more than %s are turned away. Start with a larger heap to serve them all (--heap)."
                            .formatted(heapHolds, wanted, heapHolds));
        }
        long open = clientsFor(openFiles);
        if (wanted > open) {
            log.warning(
                    "Current maximum open files is %s. maxclients has been reduced to %s to compensate for low ulimit. If you need higher maxclients increase 'ulimit -n'."
                            .formatted(openFiles, open));
        }
    }

    /// Six of ten files that the node does not need itself. The others are for connections that may
    /// become clients' or other nodes'.
    static long clientsFor(long openFiles) {
        if (openFiles == 0) return Long.MAX_VALUE;
        return Math.max(FEWEST_CLIENTS, (openFiles - FILES_OF_NODE) * 6 / 10);
    }

    /// Whether one more client may come, at the moment.
    boolean isFull() {
        long affordable = Math.min(heapHolds, clientsFor(openFiles));
        long max = Math.min(network().maxclients(), affordable);
        int clients = sessions.count();
        return clients >= max || clients + otherConnections.getAsInt() >= max;
    }

    /// Gives a session the limits of its kind: at its beginning, and when its kind changes.
    public void apply(Session session) {
        long longest = Math.min(longestWord, network().protoMaxBulkLen());
        session.requests().limit(session.isMaster() ? Long.MAX_VALUE : longest);
        session.replies().limit(hardLimit(session));
        logins.trust(session);
    }

    /// Whether the session may send more although its request has no end yet; if not it is cut off.
    public boolean checkQuery(Session session) {
        int pending = session.requests().pending();
        long limit = session.isMaster() ? PENDING_MAX : network().clientQueryBufferLimit();
        if (pending <= PENDING_MAX && Long.compareUnsigned(pending, limit) <= 0) return true;
        statistics.queryLimitDisconnections++;
        log.warning("Closing client that reached max query buffer length: " + text.of(session));
        sessions.cutOff(session);
        return false;
    }

    /// Whether the session reads what it is told; if not it is cut off. To be asked when something
    /// was written.
    public boolean checkOutput(Session session) {
        // What is kept for a replica is the stream, and that is looked after where it is kept.
        if (session.isReplica()) return true;
        long unread = session.replies().length() + session.link().unsent();
        if (unread == 0 && session.softLimitSinceMillis() == 0) return true;
        if (!session.replies().isOverflown() && !isOver(session, unread)) return true;
        statistics.outputLimitDisconnections++;
        log.warning(
                "Client " + text.of(session) + " closed for overcoming of output buffer limits.");
        sessions.cutOff(session);
        return false;
    }

    /// Called by the cron: looks at every client once a second.
    void cron(long nowMillis) {
        long second = nowMillis / 1000;
        if (second == lastSecond) return;
        lastSecond = second;
        int timeout = network().timeoutSeconds();
        for (var session : sessions.all()) {
            if (timeout > 0 && isIdle(session, second - timeout)) {
                log.verbose("Closing idle client");
                sessions.cutOff(session);
            } else {
                checkOutput(session);
            }
        }
    }

    /// Whether more is kept for a session than its kind may leave unread, or more than a little for
    /// too long.
    public boolean isOver(Session session, long unread) {
        if (unread > UNAUTHENTICATED_UNREAD_MAX && !session.isAuthenticated()) return true;
        long hard = hardLimit(session);
        if (hard != 0 && Long.compareUnsigned(unread, hard) >= 0) return true;
        var limit = settings.clientOutputBufferLimit(classOf(session));
        long soft = limit.softBytes();
        if (soft == 0 || Long.compareUnsigned(unread, soft) < 0) {
            session.softLimitSinceMillis(0);
            return false;
        }
        long now = clock.nowMillis();
        if (session.softLimitSinceMillis() == 0) session.softLimitSinceMillis(now);
        return now / 1000 - session.softLimitSinceMillis() / 1000 > limit.softSeconds();
    }

    /// A replica may always be behind by as much as the backlog holds.
    private long hardLimit(Session session) {
        long hard = settings.clientOutputBufferLimit(classOf(session)).hardBytes();
        if (hard == 0 || !session.isReplica()) return hard;
        long backlog = settings.replication().backlogSize();
        return Long.compareUnsigned(hard, backlog) < 0 ? backlog : hard;
    }

    private boolean isIdle(Session session, long sinceSecond) {
        return session.kind() == Session.Kind.NORMAL
                && !session.isBlocked()
                && session.lastInteractionMillis() / 1000 < sinceSecond;
    }

    private NetworkSettings network() {
        return settings.network();
    }

    private static ClientClass classOf(Session session) {
        return switch (session.kind()) {
            case NORMAL, MASTER, MONITOR -> ClientClass.NORMAL;
            case REPLICA -> ClientClass.REPLICA;
            case PUBSUB -> ClientClass.PUBSUB;
        };
    }
}
