package hearsay.simulations.simulator.run;

import java.util.concurrent.atomic.AtomicInteger;

/// The progress of one seed. Its run writes it, and any thread may read it.
public final class RunProgress {

    /// The virtual time between two updates.
    static final long STEP_NANOS = 1_000_000_000;

    private final AtomicInteger reruns = new AtomicInteger();
    private volatile int percent;

    void onRerun() {
        reruns.incrementAndGet();
        percent = 0;
    }

    void onTime(long nanos, long totalNanos) {
        percent = (int) (100.0 * nanos / totalNanos);
    }

    public String describe() {
        if (reruns.get() > 0)
            return "rerun %s, at another capacity or scale: %s %%".formatted(reruns, percent);
        return percent < 100 ? "simulating: %s %%".formatted(percent) : "settling and checking";
    }
}
