package hearsay.simulations.simulator.load.workload;

import hearsay.client.connection.Answer;
import hearsay.client.connection.Connection;
import hearsay.client.connection.ConnectionFailure;
import hearsay.client.connection.Reply;
import hearsay.client.routing.RequestFailed;
import hearsay.client.routing.RequestOptions;
import hearsay.client.routing.Script;
import hearsay.simulations.simulator.judge.history.Attempts;
import hearsay.simulations.simulator.judge.history.ClientCall;
import hearsay.simulations.simulator.judge.history.Operation;
import hearsay.simulations.simulator.judge.history.OperationOutcome;
import hearsay.simulations.simulator.judge.history.RedisReply;
import hearsay.simulations.simulator.judge.history.Request;
import hearsay.simulations.simulator.judge.history.RequestFailure;
import hearsay.simulations.simulator.judge.history.RequestLog;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A pending client operation. It is recorded in the history once, when the outcome of its last
/// attempt is known.
class PendingOperation implements hearsay.client.routing.Outcome, LibraryCall.Caller {

    private static final byte[][] MULTI = {ValueCodec.ascii("MULTI")};
    private static final byte[][] EXEC = {ValueCodec.ascii("EXEC")};

    final OperationExecutor worker;
    final String key;
    final ClientCall call;
    final long argument;
    private final byte[][] args;
    private long invokedNanos;
    private boolean completed;

    /// Null until a retry or a resend needs it.
    private @Nullable Attempts attempts;

    private boolean isBackingOff;
    private int position;
    private @Nullable OperationOutcome waitFailure;

    /// @param args the command; empty for a subclass that sends something else
    PendingOperation(
            OperationExecutor worker, String key, ClientCall call, long argument, byte[]... args) {
        this.worker = worker;
        this.key = key;
        this.call = call;
        this.argument = argument;
        this.args = args;
    }

    final void begin() {
        invokedNanos = worker.nanos();
        send();
    }

    final long invokedNanos() {
        return invokedNanos;
    }

    void send() {
        sendCommand(worker.requestOptions(), args);
    }

    final void sendCommand(RequestOptions options, byte[][] command) {
        var library = worker.library();
        if (library == null)
            (isRead() ? worker.reader() : worker.redis()).send(this, options, command);
        else library.send(this, new byte[][][] {command}, null);
    }

    final void sendTransaction(byte[][] first, byte[][] second) {
        var library = worker.library();
        if (library == null) worker.redis().transact(this, worker.requestOptions(), first, second);
        else library.send(this, new byte[][][] {MULTI, first, second, EXEC}, null);
    }

    final void sendScript(Script script, List<String> keys, String value) {
        var library = worker.library();
        if (library == null) {
            worker.redis().run(this, worker.requestOptions(), script, keys, value);
            return;
        }
        byte[][][] bySha = {script.evalShaArgs(keys, value)};
        library.send(this, bySha, script.evalArgs(keys, value));
    }

    @Override
    public final String key() {
        return key;
    }

    @Override
    public final Attempts attempts() {
        if (attempts == null) attempts = new Attempts(invokedNanos);
        return attempts;
    }

    @Override
    public final boolean isRead() {
        return !call.writes() && call != ClientCall.PUBLISH;
    }

    @Override
    public final void answered(Connection from, Reply reply) {
        if (completed) return;
        if (reply instanceof Reply.Failure failure) {
            onErrorReply(failure);
            if (isTransient(failure) && tryRetry(false)) return;
            complete(new OperationOutcome.Refused(failure), from);
            return;
        }
        onSuccess(from, reply);
    }

    /// The client library reports the other transient errors, such as LOADING, as failures.
    private static boolean isTransient(Reply.Failure failure) {
        return failure.code().equals("BUSY") || failure.text().contains("max number of clients");
    }

    /// Handles a successful reply.
    void onSuccess(Connection from, Reply reply) {
        complete(ReplyConverter.toOutcome(reply), from);
    }

    /// Called with an error reply before it is recorded.
    void onErrorReply(Reply.Failure failure) {}

    @Override
    public final void failed(RequestFailed failure) {
        failed(RequestFailure.of(failure), failure.maybeExecuted());
    }

    @Override
    public final void failed(RequestFailure reason, boolean maybeExecuted) {
        if (completed || tryRetry(maybeExecuted)) return;
        if (maybeExecuted) complete(new OperationOutcome.Unknown(reason), Operation.NEVER, "");
        else complete(new OperationOutcome.Refused(reason), worker.nanos(), "");
    }

    private boolean tryRetry(boolean maybeExecuted) {
        int failures = attempts == null ? 1 : attempts.count();
        if (!worker.tryScheduleRetry(failures, maybeExecuted && !isRead(), this::retry))
            return false;
        var made = attempts();
        if (maybeExecuted) made.markLastUnanswered();
        isBackingOff = true;
        return true;
    }

    private void retry() {
        if (completed) return;
        isBackingOff = false;
        attempts().add(worker.nanos());
        send();
    }

    /// Records the operation as still pending, because no client waits for it any longer.
    final void abandon() {
        if (!completed) complete(OperationOutcome.PENDING, Operation.NEVER, "");
    }

    final void complete(OperationOutcome outcome, Connection from) {
        boolean needsWait =
                call.writes()
                        && outcome instanceof OperationOutcome.Ok
                        && worker.waitReplicas() > 0;
        long now = worker.nanos();
        if (!needsWait) {
            complete(outcome, now, worker.nodeName(from));
            return;
        }
        completed = true;
        record(outcome, now, worker.nodeName(from));
        new WaitRequest(this, from, now).begin();
    }

    private void complete(OperationOutcome outcome, long completedNanos, String node) {
        completed = true;
        record(outcome, completedNanos, node);
        worker.onCompleted(this);
    }

    private void record(OperationOutcome outcome, long completedNanos, String node) {
        var operation = toOperation(outcome, completedNanos, node);
        if (attempts != null) {
            if (outcome instanceof OperationOutcome.Unknown && !isBackingOff)
                attempts.markLastUnanswered();
            // The refusal of the last attempt says nothing about the earlier ones.
            if (outcome instanceof OperationOutcome.Refused(var error) && attempts.hasUnanswered())
                operation = toOperation(new OperationOutcome.Unknown(error), Operation.NEVER, "");
        }
        position = worker.write(operation, attempts);
    }

    /// Records this completed operation as a request of the application.
    ///
    /// @param lagNanos for how long it was due before it was sent
    final void addTo(RequestLog requests, long lagNanos, long timeLimitNanos) {
        long dueNanos = invokedNanos - lagNanos;
        requests.addSent(
                position, dueNanos, dueNanos + timeLimitNanos, worker.nanos(), waitFailure);
    }

    private Operation toOperation(OperationOutcome outcome, long completedNanos, String node) {
        return new Operation(
                worker.number(), key, call, argument, invokedNanos, completedNanos, outcome, node);
    }

    /// Sends WAIT on the connection that carried the write, because WAIT covers only its own
    /// connection.
    private static final class WaitRequest implements Answer {

        private final PendingOperation pending;
        private final Connection connection;
        private final long invokedNanos;

        WaitRequest(PendingOperation pending, Connection connection, long invokedNanos) {
            this.pending = pending;
            this.connection = connection;
            this.invokedNanos = invokedNanos;
        }

        void begin() {
            var library = pending.worker.library();
            if (library == null) connection.send(this, pending.worker.waitCommand());
            else library.connector().sendWait(connection, pending.worker.waitCommand(), this);
        }

        @Override
        public void answered(Reply reply) {
            var worker = pending.worker;
            complete(
                    reply instanceof Reply.Failure failure
                            ? new OperationOutcome.Refused(failure)
                            : ReplyConverter.toOutcome(reply),
                    worker.nanos(),
                    worker.nodeName(connection));
        }

        @Override
        public void failed(ConnectionFailure failure) {
            complete(new OperationOutcome.Unknown(RequestFailure.of(failure)), Operation.NEVER, "");
        }

        private void complete(OperationOutcome outcome, long completedNanos, String node) {
            var worker = pending.worker;
            worker.write(
                    new Operation(
                            worker.number(),
                            pending.key,
                            ClientCall.WAIT,
                            pending.argument,
                            invokedNanos,
                            completedNanos,
                            outcome,
                            node));
            boolean isConfirmed =
                    outcome instanceof OperationOutcome.Ok(RedisReply.Number(long replicas))
                            && replicas >= worker.waitReplicas();
            if (!isConfirmed) {
                pending.waitFailure = outcome.isServed() ? Request.UNCONFIRMED : outcome;
                worker.onUnconfirmed(pending.position);
            }
            worker.onCompleted(pending);
        }
    }
}
