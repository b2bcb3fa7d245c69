package hearsay.simulations.runtime;

import static hearsay.simulations.runtime.CooperativeSchedulerTest.SECOND;
import static hearsay.simulations.runtime.CooperativeSchedulerTest.start;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.tiers.ComputeOnly;
import org.junit.jupiter.api.Test;

/// A [CooperativeSchedulerTest] case that is an integration test because it sleeps in real time.
@ComputeOnly
class CooperativeSchedulerIT {

    @Test
    void real_sleep_fails_with_call_site() {
        try (var simulation = new Simulation(1)) {
            start(simulation, "a", CooperativeSchedulerIT::sleepsForReal);
            assertThatThrownBy(() -> simulation.runUntil(SECOND))
                    .isInstanceOf(SimulationBlockedException.class)
                    .hasMessageContaining("a waits in Thread.sleep")
                    .hasMessageContaining(
                            "CooperativeSchedulerIT.sleepsForReal(CooperativeSchedulerIT.java:");
        }
    }

    private static void sleepsForReal() {
        try {
            Thread.sleep(60_000);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
