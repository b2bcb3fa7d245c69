package hearsay.simulations.contract;

import hearsay.simulations.scenario.Scenario;
import hearsay.tiers.ComputeOnly;

@ComputeOnly
final class SimulatedFaultsIT extends SimulatedFaults {

    @Override
    Scenario withServers(Scenario onModel) {
        return onModel;
    }
}
