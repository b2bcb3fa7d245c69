package hearsay.simulations.virtual;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.node.link.Links;
import hearsay.simulations.faults.testbed.LiveTestbed;
import hearsay.simulations.helpers.contract.ContractCluster;
import hearsay.simulations.helpers.contract.FaultContract;
import hearsay.simulations.helpers.contract.LiveCluster;
import hearsay.simulations.helpers.contract.SimulatedWire;
import hearsay.simulations.helpers.contract.Wire;
import hearsay.simulations.simulator.world.CapacityPlan;
import hearsay.simulations.simulator.world.LoopbackPlan;
import hearsay.simulations.simulator.world.World;
import hearsay.simulations.simulator.world.binary.ServerPlan;
import hearsay.simulations.testkit.group.Groups;
import hearsay.simulations.testkit.hosting.Hosting;
import hearsay.simulations.virtual.jvm.VirtualJvm;
import hearsay.simulations.virtual.jvm.rewrite.ApplicationLoader;
import hearsay.tiers.ComputeOnly;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.condition.EnabledForJreRange;

/// The contract on the testbed of `@Simulated`.
@EnabledForJreRange(minVersion = 25, maxVersion = 25)
@ComputeOnly
final class VirtualFaultsIT extends FaultContract {

    @Override
    protected void withCluster(String keyword, Consumer<ContractCluster> test) {
        var loader = ApplicationLoader.of(getClass().getClassLoader());
        var common = new Hosting.Common(List.of("enable-debug-command yes"), 0, 0, List.of(), null);
        var _ =
                VirtualJvm.supervise(() -> {
                    try (var hosting =
                            new VirtualHosting(
                                    1, ServerPlan.MODEL, CapacityPlan.NONE, loader, () -> {})) {
                        var group =
                                Groups.start(
                                        hosting, ContractCluster.TOPOLOGY, "none", "close", common);
                        var cluster =
                                new VirtualCluster(group.testbed(), hosting.world(), hosting.jvm());
                        runOnSimulatedThread(hosting.jvm(), () -> test.accept(cluster));
                    }
                    return true;
                });
    }

    private static void runOnSimulatedThread(VirtualJvm jvm, Runnable body) {
        var done =
                jvm.newProcess(0)
                        .start(
                                "main",
                                () -> {
                                    body.run();
                                    return true;
                                });
        assertThat(jvm.runUntilDone(done, Duration.ofHours(1).toNanos())).isTrue();
        done.join();
    }

    private static final class VirtualCluster extends LiveCluster {

        private final World world;
        private final VirtualJvm jvm;
        private final Links links;

        VirtualCluster(LiveTestbed testbed, World world, VirtualJvm jvm) {
            super(testbed);
            this.world = world;
            this.jvm = jvm;
            links = world.network().attach("10.1.0.200").links();
        }

        @Override
        public void pass(Duration time) {
            jvm.sleep(time.toNanos());
        }

        @Override
        public long nanos() {
            return world.nanos();
        }

        @Override
        public Wire connect(int port) {
            return SimulatedWire.connect(links, LoopbackPlan.IP, port);
        }
    }
}
