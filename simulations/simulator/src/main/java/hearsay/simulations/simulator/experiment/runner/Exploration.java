package hearsay.simulations.simulator.experiment.runner;

import java.util.Optional;

/// Work that generates a scenario for each run. Its methods are called from any thread.
public interface Exploration {

    /// A run of an exploration.
    ///
    /// @param number identifies the run
    /// @param scenarioText a scenario file that names its seed
    record Probe(long number, String scenarioText) {}

    /// Returns the next run, without blocking; empty from the end of the exploration on.
    Optional<Probe> next();

    /// Receives the result of each probe once, and may take long.
    ///
    /// @param result has the probe's number in place of its seed
    void onComplete(SeedResult result);
}
