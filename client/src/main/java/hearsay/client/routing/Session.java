package hearsay.client.routing;

import hearsay.client.connection.Connection;
import hearsay.client.connection.ConnectionFailure;
import hearsay.client.connection.Endpoint;
import hearsay.client.connection.Reply;
import hearsay.gossip.routing.HashSlot;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/// A dedicated connection to the master of one slot, for WATCH, MULTI, EXEC and other commands that
/// depend on connection state.
///
/// A session never retries: MOVED and similar errors are returned as replies. MOVED still updates
/// the slot map, so that the next session for that key goes to the right node. The caller must
/// close this session and start over.
///
/// [#close] returns the connection to the pool, unless it still has state, such as an open
/// transaction.
public final class Session implements AutoCloseable {

    private final RequestDispatcher dispatcher;
    private final Topology topology;
    private final Connection connection;
    private boolean watching;
    private boolean inMulti;
    private boolean dirty;
    private boolean closed;

    private Session(RequestDispatcher dispatcher, Topology topology, Connection connection) {
        this.dispatcher = dispatcher;
        this.topology = topology;
        this.connection = connection;
    }

    static CompletionStage<Session> open(
            RequestDispatcher dispatcher, Topology topology, byte[] key) {
        var opened = new CompletableFuture<Session>();
        int slot = HashSlot.of(key);
        dispatcher.onLoop(
                () -> open(dispatcher, topology, topology.master(slot), opened),
                () -> opened.completeExceptionally(RequestDispatcher.closedFailure()));
        return opened;
    }

    private static void open(
            RequestDispatcher dispatcher,
            Topology topology,
            Endpoint master,
            CompletableFuture<Session> opened) {
        if (dispatcher.isClosed()) {
            opened.completeExceptionally(RequestDispatcher.closedFailure());
            return;
        }
        var idleConnection = dispatcher.dedicated().tryAcquire(master);
        if (idleConnection != null) {
            opened.complete(new Session(dispatcher, topology, idleConnection));
            return;
        }
        dispatcher
                .dedicated()
                .to(master)
                .whenComplete((connection, failure) -> {
                    if (connection != null) {
                        opened.complete(new Session(dispatcher, topology, connection));
                        return;
                    }
                    topology.markUnresponsive(master);
                    topology.refresh(null);
                    opened.completeExceptionally(
                            toRequestFailed(RoutedRequest.toConnectionFailure(failure, master)));
                });
    }

    private static RequestFailed toRequestFailed(ConnectionFailure cause) {
        return new RequestFailed(
                String.valueOf(cause.getMessage()),
                cause.maybeExecuted(),
                1,
                cause.errorCode(),
                cause);
    }

    /// Sends a request on this connection.
    ///
    /// @return the reply, or a [RequestFailed], after which this connection delivers no more
    ///   replies
    public CompletionStage<Reply> send(byte[]... args) {
        var reply = new CompletableFuture<Reply>();
        dispatcher.onLoop(
                () -> sendNow(reply, args),
                () -> reply.completeExceptionally(RequestDispatcher.closedFailure()));
        return reply;
    }

    public CompletionStage<Reply> send(String... args) {
        return send(Utf8Args.encode(args));
    }

    /// Sends a request and waits for its reply.
    ///
    /// @throws RequestFailed if there is no reply
    public Reply call(String... args) {
        return dispatcher.await(() -> send(args));
    }

    public Endpoint endpoint() {
        return connection.endpoint();
    }

    @Override
    public void close() {
        dispatcher.onLoop(this::closeOnLoop, () -> {});
    }

    private void closeOnLoop() {
        if (closed) return;
        closed = true;
        if (watching || inMulti || dirty) connection.close();
        dispatcher.dedicated().release(connection);
    }

    private void sendNow(CompletableFuture<Reply> reply, byte[]... args) {
        if (closed) {
            reply.completeExceptionally(new RequestFailed("the session was closed", false, 0));
            return;
        }
        var command = new String(args[0], StandardCharsets.ISO_8859_1);
        boolean clearsState = trackState(command.toUpperCase(Locale.ROOT));
        // Pooled connections have no command timeout, because they also serve blocking commands.
        var timeout = dispatcher.wakeAt(dispatcher.deadline(args), connection::close);
        connection
                .send(args)
                .whenComplete((response, failure) -> {
                    timeout.cancel();
                    if (response != null) {
                        if (response instanceof Reply.Failure error) onError(error);
                        else if (clearsState) clearTransactionState();
                        reply.complete(response);
                    } else {
                        topology.refresh(null);
                        var cause =
                                RoutedRequest.toConnectionFailure(failure, connection.endpoint());
                        reply.completeExceptionally(toRequestFailed(cause));
                    }
                });
    }

    /// Tracks the command's effect on the connection state.
    ///
    /// @return whether the command clears the WATCH and MULTI state
    private boolean trackState(String command) {
        switch (command) {
            case "WATCH" -> watching = true;
            case "MULTI" -> inMulti = true;
            case "EXEC", "DISCARD", "UNWATCH" -> {
                return !command.equals("UNWATCH") || !inMulti;
            }
            case "SUBSCRIBE",
                    "PSUBSCRIBE",
                    "SSUBSCRIBE",
                    "MONITOR",
                    "HELLO",
                    "AUTH",
                    "SELECT",
                    "CLIENT",
                    "READONLY",
                    "READWRITE",
                    "ASKING",
                    "RESET",
                    "QUIT" ->
                    dirty = true;
            default -> {}
        }
        return false;
    }

    private void clearTransactionState() {
        watching = false;
        inMulti = false;
    }

    private void onError(Reply.Failure error) {
        // EXECABORT also ends the transaction and unwatches all keys.
        if (error.code().equals("EXECABORT")) clearTransactionState();
        var errorKind = ErrorKind.of(error);
        if (errorKind == null) return;
        dispatcher.recordError(errorKind);
        var redirection = parseMoved(errorKind, error);
        if (redirection != null) topology.updateSlot(redirection.slot(), redirection.endpoint());
        if (errorKind != ErrorKind.ASK && errorKind != ErrorKind.TRYAGAIN) topology.refresh(null);
    }

    private @Nullable Redirection parseMoved(ErrorKind errorKind, Reply.Failure error) {
        return errorKind == ErrorKind.MOVED
                ? Redirection.parse(error, connection.endpoint())
                : null;
    }
}
