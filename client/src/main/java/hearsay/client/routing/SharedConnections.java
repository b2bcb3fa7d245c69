package hearsay.client.routing;

import hearsay.client.connection.Connection;
import hearsay.client.connection.ConnectionSettings;
import hearsay.client.connection.Endpoint;
import hearsay.client.connection.Ports;
import hearsay.client.connection.Stages;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Keeps one shared connection per node, opened on first use and again after it has closed.
final class SharedConnections implements ConnectionSource {

    private static final byte[][] READONLY = {{'R', 'E', 'A', 'D', 'O', 'N', 'L', 'Y'}};

    private final ConnectionSettings settings;
    private final Ports ports;
    private final boolean readOnly;
    private final Map<Endpoint, ConnectWaiters> opening = new LinkedHashMap<>();
    private final Map<Endpoint, Connection> ready = new LinkedHashMap<>();
    private boolean closed;

    /// The callers waiting for a connection. Each has its own future, because the dependents of a
    /// single future run in unspecified order, and requests must stay in order.
    private static final class ConnectWaiters {
        private final List<CompletableFuture<Connection>> waiters = new ArrayList<>();
        private @Nullable Connection connection;
        private @Nullable Throwable failure;
        private boolean isComplete;

        void add(CompletableFuture<Connection> waiter) {
            waiters.add(waiter);
        }

        void completeAll(@Nullable Connection opened, @Nullable Throwable cause) {
            isComplete = true;
            connection = opened;
            failure = cause;
            for (var waiter : waiters) complete(waiter);
        }

        void complete(CompletableFuture<Connection> waiter) {
            if (connection != null) waiter.complete(connection);
            else if (failure != null) waiter.completeExceptionally(failure);
        }
    }

    /// @param readOnly whether connections start with READONLY, which allows reads from replicas
    SharedConnections(ConnectionSettings settings, Ports ports, boolean readOnly) {
        this.settings = settings;
        this.ports = ports;
        this.readOnly = readOnly;
    }

    @Override
    public @Nullable Connection tryAcquire(Endpoint endpoint) {
        return ready.get(endpoint);
    }

    /// Callers that arrive while the connection is being opened all get the same connection or
    /// failure, in arrival order.
    @Override
    public CompletionStage<Connection> to(Endpoint endpoint) {
        var connected = ready.get(endpoint);
        if (connected != null) return CompletableFuture.completedStage(connected);
        var pendingConnect = opening.get(endpoint);
        if (pendingConnect == null) pendingConnect = open(endpoint);
        var future = new CompletableFuture<Connection>();
        if (pendingConnect.isComplete) pendingConnect.complete(future);
        else pendingConnect.add(future);
        return future;
    }

    private ConnectWaiters open(Endpoint endpoint) {
        var pendingConnect = new ConnectWaiters();
        opening.put(endpoint, pendingConnect);
        Stages.onCompletion(
                connect(endpoint),
                (connection, failure) -> {
                    opening.remove(endpoint);
                    if (connection != null) addConnected(endpoint, connection);
                    pendingConnect.completeAll(connection, failure);
                });
        return pendingConnect;
    }

    private void addConnected(Endpoint endpoint, Connection connection) {
        if (closed) {
            connection.close();
            return;
        }
        ready.put(endpoint, connection);
        connection.closed().thenRun(() -> ready.remove(endpoint, connection));
    }

    /// Does nothing, because the connection is shared.
    @Override
    public void release(Connection connection) {}

    @Override
    public void closeIdleExcept(Predicate<Endpoint> keep) {
        for (var connection : new ArrayList<>(ready.values()))
            if (!keep.test(connection.endpoint()) && connection.unanswered() == 0)
                connection.close();
    }

    @Override
    public void close() {
        closed = true;
        for (var connection : new ArrayList<>(ready.values())) connection.close();
    }

    /// Opens a connection and, if required, pipelines READONLY ahead of all requests. Without a
    /// cluster READONLY is unnecessary, so its error is ignored.
    private CompletionStage<Connection> connect(Endpoint endpoint) {
        var opened = Connection.open(endpoint, settings, ports);
        if (!readOnly) return opened;
        return opened.thenApply(connection -> {
            var _ = connection.send(READONLY);
            return connection;
        });
    }
}
