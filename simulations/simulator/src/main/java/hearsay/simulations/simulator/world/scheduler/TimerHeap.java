package hearsay.simulations.simulator.world.scheduler;

import java.util.Arrays;

/// A 4-ary min-heap of timers, ordered by due time and then by sequence number.
final class TimerHeap {

    private static final int ARITY = 4;

    private long[] due = new long[1024];
    private long[] order = new long[1024];
    private QueuedEvent[] events = new QueuedEvent[1024];
    private int size;

    int size() {
        return size;
    }

    /// Returns the earliest due time, or `Long.MAX_VALUE` if the heap is empty.
    long firstDue() {
        return size == 0 ? Long.MAX_VALUE : due[0];
    }

    long firstSequence() {
        return size == 0 ? Long.MAX_VALUE : order[0];
    }

    void add(long dueNanos, long sequence, QueuedEvent action) {
        if (size == due.length) grow();
        int index = size++;
        while (index > 0) {
            int parent = (index - 1) / ARITY;
            if (!isBefore(dueNanos, sequence, due[parent], order[parent])) break;
            move(parent, index);
            index = parent;
        }
        put(index, dueNanos, sequence, action);
    }

    QueuedEvent poll() {
        var first = events[0];
        int last = --size;
        long lastDue = due[last];
        long lastSequence = order[last];
        var lastEvent = events[last];
        events[last] = first;
        if (last > 0) siftDown(lastDue, lastSequence, lastEvent);
        return first;
    }

    private void siftDown(long dueNanos, long sequence, QueuedEvent action) {
        int index = 0;
        while (true) {
            int first = index * ARITY + 1;
            if (first >= size) break;
            int minChild = first;
            int end = Math.min(first + ARITY, size);
            for (int child = first + 1; child < end; child++) {
                if (isBefore(due[child], order[child], due[minChild], order[minChild]))
                    minChild = child;
            }
            if (!isBefore(due[minChild], order[minChild], dueNanos, sequence)) break;
            move(minChild, index);
            index = minChild;
        }
        put(index, dueNanos, sequence, action);
    }

    static boolean isBefore(long due, long order, long otherDue, long otherSequence) {
        return due < otherDue || (due == otherDue && order < otherSequence);
    }

    private void move(int from, int to) {
        due[to] = due[from];
        order[to] = order[from];
        events[to] = events[from];
    }

    private void put(int index, long dueNanos, long sequence, QueuedEvent action) {
        due[index] = dueNanos;
        order[index] = sequence;
        events[index] = action;
    }

    private void grow() {
        int capacity = due.length * 2;
        due = Arrays.copyOf(due, capacity);
        order = Arrays.copyOf(order, capacity);
        events = Arrays.copyOf(events, capacity);
    }
}
