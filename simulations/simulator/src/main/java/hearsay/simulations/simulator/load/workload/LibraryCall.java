package hearsay.simulations.simulator.load.workload;

import hearsay.client.connection.Answer;
import hearsay.client.connection.Connection;
import hearsay.client.connection.ConnectionFailure;
import hearsay.client.connection.Endpoint;
import hearsay.client.connection.Loop;
import hearsay.client.connection.Reply;
import hearsay.client.routing.ErrorKind;
import hearsay.gossip.routing.HashSlot;
import hearsay.simulations.simulator.judge.history.Attempts;
import hearsay.simulations.simulator.judge.history.RequestFailure;
import hearsay.simulations.simulator.judge.history.RequestFailure.Kind;
import hearsay.simulations.simulator.load.workload.LibraryRetries.Pause;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/// An attempt of an operation in a [LibraryClient], with its redirections.
final class LibraryCall implements Answer {

    private static final RequestFailure NO_CONNECTION =
            RequestFailure.of(Kind.REPORTED, "timed out; last error: no connection");

    private static final byte[][] ASKING = {ValueCodec.ascii("ASKING")};

    /// `maxRedirections` of ioredis, and `RedisClusterRequestTTL` of redis-py.
    private static final int MAX_REDIRECTIONS = 16;

    /// `retryDelayOnFailover`, `retryDelayOnClusterDown` and `retryDelayOnTryAgain` of ioredis.
    private static final long REROUTE_MILLIS = 100;

    /// The sleep of redis-py after TRYAGAIN.
    private static final long TRY_AGAIN_MILLIS = 50;

    /// The operation that awaits the result of a call.
    interface Caller {
        String key();

        boolean isRead();

        Attempts attempts();

        void answered(Connection from, Reply reply);

        void failed(RequestFailure reason, boolean mayHaveBeenExecuted);
    }

    /// Notified when a call no longer occupies its connection.
    interface Sender {
        /// @param failure null if all replies have arrived; otherwise the sender must fail the call
        ///   or send it again
        void onEnded(@Nullable ConnectionFailure failure);
    }

    private final LibraryContext context;
    private final MasterLookup masters;
    private final BiConsumer<Endpoint, LibraryCall> channels;
    private final Caller operation;
    private final LibraryRetries retries;
    private byte[][][] commands;
    private byte @Nullable [][] scriptWithSource;
    private Loop.@Nullable Timer timer;
    private @Nullable Connection connection;
    private Sender sender = _ -> {};
    private int missingReplies;
    private Reply.@Nullable Failure firstError;
    private int redirections;
    private boolean isAsking;

    /// Whether the latest transmission has no reply, and so may have been executed.
    private boolean isUnanswered;

    private boolean isReported;

    /// @param channels sends a call to a node
    /// @param commands sent together; the result is the first error, or else the last reply
    /// @param scriptWithSource the EVAL that replaces an EVALSHA after NOSCRIPT
    LibraryCall(
            LibraryContext context,
            MasterLookup masters,
            BiConsumer<Endpoint, LibraryCall> channels,
            Caller operation,
            byte[][][] commands,
            byte @Nullable [][] scriptWithSource) {
        this.context = context;
        this.masters = masters;
        this.channels = channels;
        this.operation = operation;
        this.commands = commands;
        this.scriptWithSource = scriptWithSource;
        retries = new LibraryRetries(context, masters.isCluster());
    }

    void begin() {
        if (context.workload().connection().isShared())
            timer =
                    context.loop()
                            .schedule(context.workload().timeout().toNanos(), this::onTimeout);
        route();
    }

    /// Returns whether the library would still send this call.
    boolean isWanted() {
        return !context.isClosed()
                && (!isReported || context.library().sendsExpiredCommands(masters.isCluster()));
    }

    boolean canResendAfter(ConnectionFailure failure) {
        if (failure.kind() == ConnectionFailure.Kind.CLOSED && context.closesOnTimeout())
            return false;
        return mayResend();
    }

    private boolean mayResend() {
        return isWanted()
                && (!isUnanswered
                        || operation.isRead()
                        || context.workload().connection().resend());
    }

    /// Returns the pause before a pooled library's own next attempt; empty if it makes none.
    Optional<Pause> pauseAfterFailedConnection() {
        return mayResend() ? retries.afterFailedConnection() : Optional.empty();
    }

    void routeAfter(Pause pause) {
        context.after(
                pause.millis(),
                pause.refreshes() ? () -> masters.refresh(this::route) : this::route);
    }

    void sendOn(Connection open, Sender from) {
        if (isUnanswered) operation.attempts().addResend();
        isUnanswered = open.isOpen();
        connection = open;
        sender = from;
        firstError = null;
        missingReplies = commands.length;
        if (isAsking) {
            var _ = open.send(ASKING);
        }
        open.sendTogether(this, commands);
    }

    /// Tries again as ioredis does in a cluster. Its detour through a random node counts as a
    /// second redirection.
    void rerouteLater(RequestFailure reason) {
        redirections += 2;
        masters.onError();
        if (redirections > MAX_REDIRECTIONS) fail(reason);
        else context.after(REROUTE_MILLIS, this::route);
    }

    void fail(ConnectionFailure failure) {
        if (failure.kind() == ConnectionFailure.Kind.TIMEOUT)
            fail(isUnanswered ? LibraryConnector.NO_REPLY : NO_CONNECTION);
        else fail(RequestFailure.of(failure));
    }

    void fail(RequestFailure reason) {
        if (tryReport()) operation.failed(reason, isUnanswered);
    }

    @Override
    public void failed(ConnectionFailure failure) {
        if (--missingReplies == 0) sender.onEnded(failure);
    }

    @Override
    public void answered(Reply reply) {
        if (firstError == null && reply instanceof Reply.Failure error) firstError = error;
        if (--missingReplies > 0) return;
        isUnanswered = false;
        var from = Objects.requireNonNull(connection);
        sender.onEnded(null);
        if (!isWanted()) return;
        if (firstError != null) onError(from, firstError);
        else if (tryReport()) operation.answered(from, reply);
    }

    private void onError(Connection from, Reply.Failure error) {
        if (error.code().equals("NOSCRIPT") && scriptWithSource != null) {
            commands = new byte[][][] {scriptWithSource};
            scriptWithSource = null;
            route();
            return;
        }
        switch (error.code()) {
            case "MOVED", "ASK" -> redirect(from.endpoint(), error);
            case "CLUSTERDOWN", "TRYAGAIN" -> {
                context.count(ErrorKind.valueOf(error.code()));
                if (context.library().isRedisPy() && error.code().equals("TRYAGAIN")) {
                    tryAgain(error);
                    return;
                }
                if (context.library().isRedisPy()) masters.onError();
                if (context.library() == Library.IOREDIS && masters.isCluster())
                    rerouteLater(RequestFailure.of(error));
                else retryOrFail(error);
            }
            case "READONLY" -> {
                if (context.library().isRedisPy() && masters.hasSentinels()) from.close();
                fail(RequestFailure.of(error));
            }
            case "LOADING", "MASTERDOWN" -> retryOrFail(error);
            default -> {
                if (tryReport()) operation.answered(from, error);
            }
        }
    }

    /// redis-py repeats the command as it follows a redirection, with pauses after half of them.
    private void tryAgain(Reply.Failure error) {
        if (!masters.isCluster() || ++redirections >= MAX_REDIRECTIONS)
            fail(RequestFailure.of(error));
        else context.after(redirections > MAX_REDIRECTIONS / 2 ? TRY_AGAIN_MILLIS : 0, this::route);
    }

    private void retryOrFail(Reply.Failure error) {
        retries.afterError(error.code())
                .ifPresentOrElse(this::routeAfter, () -> fail(RequestFailure.of(error)));
    }

    private void redirect(Endpoint from, Reply.Failure error) {
        context.count(ErrorKind.valueOf(error.code()));
        var target = masters.isCluster() ? parseTarget(from, error.text()) : null;
        if (target == null || ++redirections > MAX_REDIRECTIONS) {
            fail(RequestFailure.of(error));
            return;
        }
        isAsking = error.code().equals("ASK");
        if (!isAsking) masters.onMoved(slot(), target);
        if (retries.tryRedirect()) channels.accept(target, this);
        else fail(RequestFailure.of(error));
    }

    /// Returns null for a malformed redirection, which the fault `error-reply` can send.
    private static @Nullable Endpoint parseTarget(Endpoint from, String text) {
        try {
            return Endpoint.parse(text.substring(text.lastIndexOf(' ') + 1), from.host());
        } catch (IllegalArgumentException _) {
            return null;
        }
    }

    private void route() {
        isAsking = false;
        channels.accept(masters.nodeFor(slot(), operation.isRead()), this);
    }

    private int slot() {
        return HashSlot.of(ValueCodec.ascii(operation.key()));
    }

    private void onTimeout() {
        isReported = true;
        if (context.isClosed()) return;
        // The history needs a record of attempts to which later resends can be added.
        if (isWanted()) operation.attempts().markLastUnanswered();
        operation.failed(
                missingReplies > 0 ? LibraryConnector.NO_REPLY : NO_CONNECTION,
                isUnanswered || isWanted());
        if (connection != null && missingReplies > 0 && context.closesOnTimeout())
            connection.close();
    }

    /// Returns true only the first time, because the operation must learn of one result.
    private boolean tryReport() {
        if (isReported) return false;
        isReported = true;
        if (timer != null) timer.cancel();
        return true;
    }
}
