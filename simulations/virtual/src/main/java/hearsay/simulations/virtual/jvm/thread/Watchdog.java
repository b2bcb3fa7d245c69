package hearsay.simulations.virtual.jvm.thread;

import java.lang.management.ManagementFactory;
import java.util.concurrent.atomic.AtomicLong;

/// Stops an application thread that never ends its turn.
///
/// A turn times out when it has used too much CPU time, or none at all for too long. Elapsed time
/// would blame the application for a busy machine. The thread is first asked to stop at its next
/// loop iteration. If it does not within a second timeout, it is stuck inside the JDK, and the
/// simulation's thread is abandoned with it.
public final class Watchdog extends Thread {

    /// The system property with the time that one turn may take, in milliseconds.
    public static final String TIMEOUT_PROPERTY = "hearsay.virtual.turnTimeoutMillis";

    static final String ADVICE =
            "Virtual time does not advance until a thread blocks: wait with a lock, a future or Thread.sleep instead of a loop or real I/O. If it only computes for long, raise -D"
                    + TIMEOUT_PROPERTY
                    + ".";

    private static final long DEFAULT_TIMEOUT_MILLIS = 10_000;

    /// Idle time is counted in checks, so that a JVM that a debugger has suspended does not exceed
    /// the timeout.
    private static final int CHECKS_PER_TIMEOUT = 10;

    private static final AtomicLong PROGRESS = new AtomicLong();

    private final Scheduler scheduler;
    private final Thread simulationThread;

    Watchdog(Scheduler scheduler, Thread simulationThread) {
        super("hearsay-watchdog");
        this.scheduler = scheduler;
        this.simulationThread = simulationThread;
        setDaemon(true);
    }

    /// Restarts the timeout. Called for each turn, and for each loaded class, because a first turn
    /// may load thousands.
    public static void recordProgress() {
        PROGRESS.lazySet(PROGRESS.get() + 1);
    }

    static String action() {
        return "has not yielded for %s ms".formatted(timeoutMillis());
    }

    private static long timeoutMillis() {
        return Math.max(CHECKS_PER_TIMEOUT, Long.getLong(TIMEOUT_PROPERTY, DEFAULT_TIMEOUT_MILLIS));
    }

    @Override
    public void run() {
        long lastProgress = -1;
        long turnStartCpuNanos = 0;
        long lastCpuNanos = 0;
        int idleChecks = 0;
        while (true) {
            try {
                Thread.sleep(timeoutMillis() / CHECKS_PER_TIMEOUT);
            } catch (InterruptedException _) {
                return;
            }
            long progress = PROGRESS.get();
            long cpuNanos =
                    ManagementFactory.getThreadMXBean()
                            .getThreadCpuTime(simulationThread.threadId());
            var running = scheduler.running();
            boolean isSameTurn = running != null && progress == lastProgress;
            if (!isSameTurn) turnStartCpuNanos = cpuNanos;
            idleChecks = isSameTurn && cpuNanos == lastCpuNanos ? idleChecks + 1 : 0;
            lastProgress = progress;
            lastCpuNanos = cpuNanos;

            long timeouts =
                    Math.max(
                            idleChecks / CHECKS_PER_TIMEOUT,
                            (cpuNanos - turnStartCpuNanos) / 1_000_000 / timeoutMillis());
            if (timeouts >= 1) Scheduler.requestStop();
            if (timeouts >= 2 && running != null) {
                abandon(running);
                return;
            }
        }
    }

    private void abandon(SimulatedThread stuck) {
        var stack = SimulationEscapeException.applicationFrames(simulationThread.getStackTrace());
        var escape =
                new SimulationEscapeException(stuck.identity().getName(), action(), ADVICE, stack);
        scheduler.close();
        if (simulationThread instanceof SupervisedThread<?> supervised) supervised.abandon(escape);
        else getUncaughtExceptionHandler().uncaughtException(simulationThread, escape);
    }
}
