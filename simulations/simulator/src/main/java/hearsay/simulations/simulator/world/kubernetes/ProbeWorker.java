package hearsay.simulations.simulator.world.kubernetes;

/// The schedule and the recent results of one probe of one container. Attempts never overlap.
final class ProbeWorker {

    private static final long NO_ATTEMPT = 0;

    final Probe.Kind kind;
    final Probe probe;
    private long nextNanos;
    private long timeoutNanos;
    private long attempt = NO_ATTEMPT;
    private int failures;
    private int successes;

    ProbeWorker(Probe.Kind kind, Probe probe, long firstNanos) {
        this.kind = kind;
        this.probe = probe;
        nextNanos = firstNanos;
    }

    /// Returns when the running attempt times out, or else when the next one is due.
    long deadlineNanos() {
        return isRunning() ? timeoutNanos : nextNanos;
    }

    boolean isRunning() {
        return attempt != NO_ATTEMPT;
    }

    boolean awaits(long attemptId) {
        return attempt == attemptId;
    }

    void begin(long attemptId, long nowNanos) {
        attempt = attemptId;
        timeoutNanos = nowNanos + probe.timeout().toNanos();
        nextNanos = nowNanos + probe.period().toNanos();
    }

    /// Records a result, and returns whether enough equal ones in a row reach its threshold.
    boolean finish(boolean isSuccess) {
        attempt = NO_ATTEMPT;
        failures = isSuccess ? 0 : failures + 1;
        successes = isSuccess ? successes + 1 : 0;
        return isSuccess ? successes >= probe.successes() : failures >= probe.failures();
    }

    int failures() {
        return failures;
    }
}
