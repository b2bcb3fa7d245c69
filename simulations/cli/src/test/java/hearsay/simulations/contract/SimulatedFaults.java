package hearsay.simulations.contract;

import hearsay.node.link.Links;
import hearsay.simulations.faults.fault.Fault;
import hearsay.simulations.faults.syntax.FaultRequest;
import hearsay.simulations.helpers.contract.ContractCluster;
import hearsay.simulations.helpers.contract.FaultContract;
import hearsay.simulations.helpers.contract.SimulatedWire;
import hearsay.simulations.helpers.contract.Wire;
import hearsay.simulations.simulator.run.RunPlan;
import hearsay.simulations.simulator.run.ScenarioRun;
import hearsay.simulations.simulator.run.scenario.Scenario;
import hearsay.simulations.simulator.run.syntax.ScenarioFile;
import hearsay.simulations.simulator.run.testbed.SimulatedTestbed;
import hearsay.simulations.simulator.world.World;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/// The contract in a simulated world, as scenarios inject faults.
abstract class SimulatedFaults extends FaultContract {

    @Override
    protected void withCluster(String keyword, Consumer<ContractCluster> test) {
        String text =
                """
                world { node-timeout = %ss, redis-conf { enable-debug-command = yes } }
                lasts = 1h
                about = "A cluster for the contract."
                %s
                """
                        .formatted(
                                ContractCluster.TOPOLOGY.timeout().toSeconds(),
                                surroundings(keyword));
        var _ =
                ScenarioRun.start(
                        RunPlan.of(
                                withServers(ScenarioFile.read(text, "contract", new TreeMap<>()))
                                        .with(List.<String>of()),
                                1),
                        run -> {
                            var world = run.takeOver();
                            test.accept(new SimulatedCluster(world));
                            return true;
                        });
    }

    abstract Scenario withServers(Scenario onModel);

    private static String surroundings(String keyword) {
        return switch (keyword) {
            case "pause-worker" -> "workloads = [{ kind = fenced-lock, clients = 1 }]";
            case "delete-pod", "rolling-update", "drain", "slow-lookup", "failed-lookup" ->
                    "world { kubernetes {} }";
            default -> "";
        };
    }

    private static final class SimulatedCluster extends ContractCluster.Scheduled {

        private final World world;
        private final Links links;
        private boolean losesWrites;

        SimulatedCluster(World world) {
            super(new SimulatedTestbed(world));
            this.world = world;
            links = world.network().attach("10.1.0.200").links();
        }

        /// In a scenario, only its duration ends `lose-writes` with a loss.
        @Override
        protected Optional<Duration> durationOf(FaultRequest request) {
            losesWrites = request.fault() instanceof Fault.LoseWrites;
            return losesWrites ? Optional.of(Duration.ofSeconds(1)) : Optional.empty();
        }

        @Override
        public void revert() {
            // The cluster replaces the crashed master by itself.
            if (losesWrites) pass(TOPOLOGY.timeout().multipliedBy(3));
            super.revert();
        }

        @Override
        public void pass(Duration time) {
            world.runFor(time.toNanos());
        }

        @Override
        public Wire connect(int port) {
            return SimulatedWire.connect(links, world.host(port).address().ip(), port);
        }
    }
}
