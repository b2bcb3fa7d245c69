package hearsay.simulations.simulator.command.sim;

import hearsay.simulations.simulator.experiment.runner.SeedRunner;
import hearsay.simulations.simulator.run.scenario.Scenario;
import java.io.IOException;

/// Access to other machines for a campaign. The implementation is found by the service loader, and
/// only if the user asks for other machines.
public interface Machines {

    /// @param threads maximum number of concurrent seeds per machine
    /// @param resume true to keep the results of an interrupted campaign
    /// @throws IOException if the local files that describe the machines cannot be read
    SeedRunner createRunner(Scenario scenario, int threads, boolean resume, SeedProgressBar bar)
            throws IOException;
}
