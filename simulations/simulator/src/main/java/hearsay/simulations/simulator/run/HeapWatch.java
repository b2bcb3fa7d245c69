package hearsay.simulations.simulator.run;

import hearsay.simulations.simulator.world.scheduler.HeapGuard;
import java.time.Duration;
import java.util.function.Supplier;

/// Turns the failure of a run that has exhausted the heap into a [HeapExhaustedError]. It holds no
/// reference to the run, whose memory is therefore free again when the message is written.
final class HeapWatch {

    private final ScaledScenario scenario;
    private final HeapGuard guard = new HeapGuard();
    private volatile long elapsedNanos;

    HeapWatch(ScaledScenario scenario) {
        this.scenario = scenario;
    }

    /// Records how far the run has come since the start of its scenario.
    void setElapsed(long nanos) {
        elapsedNanos = nanos;
    }

    <T> T run(Supplier<T> simulation) {
        try {
            return simulation.get();
        } catch (RuntimeException | Error e) {
            // An error that was caught somewhere can cause any other.
            if (!(e instanceof OutOfMemoryError) && !guard.isExhausted()) throw e;
            throw new HeapExhaustedError(
                    MemoryEstimate.forCurrentJvm()
                            .describeExhaustion(scenario, Duration.ofNanos(elapsedNanos)));
        }
    }
}
