package hearsay.simulations.virtual;

import hearsay.node.version.ServerVersion;
import hearsay.simulations.faults.fault.Latency;
import hearsay.simulations.faults.testbed.Effect;
import hearsay.simulations.faults.testbed.LinkCondition;
import hearsay.simulations.faults.testbed.Machines;
import hearsay.simulations.faults.testbed.Processes;
import hearsay.simulations.faults.testbed.Target;
import hearsay.simulations.simulator.run.testbed.SimulatedHosts;
import hearsay.simulations.simulator.run.testbed.SimulatedNetworkFaults;
import hearsay.simulations.simulator.world.World;
import hearsay.simulations.testkit.group.Group;
import hearsay.simulations.testkit.group.GroupTestbed;
import hearsay.simulations.virtual.jvm.VirtualJvm;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/// The simulator's faults, for a test that injects them from its own code. Each call moves from the
/// test's simulated thread to the thread of the world.
final class VirtualTestbed extends GroupTestbed implements Processes, Machines {

    private final Group group;
    private final VirtualJvm jvm;
    private final SimulatedHosts hosts;
    private final SimulatedNetworkFaults network;

    VirtualTestbed(Group group, World world, VirtualJvm jvm) {
        super(group);
        this.group = group;
        this.jvm = jvm;
        hosts = new SimulatedHosts(world);
        network = new SimulatedNetworkFaults(world);
    }

    @Override
    public Processes processes() {
        return this;
    }

    @Override
    public Optional<Machines> machines() {
        return Optional.of(this);
    }

    // Network.

    @Override
    public Effect impair(Target target, LinkCondition condition) {
        group.forgetOrderedFailovers();
        return apply(() -> network.impair(betweenNodes(target), condition));
    }

    @Override
    public Effect reset(Target target) {
        return apply(() -> network.reset(betweenNodes(target)));
    }

    /// As in real time, these faults spare the connections of clients.
    private Target betweenNodes(Target target) {
        return target.isLink() ? target : new Target(false, target.ports(), ports());
    }

    // Processes.

    @Override
    public boolean isUp(int port) {
        return hosts.isUp(port);
    }

    @Override
    public boolean isPaused(int port) {
        return hosts.isPaused(port);
    }

    @Override
    public long startCount(int port) {
        return hosts.startCount(port);
    }

    @Override
    public void kill(int port) {
        group.killProcess(port);
    }

    @Override
    public void terminate(int port) {
        group.forgetOrderedFailovers();
        jvm.run(() -> hosts.terminate(port));
    }

    @Override
    public void start(int port) {
        group.startProcess(port);
        if (!isUp(port))
            throw new IllegalStateException(
                    "Node " + port + " does not start; the event log has the reason.");
    }

    @Override
    public void pause(int port) {
        group.pauseProcess(port);
    }

    @Override
    public void resume(int port) {
        group.resumeProcess(port);
    }

    @Override
    public void reconfigure(int port, List<String> directives) {
        hosts.reconfigure(port, directives);
    }

    @Override
    public void replaceDisk(int port) {
        jvm.run(() -> hosts.replaceDisk(port));
    }

    @Override
    public Effect loseFile(int port, String name) {
        return apply(() -> hosts.loseFile(port, name));
    }

    // Machines.

    @Override
    public boolean cutPower(int port) {
        boolean wasUp = jvm.call(() -> hosts.cutPower(port));
        // The group must forget its own connection, which nothing closes.
        if (wasUp) group.killProcess(port);
        return wasUp;
    }

    @Override
    public Runnable jumpClock(int port, Duration step) {
        return change(() -> hosts.jumpClock(port, step));
    }

    @Override
    public Runnable driftClock(int port, double partsPerMillion) {
        return change(() -> hosts.driftClock(port, partsPerMillion));
    }

    @Override
    public Effect slowDownDisk(int port, Latency sync) {
        return apply(() -> hosts.slowDownDisk(port, sync));
    }

    @Override
    public Effect fillDisk(int port) {
        return apply(() -> hosts.fillDisk(port));
    }

    @Override
    public Effect failNextSync(int port) {
        return apply(() -> hosts.failNextSync(port));
    }

    @Override
    public Effect makeUnreadable(int port, String file) {
        return apply(() -> hosts.makeUnreadable(port, file));
    }

    @Override
    public Runnable install(int port, ServerVersion version) {
        if (hosts.world().plan().servers().hasRealServers())
            throw new UnsupportedOperationException(
                    "the real server of a test cannot change its version; use a scenario with two --server options");
        return change(() -> hosts.install(port, version));
    }

    @Override
    public boolean isHealthy(int port) {
        return hosts.isHealthy(port);
    }

    private Effect apply(Supplier<Effect> fault) {
        Effect effect = jvm.call(fault);
        return effect.withUndo(() -> jvm.run(effect.undo()));
    }

    private Runnable change(Supplier<Runnable> action) {
        Runnable undo = jvm.call(action);
        return () -> jvm.run(undo);
    }
}
