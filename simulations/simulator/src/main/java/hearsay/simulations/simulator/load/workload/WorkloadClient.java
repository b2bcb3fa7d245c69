package hearsay.simulations.simulator.load.workload;

import hearsay.client.connection.ConnectionSettings;
import hearsay.client.routing.ConnectionUse;
import hearsay.client.routing.RetryPolicy;
import hearsay.client.routing.TimeLimit;
import hearsay.simulations.simulator.judge.history.History;
import hearsay.simulations.simulator.judge.history.OperationOutcome;
import hearsay.simulations.simulator.judge.history.Request;
import java.util.ArrayList;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// A workload client. Sends one pipeline of operations, then the next once all have completed and
/// it is due. A client that falls behind catches up. With independent arrivals, it does not wait
/// for replies.
///
/// The interval between pipelines is jittered by ±50% around the target rate, so that clients do
/// not run in lockstep.
///
/// A client whose workload lasts as long as the scenario stays connected at its end, because the
/// window may be extended, or the client may have to probe an outage. Probes are due after the
/// window, so no metric counts them as requests.
final class WorkloadClient extends AbstractClient {

    /// Minimum interval between pipelines when the previous one completed in zero time.
    private static final long MIN_INTERVAL_NANOS = 1_000_000;

    /// Probes that slow down still time an outage to within this fraction of the overtime.
    private static final double PROBE_RESOLUTION = 0.01;

    private enum AfterEnd {
        CLOSES,
        WAITS,
        PROBES,
        PROBES_EVER_MORE_RARELY
    }

    private final Workload workload;
    private final OperationGenerator generator;
    private final UnsentRequests unsent;
    private final long timeLimitNanos;
    private final Runnable sendTask = this::sendPipeline;
    private final byte[][] waitCommand;
    private final @Nullable LibraryClient library;
    private long endNanos;
    private final ArrivalSchedule arrivals;
    private long dueNanos;
    private @Nullable Runnable onSetupDone;
    private long lastSendNanos;
    private long lagNanos;
    private int setupIndex;
    private boolean hasBegun;
    private AfterEnd afterEnd = AfterEnd.CLOSES;

    /// Whether the client has found nothing more to send, and so has scheduled no next pipeline.
    private boolean isParked;

    /// @param onSetupDone called when this client has finished the workload's setup; null if
    ///   another client does the setup
    /// @param startNanos when the workload starts, relative to the environment's `originNanos`
    /// @param endNanos when the client stops issuing operations, on the same clock; operations
    ///   already in flight are allowed to finish
    WorkloadClient(
            int number,
            Workload workload,
            OperationGenerator generator,
            UnsentRequests unsent,
            @Nullable Runnable onSetupDone,
            long startNanos,
            long endNanos,
            ClientEnvironment environment,
            History history,
            RandomGenerator rng,
            RandomGenerator clientRng) {
        super(number, environment, history, rng, clientRng);
        this.workload = workload;
        this.generator = generator;
        this.unsent = unsent;
        timeLimitNanos = workload.timeLimitNanos();
        this.onSetupDone = onSetupDone;
        this.endNanos = endNanos;
        arrivals = new ArrivalSchedule(workload, startNanos);
        dueNanos = arrivals.advance(startNanos, rng.nextDouble());
        waitCommand =
                new byte[][] {
                    ValueCodec.ascii("WAIT"),
                    ValueCodec.number(workload.waitReplicas(), 1),
                    ValueCodec.number(workload.waitTimeout().toMillis(), 1)
                };
        library =
                workload.connection().library().isPresent()
                        ? new LibraryClient(
                                new LibraryContext(workload, settings(), ports(), clientRng()),
                                environment(),
                                number())
                        : null;
    }

    @Override
    public @Nullable LibraryClient library() {
        return library;
    }

    /// Extends the command timeout by the WAIT timeout, because WAIT takes longer than any other
    /// command.
    @Override
    ConnectionSettings settings() {
        var defaults =
                workload.isUnthrottled() ? withoutLimits(super.settings()) : super.settings();
        return defaults.withTimeouts(
                defaults.connectTimeoutMillis(),
                defaults.commandTimeoutMillis() + workload.waitTimeout().toMillis());
    }

    /// Removes everything with which the library would shed load. RESP2 needs no HELLO, behind
    /// which requests would expire unsent.
    private ConnectionSettings withoutLimits(ConnectionSettings settings) {
        long timeoutMillis =
                Math.max(settings.commandTimeoutMillis(), workload.timeout().toMillis() + 1);
        return settings.withProtocol(2)
                .withInFlightMax(Integer.MAX_VALUE)
                .withOwnMax(Integer.MAX_VALUE)
                .withTimeouts(settings.connectTimeoutMillis(), timeoutMillis);
    }

    @Override
    RetryPolicy retryPolicy() {
        var defaults = RetryPolicy.DEFAULT;
        return new RetryPolicy(
                defaults.attemptsMax(),
                defaults.firstPauseMillis(),
                defaults.pauseMaxMillis(),
                new TimeLimit(workload.timeout().toMillis()),
                workload.retry().isPresent(),
                connectionUse());
    }

    private ConnectionUse connectionUse() {
        boolean reconnects = workload.retry().filter(RetryOptions::reconnect).isPresent();

        return switch (workload.connection().mode()) {
            case SHARED -> reconnects ? ConnectionUse.SHARED_UNTIL_TIMEOUT : ConnectionUse.SHARED;
            case POOLED -> ConnectionUse.POOLED;
            case PER_REQUEST -> ConnectionUse.PER_REQUEST;
        };
    }

    @Override
    public boolean tryScheduleRetry(int failures, boolean mayRepeatEffect, Runnable attempt) {
        var retry = workload.retry().orElse(null);
        if (retry == null || failures >= retry.attempts()) return false;
        if (mayRepeatEffect && !workload.connection().resend()) return false;
        var _ = schedule(retry.pauseNanos(failures, clientRng()), attempt);
        return true;
    }

    @Override
    void onConnected() {
        if (onSetupDone == null) begin();
        else runSetup(onSetupDone);
    }

    @Override
    void onIdle() {
        if (onSetupDone != null) {
            runSetup(onSetupDone);
            return;
        }
        if (workload.hasIndependentArrivals()) {
            if (dueNanos >= endNanos && afterEnd == AfterEnd.CLOSES) close();
            return;
        }
        advanceDueTime();
        if (nanos() == lastSendNanos) dueNanos = Math.max(dueNanos, nanos() + MIN_INTERVAL_NANOS);
        scheduleNext();
    }

    private void runSetup(Runnable callback) {
        var next = generator.setupOperation(this, setupIndex++);
        if (next != null) {
            run(next);
            return;
        }
        onSetupDone = null;
        callback.run();
        begin();
    }

    /// Requests whose deadline has passed while the client could not connect have failed.
    private void begin() {
        hasBegun = true;
        abandonRequestsBefore(nanos() - timeLimitNanos, Request.UNCONNECTED);
        scheduleNext();
    }

    @Override
    public int waitReplicas() {
        return workload.waitReplicas();
    }

    @Override
    public byte[][] waitCommand() {
        return waitCommand;
    }

    @Override
    public void onCompleted(PendingOperation operation) {
        if (onSetupDone == null) operation.addTo(history().requests(), lagNanos, timeLimitNanos);
        super.onCompleted(operation);
    }

    @Override
    void close() {
        if (!isClosed()) abandonBacklog();
        super.close();
    }

    private void abandonBacklog() {
        abandonRequestsBefore(nanos(), hasBegun ? OperationOutcome.PENDING : Request.UNCONNECTED);
        dueNanos = endNanos;
    }

    private void abandonRequestsBefore(long nanos, OperationOutcome outcome) {
        long untilNanos = Math.min(endNanos, nanos);
        if (workload.rate() == 0 || dueNanos >= untilNanos) return;
        unsent.addBacklog(number(), arrivals, dueNanos, untilNanos, outcome);
        dueNanos = untilNanos;
    }

    private boolean hasRequestsLeft() {
        return dueNanos < endNanos && (workload.rate() > 0 || nanos() < endNanos);
    }

    @Override
    boolean isBusy() {
        return super.isBusy() || (hasBegun && !isClosed() && hasRequestsLeft());
    }

    private void advanceDueTime() {
        dueNanos = arrivals.advance(dueNanos, 0.5 + rng().nextDouble());
    }

    /// A client that is behind at the end still sends the requests that can meet their deadlines.
    private void scheduleNext() {
        if (nanos() >= endNanos)
            abandonRequestsBefore(nanos() - timeLimitNanos, OperationOutcome.PENDING);
        isParked = !hasRequestsLeft() && !isProbing();
        if (isParked) {
            if (isIdle() && afterEnd == AfterEnd.CLOSES) close();
            return;
        }
        if (!hasRequestsLeft()) dueNanos = nextProbeNanos();
        var _ = schedule(Math.max(0, dueNanos - nanos()), sendTask);
    }

    private boolean isProbing() {
        return afterEnd == AfterEnd.PROBES || afterEnd == AfterEnd.PROBES_EVER_MORE_RARELY;
    }

    private long nextProbeNanos() {
        long nanos = Math.max(Math.max(dueNanos, nanos()), endNanos + 1);
        if (afterEnd == AfterEnd.PROBES) return nanos;
        double pause = (nanos() - endNanos) * PROBE_RESOLUTION * (0.5 + rng().nextDouble());
        return Math.max(nanos, lastSendNanos + (long) pause);
    }

    private void sendPipeline() {
        if (isClosed()) return;
        if (!hasRequestsLeft() && !isProbing()) {
            scheduleNext();
            return;
        }
        lastSendNanos = nanos();
        if (!workload.hasIndependentArrivals()) {
            lagNanos = workload.rate() == 0 ? 0 : Math.max(0, nanos() - dueNanos);
            runPipeline();
            return;
        }
        if ((long) pendingCount() * workload.clients() < workload.queue()) runPipeline();
        else unsent.addDropped(number(), nanos());
        advanceDueTime();
        scheduleNext();
    }

    private void runPipeline() {
        if (workload.pipeline() == 1) {
            run(generator.next(this, rng()));
            return;
        }
        var operations = new ArrayList<PendingOperation>(workload.pipeline());
        for (int i = 0; i < workload.pipeline(); i++) operations.add(generator.next(this, rng()));
        run(operations);
    }

    /// Keeps the client connected after its end, until [#finish].
    void stayAfterEnd() {
        afterEnd = AfterEnd.WAITS;
    }

    /// Lets requests become due until [#endWindow].
    void extendWindow() {
        endNanos = Long.MAX_VALUE;
        if (isParked) dueNanos = Math.max(dueNanos, nanos());
        resume();
    }

    void endWindow() {
        endNanos = Math.min(endNanos, nanos());
    }

    /// Returns whether a request that was due within the window has no result yet.
    boolean isWaitingForWindow() {
        return hasPendingFrom(endNanos) || (hasBegun && !isClosed() && hasRequestsLeft());
    }

    void probe(boolean slowsDown) {
        afterEnd = slowsDown ? AfterEnd.PROBES_EVER_MORE_RARELY : AfterEnd.PROBES;
        resume();
    }

    @Override
    void finish() {
        endWindow();
        afterEnd = AfterEnd.CLOSES;
        resume();
    }

    private void resume() {
        if (isParked && !isClosed()) scheduleNext();
    }
}
