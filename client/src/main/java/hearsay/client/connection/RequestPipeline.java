package hearsay.client.connection;

import hearsay.client.connection.ConnectionFailure.Kind;
import hearsay.node.link.Link;
import hearsay.node.link.LinkListener;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Matches replies to requests. Runs on the connection's event loop.
///
/// A request that has timed out keeps its position in the reply order, so that its late reply is
/// not mistaken for the reply to the next request. All requests have the same timeout, so the
/// expired ones are always at the head of the queue. A counter is therefore enough to track them,
/// and one timer, for the oldest pending request, serves the whole queue.
///
/// Requests made in one task, or while replies are being processed, are sent as a batch.
final class RequestPipeline implements LinkListener {

    /// Buffer size at which batched requests are written to the link.
    private static final int BATCH_BYTES = 1 << 16;

    private final Endpoint endpoint;
    private final ConnectionSettings settings;
    private final Loop loop;
    private final ReplyParser parser = new ReplyParser();
    private final RequestBuffer requestBuffer = new RequestBuffer();
    private final InFlightQueue pending = new InFlightQueue();
    private final AtomicInteger inFlight = new AtomicInteger();
    private final CompletableFuture<RequestPipeline> connectFuture = new CompletableFuture<>();
    private final CompletableFuture<Void> closeFuture = new CompletableFuture<>();
    private final Consumer<Reply> replyHandler = this::received;
    private final Runnable flushTask = this::flush;
    private final Runnable expireTask = this::expireRequests;
    private final @Nullable Consumer<Reply> listener;
    private @Nullable Link link;
    private volatile @Nullable ConnectionFailure closeReason;
    private int timedOutCount;
    private boolean timerArmed;
    private boolean flushPending;
    private boolean receiving;

    /// @param listener receives everything that is not a reply to a request; null if no such
    ///   replies are expected
    RequestPipeline(
            Endpoint endpoint,
            ConnectionSettings settings,
            Loop loop,
            @Nullable Consumer<Reply> listener) {
        this.listener = listener;
        this.endpoint = endpoint;
        this.settings = settings;
        this.loop = loop;
    }

    /// Returns a stage that completes when the link is open, or fails with a [ConnectionFailure] if
    /// it cannot be opened.
    CompletionStage<RequestPipeline> whenConnected() {
        return connectFuture;
    }

    CompletionStage<Void> whenClosed() {
        return closeFuture;
    }

    boolean isOpen() {
        return closeReason == null;
    }

    /// Returns the counter of in-flight requests. The caller increments it before calling `write`.
    AtomicInteger inFlight() {
        return inFlight;
    }

    /// Buffers a request that the caller has already counted. It is sent with the current batch.
    void write(byte[][] args, long deadlineNanos, Answer callback) {
        var failure = closeReason;
        if (failure != null) {
            fail(callback, failure, false);
            return;
        }
        pending.add(callback, deadlineNanos);
        append(args);
    }

    /// Buffers a command that expects no reply.
    void write(byte[][] args) {
        if (closeReason == null) append(args);
    }

    /// Sends the buffered requests.
    void flush() {
        flushPending = false;
        writeToLink();
        if (link != null && closeReason == null) link.flush();
        armTimer();
    }

    /// Closes the connection and fails all pending requests with the given reason.
    void close(ConnectionFailure reason) {
        if (closeReason != null) return;
        closeReason = reason;
        if (link != null) link.close(true);
        // Callbacks may retry immediately, so the connection must be reported as closed first.
        closeFuture.complete(null);
        while (!pending.isEmpty()) fail(pending.remove(), reason, true);
        connectFuture.completeExceptionally(reason);
    }

    @Override
    public void opened(Link openedLink) {
        link = openedLink;
        connectFuture.complete(this);
    }

    @Override
    public void refused(String reason) {
        var text = "cannot connect to " + endpoint + ": " + reason;
        var failure = new ConnectionFailure(Kind.CONNECT, false, text);
        close(failure);
    }

    @Override
    public void received(Link from, Incoming bytes) {
        if (closeReason != null) return;
        receiving = true;
        try {
            parser.feed(bytes, replyHandler);
        } catch (MalformedReply malformed) {
            var reason = endpoint + " sent data that is " + malformed.getMessage();
            close(new ConnectionFailure(Kind.MALFORMED, true, reason));
        } finally {
            receiving = false;
        }
        if (flushPending) flush();
    }

    @Override
    public void closed(Link closedLink) {
        close(
                brokenFailure(
                        parser.isInside()
                                ? "was closed in the middle of a reply"
                                : "was closed by the server"));
    }

    private void append(byte[][] args) {
        requestBuffer.append(args);
        if (requestBuffer.length() >= BATCH_BYTES) writeToLink();
        if (flushPending) return;
        flushPending = true;
        if (!receiving) loop.execute(flushTask);
    }

    private void writeToLink() {
        if (link != null && closeReason == null)
            link.write(requestBuffer.bytes(), 0, requestBuffer.length());
        requestBuffer.clear();
    }

    private void received(Reply reply) {
        if (closeReason != null) return;
        if (reply instanceof Reply.Push push) {
            if (listener != null) listener.accept(push);
            else settings.onPush().accept(push);
        } else if (timedOutCount > 0) {
            timedOutCount--;
        } else if (!pending.isEmpty()) {
            inFlight.decrementAndGet();
            pending.remove().answered(reply);
        } else if (listener != null) {
            listener.accept(reply);
        } else if (reply instanceof Reply.Failure error) {
            // Redis sends an unsolicited error to explain why it is about to close the connection.
            close(brokenFailure("was refused: " + error.text()));
        } else {
            var reason = endpoint + " sent a reply without a request: " + reply.pretty();
            close(new ConnectionFailure(Kind.MALFORMED, true, reason));
        }
    }

    private void armTimer() {
        if (timerArmed || pending.isEmpty() || closeReason != null) return;
        timerArmed = true;
        var _ = loop.schedule(pending.firstDeadline() - loop.nanoTime(), expireTask);
    }

    private void expireRequests() {
        timerArmed = false;
        long now = loop.nanoTime();
        while (!pending.isEmpty() && pending.firstDeadline() - now <= 0) {
            timedOutCount++;
            fail(pending.remove(), timeoutFailure(), true);
        }
        if (timedOutCount > settings.inFlightMax()) close(brokenFailure("has stopped replying"));
        armTimer();
    }

    private ConnectionFailure timeoutFailure() {
        return ConnectionFailure.timedOut(endpoint, settings.commandTimeoutMillis());
    }

    private ConnectionFailure brokenFailure(String detail) {
        return new ConnectionFailure(
                Kind.BROKEN, true, "the connection to " + endpoint + " " + detail);
    }

    private void fail(Answer callback, ConnectionFailure reason, boolean sent) {
        inFlight.decrementAndGet();
        callback.failed(reason.forRequest(sent));
    }
}
