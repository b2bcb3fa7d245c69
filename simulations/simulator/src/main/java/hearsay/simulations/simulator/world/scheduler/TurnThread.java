package hearsay.simulations.simulator.world.scheduler;

import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// A thread that runs only while the simulation waits for it.
abstract class TurnThread {

    private boolean isFinished;
    private @Nullable Throwable error;

    /// Creates a lightweight thread if this JVM supports it, or else a platform thread.
    ///
    /// @param peers returns the threads of the same simulation
    static TurnThread of(String name, Runnable work, Supplier<List<Thread>> peers) {
        return VirtualTurnThread.IS_SUPPORTED
                ? new VirtualTurnThread(name, work, peers)
                : new PlatformTurnThread(name, work);
    }

    /// Runs the thread until it pauses or finishes. Called by the simulation.
    ///
    /// @return false if the thread sleeps, or is blocked for good on anything else
    abstract boolean run();

    /// Yields to the simulation until it calls [#run] again. Called by the thread.
    abstract void pause();

    /// Returns the underlying thread, for its name, state and stack trace.
    abstract Thread thread();

    final boolean hasStarted() {
        return thread().getState() != Thread.State.NEW;
    }

    final boolean isFinished() {
        return isFinished;
    }

    /// Returns the throwable that the task threw, or null.
    final @Nullable Throwable error() {
        return error;
    }

    /// Runs the task to completion, capturing anything it throws.
    final void runTask(Runnable work) {
        try {
            SocketGuard.runTask(work);
        } catch (Throwable t) {
            error = t;
        }
        isFinished = true;
    }
}
