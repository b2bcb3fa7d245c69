package hearsay.simulations.contract;

import hearsay.simulations.simulator.command.sim.ServerOption;
import hearsay.simulations.simulator.run.scenario.Scenario;
import hearsay.simulations.simulator.run.syntax.RealServers;
import hearsay.simulations.simulator.world.binary.ServerProgram;
import hearsay.tiers.ComputeOnly;
import hearsay.tiers.ExternalTools;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeAll;

/// The contract on the testbed of `sim --server`.
@ComputeOnly
final class SimulatedBinaryFaultsIT extends SimulatedFaults {

    private List<Optional<ServerProgram>> servers;

    @BeforeAll
    void findServer() {
        var _ = ExternalTools.require("cc");
        servers = List.of(ServerOption.find(ExternalTools.requireServer("redis-7.2").toString()));
    }

    @Override
    Scenario withServers(Scenario onModel) {
        return RealServers.apply(onModel, servers);
    }
}
