package hearsay.simulations.simulator.world.scheduler;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedTransferQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.AbstractOwnableSynchronizer;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// A virtual thread whose carrier is the simulation's own thread. A handoff is a method call and
/// takes less than a microsecond.
///
/// The JDK has no public API for choosing the carrier of a virtual thread, but has an internal one
/// in `java.lang`, which the launcher opens (`--add-opens java.base/java.lang=ALL-UNNAMED`).
///
/// A worker also leaves its carrier when it waits for a lock. Seeds that run side by side share
/// locks, such as that of `System.out` or of a logger. The simulation then waits until the worker
/// can go on, and runs nothing else, so that the wait leaves no trace in the history.
final class VirtualTurnThread extends TurnThread {

    private static final @Nullable Method FACTORY_METHOD = findFactoryMethod();

    static final boolean IS_SUPPORTED = FACTORY_METHOD != null;

    /// The interval at which the cause of a wait is examined. Most waits for a lock are shorter.
    private static final long POLL_MILLIS = 10;

    /// Number of polls for which a thread outside the simulation may hold a lock: 30 seconds.
    private static final int MAX_POLLS = 3_000;

    /// Number of consecutive polls for which a wait may have no known owner: one second.
    private static final int MAX_OWNERLESS_POLLS = 100;

    private final Thread thread;
    private final Supplier<List<Thread>> peers;

    /// Receives the continuation that resumes the thread, from whichever thread has woken it.
    private final BlockingQueue<Runnable> continuations = new LinkedTransferQueue<>();

    private boolean isPaused;
    private long turnCount;
    private volatile long currentTurn;

    /// @param peers returns the threads of the same simulation
    VirtualTurnThread(String name, Runnable work, Supplier<List<Thread>> peers) {
        this.peers = peers;
        thread = newThread(continuations::add, name, () -> runTask(work));
    }

    @Override
    Thread thread() {
        return thread;
    }

    @Override
    void pause() {
        isPaused = true;
        while (isPaused) LockSupport.park();
    }

    @Override
    boolean run() {
        isPaused = false;
        currentTurn = ++turnCount;
        if (hasStarted()) LockSupport.unpark(thread);
        else thread.start();
        try {
            while (!isPaused && !isFinished()) {
                Runnable continuation = continuations.poll();
                if (continuation == null) continuation = awaitContinuation();
                if (continuation == null) return false;
                continuation.run();
            }
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("the simulation was interrupted", e);
        } finally {
            currentTurn = 0;
        }
    }

    /// Returns null if the thread sleeps, or waits for something that will not come.
    private @Nullable Runnable awaitContinuation() throws InterruptedException {
        if (isSleeping()) return null;
        int ownerlessPolls = 0;
        for (int polls = 0; polls < MAX_POLLS && ownerlessPolls < MAX_OWNERLESS_POLLS; polls++) {
            Runnable continuation = continuations.poll(POLL_MILLIS, TimeUnit.MILLISECONDS);
            if (continuation != null) return continuation;
            switch (LockOwners.find(thread, peers.get())) {
                case PEER -> {
                    return null;
                }
                case OUTSIDER -> ownerlessPolls = 0;
                case UNKNOWN -> ownerlessPolls++;
            }
        }
        return null;
    }

    private boolean isSleeping() {
        return thread.getState() == Thread.State.TIMED_WAITING
                && !(LockSupport.getBlocker(thread) instanceof AbstractOwnableSynchronizer);
    }

    /// Returns the number of the turn that is running, or 0 between turns. Thread-safe.
    long currentTurn() {
        return currentTurn;
    }

    private static @Nullable Method findFactoryMethod() {
        try {
            var method =
                    Class.forName("java.lang.ThreadBuilders")
                            .getDeclaredMethod(
                                    "newVirtualThread",
                                    Executor.class,
                                    String.class,
                                    int.class,
                                    Runnable.class);
            return method.trySetAccessible() ? method : null;
        } catch (ReflectiveOperationException _) {
            return null;
        }
    }

    private static Thread newThread(Executor carrier, String name, Runnable work) {
        if (FACTORY_METHOD == null)
            throw new IllegalStateException(
                    "this JVM does not support virtual threads with a custom scheduler");
        try {
            return (Thread) FACTORY_METHOD.invoke(null, carrier, name, 0, work);
        } catch (IllegalAccessException | InvocationTargetException e) {
            throw new IllegalStateException(e);
        }
    }
}
