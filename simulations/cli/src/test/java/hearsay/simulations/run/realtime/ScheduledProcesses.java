package hearsay.simulations.run.realtime;

import hearsay.simulations.helpers.contract.ContractCluster;
import hearsay.simulations.helpers.contract.SocketWire;
import hearsay.simulations.helpers.contract.Wire;
import hearsay.simulations.observer.eventlog.EventLog;
import hearsay.simulations.simulator.world.WorldPlan;
import java.time.Duration;
import java.util.function.LongSupplier;

/// The testbed on which scenarios run real processes, for the fault contract.
public final class ScheduledProcesses extends ContractCluster.Scheduled {

    private final ScenarioProcesses testbed;
    private final LongSupplier clock;

    private ScheduledProcesses(ScenarioProcesses testbed, LongSupplier clock) {
        super(testbed);
        this.testbed = testbed;
        this.clock = clock;
    }

    public static ContractCluster of(ProcessGroup group) {
        long startNanos = System.nanoTime();
        LongSupplier clock = () -> System.nanoTime() - startNanos;
        var plan =
                WorldPlan.of(TOPOLOGY.masters(), TOPOLOGY.replicas(), TOPOLOGY.timeout())
                        .withFirstPort(group.members().getFirst().port());
        var poller = new RolePoller(group, clock, Duration.ofSeconds(1));
        return new ScheduledProcesses(
                new ScenarioProcesses(group, plan, new EventLog(clock), poller), clock);
    }

    @Override
    public Wire connect(int port) {
        return new SocketWire(testbed.operator().hostOf(port), port);
    }

    @Override
    public void pass(Duration time) throws InterruptedException {
        testbed.runUntil(clock.getAsLong() + time.toNanos());
    }
}
