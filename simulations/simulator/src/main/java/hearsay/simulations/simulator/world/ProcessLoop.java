package hearsay.simulations.simulator.world;

import hearsay.simulations.simulator.world.disk.ProcessDisk;
import hearsay.simulations.simulator.world.network.NetworkEndpoint;
import hearsay.simulations.simulator.world.scheduler.EventQueue;
import hearsay.simulations.simulator.world.scheduler.QueuedEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// The event loop of a modelled process. Like that of Redis, it does not run while the process is
/// paused, or waits for its disk or for the target of a MIGRATE.
///
/// These differ in what comes next. A signal interrupts `epoll_wait`, and a MIGRATE runs after it,
/// so the process then runs its timers before it reads its sockets. After a call to the disk, the
/// sockets come first.
final class ProcessLoop<M> implements ProcessDisk.Caller {
    private static final long FIRST_CRON_NANOS = 1_000_000;

    /// The period of the cron, and the thousandth by which Linux lets a timeout expire late.
    private static final long CRON_NANOS = 100_100_000;

    /// A loop that was woken between two ticks rounds its next timeout up to a multiple of this.
    private static final long TIMEOUT_UNIT_NANOS = 1_000_000;

    private static final long TIMEOUT_POLL_NANOS = 20_000_000;

    private final EventQueue eventQueue;
    private final PausableMailbox<M> mailbox;
    private final Consumer<M> sender;
    private final ProcessDisk disk;
    private final NetworkEndpoint endpoint;
    private final ClientGate clientGate;
    private final RefusalLog refusals;

    /// The timers that have become due while the loop was not running.
    private final List<Runnable> overdue = new ArrayList<>();

    private @Nullable Runnable pendingExit;
    private boolean isPaused;
    private boolean isStopped;
    private int blockCount;
    private long blockedSinceNanos;
    private long blockedUntilNanos;

    /// @param sender sends a message to the process
    ProcessLoop(
            EventQueue eventQueue,
            PausableMailbox<M> mailbox,
            Consumer<M> sender,
            ProcessDisk disk,
            NetworkEndpoint endpoint,
            ClientGate clientGate,
            RefusalLog refusals) {
        this.eventQueue = eventQueue;
        this.mailbox = mailbox;
        this.sender = sender;
        this.disk = disk;
        this.endpoint = endpoint;
        this.clientGate = clientGate;
        this.refusals = refusals;
        disk.setCaller(this);
        endpoint.useEventLoop();
    }

    /// Sends `tick` at the times of Redis' cron, which drifts, and starts a new period after a
    /// stall.
    ///
    /// @param rng null for the mean drift of a busy process, which is faster to simulate. The first
    ///   tick then waits until all nodes have started, so that their links need no packets
    void startCron(M tick, @Nullable RandomGenerator rng) {
        eventQueue.schedule(
                eventQueue.nanos() + (rng == null ? CRON_NANOS : FIRST_CRON_NANOS),
                new QueuedEvent() {
                    private final Runnable timer = this::fire;

                    @Override
                    public void run() {
                        endpoint.runTimer(timer);
                    }

                    private void fire() {
                        if (disk.isKilled()) return;
                        if (isStopped) {
                            overdue.add(this::run);
                            return;
                        }
                        sender.accept(tick);
                        eventQueue.schedule(
                                eventQueue.nanos() + CRON_NANOS + driftNanos(rng), this);
                    }
                });
    }

    private long driftNanos(@Nullable RandomGenerator rng) {
        if (rng == null) return TIMEOUT_UNIT_NANOS / 2;
        return endpoint.takeWakeUp() ? rng.nextLong(TIMEOUT_UNIT_NANOS) : 0;
    }

    void pause() {
        isPaused = true;
        endpoint.forBlockingCalls().pause();
        disk.pause();
        stop();
    }

    void resume() {
        isPaused = false;
        if (!isBlocked()) {
            proceed();
            runOverdue();
        }
        disk.resume();
        endpoint.forBlockingCalls().resume();
    }

    boolean isBlocked() {
        return blockCount > 0;
    }

    @Override
    public void blockFor(long nanos) {
        if (nanos == 0) return;
        blockedUntilNanos = Math.max(blockedUntilNanos, eventQueue.nanos()) + nanos;
        block();
        var _ = eventQueue.at(blockedUntilNanos, this::unblock);
    }

    @Override
    public void blockUntil(CompletionStage<?> done) {
        block();
        var _ = done.whenComplete((_, _) -> unblock());
    }

    /// Blocks in calls on the sockets of [NetworkEndpoint#forBlockingCalls].
    void blockOnSockets(CompletionStage<?> done, Runnable checkTimeout) {
        var pending = done.toCompletableFuture();
        block();
        // The turn that completes the call ends first.
        var _ = pending.thenRun(() -> eventQueue.after(0, this::unblockAfterCommand));
        pollUntil(pending, checkTimeout);
    }

    private void pollUntil(Future<?> done, Runnable check) {
        var _ =
                eventQueue.at(
                        eventQueue.nanos() + TIMEOUT_POLL_NANOS,
                        () -> {
                            if (done.isDone() || disk.isKilled()) return;
                            if (!isPaused) check.run();
                            pollUntil(done, check);
                        });
    }

    /// Lets the process exit once its last calls to the disk have returned.
    void exitWhenUnblocked(Runnable exit) {
        if (isBlocked()) pendingExit = exit;
        else exit.run();
    }

    private void block() {
        if (blockCount++ == 0) blockedSinceNanos = eventQueue.nanos();
        stop();
    }

    private void unblock() {
        if (--blockCount > 0 || disk.isKilled()) return;
        refusals.onStall(blockedSinceNanos, eventQueue.nanos());
        if (isPaused) return;
        proceed();
        if (!overdue.isEmpty()) eventQueue.after(0, this::runOverdue);
    }

    private void unblockAfterCommand() {
        unblock();
        if (!isStopped) runOverdue();
    }

    private void stop() {
        if (isStopped) return;
        isStopped = true;
        mailbox.pause();
        endpoint.pause();
        clientGate.pause();
    }

    private void proceed() {
        isStopped = false;
        mailbox.resume().forEach(sender);
        endpoint.resume();
        clientGate.resume();
        if (pendingExit != null) pendingExit.run();
    }

    private void runOverdue() {
        var timers = List.copyOf(overdue);
        overdue.clear();
        timers.forEach(Runnable::run);
    }

    void kill(boolean abruptly) {
        if (isBlocked() && !disk.isKilled())
            refusals.onStall(blockedSinceNanos, eventQueue.nanos());
        mailbox.kill();
        disk.kill();
        endpoint.detach(abruptly);
        clientGate.close();
    }
}
