package hearsay.node.server;

import hearsay.node.config.NetworkSettings;
import hearsay.node.config.OutputLimits.ClientClass;
import hearsay.node.config.Settings;
import hearsay.node.port.Log;
import java.util.List;
import java.util.function.IntSupplier;

/// Enforces client limits: the number of connections, the output buffer size, the query buffer size
/// and the idle timeout.
///
/// A client that exceeds a limit is disconnected immediately; other clients are unaffected.
///
/// Source: Redis documentation of clients, "Maximum concurrent connected clients", "Output buffer
/// limits", "Query buffer hard limit", "Client timeouts".
public final class ClientLimits {

    /// Absolute query buffer limit: the buffered input plus the next read must fit in one Java
    /// array.
    private static final int MAX_QUERY_BUFFER_BYTES = Integer.MAX_VALUE - 256 * 1024 * 1024;

    /// Output buffer limit for unauthenticated clients, as in Redis since 7.2.8.
    private static final int MAX_UNAUTHENTICATED_OUTPUT_BYTES = 16 * 1024;

    /// File descriptors reserved for the node itself: data files, classes and connections to other
    /// nodes. A JVM that cannot open a file to load a class cannot continue.
    private static final int RESERVED_FILES = 300;

    /// Minimum client limit, so that an operator can always connect.
    private static final int MIN_CLIENTS = 32;

    private final Settings settings;
    private final Sessions sessions;
    private final Statistics statistics;
    private final TurnClock clock;
    private final ClientListFormatter formatter;
    private final Authenticator authenticator;
    private final Log log;
    private final long maxClientsForHeap;
    private final long maxOpenFiles;
    private IntSupplier extraConnections = () -> 0;
    private long lastSecond;
    private long maxArgumentLength = Long.MAX_VALUE;

    /// @param maxClientsForHeap the number of clients that fit in the heap, regardless of
    ///   `maxclients`
    /// @param maxOpenFiles see [hearsay.node.port.Machine#maxOpenFiles]
    ClientLimits(
            Settings settings,
            Sessions sessions,
            Statistics statistics,
            TurnClock clock,
            ClientListFormatter formatter,
            Authenticator authenticator,
            Log log,
            long maxClientsForHeap,
            long maxOpenFiles) {
        this.settings = settings;
        this.sessions = sessions;
        this.statistics = statistics;
        this.clock = clock;
        this.formatter = formatter;
        this.authenticator = authenticator;
        this.log = log;
        this.maxClientsForHeap = maxClientsForHeap;
        this.maxOpenFiles = maxOpenFiles;
        settings.onChange(
                List.of("proto-max-bulk-len", "client-output-buffer-limit"),
                _ -> sessions.all().forEach(this::apply));
    }

    /// Also counts these connections against `maxclients`. Used for cluster bus connections, which
    /// the server does not know about until it is part of a cluster.
    public void countExtraConnections(IntSupplier connections) {
        extraConnections = connections;
    }

    /// Caps the length of a request argument regardless of `proto-max-bulk-len`, because space for
    /// a long argument is allocated as soon as its length is announced.
    public void limitArgumentLength(long bytes) {
        maxArgumentLength = bytes;
    }

    /// Logs a warning at startup if the effective client limit is below `maxclients`.
    public void warnIfLimitReduced() {
        long configured = network().maxclients();
        if (configured > maxClientsForHeap) {
            log.warning(
                    "The JVM's heap has room for %s clients, and maxclients is %s: connections beyond %s are rejected. Use a larger --heap to serve them all."
                            .formatted(maxClientsForHeap, configured, maxClientsForHeap));
        }
        long maxClientsForFiles = maxClientsFor(maxOpenFiles);
        if (configured > maxClientsForFiles) {
            log.warning(
                    "Current maximum open files is %s. maxclients has been reduced to %s to compensate for low ulimit. If you need higher maxclients increase 'ulimit -n'."
                            .formatted(maxOpenFiles, maxClientsForFiles));
        }
    }

    /// Returns the client limit for a file descriptor limit: 60% of the descriptors that the node
    /// does not need itself. The rest is left for connections that may turn out to be clients or
    /// other nodes.
    static long maxClientsFor(long maxOpenFiles) {
        if (maxOpenFiles == 0) return Long.MAX_VALUE;
        return Math.max(MIN_CLIENTS, (maxOpenFiles - RESERVED_FILES) * 6 / 10);
    }

    /// Returns whether the client limit has been reached.
    boolean isFull() {
        long resourceLimit = Math.min(maxClientsForHeap, maxClientsFor(maxOpenFiles));
        long max = Math.min(network().maxclients(), resourceLimit);
        int clientCount = sessions.count();
        return clientCount >= max || clientCount + extraConnections.getAsInt() >= max;
    }

    /// Applies the limits of the session's client class. Called when the session opens and when its
    /// class changes.
    public void apply(Session session) {
        long maxLength = Math.min(maxArgumentLength, network().protoMaxBulkLen());
        session.requests().setMaxBulkLength(session.isReplicated() ? Long.MAX_VALUE : maxLength);
        session.replies().setLimit(hardLimit(session));
        authenticator.updateRequestLimits(session);
    }

    /// Checks the query buffer limit. Disconnects the session and returns false if it is exceeded.
    public boolean checkQueryBuffer(Session session) {
        int pendingBytes = session.requests().pendingBytes();
        long limit =
                session.isReplicated()
                        ? MAX_QUERY_BUFFER_BYTES
                        : network().clientQueryBufferLimit();
        if (pendingBytes <= MAX_QUERY_BUFFER_BYTES
                && Long.compareUnsigned(pendingBytes, limit) <= 0) return true;
        statistics.queryLimitDisconnections++;
        log.warning(
                "Closing client that reached max query buffer length: " + formatter.of(session));
        sessions.closeAsap(session);
        return false;
    }

    /// Checks the output buffer limits. Disconnects the session and returns false if they are
    /// exceeded. Call after writing to the session.
    public boolean checkOutputBuffer(Session session) {
        // A replica's pending output is the replication stream, whose limit is checked where it is
        // buffered.
        if (session.isReplica()) return true;
        long pendingOutput = session.replies().length() + session.link().unsent();
        if (pendingOutput == 0 && session.softLimitSinceMillis() == 0) return true;
        if (!session.replies().hasOverflowed() && !exceedsOutputLimit(session, pendingOutput))
            return true;
        statistics.outputLimitDisconnections++;
        log.warning(
                "Client "
                        + formatter.of(session)
                        + " closed for overcoming of output buffer limits.");
        sessions.closeAsap(session);
        return false;
    }

    /// Checks each client's idle timeout and output limits once a second. Called by the cron.
    void cron(long nowMillis) {
        long second = nowMillis / 1000;
        if (second == lastSecond) return;
        lastSecond = second;
        int timeoutSeconds = network().timeoutSeconds();
        for (var session : sessions.all()) {
            if (timeoutSeconds > 0 && isIdle(session, second - timeoutSeconds)) {
                log.verbose("Closing idle client");
                sessions.closeAsap(session);
            } else {
                checkOutputBuffer(session);
            }
        }
    }

    /// Returns whether the session's pending output exceeds the hard limit, or has exceeded the
    /// soft limit for too long.
    public boolean exceedsOutputLimit(Session session, long pendingOutput) {
        if (pendingOutput > MAX_UNAUTHENTICATED_OUTPUT_BYTES && !session.isAuthenticated())
            return true;
        long hardBytes = hardLimit(session);
        if (hardBytes != 0 && Long.compareUnsigned(pendingOutput, hardBytes) >= 0) return true;
        var limit = settings.clientOutputBufferLimit(classOf(session));
        long softBytes = limit.softBytes();
        if (softBytes == 0 || Long.compareUnsigned(pendingOutput, softBytes) < 0) {
            session.softLimitSinceMillis(0);
            return false;
        }
        long now = clock.nowMillis();
        if (session.softLimitSinceMillis() == 0) session.softLimitSinceMillis(now);
        return now / 1000 - session.softLimitSinceMillis() / 1000 > limit.softSeconds();
    }

    /// Returns the hard output limit. For a replica it is at least the backlog size.
    private long hardLimit(Session session) {
        long hardBytes = settings.clientOutputBufferLimit(classOf(session)).hardBytes();
        if (hardBytes == 0 || !session.isReplica()) return hardBytes;
        long backlog = settings.replication().backlogSize();
        return Long.compareUnsigned(hardBytes, backlog) < 0 ? backlog : hardBytes;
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
            case NORMAL, MASTER, AOF, MONITOR, SLOT_IMPORT -> ClientClass.NORMAL;
            case REPLICA, SLOT_EXPORT -> ClientClass.REPLICA;
            case PUBSUB -> ClientClass.PUBSUB;
        };
    }
}
