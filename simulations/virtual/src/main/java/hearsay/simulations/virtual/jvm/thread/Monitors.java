package hearsay.simulations.virtual.jvm.thread;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// `synchronized`, `wait` and `notify` for simulated threads. The JVM's own monitors would block
/// the simulation's thread.
///
/// A monitor has no state of its own: each thread has a stack of the objects that it has entered.
/// Only a suspended thread can be in the way, and few are suspended inside a monitor, so entering
/// is nearly always a push. Entering and leaving also run inside `ConcurrentHashMap`, on which
/// class loading depends, so their usual paths must not load a class or link a lambda.
public final class Monitors {

    /// The suspended threads that have entered a monitor.
    private final List<SimulatedThread> holders = new ArrayList<>();

    /// The threads that wait to enter a monitor, in order of arrival.
    private final List<SimulatedThread> contenders = new ArrayList<>();

    /// The threads in `Object.wait`, in order of arrival.
    private final List<SimulatedThread> waiters = new ArrayList<>();

    Monitors() {}

    public static void enter(Object monitor) {
        var thread = Scheduler.current();
        thread.scheduler().monitors().acquire(thread, monitor);
    }

    /// Leaves the monitor that the calling thread entered last.
    public static void exit() {
        var thread = Scheduler.current();
        var entered = thread.enteredMonitors;
        Object monitor = entered.remove(entered.size() - 1);
        var monitors = thread.scheduler().monitors();
        if (monitor != null && !monitors.contenders.isEmpty() && !holds(thread, monitor))
            monitors.handOver(monitor);
    }

    public static boolean isHeldByCurrentThread(Object monitor) {
        return holds(Scheduler.current(), monitor);
    }

    /// @param timeoutMillis 0 for no timeout
    public static void await(Object monitor, long timeoutMillis) throws InterruptedException {
        if (timeoutMillis < 0) throw new IllegalArgumentException("timeout value is negative");
        var thread = requireOwner(monitor);
        SimulatedThread.throwIfInterrupted();
        boolean wasNotified =
                thread.scheduler()
                        .monitors()
                        .awaitNotification(
                                thread, monitor, thread.deadlineOfTimeout(timeoutMillis));
        if (!wasNotified) SimulatedThread.throwIfInterrupted();
    }

    public static void notify(Object monitor, boolean all) {
        var waiters = requireOwner(monitor).scheduler().monitors().waiters;
        do {
            var waiter = removeFirst(waiters, monitor);
            if (waiter == null) return;
            waiter.wake();
        } while (all);
    }

    void onSuspended(SimulatedThread thread) {
        if (!thread.enteredMonitors.isEmpty()) holders.add(thread);
    }

    void onResumed(SimulatedThread thread) {
        if (!thread.enteredMonitors.isEmpty()) holders.remove(thread);
    }

    private void acquire(SimulatedThread thread, Object monitor) {
        if (!isHeldBySuspendedThread(monitor)) {
            thread.enteredMonitors.add(monitor);
            return;
        }
        thread.awaitedMonitor = monitor;
        contenders.add(thread);
        while (thread.awaitedMonitor != null)
            thread.block(SimulatedThread.NEVER, Thread.State.BLOCKED);
    }

    /// Passes a free monitor to the thread that has waited longest for it.
    private void handOver(Object monitor) {
        var next = removeFirst(contenders, monitor);
        if (next == null) return;
        if (next.enteredMonitors.isEmpty()) holders.add(next);
        next.enteredMonitors.add(monitor);
        next.wake();
    }

    @SuppressWarnings("ReferenceEquality")
    private boolean awaitNotification(SimulatedThread thread, Object monitor, long deadline) {
        var entered = thread.enteredMonitors;
        var released = new BitSet();
        for (int i = 0; i < entered.size(); i++) {
            if (entered.get(i) != monitor) continue;
            entered.set(i, null);
            released.set(i);
        }
        handOver(monitor);

        thread.awaitedMonitor = monitor;
        waiters.add(thread);
        while (thread.awaitedMonitor != null
                && thread.nanoTime() < deadline
                && !thread.identity().isInterrupted()) thread.block(deadline);
        boolean wasNotified = !waiters.remove(thread);
        thread.awaitedMonitor = null;

        acquire(thread, monitor);
        entered.removeLast();
        released.stream().forEach(i -> entered.set(i, monitor));
        return wasNotified;
    }

    private boolean isHeldBySuspendedThread(Object monitor) {
        for (int i = 0; i < holders.size(); i++) if (holds(holders.get(i), monitor)) return true;
        return false;
    }

    private static SimulatedThread requireOwner(Object monitor) {
        var thread = Scheduler.current();
        if (!holds(thread, monitor))
            throw new IllegalMonitorStateException("current thread is not owner");
        return thread;
    }

    @SuppressWarnings("ReferenceEquality")
    private static boolean holds(SimulatedThread thread, Object monitor) {
        var entered = thread.enteredMonitors;
        for (int i = 0; i < entered.size(); i++) if (entered.get(i) == monitor) return true;
        return false;
    }

    @SuppressWarnings("ReferenceEquality")
    private static @Nullable SimulatedThread removeFirst(
            List<SimulatedThread> threads, Object monitor) {
        for (int i = 0; i < threads.size(); i++) {
            if (threads.get(i).awaitedMonitor != monitor) continue;
            var thread = threads.remove(i);
            thread.awaitedMonitor = null;
            return thread;
        }
        return null;
    }
}
