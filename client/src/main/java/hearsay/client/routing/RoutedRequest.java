package hearsay.client.routing;

import hearsay.client.connection.Answer;
import hearsay.client.connection.Connection;
import hearsay.client.connection.ConnectionFailure;
import hearsay.client.connection.Endpoint;
import hearsay.client.connection.Loop;
import hearsay.client.connection.Reply;
import hearsay.client.connection.Stages;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;

/// Drives one request from submission to completion. It sends the request directly, and after the
/// first error follows the decisions of an [Attempt]. Runs on the client's event loop.
class RoutedRequest extends IntrusiveList.Link<RoutedRequest> implements Answer {

    private static final byte[][] ASKING = {{'A', 'S', 'K', 'I', 'N', 'G'}};

    private final byte[][] args;
    private final int slot;
    private final @Nullable Endpoint fixedEndpoint;
    private final boolean idempotent;
    private final boolean customTimeout;
    private final long deadlineMillis;
    private final ReadFrom readFrom;
    private final RequestDispatcher dispatcher;
    private final ConnectionSource connections;
    private final Outcome outcome;
    private @Nullable Connection connection;
    private @Nullable Attempt attempt;
    private Loop.@Nullable Timer timeout;
    private Loop.@Nullable Timer retryTimer;
    private long firstErrorMillis;
    private boolean finished;

    /// @param slot the request's slot, or [Route#NO_SLOT]
    /// @param fixedEndpoint the only node that the request may be sent to, or null
    /// @param customTimeout whether the request has its own time limit instead of the client's
    ///   default
    /// @param readFrom must be the master unless the request is read-only
    /// @param connections the source of its connections
    RoutedRequest(
            byte[][] args,
            int slot,
            @Nullable Endpoint fixedEndpoint,
            boolean idempotent,
            boolean customTimeout,
            long deadlineMillis,
            ReadFrom readFrom,
            RequestDispatcher dispatcher,
            ConnectionSource connections,
            Outcome outcome) {
        this.args = args;
        this.slot = slot;
        this.fixedEndpoint = fixedEndpoint;
        this.idempotent = idempotent;
        this.customTimeout = customTimeout;
        this.deadlineMillis = deadlineMillis;
        this.readFrom = readFrom;
        this.dispatcher = dispatcher;
        this.connections = connections;
        this.outcome = outcome;
    }

    boolean isIdempotent() {
        return idempotent;
    }

    boolean hasCustomTimeout() {
        return customTimeout;
    }

    long deadlineMillis() {
        return deadlineMillis;
    }

    void begin() {
        if (customTimeout && deadlineMillis != LoopClock.NEVER)
            timeout = dispatcher.wakeAt(deadlineMillis, this::onTimer);
        dispatcher.recordSend(Attempt.Why.FIRST);
        if (fixedEndpoint != null) send(fixedEndpoint, false);
        else send(dispatcher.resolve(slot, readFrom, null), false);
    }

    /// Handles an expired timer: the deadline or the end of a backoff.
    void onTimer() {
        var used = connection;
        on(Attempt.Event.Tick.TICK);
        if (finished && used != null && dispatcher.closesOnTimeout()) used.close();
    }

    /// Fails the request because the client is closing.
    void abandon(Endpoint placeholderEndpoint) {
        var closed =
                new ConnectionFailure(ConnectionFailure.Kind.CLOSED, true, "the client was closed");
        on(new Attempt.Event.Lost(placeholderEndpoint, closed));
    }

    @Override
    public void answered(Reply reply) {
        if (attempt == null && !(reply instanceof Reply.Failure)) complete(reply);
        else if (connection != null) on(new Attempt.Event.Replied(connection.endpoint(), reply));
    }

    @Override
    public void failed(ConnectionFailure failure) {
        if (connection != null) on(new Attempt.Event.Lost(connection.endpoint(), failure));
    }

    /// Sends the request, immediately preceded by ASKING if required. If ASKING cannot be sent, the
    /// request fails in the same way.
    void sendOn(Connection readyConnection, boolean asking) {
        if (asking) readyConnection.sendTogether(new AskingCallback(this), ASKING, args);
        else readyConnection.send(this, args);
    }

    private void on(Attempt.Event event) {
        if (finished) return;
        if (attempt == null) {
            attempt = dispatcher.newAttempt(this, initialTarget());
            firstErrorMillis = dispatcher.nowMillis();
        }
        recordError(event);
        for (var effect : attempt.on(event, dispatcher.nowMillis())) perform(effect);
    }

    private void recordError(Attempt.Event event) {
        var errorKind =
                switch (event) {
                    case Attempt.Event.Replied(Endpoint _, Reply reply) ->
                            fixedEndpoint == null && reply instanceof Reply.Failure error
                                    ? ErrorKind.of(error)
                                    : null;
                    case Attempt.Event.Lost(Endpoint _, ConnectionFailure failure) ->
                            ErrorKind.of(failure);
                    case Attempt.Event.Begin _ -> null;
                    case Attempt.Event.Tick _ -> null;
                };
        if (errorKind != null) dispatcher.recordError(errorKind);
    }

    private Target initialTarget() {
        if (fixedEndpoint != null) return new Target.Exactly(fixedEndpoint);
        if (slot == Route.NO_SLOT) return new Target.Anyone(null);
        if (readFrom == ReadFrom.MASTER) return new Target.OwnerOf(slot);
        return new Target.ReaderOf(slot, readFrom, null);
    }

    private void perform(Attempt.Effect effect) {
        switch (effect) {
            case Attempt.Effect.Send(Target target, boolean asking, Attempt.Why reason) -> {
                dispatcher.recordSend(reason);
                send(dispatcher.resolve(target), asking);
            }
            case Attempt.Effect.WakeAt(long millis) ->
                    retryTimer = dispatcher.wakeAt(millis, this::onTimer);
            case Attempt.Effect.Learn(int movedSlot, Endpoint master) ->
                    dispatcher.updateSlot(movedSlot, master);
            case Attempt.Effect.Refresh(Endpoint hint) -> dispatcher.refresh(hint);
            case Attempt.Effect.Distrust(Endpoint endpoint) ->
                    dispatcher.markUnresponsive(endpoint);
            case Attempt.Effect.Complete(Reply reply) -> complete(reply);
            case Attempt.Effect.Fail(RequestFailed failure) -> {
                if (finish(true)) outcome.failed(failure);
            }
        }
    }

    private void complete(Reply reply) {
        var from = connection;
        if (from != null && finish(false)) outcome.answered(from, reply);
    }

    private void send(Endpoint to, boolean asking) {
        leave();
        var readyConnection = connections.tryAcquire(to);
        if (readyConnection != null) {
            send(readyConnection, asking);
            return;
        }
        Stages.onCompletion(
                connections.to(to),
                (opened, failure) -> {
                    if (finished) {
                        if (opened != null) connections.release(opened);
                        return;
                    }
                    if (opened != null) send(opened, asking);
                    else on(new Attempt.Event.Lost(to, toConnectionFailure(failure, to)));
                });
    }

    private void send(Connection readyConnection, boolean asking) {
        connection = readyConnection;
        sendOn(readyConnection, asking);
    }

    private void leave() {
        var previous = connection;
        connection = null;
        if (previous != null) connections.release(previous);
    }

    private boolean finish(boolean failed) {
        if (finished) return false;
        finished = true;
        leave();
        if (attempt != null)
            dispatcher.recordRecoveryTime(dispatcher.nowMillis() - firstErrorMillis);
        if (timeout != null) timeout.cancel();
        if (retryTimer != null) retryTimer.cancel();
        dispatcher.onFinished(this, failed);
        return true;
    }

    static ConnectionFailure toConnectionFailure(@Nullable Throwable failure, Endpoint to) {
        var cause = failure instanceof CompletionException wrapped ? wrapped.getCause() : failure;
        if (cause instanceof ConnectionFailure connectionFailure) return connectionFailure;
        return new ConnectionFailure(
                ConnectionFailure.Kind.BROKEN, true, "the request to " + to + " failed: " + cause);
    }

    /// Discards the result of ASKING and forwards the result of the request that follows it.
    private static final class AskingCallback implements Answer {

        private final RoutedRequest request;
        private boolean askingAnswered;

        AskingCallback(RoutedRequest request) {
            this.request = request;
        }

        @Override
        public void answered(Reply reply) {
            if (askingAnswered) request.answered(reply);
            askingAnswered = true;
        }

        @Override
        public void failed(ConnectionFailure failure) {
            if (askingAnswered) request.failed(failure);
            askingAnswered = true;
        }
    }
}
