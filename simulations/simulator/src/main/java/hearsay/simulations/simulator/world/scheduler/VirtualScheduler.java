package hearsay.simulations.simulator.world.scheduler;

import akka.actor.AbstractScheduler;
import akka.actor.Cancellable;
import akka.actor.Scheduler;
import akka.event.LoggingAdapter;
import com.typesafe.config.Config;
import java.io.Closeable;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadFactory;
import scala.concurrent.ExecutionContext;
import scala.concurrent.duration.FiniteDuration;

/// Runs Akka's timers as events in a world's [EventQueue].
///
/// Akka's own manual scheduler is unsuitable: it sleeps, and it orders simultaneous timers by hash.
public final class VirtualScheduler extends AbstractScheduler implements Closeable {

    private final EventQueue eventQueue = new EventQueue();
    private final List<Runnable> closeTasks = new ArrayList<>();

    /// Called by Akka, reflectively.
    public VirtualScheduler(Config config, LoggingAdapter log, ThreadFactory threads) {}

    EventQueue eventQueue() {
        return eventQueue;
    }

    @Override
    public Cancellable scheduleOnce(
            FiniteDuration delay, Runnable task, ExecutionContext executor) {
        if (task instanceof Scheduler.TaskRunOnClose) closeTasks.add(task);
        return eventQueue.after(delay.toNanos(), () -> executor.execute(task));
    }

    /// Behaves like Akka's implementation, without the thread safety.
    @Override
    public Cancellable scheduleWithFixedDelay(
            FiniteDuration initialDelay,
            FiniteDuration delay,
            Runnable task,
            ExecutionContext executor) {
        var periodicTask = new PeriodicTask(task, delay.toNanos(), executor);
        periodicTask.scheduleNext(initialDelay.toNanos());
        return periodicTask;
    }

    /// A periodic task that re-enqueues itself, because ticks are most of the work in an idle
    /// world.
    private final class PeriodicTask extends QueuedEvent implements Cancellable {

        private final Runnable task;
        private final long delayNanos;
        private final ExecutionContext executor;
        private final Runnable iteration = this::runOnce;

        PeriodicTask(Runnable task, long delayNanos, ExecutionContext executor) {
            this.task = task;
            this.delayNanos = delayNanos;
            this.executor = executor;
        }

        private void scheduleNext(long nanos) {
            eventQueue.schedule(eventQueue.nanos() + nanos, this);
        }

        @Override
        public void run() {
            executor.execute(iteration);
        }

        private void runOnce() {
            task.run();
            if (!isDone) scheduleNext(delayNanos);
        }

        @Override
        public boolean cancel() {
            boolean wasPending = !isDone;
            isDone = true;
            return wasPending;
        }

        @Override
        public boolean isCancelled() {
            return isDone;
        }
    }

    @Override
    @Deprecated
    public Cancellable schedule(
            FiniteDuration delay,
            FiniteDuration interval,
            Runnable task,
            ExecutionContext executor) {
        throw new UnsupportedOperationException("use scheduleWithFixedDelay");
    }

    @Override
    public double maxFrequency() {
        return 1e9;
    }

    @Override
    public void close() {
        for (var task : closeTasks) task.run();
    }
}
