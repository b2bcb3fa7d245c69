package hearsay.simulations.simulator.world.scheduler;

/// The virtual clock and event queue of a world. Time jumps from one event to the next. Events due
/// at the same nanosecond run in the order in which they were scheduled, so that a run depends only
/// on its seed.
///
/// ```
/// near     packets and clients that are due soon: few, sorted, earliest last
/// timers   all others, see [TimerQueue]
/// ```
///
/// Most events were scheduled a moment earlier and can bypass the heap. Keys are stored in separate
/// arrays so that comparing them does not chase pointers.
public final class EventQueue {

    /// Capacity of the sorted array. Beyond this size, insertion is as slow as in the heap.
    private static final int NEAR_CAPACITY = 32;

    private static final long NEAR_HORIZON_NANOS = 50_000_000;

    private final long[] nearDueNanos = new long[NEAR_CAPACITY];
    private final long[] nearSequence = new long[NEAR_CAPACITY];
    private final QueuedEvent[] nearEvents = new QueuedEvent[NEAR_CAPACITY];
    private int nearSize;
    private final TimerQueue timers = new TimerQueue();
    private long nowNanos;
    private long nextSequence;
    private long executedCount;

    /// Nanoseconds since the world began.
    public long nanos() {
        return nowNanos;
    }

    /// Returns the number of events executed so far.
    public long executedCount() {
        return executedCount;
    }

    /// Returns the number of queued events, including cancelled ones.
    public int size() {
        return nearSize + timers.size();
    }

    /// @param delayNanos the delay from now; a negative delay is due immediately
    public ScheduledTask after(long delayNanos, Runnable action) {
        return at(nowNanos + Math.max(0, delayNanos), action);
    }

    /// @param dueNanos the time since the world began; a past time is due immediately
    public ScheduledTask at(long dueNanos, Runnable action) {
        var task = new ScheduledTask(action);
        schedule(dueNanos, task);
        return task;
    }

    /// Schedules an event without creating a cancellation handle, which is cheaper.
    public void schedule(long dueNanos, QueuedEvent action) {
        long due = Math.max(nowNanos, dueNanos);
        if (nearSize == NEAR_CAPACITY || due - nowNanos > NEAR_HORIZON_NANOS) {
            timers.add(due, nextSequence++, action, due - nowNanos);
            return;
        }
        int index = nearSize++;
        for (; index > 0 && nearDueNanos[index - 1] <= due; index--) {
            nearDueNanos[index] = nearDueNanos[index - 1];
            nearSequence[index] = nearSequence[index - 1];
            nearEvents[index] = nearEvents[index - 1];
        }
        nearDueNanos[index] = due;
        nearSequence[index] = nextSequence++;
        nearEvents[index] = action;
    }

    /// Advances the clock to the next event and runs it.
    ///
    /// @return false if there was no event
    public boolean runNext() {
        return runNextUntil(Long.MAX_VALUE);
    }

    /// Runs the next event if it is due at or before the given time.
    public boolean runNextUntil(long untilNanos) {
        while (true) {
            int last = nearSize - 1;
            boolean isNear = last >= 0 && timers.isAfter(nearDueNanos[last], nearSequence[last]);
            long due = isNear ? nearDueNanos[last] : timers.firstDue();
            if (due > untilNanos || due == Long.MAX_VALUE) return false;
            // A removed event stays in its array until the array slot is reused.
            var action = isNear ? nearEvents[--nearSize] : timers.poll();
            if (action.isDone) continue;
            nowNanos = due;
            executedCount++;
            action.run();
            return true;
        }
    }

    /// Advances the clock to the given time. Call only when no event is due earlier.
    void advanceTo(long nanos) {
        nowNanos = Math.max(nowNanos, nanos);
    }
}
