package hearsay.simulations.contract;

import hearsay.simulations.simulator.run.scenario.Scenario;
import hearsay.tiers.ComputeOnly;

@ComputeOnly
final class SimulatedFaultsIT extends SimulatedFaults {

    @Override
    Scenario withServers(Scenario onModel) {
        return onModel;
    }
}
