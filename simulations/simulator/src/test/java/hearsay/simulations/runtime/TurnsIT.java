package hearsay.simulations.runtime;

import static hearsay.simulations.runtime.TurnsTest.SECOND;
import static hearsay.simulations.runtime.TurnsTest.start;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

/// The case of [TurnsTest] that sleeps in real time.
class TurnsIT {

    @Test
    void a_worker_that_sleeps_in_real_time_is_refused_with_its_line() {
        try (var simulation = new Simulation(1)) {
            start(simulation, "a", TurnsIT::sleepsForReal);
            assertThatThrownBy(() -> simulation.runUntil(SECOND))
                    .isInstanceOf(BlockedWorld.class)
                    .hasMessageContaining("a waits in Thread.sleep")
                    .hasMessageContaining("TurnsIT.sleepsForReal(TurnsIT.java:");
        }
    }

    private static void sleepsForReal() {
        try {
            Thread.sleep(60_000);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
