package hearsay.simulations.launcher.hosts;

import com.typesafe.config.ConfigFactory;
import hearsay.simulations.console.StateDirectory;
import hearsay.simulations.launcher.workers.CampaignSpec;
import hearsay.simulations.simulator.command.sim.Machines;
import hearsay.simulations.simulator.command.sim.SeedProgressBar;
import hearsay.simulations.simulator.experiment.runner.SeedRunner;
import hearsay.simulations.simulator.run.scenario.Scenario;
import java.io.IOException;

/// Provides the hosts for `hearsay sim --on hosts`.
public final class HostMachines implements Machines {

    /// Called by the service loader.
    public HostMachines() {}

    @Override
    public SeedRunner createRunner(
            Scenario scenario, int threads, boolean resume, SeedProgressBar bar)
            throws IOException {
        return new DistributedSeedRunner(
                AgentDirectory.requireRunning(),
                StateDirectory.path().resolve("campaigns"),
                ConfigFactory.empty(),
                CampaignSpec.of(scenario, threads),
                resume,
                bar);
    }
}
