package hearsay.simulations.contract;

import hearsay.simulations.scenario.Scenario;

final class SimulatedFaultsTest extends SimulatedFaults {

    @Override
    Scenario withServers(Scenario onModel) {
        return onModel;
    }
}
