package hearsay.simulations.dev.experiment.compare;

import hearsay.gossip.member.Member;
import hearsay.gossip.model.NodeId;
import hearsay.simulations.faults.fault.Fault;
import hearsay.simulations.faults.fault.ScheduledFault;
import hearsay.simulations.faults.fault.TargetSelector;
import hearsay.simulations.faults.fault.When;
import hearsay.simulations.faults.nemesis.FaultScheduler;
import hearsay.simulations.faults.nemesis.NodeControl;
import hearsay.simulations.simulator.run.testbed.SimulatedTestbed;
import hearsay.simulations.simulator.world.Host;
import hearsay.simulations.simulator.world.World;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// A cluster in virtual time.
final class PolledWorld implements PolledCluster {

    private record MemberView(Member member) implements View {

        @Override
        public @Nullable NodeId masterOf(NodeId node) {
            return member.masterOf(node);
        }

        @Override
        public boolean isFailed(NodeId node) {
            return member.isFailed(node);
        }
    }

    private final World world;
    private final List<Host> hosts;
    private final FaultScheduler nemesis;
    private final NodeControl control;

    PolledWorld(World world) {
        this.world = world;
        hosts = world.hosts();
        nemesis = SimulatedTestbed.schedulerFor(world);
        control = NodeControl.of(new SimulatedTestbed(world));
    }

    @Override
    public int nodeCount() {
        return hosts.size();
    }

    @Override
    public NodeId id(int node) {
        return member(node).myId();
    }

    @Override
    public View view(int node) {
        return new MemberView(member(node));
    }

    @Override
    public String info(int node) {
        return member(node).info();
    }

    private Member member(int node) {
        return Objects.requireNonNull(hosts.get(node).member(), "the node is not running");
    }

    @Override
    public void replicate(int node, NodeId master) {
        nemesis.begin(
                List.of(
                        new ScheduledFault(
                                new When.At(Duration.ZERO),
                                new Fault.Order("CLUSTER REPLICATE " + master.hex()),
                                new TargetSelector.Port(hosts.get(node).port()),
                                Optional.empty())));
    }

    @Override
    public void crash(int node) {
        control.kill(hosts.get(node).port());
    }

    @Override
    public void restart(int node) {
        control.start(hosts.get(node).port());
    }

    @Override
    public double nowMillis() {
        return world.nanos() / 1e6;
    }

    @Override
    public void advance(long millis) {
        world.runFor(TimeUnit.MILLISECONDS.toNanos(millis));
    }
}
