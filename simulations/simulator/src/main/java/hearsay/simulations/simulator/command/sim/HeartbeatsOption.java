package hearsay.simulations.simulator.command.sim;

import hearsay.simulations.simulator.world.HeartbeatMode;
import hearsay.simulations.simulator.world.WorldPlan;
import java.util.Optional;
import picocli.CommandLine.Option;

/// The picocli mixin for `--heartbeats`.
public final class HeartbeatsOption {

    @Option(
            names = "--heartbeats",
            paramLabel = "exact|fast",
            description =
                    "Simulates every heartbeat packet, or approximates them (default: fast from 80"
                            + " nodes).")
    private Optional<HeartbeatMode> mode = Optional.empty();

    Optional<HeartbeatMode> mode() {
        return mode;
    }

    /// Returns the plan with the requested mode, or unchanged if the option was not given.
    public WorldPlan applyTo(WorldPlan plan) {
        return mode.map(plan::withHeartbeats).orElse(plan);
    }
}
