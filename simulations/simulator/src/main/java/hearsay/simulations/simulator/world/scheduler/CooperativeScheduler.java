package hearsay.simulations.simulator.world.scheduler;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/// Runs unmodified blocking code in virtual time. Each task has its own thread, and threads take
/// turns: exactly one runs at a time, either the simulation's or one task's.
///
/// ```
/// simulation  ──────┐            ┌── time passes, nodes answer ──┐
///                   │ turn       │ turn                          │ turn
/// a worker          └── SET … ───┘ waits for the reply           └── resumes
/// ```
///
/// A task yields when it waits ([#await], [#sleep]) and is resumed by an event in the event queue,
/// so the seed determines the order of everything, as if there were a single thread.
///
/// A task that calls `Thread.sleep`, or needs a lock that another task holds, would stall the
/// simulation. It fails with a [SimulationBlockedException] that names the offending line. A wait
/// for a lock that is held outside the simulation takes no virtual time.
public final class CooperativeScheduler implements AutoCloseable {

    /// Decides when a runnable thread is resumed.
    @FunctionalInterface
    public interface Gate {

        /// Runs the continuation, immediately or later.
        void runWhenOpen(Runnable continuation);
    }

    private final EventQueue eventQueue;
    private final List<WorkerThread> activeWorkers = new ArrayList<>();
    private @Nullable WorkerThread current;
    private boolean closed;

    CooperativeScheduler(EventQueue eventQueue) {
        this.eventQueue = eventQueue;
    }

    /// Starts a task as soon as the gate allows it.
    ///
    /// @param task must handle its own exceptions; anything it throws ends the simulation
    public void start(String name, Gate gate, Runnable task) {
        var worker = new WorkerThread(name, gate, task);
        activeWorkers.add(worker);
        resumeAfter(0, worker);
    }

    /// Returns whether the caller is the simulation itself rather than a task.
    public boolean isOnSimulationThread() {
        return current == null;
    }

    /// Waits in virtual time for a stage to complete. Must be called from a task.
    ///
    /// @throws java.util.concurrent.CompletionException if the stage failed
    public <T> T await(CompletionStage<T> stage) {
        var worker = currentWorker();
        var future = stage.toCompletableFuture();
        if (!future.isDone()) {
            var _ = stage.whenComplete((_, _) -> resumeAfter(0, worker));
            worker.yieldTurn();
        }
        return future.join();
    }

    /// Sleeps in virtual time. Must be called from a task.
    public void sleep(long nanos) {
        var worker = currentWorker();
        resumeAfter(nanos, worker);
        worker.yieldTurn();
    }

    /// Terminates all tasks by throwing an error from the call in which each is waiting.
    @Override
    public void close() {
        closed = true;
        for (var worker : List.copyOf(activeWorkers)) {
            if (worker.thread.hasStarted()) unwind(worker);
        }
        activeWorkers.clear();
    }

    /// Unwinds a task. Failures and hangs are ignored because the simulation has already ended.
    private void unwind(WorkerThread worker) {
        try {
            switchTo(worker);
        } catch (IllegalStateException _) {
            worker.thread.thread().interrupt();
        }
    }

    private void resumeAfter(long nanos, WorkerThread worker) {
        var _ =
                eventQueue.after(
                        nanos,
                        () ->
                                worker.gate.runWhenOpen(() -> {
                                    if (!closed) switchTo(worker);
                                }));
    }

    private WorkerThread currentWorker() {
        if (closed) throw new SimulationEndedError();
        var worker = current;
        if (worker == null || worker.thread.thread() != Thread.currentThread())
            throw new IllegalStateException("only the worker that is currently running may wait");
        return worker;
    }

    /// Runs a worker until it waits or finishes.
    private void switchTo(WorkerThread worker) {
        current = worker;
        boolean yielded = worker.thread.run();
        current = null;
        if (!yielded || worker.thread.isFinished()) activeWorkers.remove(worker);
        if (!yielded) {
            // It is unwound last, when the others have released their locks. Otherwise it would
            // keep its own locks, and its place in a lock's queue, from other simulations.
            activeWorkers.add(worker);
            throw interruptBlocked(worker.thread.thread());
        }
        var error = worker.thread.error();
        if (error instanceof SocketGuard.RealSocketError)
            throw new SimulationBlockedException(error);
        if (error != null && !(error instanceof SimulationEndedError))
            throw new IllegalStateException(worker.thread.thread().getName() + " failed", error);
    }

    private List<Thread> threads() {
        return activeWorkers.stream().map(worker -> worker.thread.thread()).toList();
    }

    private static SimulationBlockedException interruptBlocked(Thread thread) {
        var blocked = new SimulationBlockedException(thread);
        thread.interrupt();
        return blocked;
    }

    /// A task and its dedicated thread.
    private final class WorkerThread {

        final Gate gate;
        final TurnThread thread;

        WorkerThread(String name, Gate gate, Runnable task) {
            this.gate = gate;
            thread = TurnThread.of(name, task, CooperativeScheduler.this::threads);
            if (thread instanceof VirtualTurnThread virtualThread)
                StuckWorkerDetector.register(virtualThread);
        }

        void yieldTurn() {
            thread.pause();
            if (closed) throw new SimulationEndedError();
        }
    }

    /// Unwinds a task whose simulation has ended. It is an error so that exception handlers do not
    /// catch it.
    private static final class SimulationEndedError extends Error {

        private static final long serialVersionUID = 1;

        SimulationEndedError() {
            super("the simulation has ended", null, false, false);
        }
    }
}
