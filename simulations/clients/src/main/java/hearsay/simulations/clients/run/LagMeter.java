package hearsay.simulations.clients.run;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;

/// Tells an overloaded machine by how long a thread waits for processor time. Unlike the load
/// average, that reacts at once and respects the processor share of a container. A thread that only
/// sleeps would not do, because schedulers wake it ahead of the busy ones.
final class LagMeter {

    private static final long WORK_NANOS = 10_000_000;

    /// Well below the shortest default timeout of a library, which is 250 ms.
    private static final long MAX_ELAPSED_NANOS = 60_000_000;

    private LagMeter() {}

    /// Computes for 10 ms.
    static boolean isOverloaded() {
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        long start = System.nanoTime();
        long target = threads.getCurrentThreadCpuTime() + WORK_NANOS;
        while (threads.getCurrentThreadCpuTime() < target)
            if (System.nanoTime() - start > MAX_ELAPSED_NANOS) return true;
        return false;
    }
}
