package hearsay.simulations.virtual.jvm.thread;

import hearsay.simulations.observer.eventlog.EventLog;
import hearsay.simulations.simulator.world.scheduler.EventQueue;
import hearsay.simulations.virtual.jvm.jdk.IdentityHashes;
import hearsay.simulations.virtual.jvm.jdk.JdkInternals;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/// Runs the threads of simulated applications, one turn at a time, as events of a world.
///
/// A turn lasts until the thread blocks, and takes no virtual time. A woken thread runs after a
/// random delay, so that the seed decides the order of threads that become runnable together.
/// Threads are never preempted: a simulation finds faults of protocols and timeouts, not data
/// races.
///
/// The patched JDK is shared by the whole JVM, so only one scheduler is open at a time.
public final class Scheduler {

    /// Simulated threads have IDs from here on, which is how patched code recognizes them.
    public static final long FIRST_THREAD_ID = 1L << 40;

    /// The range of the time from waking a thread until it runs, as on an idle Linux machine.
    private static final int MIN_WAKEUP_NANOS = 5_000;

    private static final int MAX_WAKEUP_NANOS = 50_000;

    private static final long THREAD_ID = JdkInternals.fieldOffset(Thread.class, "tid");
    private static final Semaphore EXCLUSIVE = new Semaphore(1, true);

    private static volatile @Nullable Scheduler active;

    /// Makes every loop of application code call [#stopCurrentThread].
    private static volatile boolean isStopRequested;

    private final Thread simulationThread = Thread.currentThread();
    private final IdentityHashes identityHashes = new IdentityHashes();
    private final List<SimulatedThread> threadsById = new ArrayList<>();
    private final Monitors monitors = new Monitors();
    private final CaughtAssertions caughtAssertions = new CaughtAssertions();
    private final AtomicBoolean isClosed = new AtomicBoolean();
    private final EventQueue eventQueue;
    private final EventLog eventLog;
    private final SplittableRandom wakeupDelays;
    private final JdkState jdkState;
    private final Watchdog watchdog;
    private @Nullable BiConsumer<Thread, Throwable> uncaughtExceptionListener;
    private volatile @Nullable SimulatedThread running;
    private volatile @Nullable SimulationEscapeException escape;

    private Scheduler(EventQueue eventQueue, EventLog eventLog, long seed) {
        this.eventQueue = eventQueue;
        this.eventLog = eventLog;
        var seeds = new SplittableRandom(seed);
        wakeupDelays = seeds.split();
        jdkState = new JdkState(seeds);
        watchdog = new Watchdog(this, simulationThread);
    }

    /// Opens a scheduler on the world's thread, after the previous one has been closed.
    public static Scheduler open(EventQueue eventQueue, EventLog eventLog, long seed) {
        if (Thread.currentThread().isVirtual() || isSimulated() || isSimulationThread())
            throw new IllegalStateException(
                    "A simulation must start on a platform thread that is not part of another simulation.");
        EXCLUSIVE.acquireUninterruptibly();
        var scheduler = new Scheduler(eventQueue, eventLog, seed);
        isStopRequested = false;
        active = scheduler;
        scheduler.watchdog.start();
        return scheduler;
    }

    /// Drops all threads where they wait.
    public void close() {
        if (isClosed.getAndSet(true)) return;
        active = null;
        watchdog.interrupt();
        try {
            jdkState.close();
        } finally {
            EXCLUSIVE.release();
        }
    }

    public static boolean isSimulated() {
        return isSimulated(Thread.currentThread());
    }

    public static boolean isSimulated(Thread thread) {
        return thread.threadId() >= FIRST_THREAD_ID;
    }

    /// Returns whether a simulation is running, and the caller is no part of it.
    public static boolean isForeignThread() {
        return active != null && !isSimulated() && !isSimulationThread();
    }

    static boolean isPartOfSimulation(Thread thread) {
        var scheduler = active;
        return isSimulated(thread) || (scheduler != null && scheduler.simulationThread == thread);
    }

    private static boolean isSimulationThread() {
        var scheduler = active;
        return scheduler != null && scheduler.simulationThread == Thread.currentThread();
    }

    /// Returns the calling thread, which must be simulated.
    public static SimulatedThread current() {
        var scheduler = active;
        var thread = scheduler == null ? null : scheduler.running;
        if (thread != null && thread.identity() == Thread.currentThread()) return thread;
        if (isSimulated()) throw new StoppedError();
        throw new IllegalStateException("Only a thread of a simulated application may do this.");
    }

    /// Returns the state of a thread; null if it is not simulated, or its simulation has ended.
    public static @Nullable SimulatedThread find(Thread identity) {
        var scheduler = active;
        long index = identity.threadId() - FIRST_THREAD_ID;
        if (scheduler == null || index < 0 || index >= scheduler.threadsById.size()) return null;
        var thread = scheduler.threadsById.get((int) index);
        return thread.identity() == identity ? thread : null;
    }

    /// Makes a thread that has not been started part of the simulation, if it is not yet.
    public SimulatedThread adopt(Thread identity) {
        var known = find(identity);
        if (known != null) return known;
        JdkInternals.putLong(identity, THREAD_ID, FIRST_THREAD_ID + threadsById.size());
        jdkState.seedThreadLocalRandom(identity);
        var thread = new SimulatedThread(this, identity);
        threadsById.add(thread);
        return thread;
    }

    public void onUncaughtException(BiConsumer<Thread, Throwable> listener) {
        uncaughtExceptionListener = listener;
    }

    /// Returns one line for each live thread, with the place where it waits.
    public String threadDump() {
        var dump = new StringBuilder();
        for (var thread : liveThreads()) {
            dump.append(
                    "%s, thread \"%s\": %s at %s\n"
                            .formatted(
                                    thread.process().worker().name(),
                                    thread.identity().getName(),
                                    thread.state(),
                                    SimulationEscapeException.callSite(thread.stackTrace())));
        }
        return dump.toString();
    }

    List<SimulatedThread> liveThreads() {
        return threadsById.stream()
                .filter(thread -> thread.isAlive() && !thread.process().isKilled())
                .toList();
    }

    public CaughtAssertions caughtAssertions() {
        return caughtAssertions;
    }

    public EventQueue eventQueue() {
        return eventQueue;
    }

    public JdkState jdkState() {
        return jdkState;
    }

    Monitors monitors() {
        return monitors;
    }

    @Nullable BiConsumer<Thread, Throwable> uncaughtExceptionListener() {
        return uncaughtExceptionListener;
    }

    @Nullable SimulatedThread running() {
        return running;
    }

    long nextWakeupDelayNanos() {
        return wakeupDelays.nextInt(MIN_WAKEUP_NANOS, MAX_WAKEUP_NANOS);
    }

    /// Gives a thread one turn.
    ///
    /// @throws SimulationEscapeException if a guard has fired
    void runTurn(SimulatedThread thread) {
        if (isClosed.get() || thread.process().isKilled()) return;
        throwIfEscaped();
        eventLog.mixIntoHash(eventQueue.nanos() * 31 + thread.identity().threadId());
        Watchdog.recordProgress();
        monitors.onResumed(thread);
        running = thread;
        identityHashes.makeConstant();
        try {
            thread.resume();
        } finally {
            identityHashes.restore();
            running = null;
        }
        monitors.onSuspended(thread);
        throwIfEscaped();
    }

    // Guards.

    /// Ends the simulation because the calling thread reaches outside it.
    ///
    /// @param action a verb phrase, such as "starts a process"
    /// @param advice a sentence that says what to do
    /// @return an error to throw, which releases the JDK's locks as it unwinds the thread. Catching
    ///   it does not save the simulation.
    public static Error escape(String action, String advice) {
        current().scheduler().recordEscape(Thread.currentThread(), action, advice);
        return new StoppedError();
    }

    void recordEscape(Thread thread, String action, String advice) {
        if (escape == null) {
            var stack = SimulationEscapeException.applicationFrames(thread.getStackTrace());
            escape = new SimulationEscapeException(thread.getName(), action, advice, stack);
        }
        // Set last, because a thread that sees it without a cause blames the timeout.
        isStopRequested = true;
    }

    public void throwIfEscaped() {
        var recorded = escape;
        if (recorded != null) throw recorded;
    }

    public static boolean isStopRequested() {
        return isStopRequested;
    }

    static void requestStop() {
        isStopRequested = true;
    }

    /// Ends the current turn for good, after a guard or the [Watchdog] has asked for it.
    public static void stopCurrentThread() {
        if (!isSimulated()) return;
        var thread = current();
        thread.scheduler().recordEscape(thread.identity(), Watchdog.action(), Watchdog.ADVICE);
        thread.suspendForever();
    }

    /// Unwinds a thread whose simulation has failed or ended.
    static final class StoppedError extends Error {

        private static final long serialVersionUID = 1;

        StoppedError() {
            super("the simulation has stopped", null, false, false);
        }
    }
}
