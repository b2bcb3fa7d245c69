package hearsay.simulations.simulator.world.scheduler;

import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/// A worker thread backed by a platform thread. Each handoff wakes one thread and parks another,
/// which takes about 20 µs, or longer on a busy machine.
final class PlatformTurnThread extends TurnThread {

    /// Polling interval for a thread that has not yielded.
    private static final long POLL_MILLIS = 50;

    /// Number of consecutive polls for which the thread may be blocked on something else: one
    /// second.
    private static final int MAX_BLOCKED_POLLS = 20;

    /// Number of polls for which the thread may keep computing: 30 seconds, since the machine may
    /// be busy.
    private static final int MAX_RUNNING_POLLS = 600;

    private final Thread thread;
    private final Semaphore resumeSignal = new Semaphore(0);
    private final Semaphore yieldSignal = new Semaphore(0);

    PlatformTurnThread(String name, Runnable work) {
        thread =
                Thread.ofPlatform()
                        .daemon()
                        .name(name)
                        .unstarted(() -> {
                            resumeSignal.acquireUninterruptibly();
                            runTask(work);
                            yieldSignal.release();
                        });
    }

    @Override
    Thread thread() {
        return thread;
    }

    @Override
    void pause() {
        yieldSignal.release();
        resumeSignal.acquireUninterruptibly();
    }

    @Override
    boolean run() {
        if (!hasStarted()) thread.start();
        resumeSignal.release();
        int blockedPolls = 0;
        try {
            for (int polls = 0;
                    polls < MAX_RUNNING_POLLS && blockedPolls < MAX_BLOCKED_POLLS;
                    polls++) {
                if (yieldSignal.tryAcquire(POLL_MILLIS, TimeUnit.MILLISECONDS)) return true;
                blockedPolls = thread.getState() == Thread.State.RUNNABLE ? 0 : blockedPolls + 1;
            }
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("the simulation was interrupted", e);
        }
    }
}
