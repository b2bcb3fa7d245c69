package hearsay.simulations.clients.servers;

import hearsay.simulations.helpers.contract.ContractCluster;
import hearsay.simulations.helpers.contract.FaultContract;
import hearsay.simulations.helpers.contract.LiveCluster;
import hearsay.tiers.ExternalTools;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;

/// The contract on real servers behind the proxy, as `check clients --server` runs them.
final class ProxiedFaultsIT extends FaultContract {

    private SituationGroup group;

    @BeforeAll
    void launch() throws Exception {
        String server = ExternalTools.require("redis-server").toString();
        group = ProxiedTestbed.factory(server).start(ContractCluster.TOPOLOGY, List.of());
    }

    @Override
    protected void withCluster(String keyword, Consumer<ContractCluster> test) {
        test.accept(
                new LiveCluster(group.testbed()) {
                    @Override
                    public int clientPort(int port) {
                        return group.clientPort(port);
                    }
                });
    }

    @AfterAll
    void stop() {
        if (group != null) group.close();
    }
}
