package hearsay.simulations.simulator.world.scheduler;

import akka.actor.Cancellable;
import org.jspecify.annotations.Nullable;

/// A scheduled task that can be cancelled.
public final class ScheduledTask extends QueuedEvent implements Cancellable {

    private @Nullable Runnable action;

    ScheduledTask(Runnable action) {
        this.action = action;
    }

    /// Runs the task once, unless it was cancelled.
    @Override
    public void run() {
        var task = action;
        cancel();
        if (task != null) task.run();
    }

    @Override
    public boolean cancel() {
        boolean pending = !isDone;
        isDone = true;
        action = null;
        return pending;
    }

    /// Returns whether the task was cancelled or has already run.
    @Override
    public boolean isCancelled() {
        return isDone;
    }
}
