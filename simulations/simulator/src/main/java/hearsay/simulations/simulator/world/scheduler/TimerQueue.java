package hearsay.simulations.simulator.world.scheduler;

import java.util.Arrays;

/// The events of an [EventQueue] that are not due soon, ordered by due time and then by sequence
/// number.
///
/// Every node ticks about 100 ms after its previous tick. Ticks are therefore mostly due in
/// insertion order and are kept in a ring buffer; only other timers need the [TimerHeap].
final class TimerQueue {

    private static final long TICK_NANOS = 100_000_000;

    private static final long MAX_DRIFT_NANOS = 2_000_000;

    private final TimerHeap heap = new TimerHeap();
    private long[] due = new long[16];
    private long[] sequences = new long[16];
    private QueuedEvent[] events = new QueuedEvent[16];
    private int head;
    private int tickCount;

    private long firstDue = Long.MAX_VALUE;
    private long firstSequence = Long.MAX_VALUE;
    private boolean isTickFirst;

    int size() {
        return tickCount + heap.size();
    }

    /// Returns the earliest due time, or `Long.MAX_VALUE` if the queue is empty.
    long firstDue() {
        return firstDue;
    }

    /// Returns whether all queued events come after the given due time and sequence number.
    boolean isAfter(long otherDue, long otherSequence) {
        return TimerHeap.isBefore(otherDue, otherSequence, firstDue, firstSequence);
    }

    /// @param sequence the sequence number, greater than all previous ones
    /// @param delayNanos the delay from the current time, which never decreases
    void add(long dueNanos, long sequence, QueuedEvent action, long delayNanos) {
        boolean isTick =
                delayNanos >= TICK_NANOS
                        && delayNanos < TICK_NANOS + MAX_DRIFT_NANOS
                        && (tickCount == 0
                                || dueNanos >= due[head + tickCount - 1 & due.length - 1]);
        if (isTick) addTick(dueNanos, sequence, action);
        else heap.add(dueNanos, sequence, action);
        if (dueNanos >= firstDue) return;
        firstDue = dueNanos;
        firstSequence = sequence;
        isTickFirst = isTick;
    }

    private void addTick(long dueNanos, long sequence, QueuedEvent action) {
        if (tickCount == due.length) grow();
        int index = head + tickCount++ & due.length - 1;
        due[index] = dueNanos;
        sequences[index] = sequence;
        events[index] = action;
    }

    /// Removes and returns the earliest event. The queue must not be empty.
    QueuedEvent poll() {
        var first = isTickFirst ? pollTick() : heap.poll();
        firstDue = heap.firstDue();
        firstSequence = heap.firstSequence();
        isTickFirst = tickCount > 0 && isAfter(due[head], sequences[head]);
        if (isTickFirst) {
            firstDue = due[head];
            firstSequence = sequences[head];
        }
        return first;
    }

    private QueuedEvent pollTick() {
        var first = events[head];
        head = head + 1 & due.length - 1;
        tickCount--;
        return first;
    }

    /// Doubles the ring buffer, moving the wrapped entries before the head behind the others.
    private void grow() {
        int capacity = due.length;
        due = Arrays.copyOf(due, 2 * capacity);
        sequences = Arrays.copyOf(sequences, 2 * capacity);
        events = Arrays.copyOf(events, 2 * capacity);
        System.arraycopy(due, 0, due, capacity, head);
        System.arraycopy(sequences, 0, sequences, capacity, head);
        System.arraycopy(events, 0, events, capacity, head);
    }
}
