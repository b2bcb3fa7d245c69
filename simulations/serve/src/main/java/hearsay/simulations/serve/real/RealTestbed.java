package hearsay.simulations.serve.real;

import hearsay.simulations.faults.testbed.Effect;
import hearsay.simulations.faults.testbed.LinkCondition;
import hearsay.simulations.faults.testbed.Processes;
import hearsay.simulations.faults.testbed.RuntimeKind;
import hearsay.simulations.faults.testbed.Target;
import hearsay.simulations.testkit.embedded.HitCounter;
import hearsay.simulations.testkit.group.Group;
import hearsay.simulations.testkit.group.GroupTestbed;

/// A group of separate processes, as the nemesis sees it. A signal hits all nodes of a JVM.
/// Thread-safe.
final class RealTestbed extends GroupTestbed implements Processes {
    private final Group group;
    private final RealBackend backend;

    RealTestbed(Group group, RealBackend backend) {
        super(group);
        this.group = group;
        this.backend = backend;
    }

    @Override
    public RuntimeKind runtime() {
        return backend.servers.program().runtime();
    }

    @Override
    public Processes processes() {
        return this;
    }

    @Override
    public Effect impair(Target target, LinkCondition condition) {
        backend.servers.checkIsRelayed(target.route());
        group.forgetOrderedFailovers();
        var hits = new HitCounter(backend.eventLog());
        return new Effect(
                backend.servers.peerFaults().conditions().add(target.route(), condition, hits),
                hits::count,
                NO_TRAFFIC);
    }

    @Override
    public Effect reset(Target target) {
        throw new IllegalStateException("the links between separate processes cannot be reset");
    }

    @Override
    public boolean isUp(int port) {
        return backend.node(port).isUp();
    }

    @Override
    public boolean isPaused(int port) {
        return backend.node(port).isPaused();
    }

    @Override
    public synchronized long startCount(int port) {
        return backend.processes().startCount(serverPort(port));
    }

    @Override
    public synchronized void kill(int port) {
        group.killProcess(port);
        logOthersInJvm(port, "killed");
    }

    @Override
    public synchronized void terminate(int port) {
        group.forgetOrderedFailovers();
        backend.processes().terminate(serverPort(port));
    }

    @Override
    public synchronized void start(int port) {
        group.startProcess(port);
        logOthersInJvm(port, "restarted");
    }

    @Override
    public synchronized void pause(int port) {
        group.pauseProcess(port);
        logOthersInJvm(port, "paused");
    }

    @Override
    public synchronized void resume(int port) {
        group.resumeProcess(port);
        logOthersInJvm(port, "resumed");
    }

    @Override
    public synchronized void replaceDisk(int port) {
        backend.processes().replaceDisk(serverPort(port));
    }

    @Override
    public synchronized Effect loseFile(int port, String name) {
        return backend.processes().loseFile(serverPort(port), name);
    }

    private void logOthersInJvm(int port, String action) {
        for (RealNode other : backend.servers.inProcessOf(port))
            if (other.port() != port)
                backend.eventLog()
                        .append(other.name(), "--- %s with the JVM of %s".formatted(action, port));
    }

    private int serverPort(int port) {
        return backend.servers.ports().toServer(port);
    }
}
