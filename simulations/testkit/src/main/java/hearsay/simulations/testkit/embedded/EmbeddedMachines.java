package hearsay.simulations.testkit.embedded;

import hearsay.node.version.ServerVersion;
import hearsay.simulations.faults.fault.InvalidFaultException;
import hearsay.simulations.faults.fault.Latency;
import hearsay.simulations.faults.fault.LatencySampler;
import hearsay.simulations.faults.syntax.FileLine;
import hearsay.simulations.faults.testbed.Effect;
import hearsay.simulations.faults.testbed.Machines;
import hearsay.simulations.faults.testbed.NoHits;
import hearsay.simulations.faults.testbed.Processes;
import hearsay.simulations.faults.testbed.Route;
import hearsay.simulations.testkit.group.Group;
import hearsay.simulations.testkit.group.SentinelView;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.UnaryOperator;

/// The processes, disks and clocks of a group's nodes. It counts the hits of their faults.
/// Thread-safe.
final class EmbeddedMachines implements Processes, Machines {

    private final Group group;
    private final EmbeddedBackend backend;

    /// The process of a node without power stays, paused, so that no connection is closed. It is
    /// killed when the power returns.
    ///
    /// @param startCount identifies that process; renewing the group replaces it
    private record PowerCut(long startCount, Runnable reconnect) {}

    private final Map<Integer, PowerCut> powerCuts = new ConcurrentHashMap<>();

    EmbeddedMachines(Group group, EmbeddedBackend backend) {
        this.group = group;
        this.backend = backend;
    }

    @Override
    public boolean isUp(int port) {
        return backend.node(port).isUp() && powerCutOf(port).isEmpty();
    }

    private Optional<PowerCut> powerCutOf(int port) {
        return Optional.ofNullable(powerCuts.get(port))
                .filter(cut -> cut.startCount == startCount(port));
    }

    @Override
    public boolean isPaused(int port) {
        return isUp(port) && backend.node(port).isPaused();
    }

    @Override
    public long startCount(int port) {
        return backend.node(port).startCount();
    }

    @Override
    public synchronized void kill(int port) {
        group.killProcess(port);
    }

    @Override
    public void terminate(int port) {
        group.disturb();
        group.forgetOrderedFailovers();
        backend.node(port).requireProcess().terminate();
    }

    @Override
    public synchronized void start(int port) {
        restorePower(port);
        try {
            group.startProcess(port);
        } catch (RuntimeException e) {
            group.killProcess(port);
            throw new IllegalStateException(
                    "Node " + port + " does not start: " + e.getMessage(), e);
        }
    }

    private void restorePower(int port) {
        var cut = powerCutOf(port);
        powerCuts.remove(port);
        if (cut.isEmpty()) return;
        if (backend.node(port).isUp()) group.killProcess(port);
        disk(port).loseUnsyncedData();
        cut.get().reconnect.run();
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
        restorePower(port);
        var node = backend.node(port);
        node.replaceDisk();
        backend.access().install(node.home());
    }

    @Override
    public Effect loseFile(int port, String name) {
        var hits = new HitCounter(backend.eventLog());
        try {
            disk(port).lose(pathOf(name), hits::hit);
        } catch (IOException _) {
            throw new InvalidFaultException(
                    "file",
                    "expected a file that node %s has, but was \"%s\"".formatted(port, name));
        }
        return Effect.done(hits::count, NoHits.notMissed(name));
    }

    @Override
    public synchronized boolean cutPower(int port) {
        if (!isUp(port)) return !backend.node(port).isUp() && disk(port).loseUnsyncedData();
        Route route = (from, to) -> from == port || to == port;
        powerCuts.put(port, new PowerCut(startCount(port), group.cut(route).undo()));
        group.pauseProcess(port);
        return true;
    }

    @Override
    public Runnable jumpClock(int port, Duration step) {
        clock(port).jump(step);
        return () -> clock(port).jump(step.negated());
    }

    @Override
    public Runnable driftClock(int port, double partsPerMillion) {
        clock(port).accelerate(partsPerMillion);
        return () -> clock(port).accelerate(-partsPerMillion);
    }

    private MachineClock clock(int port) {
        return backend.node(port).home().clock();
    }

    @Override
    public Effect slowDownDisk(int port, Latency sync) {
        var sampler = new LatencySampler(sync);
        return counted(
                onHit ->
                        disk(port)
                                .slowDown(() -> sampler.sample(ThreadLocalRandom.current()), onHit),
                NoHits.NO_DELAYED_SYNC);
    }

    @Override
    public Effect fillDisk(int port) {
        return counted(disk(port)::fill, NoHits.NO_WRITE);
    }

    @Override
    public Effect makeUnreadable(int port, String file) {
        return counted(
                onHit -> disk(port).makeUnreadable(pathOf(file), onHit), NoHits.notRead(file));
    }

    @Override
    public Effect failNextSync(int port) {
        var hits = new HitCounter(backend.eventLog());
        disk(port).failNextSync(hits::hit);
        return Effect.done(hits::count, NoHits.NO_SYNC);
    }

    /// @param fault takes the action that counts a hit, and returns its own undo
    private Effect counted(UnaryOperator<Runnable> fault, String whyNoHits) {
        var hits = new HitCounter(backend.eventLog());
        return new Effect(fault.apply(hits::hit), hits::count, whyNoHits);
    }

    @Override
    public void reconfigure(int port, List<String> directives) {
        for (String line : FileLine.asOverrides(directives))
            backend.node(port).home().append(NodeHome.REDIS_CONF, line + "\n");
    }

    @Override
    public Runnable install(int port, ServerVersion version) {
        var previous =
                backend.versionOf(
                        backend.node(port).isUp() && !backend.node(port).isPaused()
                                ? port
                                : anyResponsiveNode());
        setVersion(port, version);
        return () -> setVersion(port, previous);
    }

    private int anyResponsiveNode() {
        return group.nodes().stream()
                .filter(node -> node.isResponsive() && !(node.view() instanceof SentinelView))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("All nodes are down or paused."))
                .port();
    }

    private void setVersion(int port, ServerVersion version) {
        backend.node(port)
                .home()
                .append(NodeHome.REDIS_CONF, "hearsay-version " + version.id() + "\n");
    }

    @Override
    public boolean isHealthy(int port) {
        var view = backend.node(port).view();
        return view != null && (view.isMaster() || view.isInSync());
    }

    private MemoryDisk disk(int port) {
        return backend.node(port).home().disk();
    }

    private static String pathOf(String fileName) {
        return NodeHome.DIRECTORY + "/" + fileName;
    }
}
