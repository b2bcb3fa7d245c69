package hearsay.simulations.launcher.hosts;

import com.typesafe.config.ConfigFactory;
import hearsay.simulations.console.StateDirectory;
import hearsay.simulations.runner.SeedRunner;
import hearsay.simulations.scenario.Scenario;
import hearsay.simulations.sim.Machines;
import hearsay.simulations.sim.SeedProgressBar;
import hearsay.simulations.launcher.workers.CampaignSpec;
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
