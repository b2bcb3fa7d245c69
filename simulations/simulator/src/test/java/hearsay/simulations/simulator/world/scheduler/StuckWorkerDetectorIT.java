package hearsay.simulations.simulator.world.scheduler;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import hearsay.tiers.Eventually;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

class StuckWorkerDetectorIT {

    @Test
    void detects_worker_that_never_yields() throws InterruptedException {
        assumeTrue(VirtualTurnThread.IS_SUPPORTED, "other JVMs notice it in PlatformTurnThread");
        var detector = new StuckWorkerDetector(3);
        var isReleased = new AtomicBoolean();
        var worker =
                new VirtualTurnThread(
                        "worker 1",
                        () -> {
                            while (!isReleased.get()) Thread.onSpinWait();
                        },
                        List::of);
        StuckWorkerDetector.register(worker);
        Thread simulation = Thread.ofPlatform().start(worker::run);
        try {
            Eventually.holds(() ->
                    assertThat(detector.poll().orElseThrow())
                            .hasMessageContainingAll("worker 1", "loops forever"));
        } finally {
            isReleased.set(true);
            simulation.join();
        }
    }
}
