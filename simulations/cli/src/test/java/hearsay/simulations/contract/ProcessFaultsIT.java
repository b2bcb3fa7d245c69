package hearsay.simulations.contract;

import hearsay.node.host.FreePorts;
import hearsay.simulations.helpers.contract.ContractCluster;
import hearsay.simulations.helpers.contract.FaultContract;
import hearsay.simulations.helpers.contract.LiveCluster;
import hearsay.simulations.launcher.command.ProcessTestbed;
import hearsay.simulations.launcher.packets.NetworkPrivileges;
import hearsay.simulations.run.realtime.ProcessGroup;
import hearsay.simulations.run.realtime.ScheduledProcesses;
import hearsay.simulations.run.realtime.WorldKind;
import hearsay.tiers.ExternalTools;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;

/// The contract on real processes, as `hearsay fault` and as scenarios inject faults.
final class ProcessFaultsIT {

    abstract static class OnProcesses extends FaultContract {

        private final WorldKind world;
        private final boolean isScenario;
        private ProcessGroup group;
        private ContractCluster cluster;

        OnProcesses(WorldKind world, boolean isScenario) {
            this.world = world;
            this.isScenario = isScenario;
        }

        @BeforeAll
        void launch() throws IOException {
            if (world.usesRedisServer()) ExternalTools.require("redis-server");
            if (world.hasPrivateNetwork())
                NetworkPrivileges.missingPrerequisite()
                        .ifPresent(missing -> {
                            throw ExternalTools.skipOrFail(missing);
                        });
            group = new ProcessGroup(new PrintWriter(Writer.nullWriter()));
            group.markSucceeded();
            group.launch(
                    world.plan(ContractCluster.TOPOLOGY, FreePorts.reserveRangeWithBuses(6), 180)
                            .directive("enable-debug-command", "yes"));
            cluster =
                    isScenario
                            ? ScheduledProcesses.of(group)
                            : new LiveCluster(
                                    group.cluster().testbed(ProcessTestbed.Completion.AWAITED));
        }

        @Override
        protected void withCluster(String keyword, Consumer<ContractCluster> test) {
            test.accept(cluster);
        }

        @AfterAll
        void stop() {
            if (group != null) group.close();
        }
    }

    @Nested
    final class CommandsOnRedisServer extends OnProcesses {
        CommandsOnRedisServer() {
            super(WorldKind.REDIS_SERVER, false);
        }
    }

    @Nested
    final class CommandsOnJvms extends OnProcesses {
        CommandsOnJvms() {
            super(WorldKind.JVMS, false);
        }
    }

    @Nested
    final class CommandsOnPrivateNetwork extends OnProcesses {
        CommandsOnPrivateNetwork() {
            super(WorldKind.NETWORK, false);
        }
    }

    @Nested
    final class ScenariosOnJvms extends OnProcesses {
        ScenariosOnJvms() {
            super(WorldKind.JVMS, true);
        }
    }

    @Nested
    final class ScenariosOnPrivateNetwork extends OnProcesses {
        ScenariosOnPrivateNetwork() {
            super(WorldKind.NETWORK, true);
        }
    }
}
