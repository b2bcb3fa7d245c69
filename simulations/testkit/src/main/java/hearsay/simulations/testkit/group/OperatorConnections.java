package hearsay.simulations.testkit.group;

import hearsay.client.connection.Connection;
import hearsay.client.connection.ConnectionFailure;
import hearsay.client.connection.ConnectionSettings;
import hearsay.client.connection.Endpoint;
import hearsay.client.connection.Loop;
import hearsay.client.connection.Ports;
import hearsay.client.connection.Reply;
import hearsay.node.fault.InternalLinks;
import hearsay.node.link.LinkListener;
import hearsay.simulations.faults.text.CommandRedactor;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;

/// Administrative connections, like an operator's redis-cli: one per node, opened on first use.
public final class OperatorConnections implements AutoCloseable {

    private static final int CONNECT_TIMEOUT_MILLIS = 2_000;
    private static final long REPLY_TIMEOUT_MILLIS = 15_000;
    private static final int MAX_ATTEMPTS = 3;

    private final Ports ports;
    private final Runnable onClosed;
    private final Map<Integer, Connection> connections = new TreeMap<>();

    /// The database that a test has selected at each port, which a new connection selects again.
    private final Map<Integer, String> databases = new TreeMap<>();

    /// Not a monitor, because a simulated thread must be able to wait while it holds the lock.
    private final ReentrantLock lock = new ReentrantLock();

    /// @param onClosed releases the resources behind `ports`
    public OperatorConnections(Ports ports, Runnable onClosed) {
        this.ports = new Ports(InternalLinks.mark(ports.links()), ports.loop());
        this.onClosed = onClosed;
    }

    /// @throws IllegalStateException if the node does not reply
    public Reply call(GroupNode node, String... args) {
        var description = CommandRedactor.of(args) + " to " + node;
        return locked(() -> {
            Reply reply = await(connection(node).send(args), description);
            if (args.length == 2
                    && args[0].equalsIgnoreCase("SELECT")
                    && reply.equals(new Reply.Status("OK"))) databases.put(node.port(), args[1]);
            return reply;
        });
    }

    /// Makes all connections use database 0 again.
    void leaveDatabases() {
        var _ =
                locked(() -> {
                    databases.keySet().stream()
                            .map(connections::remove)
                            .filter(Objects::nonNull)
                            .forEach(Connection::close);
                    databases.clear();
                    return true;
                });
    }

    /// Opens a link whose bytes the listener reads itself.
    void openLink(GroupNode node, LinkListener listener) {
        ports.loop()
                .execute(() ->
                        ports.links()
                                .open(
                                        GroupNode.HOST,
                                        node.port(),
                                        CONNECT_TIMEOUT_MILLIS,
                                        listener));
    }

    Loop loop() {
        return ports.loop();
    }

    /// Like [#call(GroupNode, String...)], for arguments that may be binary.
    public Reply call(GroupNode node, byte[][] args) {
        return locked(() -> await(connection(node).send(args), "a reply of " + node));
    }

    /// @throws IllegalStateException if the node replies with an error, which the message quotes
    Reply callOrThrow(GroupNode node, String... args) {
        var reply = call(node, args);
        if (!(reply instanceof Reply.Failure failure)) return reply;
        throw new IllegalStateException(
                CommandRedactor.of(args) + " to " + node + ": " + failure.text());
    }

    /// Like [#callOrThrow], but repeats the command if the node closes the connection first. A
    /// Sentinel that reconfigures a replica disconnects all its clients.
    Reply callIdempotent(GroupNode node, String... args) {
        for (int attempt = 1; ; attempt++) {
            try {
                return callOrThrow(node, args);
            } catch (IllegalStateException e) {
                boolean wasClosed =
                        e.getCause() instanceof ExecutionException failed
                                && failed.getCause() instanceof ConnectionFailure;
                if (!wasClosed || attempt == MAX_ATTEMPTS) throw e;
                disconnect(node);
            }
        }
    }

    /// Pipelines requests and waits for all replies.
    ///
    /// @throws IllegalStateException if a reply is an error, which the message quotes
    public List<Reply> pipeline(GroupNode node, List<byte[][]> requests) {
        return locked(() -> sendAll(node, requests));
    }

    private List<Reply> sendAll(GroupNode node, List<byte[][]> requests) {
        var connection = connection(node);
        var stages = requests.stream().map(connection::send).toList();
        var replies = new ArrayList<Reply>();
        for (var stage : stages) {
            var reply = await(stage, "a reply of " + node);
            if (reply instanceof Reply.Failure failure)
                throw new IllegalStateException(node + " answers: " + failure.text());
            replies.add(reply);
        }
        return replies;
    }

    private Connection connection(GroupNode node) {
        var cached = connections.get(node.port());
        if (cached != null && cached.isOpen()) return cached;
        var settings =
                ConnectionSettings.DEFAULT
                        .withProtocol(2)
                        .withTimeouts(CONNECT_TIMEOUT_MILLIS, REPLY_TIMEOUT_MILLIS);
        var login = node.kitUser();
        if (!login.password().isEmpty())
            settings = settings.withUser(login.name(), login.password());
        var endpoint = new Endpoint(GroupNode.HOST, node.port());
        var opening = Connection.open(endpoint, settings, ports);
        var opened = await(opening, "a connection to " + node);
        connections.put(node.port(), opened);
        String database = databases.get(node.port());
        if (database != null) await(opened.send("SELECT", database), "SELECT to " + node).orThrow();
        return opened;
    }

    private static <T> T await(CompletionStage<T> stage, String description) {
        try {
            return stage.toCompletableFuture().get(2 * REPLY_TIMEOUT_MILLIS, TimeUnit.MILLISECONDS);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(description + ": interrupted", interrupted);
        } catch (ExecutionException | TimeoutException e) {
            throw new IllegalStateException(description + ": " + e.getMessage(), e);
        }
    }

    /// Closes the connection to a node whose process has exited.
    void disconnect(GroupNode node) {
        var connection = locked(() -> Optional.ofNullable(connections.remove(node.port())));
        connection.ifPresent(Connection::close);
    }

    private <T> T locked(Supplier<T> action) {
        lock.lock();
        try {
            return action.get();
        } finally {
            lock.unlock();
        }
    }

    @Override
    public void close() {
        lock.lock();
        try {
            connections.values().forEach(Connection::close);
            connections.clear();
            onClosed.run();
        } finally {
            lock.unlock();
        }
    }
}
