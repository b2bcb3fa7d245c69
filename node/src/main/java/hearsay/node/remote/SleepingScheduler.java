package hearsay.node.remote;

import akka.actor.AbstractScheduler;
import akka.actor.Cancellable;
import akka.actor.Scheduler;
import akka.actor.SchedulerException;
import akka.event.LoggingAdapter;
import com.typesafe.config.Config;
import hearsay.node.net.EventLoops;
import java.io.Closeable;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import scala.concurrent.ExecutionContext;
import scala.concurrent.duration.FiniteDuration;

/// An Akka scheduler whose thread sleeps until a timer is due. With one node in the JVM it runs on
/// that node's event loop, so no other thread has to wake the node. With several nodes or none, it
/// has its own thread.
///
/// Akka's default scheduler wakes 100 times per second to poll, which costs more than everything
/// else an idle node does.
public final class SleepingScheduler extends AbstractScheduler implements Closeable {

    /// Configuration path of the event loop's name; an empty name selects a dedicated thread.
    static final String LOOP_CONFIG_PATH = "hearsay.timers-on-loop";

    private final ScheduledExecutorService timer;
    private final boolean ownsTimer;
    private final Set<Runnable> runOnClose = ConcurrentHashMap.newKeySet();

    /// Called by Akka, reflectively.
    public SleepingScheduler(Config config, LoggingAdapter log, ThreadFactory threadFactory) {
        var loop = config.getString(LOOP_CONFIG_PATH);
        ownsTimer = loop.isEmpty();
        timer = ownsTimer ? newTimer(threadFactory) : EventLoops.getOrCreate(loop).next();
    }

    private static ScheduledExecutorService newTimer(ThreadFactory threadFactory) {
        var executor = new ScheduledThreadPoolExecutor(1, threadFactory);
        executor.setRemoveOnCancelPolicy(true);
        return executor;
    }

    @Override
    public Cancellable scheduleOnce(
            FiniteDuration delay, Runnable task, ExecutionContext executor) {
        if (task instanceof Scheduler.TaskRunOnClose) runOnClose.add(task);
        try {
            return new ScheduledTimer(
                    task,
                    timer.schedule(
                            () -> fire(task, executor), delay.toNanos(), TimeUnit.NANOSECONDS));
        } catch (RejectedExecutionException e) {
            throw new IllegalStateException("cannot enqueue after timer shutdown", e);
        }
    }

    /// Overridden because Akka's default implementation schedules a new timer for every repetition.
    @Override
    public Cancellable scheduleWithFixedDelay(
            FiniteDuration delay,
            FiniteDuration interval,
            Runnable task,
            ExecutionContext executor) {
        var receiverTerminated = new AtomicBoolean();
        Runnable repetition =
                () -> {
                    try {
                        task.run();
                    } catch (SchedulerException _) {
                        receiverTerminated.set(true);
                    }
                };
        return new ScheduledTimer(
                task,
                timer.scheduleWithFixedDelay(
                        () -> {
                            // An exception is how a periodic task of an executor ends itself.
                            if (receiverTerminated.get()) throw new CancellationException();
                            executor.execute(repetition);
                        },
                        delay.toNanos(),
                        interval.toNanos(),
                        TimeUnit.NANOSECONDS));
    }

    private void fire(Runnable task, ExecutionContext executor) {
        runOnClose.remove(task);
        executor.execute(task);
    }

    @Override
    @Deprecated
    public Cancellable schedule(
            FiniteDuration delay,
            FiniteDuration interval,
            Runnable task,
            ExecutionContext executor) {
        return scheduleWithFixedDelay(delay, interval, task, executor);
    }

    @Override
    public double maxFrequency() {
        return 1_000;
    }

    @Override
    public void close() {
        if (ownsTimer) timer.shutdownNow();
        for (var task : runOnClose) task.run();
        runOnClose.clear();
    }

    private final class ScheduledTimer implements Cancellable {

        private final Runnable task;
        private final Future<?> future;

        ScheduledTimer(Runnable task, Future<?> future) {
            this.task = task;
            this.future = future;
        }

        @Override
        public boolean cancel() {
            runOnClose.remove(task);
            return future.cancel(false);
        }

        @Override
        public boolean isCancelled() {
            return future.isCancelled();
        }
    }
}
