package hearsay.client.connection;

import hearsay.client.connection.ConnectionFailure.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// A pipelined connection to one Redis server: many requests may be in flight, and replies arrive
/// in order.
///
/// This class is thread-safe. Requests from one thread are sent in call order, and requests from
/// different threads are interleaved, so a transaction or a blocking command needs a dedicated
/// connection. Replies are completed on the connection's thread, which must not be blocked.
///
/// Every request completes, either with a reply, which may be an error, or with a
/// [ConnectionFailure]. Commands that are answered by pushes (SUBSCRIBE in RESP3) must use `tell`
/// instead of `send`. Commands that are answered in any other way or not at all (MONITOR, CLIENT
/// REPLY OFF) break the pairing of requests and replies and are not supported.
public final class Connection implements AutoCloseable {

    private final Endpoint endpoint;
    private final ConnectionSettings settings;
    private final Loop loop;
    private final RequestPipeline pipeline;
    private final AtomicInteger inFlight;
    private final long timeoutNanos;
    private final Queue<QueuedRequest> queued = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean drainScheduled = new AtomicBoolean();

    /// A request from another thread, queued for the event loop.
    private record QueuedRequest(byte[][] args, long deadlineNanos, Answer callback) {}

    private Connection(
            Endpoint endpoint, ConnectionSettings settings, Loop loop, RequestPipeline pipeline) {
        this.endpoint = endpoint;
        this.settings = settings;
        this.loop = loop;
        this.pipeline = pipeline;
        inFlight = pipeline.inFlight();
        timeoutNanos = TimeUnit.MILLISECONDS.toNanos(settings.commandTimeoutMillis());
    }

    /// Connects and sends HELLO or AUTH, as the settings require.
    ///
    /// @param ports provides the connection's transport and event loop
    /// @return the connection; fails with a [ConnectionFailure], in which case nothing was executed
    public static CompletionStage<Connection> open(
            Endpoint endpoint, ConnectionSettings settings, Ports ports) {
        return open(endpoint, settings, ports, null);
    }

    /// Opens a connection for subscriptions. Commands are sent with [#tell], and everything
    /// received goes to the listener, in RESP2 too. The listener is called on the event loop.
    public static CompletionStage<Connection> openListening(
            Endpoint endpoint, ConnectionSettings settings, Ports ports, Consumer<Reply> listener) {
        return open(endpoint, settings, ports, listener);
    }

    private static CompletionStage<Connection> open(
            Endpoint endpoint,
            ConnectionSettings settings,
            Ports ports,
            @Nullable Consumer<Reply> listener) {
        var pipeline = new RequestPipeline(endpoint, settings, ports.loop(), listener);
        var connection = new Connection(endpoint, settings, ports.loop(), pipeline);
        var opened = new CompletableFuture<Connection>();
        Stages.onCompletion(
                pipeline.whenConnected(),
                (_, failure) -> {
                    if (failure == null) connection.handshake(opened);
                    else opened.completeExceptionally(failure);
                });
        ports.links()
                .open(endpoint.host(), endpoint.port(), settings.connectTimeoutMillis(), pipeline);
        return opened;
    }

    /// Sends a request: the command name followed by its arguments. The caller must not modify the
    /// arrays afterwards.
    ///
    /// @return the reply, or a [ConnectionFailure]
    public CompletionStage<Reply> send(byte[]... args) {
        var future = new ReplyFuture();
        send(future, args);
        return future;
    }

    public CompletionStage<Reply> send(String... args) {
        return send(RequestBuffer.encode(args));
    }

    /// Sends a request with a callback instead of a future. Allocates nothing when called on the
    /// connection's event loop.
    public void send(Answer callback, byte[]... args) {
        if (args.length == 0)
            throw new IllegalArgumentException("a request must have a command name, but was empty");
        if (inFlight.incrementAndGet() > settings.inFlightMax()) {
            inFlight.decrementAndGet();
            callback.failed(overloadFailure());
            return;
        }
        long deadline = loop.nanoTime() + timeoutNanos;
        if (loop.inLoop()) {
            pipeline.write(args, deadline, callback);
        } else {
            queued.add(new QueuedRequest(args, deadline, callback));
            if (drainScheduled.compareAndSet(false, true)) scheduleDrain();
        }
    }

    /// Sends several requests back to back, all or none, such as a transaction or ASKING followed
    /// by its command. The callback receives each reply in order. Must be called on the event loop.
    public void sendTogether(Answer callback, byte[][]... requests) {
        assert loop.inLoop()
                : "must run on the event loop, so that no other request is interleaved";
        if (inFlight.addAndGet(requests.length) > settings.inFlightMax()) {
            inFlight.addAndGet(-requests.length);
            for (var _ : requests) callback.failed(overloadFailure());
            return;
        }
        long deadline = loop.nanoTime() + timeoutNanos;
        for (var args : requests) pipeline.write(args, deadline, callback);
    }

    /// Sends a command that is answered by pushes or not at all, such as SUBSCRIBE in RESP3. Must
    /// be called on the event loop.
    public void tell(byte[]... args) {
        assert loop.inLoop() : "must run on the event loop";
        pipeline.write(args);
    }

    public Endpoint endpoint() {
        return endpoint;
    }

    public boolean isOpen() {
        return pipeline.isOpen();
    }

    /// Returns the number of requests that are waiting for a reply.
    public int unanswered() {
        return inFlight.get();
    }

    /// Returns a stage that completes when either side closes the connection. It never completes
    /// exceptionally.
    public CompletionStage<Void> closed() {
        return pipeline.whenClosed();
    }

    /// Closes the connection. Pending requests fail.
    @Override
    public void close() {
        if (loop.inLoop()) {
            closeOnLoop();
            return;
        }
        try {
            loop.execute(this::closeOnLoop);
        } catch (RejectedExecutionException _) {
            // An event loop that was shut down has already closed its connections.
        }
    }

    private ConnectionFailure overloadFailure() {
        var message =
                settings.inFlightMax()
                        + " requests to "
                        + endpoint
                        + " are already awaiting a reply";
        return new ConnectionFailure(Kind.OVERLOAD, false, message);
    }

    private void closeOnLoop() {
        drain();
        pipeline.flush();
        var message = "the connection to " + endpoint + " was closed by the client";
        pipeline.close(new ConnectionFailure(Kind.CLOSED, true, message));
    }

    /// Schedules a drain of the queue. If the event loop was shut down, fails the queued requests
    /// so that no caller hangs.
    private void scheduleDrain() {
        try {
            loop.execute(this::drain);
        } catch (RejectedExecutionException _) {
            drainScheduled.set(false);
            var message = "the client that connected to " + endpoint + " was closed";
            for (var request = queued.poll(); request != null; request = queued.poll()) {
                inFlight.decrementAndGet();
                request.callback().failed(new ConnectionFailure(Kind.CLOSED, false, message));
            }
        }
    }

    private void drain() {
        drainScheduled.set(false);
        for (var next = queued.poll(); next != null; next = queued.poll())
            pipeline.write(next.args(), next.deadlineNanos(), next.callback());
    }

    private void handshake(CompletableFuture<Connection> opened) {
        var handshakeArgs = buildHandshakeCommand();
        if (handshakeArgs.isEmpty()) {
            sendLibraryInfo();
            opened.complete(this);
            return;
        }
        var timeout = scheduleHandshakeTimeout();
        send(RequestBuffer.encode(handshakeArgs.toArray(String[]::new)))
                .whenComplete((reply, failure) -> {
                    if (timeout != null) timeout.cancel();
                    if (reply != null && !(reply instanceof Reply.Failure)) {
                        sendLibraryInfo();
                        opened.complete(this);
                        return;
                    }
                    opened.completeExceptionally(handshakeFailure(reply, failure));
                    close();
                });
    }

    /// Limits the handshake to twice the connect timeout if the command timeout is longer than
    /// that.
    private Loop.@Nullable Timer scheduleHandshakeTimeout() {
        long millis = 2L * settings.connectTimeoutMillis();
        if (settings.commandTimeoutMillis() <= millis) return null;
        return loop.schedule(TimeUnit.MILLISECONDS.toNanos(millis), this::close);
    }

    /// Sends CLIENT SETINFO without waiting for the replies.
    private void sendLibraryInfo() {
        sendSetInfo("LIB-NAME", settings.library());
        sendSetInfo("LIB-VER", settings.libraryVersion());
    }

    private void sendSetInfo(String attribute, String value) {
        if (value.isEmpty()) return;
        var _ = send("CLIENT", "SETINFO", attribute, value);
    }

    private List<String> buildHandshakeCommand() {
        var args = new ArrayList<String>();
        var authFailed = settings.username().isEmpty() ? "default" : settings.username();
        boolean hasName = !settings.name().isEmpty();
        // Only HELLO can set the name within the handshake command, so RESP2 with a name sends
        // HELLO 2.
        if (settings.protocol() == 3 || hasName) {
            args.addAll(List.of("HELLO", Integer.toString(settings.protocol())));
            if (!settings.password().isEmpty())
                args.addAll(List.of("AUTH", authFailed, settings.password()));
            if (hasName) args.addAll(List.of("SETNAME", settings.name()));
        } else if (!settings.password().isEmpty()) {
            args.add("AUTH");
            // Redis before version 6 has no users.
            if (!settings.username().isEmpty()) args.add(authFailed);
            args.add(settings.password());
        }
        return args;
    }

    private ConnectionFailure handshakeFailure(@Nullable Reply reply, @Nullable Throwable failure) {
        if (reply instanceof Reply.Failure error) {
            boolean authFailed =
                    error.code().equals("WRONGPASS")
                            || error.code().equals("NOAUTH")
                            || error.text().contains("AUTH");
            var kind = authFailed ? Kind.AUTHENTICATION : Kind.HANDSHAKE;
            return ConnectionFailure.rejected(kind, endpoint, error);
        }
        var reason = failure == null ? "no reply" : String.valueOf(failure.getMessage());
        return new ConnectionFailure(
                Kind.HANDSHAKE, false, "handshake failed with " + endpoint + ": " + reason);
    }
}
