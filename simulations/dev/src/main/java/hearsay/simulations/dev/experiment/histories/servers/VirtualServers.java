package hearsay.simulations.dev.experiment.histories.servers;

import hearsay.simulations.dev.experiment.histories.runner.HistoryClient;
import hearsay.simulations.dev.experiment.histories.runner.TargetProcess;
import hearsay.simulations.faults.fault.Latency;
import hearsay.simulations.faults.nemesis.NodeControl;
import hearsay.simulations.observer.eventlog.EventLog;
import hearsay.simulations.observer.eventlog.EventLogEntry;
import hearsay.simulations.observer.eventlog.EventLogFormatter;
import hearsay.simulations.observer.eventlog.WorldEvent;
import hearsay.simulations.run.realtime.WorldKind;
import hearsay.simulations.simulator.command.sim.ServerOption;
import hearsay.simulations.simulator.run.testbed.SimulatedTestbed;
import hearsay.simulations.simulator.world.Host;
import hearsay.simulations.simulator.world.World;
import hearsay.simulations.simulator.world.WorldPlan;
import hearsay.simulations.simulator.world.binary.ServerPlan;
import hearsay.simulations.simulator.world.disk.DiskSpeed;
import hearsay.simulations.simulator.world.network.NetworkEndpoint;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Nodes in virtual time. Each run of a history gets a new world, seeded with the number of the
/// run. Time passes only while the caller sleeps or waits for a reply.
///
/// Real servers often wait milliseconds for a processor, which decides some races. Every second run
/// therefore has a slower and more variable network and disk.
public final class VirtualServers implements Servers {

    private static final String CLIENT_IP = "10.255.255.254";

    /// A real server writes replies before bus packets, so an operator's next command usually
    /// arrives before the broadcast that the previous one caused.
    private static final Latency CLIENT_LATENCY =
            Latency.uniform(Duration.ofNanos(5_000), Duration.ofNanos(60_000));

    private static final Latency BUSY_LATENCY =
            Latency.uniform(Duration.ofNanos(20_000), Duration.ofMillis(3));
    private static final DiskSpeed BUSY_DISK =
            DiskSpeed.withExponentialTail(100_000, 15_000_000, 2);

    /// The time that a real server needs to start. A replica reconnects at once when it loses its
    /// master, and must not find the next process listening already.
    private static final int STARTUP_MILLIS = 30;

    private final ServerSetup setup;
    private final ServerPlan programs;
    private @Nullable World world;
    private @Nullable NetworkEndpoint clients;
    private @Nullable NodeControl control;

    /// Creates nodes of the model.
    public VirtualServers(ServerSetup setup) {
        this(setup, ServerPlan.MODEL);
    }

    private VirtualServers(ServerSetup setup, ServerPlan programs) {
        this.setup = setup;
        this.programs = programs;
    }

    /// Runs the real servers of the setup in the simulator.
    public static VirtualServers ofBinaries(ServerSetup setup) {
        return new VirtualServers(
                setup,
                new ServerPlan(
                        setup.programs().stream()
                                .map(each -> ServerOption.find(each.program()))
                                .toList(),
                        List.of()));
    }

    @Override
    public String name() {
        return (programs.hasRealServers() ? setup.releases() + "-" : "") + WorldKind.VIRTUAL;
    }

    @Override
    public void prepare(int run) {
        WorldPlan plan = WorldPlan.of(TargetProcess.COUNT, 0, setup.nodeTimeout());
        for (var directive : setup.directives().entrySet())
            plan = plan.withDirective(directive.getKey(), directive.getValue());
        world = new World(plan.withServers(programs), run);
        control = NodeControl.of(new SimulatedTestbed(world));
        if (run % 2 == 1) imitateBusyMachine(world);
        else
            world.network()
                    .changePermanently(
                            (from, to) -> from.equals(CLIENT_IP) || to.equals(CLIENT_IP),
                            conditions -> conditions.withLatency(CLIENT_LATENCY));
        clients = world.network().attach(CLIENT_IP);
        for (int node = 0; node < TargetProcess.COUNT; node++) {
            control.kill(port(node));
            deleteFiles(node);
            if (!programs.hasRealServers())
                hostOf(node).setVersion(Optional.of(setup.programOf(node).emulatedVersion()));
        }
    }

    private static void imitateBusyMachine(World world) {
        world.network().conditions(world.network().conditions().withLatency(BUSY_LATENCY));
        for (Host host : world.hosts()) host.disk().withSpeed(BUSY_DISK);
    }

    @Override
    public void start(int node) {
        if (hostOf(node).isUp()) return;
        sleep(STARTUP_MILLIS);
        control().start(port(node));
    }

    @Override
    public NodeControl control() {
        return Objects.requireNonNull(control, "no history is running");
    }

    @Override
    public void deleteFiles(int node) {
        hostOf(node).replaceDisk();
    }

    @Override
    public String host(int node) {
        return hostOf(node).ip();
    }

    @Override
    public int port(int node) {
        return hostOf(node).port();
    }

    @Override
    public HistoryClient connect(int node) throws IOException {
        return new HistoryClient(
                VirtualConnection.open(world(), Objects.requireNonNull(clients), hostOf(node)));
    }

    @Override
    public long millis() {
        return TimeUnit.NANOSECONDS.toMillis(world().nanos());
    }

    @Override
    public void sleep(long millis) {
        world().runFor(TimeUnit.MILLISECONDS.toNanos(millis));
    }

    @Override
    public void log(String text) {
        world().eventLog().note(EventLogEntry.WORLD, WorldEvent.of(WorldEvent.FAULT, "== " + text));
    }

    @Override
    public String finish() {
        try (World finished = world()) {
            EventLog log = finished.eventLog();
            return new EventLogFormatter(log).of(log.entries());
        } finally {
            world = null;
        }
    }

    private Host hostOf(int node) {
        return world().host(world().plan().firstPort() + node);
    }

    private World world() {
        return Objects.requireNonNull(world, "no history is running");
    }

    @Override
    public void markSucceeded() {
        // There are no files.
    }

    @Override
    public void close() {
        // Each world is closed by finish, on the thread that created it.
    }
}
