package hearsay.simulations.serve.real;

import hearsay.simulations.group.Group;
import hearsay.simulations.group.GroupTestbed;
import hearsay.simulations.testbed.Effect;
import hearsay.simulations.testbed.LinkCondition;
import hearsay.simulations.testbed.Network;
import hearsay.simulations.testbed.Processes;
import hearsay.simulations.testbed.RuntimeKind;
import hearsay.simulations.testbed.Target;
import java.util.Optional;

/// A group of real servers, as the nemesis sees it. Thread-safe.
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
        return RuntimeKind.PROXIED;
    }

    @Override
    public Processes processes() {
        return this;
    }

    @Override
    public Optional<Network> network() {
        return Optional.empty();
    }

    @Override
    public Effect impair(Target target, LinkCondition condition) {
        throw new IllegalStateException("real servers are connected directly");
    }

    @Override
    public Effect reset(Target target) {
        throw new IllegalStateException("real servers are connected directly");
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
    }

    @Override
    public synchronized void terminate(int port) {
        group.forgetOrderedFailovers();
        backend.processes().terminate(serverPort(port));
    }

    @Override
    public synchronized void start(int port) {
        group.startProcess(port);
    }

    @Override
    public synchronized void pause(int port) {
        group.pauseProcess(port);
    }

    @Override
    public synchronized void resume(int port) {
        group.resumeProcess(port);
    }

    @Override
    public synchronized void replaceDisk(int port) {
        backend.processes().replaceDisk(serverPort(port));
    }

    @Override
    public synchronized Effect loseFile(int port, String name) {
        return backend.processes().loseFile(serverPort(port), name);
    }

    private int serverPort(int port) {
        return backend.servers.ports().toServer(port);
    }
}
