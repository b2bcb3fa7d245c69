package hearsay.client.routing;

import hearsay.client.connection.Connection;
import hearsay.client.connection.ConnectionFailure;
import hearsay.client.connection.ConnectionSettings;
import hearsay.client.connection.Endpoint;
import hearsay.client.connection.Ports;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// A pool of dedicated connections, for blocking commands and transactions that use WATCH.
///
/// A connection that is returned open and with no pending replies is kept for reuse; any other is
/// closed. There are at most [ConnectionSettings#ownMax] connections per node. Beyond that, a
/// caller gets an overload failure and may retry.
final class DedicatedConnectionPool implements ConnectionSource {

    /// Default maximum number of idle connections per node.
    private static final int MAX_IDLE = 8;

    private final ConnectionSettings settings;
    private final Ports ports;
    private final int maxIdle;
    private final Map<Endpoint, NodePool> pools = new LinkedHashMap<>();
    private boolean closed;

    /// The connections to one node.
    private static final class NodePool {
        private final Deque<Connection> idle = new ArrayDeque<>();
        private final Set<Connection> inUse = new LinkedHashSet<>();
        private int openingCount;

        int size() {
            return idle.size() + inUse.size() + openingCount;
        }
    }

    /// @param settings the connection settings; their command timeout is ignored, because blocking
    ///   requests have their own time limit
    DedicatedConnectionPool(ConnectionSettings settings, Ports ports) {
        this(
                settings.withTimeouts(settings.connectTimeoutMillis(), LoopClock.NEVER),
                ports,
                MAX_IDLE);
    }

    /// Creates a pool for non-blocking requests, which keeps the command timeout.
    DedicatedConnectionPool(ConnectionSettings settings, Ports ports, int maxIdle) {
        this.settings = settings;
        this.maxIdle = maxIdle;
        this.ports = ports;
    }

    @Override
    public @Nullable Connection tryAcquire(Endpoint endpoint) {
        var pool = poolFor(endpoint);
        var connection = pool.idle.pollLast();
        if (connection != null) pool.inUse.add(connection);
        return connection;
    }

    @Override
    public CompletionStage<Connection> to(Endpoint endpoint) {
        var pool = poolFor(endpoint);
        if (closed || pool.size() >= settings.ownMax()) {
            var message = settings.ownMax() + " connections to " + endpoint + " are in use";
            return CompletableFuture.failedStage(
                    new ConnectionFailure(ConnectionFailure.Kind.OVERLOAD, false, message));
        }
        pool.openingCount++;
        return Connection.open(endpoint, settings, ports)
                .whenComplete((connection, _) -> {
                    pool.openingCount--;
                    if (connection != null) addToPool(pool, connection);
                });
    }

    private void addToPool(NodePool pool, Connection connection) {
        if (closed) {
            connection.close();
            return;
        }
        pool.inUse.add(connection);
        connection
                .closed()
                .thenRun(() -> {
                    pool.inUse.remove(connection);
                    pool.idle.remove(connection);
                });
    }

    @Override
    public void release(Connection connection) {
        var pool = poolFor(connection.endpoint());
        if (!pool.inUse.remove(connection)) return;
        boolean reusable = connection.isOpen() && connection.unanswered() == 0;
        if (reusable && pool.idle.size() < maxIdle) pool.idle.add(connection);
        else connection.close();
    }

    @Override
    public void closeIdleExcept(Predicate<Endpoint> keep) {
        for (var entry : pools.entrySet())
            if (!keep.test(entry.getKey()))
                for (var connection : new ArrayList<>(entry.getValue().idle)) connection.close();
    }

    @Override
    public void close() {
        closed = true;
        for (var pool : pools.values()) {
            for (var connection : new ArrayList<>(pool.idle)) connection.close();
            for (var connection : new ArrayList<>(pool.inUse)) connection.close();
        }
    }

    private NodePool poolFor(Endpoint endpoint) {
        return pools.computeIfAbsent(endpoint, _ -> new NodePool());
    }
}
