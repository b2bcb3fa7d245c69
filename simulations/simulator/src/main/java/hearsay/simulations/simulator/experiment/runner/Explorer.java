package hearsay.simulations.simulator.experiment.runner;

import hearsay.simulations.simulator.run.scenario.Scenario;
import java.io.IOException;
import java.io.PrintWriter;

/// Runs the probes of an [Exploration]. The result of a probe does not depend on where it runs.
public interface Explorer {

    /// Blocks until every probe is complete.
    ///
    /// @param example a scenario on the servers that all probes run on
    /// @param threads maximum number of concurrent runs per machine
    /// @param errors receives messages about machines
    void explore(Exploration exploration, Scenario example, int threads, PrintWriter errors)
            throws IOException, InterruptedException;
}
