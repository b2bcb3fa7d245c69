package hearsay.simulations.runtime;

import java.util.Arrays;

/// What an [Agenda] has to do later than in a moment, by when it is due and then by its number.
///
/// Every node ticks a tenth of a second after its last tick. Ticks are therefore due in the order
/// in which they are added, and stand in a ring; only the other timers need the [DeedHeap].
final class LaterDeeds {

    private static final long TICK_NANOS = 100_000_000;

    private final DeedHeap heap = new DeedHeap();
    private long[] due = new long[16];
    private long[] order = new long[16];
    private Occurrence[] deeds = new Occurrence[16];
    private int head;
    private int ticks;

    private long firstDue = Long.MAX_VALUE;
    private long firstOrder = Long.MAX_VALUE;
    private boolean isTickFirst;

    int size() {
        return ticks + heap.size();
    }

    /// `Long.MAX_VALUE` if there is none.
    long firstDue() {
        return firstDue;
    }

    /// Whether all come after one that is due then and has that number.
    boolean isAfter(long otherDue, long otherOrder) {
        return DeedHeap.isBefore(otherDue, otherOrder, firstDue, firstOrder);
    }

    /// @param number greater than all before
    /// @param delayNanos from the present, which never goes back
    void add(long dueNanos, long number, Occurrence deed, long delayNanos) {
        boolean isTick = delayNanos == TICK_NANOS;
        if (isTick) addTick(dueNanos, number, deed);
        else heap.add(dueNanos, number, deed);
        if (dueNanos >= firstDue) return;
        firstDue = dueNanos;
        firstOrder = number;
        isTickFirst = isTick;
    }

    private void addTick(long dueNanos, long number, Occurrence deed) {
        if (ticks == due.length) grow();
        int at = head + ticks++ & due.length - 1;
        due[at] = dueNanos;
        order[at] = number;
        deeds[at] = deed;
    }

    /// Removes the first one; only if there is one.
    Occurrence take() {
        var first = isTickFirst ? takeTick() : heap.take();
        firstDue = heap.firstDue();
        firstOrder = heap.firstOrder();
        isTickFirst = ticks > 0 && isAfter(due[head], order[head]);
        if (isTickFirst) {
            firstDue = due[head];
            firstOrder = order[head];
        }
        return first;
    }

    private Occurrence takeTick() {
        var first = deeds[head];
        head = head + 1 & due.length - 1;
        ticks--;
        return first;
    }

    /// Those before the head go behind the others.
    private void grow() {
        int capacity = due.length;
        due = Arrays.copyOf(due, 2 * capacity);
        order = Arrays.copyOf(order, 2 * capacity);
        deeds = Arrays.copyOf(deeds, 2 * capacity);
        System.arraycopy(due, 0, due, capacity, head);
        System.arraycopy(order, 0, order, capacity, head);
        System.arraycopy(deeds, 0, deeds, capacity, head);
    }
}
