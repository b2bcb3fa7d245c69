package hearsay.simulations.run.realtime;

import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// Timed tasks that any thread may add, and that one thread runs. Tasks with equal times run in the
/// order in which they were added.
final class TaskQueue {

    private record Task(long nanos, long sequence, Runnable action) {}

    private final LongSupplier nanoClock;
    private final PriorityQueue<Task> tasks =
            new PriorityQueue<>(
                    Comparator.comparingLong(Task::nanos).thenComparingLong(Task::sequence));
    private long sequence;

    TaskQueue(LongSupplier nanoClock) {
        this.nanoClock = nanoClock;
    }

    synchronized void at(long nanos, Runnable action) {
        tasks.add(new Task(nanos, sequence++, action));
        notifyAll();
    }

    void after(long delayNanos, Runnable action) {
        at(nanoClock.getAsLong() + delayNanos, action);
    }

    /// Runs the tasks that are due before a time, and returns when that time has come.
    void runUntil(long nanos) throws InterruptedException {
        for (Task task = take(nanos); task != null; task = take(nanos)) task.action().run();
    }

    private synchronized @Nullable Task take(long untilNanos) throws InterruptedException {
        while (true) {
            Task first = tasks.peek();
            boolean isInTime = first != null && first.nanos() < untilNanos;
            long dueNanos = first == null ? untilNanos : Math.min(first.nanos(), untilNanos);
            long waitNanos = dueNanos - nanoClock.getAsLong();
            if (waitNanos <= 0) return isInTime ? tasks.poll() : null;
            TimeUnit.NANOSECONDS.timedWait(this, waitNanos);
        }
    }
}
