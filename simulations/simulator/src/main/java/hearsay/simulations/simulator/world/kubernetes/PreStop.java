package hearsay.simulations.simulator.world.kubernetes;

import hearsay.simulations.faults.fault.ArgumentChecks;
import java.time.Duration;

/// The preStop hook of a node's container.
public sealed interface PreStop {

    record None() implements PreStop {}

    record Sleep(Duration time) implements PreStop {

        public Sleep {
            ArgumentChecks.requireNonNegative("the sleep of pre-stop", time);
        }
    }

    /// A master has a linked replica promoted, and waits until that has happened. Any other node
    /// returns at once.
    record Failover() implements PreStop {}
}
