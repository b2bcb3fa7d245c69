package hearsay.simulations.runtime;

/// What is to happen, and when: the clock of a world and its queue of events. Time jumps from one
/// appointment to the next. Those due at the same nanosecond come in the order in which they were
/// made, so that a run depends on nothing but its seed.
///
/// ```
///   next    packets and clients that are due in a moment: few, in order, the next one last
///   later   all others, see [LaterDeeds]
/// ```
///
/// Most of what happens was sent a moment ago: it need not pass a heap. Keys stand in arrays of
/// their own, for comparing them must not mean chasing pointers.
public final class Agenda {

    /// How many are kept in order: to put one among more of them takes as long as the heap does.
    private static final int MOST_NEXT = 32;

    private static final long MOMENT_NANOS = 50_000_000;

    private final long[] nextDue = new long[MOST_NEXT];
    private final long[] nextOrder = new long[MOST_NEXT];
    private final Occurrence[] nextDeeds = new Occurrence[MOST_NEXT];
    private int nextSize;
    private final LaterDeeds later = new LaterDeeds();
    private long nowNanos;
    private long made;
    private long kept;

    /// Nanoseconds since the world began.
    public long nanos() {
        return nowNanos;
    }

    /// How many appointments have been kept: a measure of how much has happened.
    public long kept() {
        return kept;
    }

    /// How many appointments wait, cancelled ones included.
    public int waiting() {
        return nextSize + later.size();
    }

    /// @param delayNanos from now; what is negative is due at once
    public Appointment after(long delayNanos, Runnable deed) {
        return at(nowNanos + Math.max(0, delayNanos), deed);
    }

    /// @param dueNanos since the world began; what is past is due at once
    public Appointment at(long dueNanos, Runnable deed) {
        var appointment = new Appointment(deed);
        surelyAt(dueNanos, appointment);
        return appointment;
    }

    /// The same for what is never cancelled, which costs less.
    public void surelyAt(long dueNanos, Occurrence deed) {
        long due = Math.max(nowNanos, dueNanos);
        if (nextSize == MOST_NEXT || due - nowNanos > MOMENT_NANOS) {
            later.add(due, made++, deed, due - nowNanos);
            return;
        }
        int at = nextSize++;
        for (; at > 0 && nextDue[at - 1] <= due; at--) {
            nextDue[at] = nextDue[at - 1];
            nextOrder[at] = nextOrder[at - 1];
            nextDeeds[at] = nextDeeds[at - 1];
        }
        nextDue[at] = due;
        nextOrder[at] = made++;
        nextDeeds[at] = deed;
    }

    /// Goes to the next appointment and keeps it.
    ///
    /// @return whether there was one
    public boolean next() {
        return nextUntil(Long.MAX_VALUE);
    }

    /// The same if it is due at that time or before.
    public boolean nextUntil(long untilNanos) {
        while (true) {
            int last = nextSize - 1;
            boolean isNext = last >= 0 && later.isAfter(nextDue[last], nextOrder[last]);
            long due = isNext ? nextDue[last] : later.firstDue();
            if (due > untilNanos || due == Long.MAX_VALUE) return false;
            // What is taken stays in its array until its place is used again.
            var deed = isNext ? nextDeeds[--nextSize] : later.take();
            if (deed.isOver) continue;
            nowNanos = due;
            kept++;
            deed.run();
            return true;
        }
    }

    /// Lets time pass until then: to be called when nothing is due before.
    void passTo(long nanos) {
        nowNanos = Math.max(nowNanos, nanos);
    }
}
