package hearsay.simulations.contract;

import hearsay.simulations.helpers.contract.ContractCluster;
import hearsay.simulations.helpers.contract.FaultContract;
import hearsay.simulations.helpers.contract.LiveCluster;
import hearsay.simulations.serve.real.RealHosting;
import hearsay.simulations.testkit.group.Group;
import hearsay.simulations.testkit.group.Groups;
import hearsay.simulations.testkit.hosting.Hosting;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterAll;

/// The contract on JVMs, as the test kit runs them.
final class KitJvmFaultsIT extends FaultContract {

    private final Group group =
            Groups.start(
                    RealHosting.onJvms(6, false),
                    ContractCluster.TOPOLOGY,
                    "none",
                    "close",
                    new Hosting.Common(List.of("enable-debug-command yes"), 0, 0, List.of(), null));

    @Override
    protected void withCluster(String keyword, Consumer<ContractCluster> test) {
        test.accept(new LiveCluster(group.nemesis().testbed()));
    }

    @AfterAll
    void stop() {
        group.close();
    }
}
