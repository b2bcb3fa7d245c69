package hearsay.node.net;

import hearsay.node.fault.Timers;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.LoggerFactory;

/// Timers on an event loop.
public record LoopTimers(ScheduledExecutorService loop) implements Timers {

    @Override
    public void schedule(long delayNanos, Runnable task) {
        try {
            var _ = loop.schedule(() -> run(task), delayNanos, TimeUnit.NANOSECONDS);
        } catch (RejectedExecutionException _) {
            // The loop has ended, and its connections with it.
        }
    }

    /// Runs a task and logs its failure, which would otherwise vanish in the unused future.
    private static void run(Runnable task) {
        try {
            task.run();
        } catch (RuntimeException failure) {
            LoggerFactory.getLogger(LoopTimers.class).error("A timer task failed", failure);
        }
    }
}
