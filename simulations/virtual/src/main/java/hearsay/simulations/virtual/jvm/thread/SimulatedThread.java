package hearsay.simulations.virtual.jvm.thread;

import hearsay.simulations.observer.eventlog.WorldEvent;
import hearsay.simulations.simulator.world.scheduler.ScheduledTask;
import hearsay.simulations.virtual.jvm.jdk.Coroutine;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// The scheduling state of one application thread, and the ways in which it blocks. Methods that
/// block must be called by the thread itself.
public final class SimulatedThread {

    /// The deadline of a wait without a timeout.
    public static final long NEVER = Long.MAX_VALUE;

    /// Timeouts beyond a hundred years are treated as none, which keeps deadlines from overflowing.
    private static final long MAX_TIMEOUT_NANOS = 100L * 365 * 24 * 3600 * 1_000_000_000;

    /// Number of polls in one turn after which the thread is assumed to be busy-waiting.
    private static final int MAX_POLLS = 1_000;

    /// The virtual time that a busy-waiting thread lets pass before it continues.
    private static final long BUSY_WAIT_NANOS = 1_000_000;

    /// The monitors that the thread has entered, innermost last. An entry is null while the thread
    /// has released it in `Object.wait`.
    final List<@Nullable Object> enteredMonitors = new ArrayList<>();

    /// The monitor that the thread is waiting to enter, or to be notified on.
    @Nullable Object awaitedMonitor;

    private final Scheduler scheduler;
    private final Thread identity;
    private final Signal termination = new Signal();
    private final List<Runnable> beforeBlocking = new ArrayList<>();
    private final Runnable turn;
    private Thread.State state = Thread.State.NEW;
    private @Nullable ApplicationProcess process;
    private @Nullable Coroutine coroutine;
    private @Nullable ScheduledTask timeout;
    private long lastDeadline = NEVER;
    private long turnCount;
    private boolean hasPermit;
    private int pollsInTurn;
    private int consecutiveYields;

    SimulatedThread(Scheduler scheduler, Thread identity) {
        this.scheduler = scheduler;
        this.identity = identity;
        turn = () -> scheduler.runTurn(this);
    }

    public Scheduler scheduler() {
        return scheduler;
    }

    /// Returns the object that the application knows as this thread.
    public Thread identity() {
        return identity;
    }

    public ApplicationProcess process() {
        return Objects.requireNonNull(process);
    }

    public Thread.State state() {
        return state;
    }

    public boolean isAlive() {
        return state != Thread.State.NEW && state != Thread.State.TERMINATED;
    }

    /// Returns the time at which the wait of a blocked thread expires, or [#NEVER].
    long deadline() {
        return lastDeadline;
    }

    long turnCount() {
        return turnCount;
    }

    public StackTraceElement[] stackTrace() {
        if (coroutine == null || scheduler.running() == this) return new StackTraceElement[0];
        return coroutine.stackTrace();
    }

    /// Returns whether the thread is inside the JVM's loading, linking or initialization of a
    /// class. Such work happens in only one seed per JVM, so it must not affect the simulation.
    public boolean isInOneTimeSetup() {
        return coroutine().isPinned();
    }

    /// Returns the actions that run whenever the thread is about to block. The list is mutable.
    public List<Runnable> beforeBlocking() {
        return beforeBlocking;
    }

    // Life cycle.

    public void start(ApplicationProcess owner) {
        if (state != Thread.State.NEW) throw new IllegalThreadStateException();
        process = owner;
        coroutine = new Coroutine(identity, this::runBody);
        makeRunnable();
    }

    void resume() {
        pollsInTurn = 0;
        turnCount++;
        coroutine().resume();
        if (state == Thread.State.TERMINATED) coroutine = null;
    }

    @SuppressWarnings("DoNotCall") // Runs the thread on the coroutine's stack.
    private void runBody() {
        try {
            identity.run();
        } catch (Scheduler.StoppedError _) {
            // The scheduler reports the cause.
        } catch (Throwable e) {
            reportUncaught(e);
        } finally {
            state = Thread.State.TERMINATED;
            termination.signalAll();
        }
    }

    /// A failed assertion is reported even if the application has a handler, which may only log it.
    private void reportUncaught(Throwable error) {
        var handler = identity.getUncaughtExceptionHandler();
        boolean hasHandler =
                !(handler instanceof ThreadGroup) || scheduler.jdkState().hasOwnDefaultHandler();
        if (!hasHandler || error instanceof AssertionError) notifyListener(error);
        if (!hasHandler) return;
        try {
            handler.uncaughtException(identity, error);
        } catch (RuntimeException | Error e) {
            // The JVM ignores what a handler throws.
            if (e instanceof AssertionError) notifyListener(e);
        }
    }

    private void notifyListener(Throwable error) {
        process()
                .worker()
                .logEvent(
                        WorldEvent.WORKER_FAILS,
                        "fails in thread %s: %s".formatted(identity.getName(), error));
        var listener = scheduler.uncaughtExceptionListener();
        if (listener != null) listener.accept(identity, error);
    }

    // Time.

    public long nanoTime() {
        return scheduler.eventQueue().nanos();
    }

    public long currentTimeMillis() {
        return process().worker().currentTimeMillis();
    }

    public long deadlineAfter(long nanos) {
        return nanos > MAX_TIMEOUT_NANOS ? NEVER : nanoTime() + Math.max(0, nanos);
    }

    /// Returns the deadline for a timeout in the convention of sockets and `Object.wait`, where 0
    /// means none.
    public long deadlineOfTimeout(long millis) {
        return millis == 0 || millis > MAX_TIMEOUT_NANOS / 1_000_000
                ? NEVER
                : deadlineAfter(millis * 1_000_000);
    }

    /// Records that the thread has checked for a change without blocking, for example by reading
    /// the clock. Nothing changes during a turn, so a thread that keeps polling has to let time
    /// pass.
    public void onPoll() {
        if (++pollsInTurn < MAX_POLLS) return;
        pollsInTurn = 0;
        if (!isInOneTimeSetup()) sleepUninterruptibly(BUSY_WAIT_NANOS);
    }

    // Blocking.

    public void sleep(long nanos) throws InterruptedException {
        long deadline = deadlineAfter(nanos);
        do {
            throwIfInterrupted();
            block(deadline);
        } while (nanoTime() < deadline);
        throwIfInterrupted();
    }

    public void sleepUninterruptibly(long nanos) {
        long deadline = deadlineAfter(nanos);
        do {
            block(deadline);
        } while (nanoTime() < deadline);
    }

    /// Lets other threads run. A loop of yields waits longer each time, so that it reaches distant
    /// events in few turns.
    public void yieldTurn() {
        if (isInOneTimeSetup()) return;
        int yields = consecutiveYields;
        block(deadlineAfter(Math.min(BUSY_WAIT_NANOS, 1_000L * yields)));
        consecutiveYields = yields + 1;
    }

    /// Blocks like `LockSupport.park`.
    public void park(long deadline) {
        // Some callers park again at once, with the interrupt status still set or no time left.
        if (hasPermit || identity.isInterrupted()) onPoll();
        else block(deadline);
        hasPermit = false;
    }

    public void unpark() {
        if (wakeFromAnyThread()) hasPermit = true;
    }

    /// Blocks the calling thread until this one has ended.
    public void join(long timeoutMillis) throws InterruptedException {
        var caller = Scheduler.current();
        long deadline = caller.deadlineOfTimeout(timeoutMillis);
        while (isAlive() && caller.nanoTime() < deadline) {
            throwIfInterrupted();
            termination.await(deadline);
        }
    }

    /// Ends the turn until the thread is woken or the deadline has passed. The thread may be woken
    /// for an unrelated reason, so callers check their condition in a loop.
    void block(long deadline) {
        block(deadline, deadline == NEVER ? Thread.State.WAITING : Thread.State.TIMED_WAITING);
    }

    void block(long deadline, Thread.State blockedState) {
        for (int i = 0; i < beforeBlocking.size(); i++) beforeBlocking.get(i).run();
        state = blockedState;
        lastDeadline = deadline;
        consecutiveYields = 0;
        if (deadline != NEVER)
            timeout =
                    scheduler
                            .eventQueue()
                            .at(deadline + scheduler.nextWakeupDelayNanos(), this::onTimeout);
        if (coroutine().suspend()) return;
        state = Thread.State.RUNNABLE;
        throw Scheduler.escape(
                "waits inside a native call, or while the JVM initializes a class that is shared with the simulator",
                "A simulated thread cannot be suspended there: move the wait out of the static initializer.");
    }

    void suspendForever() {
        var _ = coroutine().suspend();
        throw new Scheduler.StoppedError();
    }

    /// Makes the thread runnable if it is blocked.
    void wake() {
        if (!isAlive() || state == Thread.State.RUNNABLE) return;
        if (timeout != null) timeout.cancel();
        timeout = null;
        makeRunnable();
    }

    private boolean wakeFromAnyThread() {
        if (!Scheduler.isForeignThread()) {
            wake();
            return true;
        }
        scheduler.recordEscape(
                Thread.currentThread(),
                "is not part of the simulation, but wakes its thread \"%s\""
                        .formatted(identity.getName()),
                "Create executors and clients inside the simulated code, and share no lock or future with code outside it.");
        return false;
    }

    private void makeRunnable() {
        state = Thread.State.RUNNABLE;
        var _ = scheduler.eventQueue().after(scheduler.nextWakeupDelayNanos(), this::dispatch);
    }

    private void onTimeout() {
        timeout = null;
        state = Thread.State.RUNNABLE;
        dispatch();
    }

    private void dispatch() {
        process().worker().runWhenOpen(turn);
    }

    private Coroutine coroutine() {
        return Objects.requireNonNull(coroutine);
    }

    static void throwIfInterrupted() throws InterruptedException {
        if (Thread.interrupted()) throw new InterruptedException();
    }
}
