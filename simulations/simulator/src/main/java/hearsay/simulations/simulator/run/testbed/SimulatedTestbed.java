package hearsay.simulations.simulator.run.testbed;

import hearsay.node.fault.ClientFaultRule;
import hearsay.simulations.faults.fault.MessageType;
import hearsay.simulations.faults.fault.Topology;
import hearsay.simulations.faults.nemesis.FaultScheduler;
import hearsay.simulations.faults.testbed.ClientConnection;
import hearsay.simulations.faults.testbed.Effect;
import hearsay.simulations.faults.testbed.FaultEvent;
import hearsay.simulations.faults.testbed.Machines;
import hearsay.simulations.faults.testbed.Network;
import hearsay.simulations.faults.testbed.Operator;
import hearsay.simulations.faults.testbed.Processes;
import hearsay.simulations.faults.testbed.Roles;
import hearsay.simulations.faults.testbed.RuntimeKind;
import hearsay.simulations.faults.testbed.ScenarioTestbed;
import hearsay.simulations.faults.testbed.Target;
import hearsay.simulations.observer.eventlog.EventNames;
import hearsay.simulations.observer.eventlog.WorldEvent;
import hearsay.simulations.simulator.world.Host;
import hearsay.simulations.simulator.world.Platform;
import hearsay.simulations.simulator.world.World;
import hearsay.simulations.simulator.world.binary.LogVocabulary;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/// A simulated world, as the nemesis sees it.
public final class SimulatedTestbed implements ScenarioTestbed {

    private final World world;
    private final CurrentRoles roles;
    private final SimulatedHosts hosts;
    private final SimulatedOperator operator;
    private final ClientConnectionFaults clientFaults;
    private String lastWinner = "";

    public SimulatedTestbed(World world) {
        this.world = world;
        roles = new CurrentRoles(world);
        hosts = new SimulatedHosts(world);
        operator = new SimulatedOperator(world);
        clientFaults = new ClientConnectionFaults(world);
        for (String promotion : List.of(EventNames.ELECTED, WorldEvent.PROMOTED))
            world.eventLog().subscribe(promotion, entry -> lastWinner = entry.source());
    }

    /// Returns a scheduler of faults for a world, seeded by that world.
    public static FaultScheduler schedulerFor(World world) {
        return new FaultScheduler(new SimulatedTestbed(world), world.simulation().nextRandom());
    }

    /// Returns how many commands each injected client fault has hit, in order of first injection.
    public Map<ClientFaultRule, Long> clientFaultHits() {
        return Collections.unmodifiableMap(clientFaults.hitsByRule());
    }

    /// Returns how many client faults were not injected because too many were active.
    public int rejectedClientFaultCount() {
        return clientFaults.rejectedCount();
    }

    @Override
    public RuntimeKind runtime() {
        return world.plan().servers().hasRealServers()
                ? RuntimeKind.SIMULATED_BINARIES
                : RuntimeKind.SIMULATED;
    }

    @Override
    public Topology.Kind topology() {
        return world.plan().topology().kind();
    }

    @Override
    public List<Integer> ports() {
        return world.processes().stream().map(Host::port).toList();
    }

    @Override
    public Roles roles() {
        return roles;
    }

    @Override
    public Processes processes() {
        return hosts;
    }

    @Override
    public void connect(int port, ClientConnection.Listener listener) {
        operator.connect(port, listener);
    }

    @Override
    public Operator.Session openForViews() {
        return operator.openLocal();
    }

    @Override
    public boolean cannotReport(int port, String event) {
        var server = world.host(port).binary();
        return server != null && LogVocabulary.lacks(server.program(), event);
    }

    @Override
    public boolean isCutOff(int port) {
        return operator.isCutOff(port);
    }

    @Override
    public Operator operator() {
        return operator;
    }

    @Override
    public Optional<Network> network() {
        return Optional.of(new SimulatedNetworkFaults(world));
    }

    @Override
    public Optional<Machines> machines() {
        return Optional.of(hosts);
    }

    @Override
    public Optional<Platform> platform() {
        return Optional.of(new SimulatedPlatform(world, this));
    }

    @Override
    public Effect addClientFault(ClientFaultRule rule, Target target) {
        return clientFaults.inject(rule, target);
    }

    @Override
    public void log(FaultEvent event) {
        world.eventLog().note(event);
    }

    @Override
    public long nanos() {
        return world.nanos();
    }

    @Override
    public void at(long nanos, Runnable task) {
        var _ = world.eventQueue().at(nanos, task);
    }

    /// The simulator logs the start of a process as `start`, whereas real runs log `restart`.
    @Override
    public Runnable subscribe(String eventType, Consumer<Trigger> listener) {
        if (MessageType.isKeyword(eventType))
            return world.wiretap()
                    .subscribe(message -> {
                        if (message.name().equals(eventType))
                            listener.accept(
                                    new Trigger(
                                            message.nanos(),
                                            Integer.toString(message.node()),
                                            Optional.empty()));
                    });
        String type = eventType.equals(WorldEvent.RESTART) ? WorldEvent.START : eventType;
        var log = world.eventLog();
        return log.subscribe(type, entry -> listener.accept(entry.asTrigger(log.names())))::stop;
    }

    @Override
    public Optional<Integer> lastWinner() {
        return ports().stream().filter(port -> lastWinner.equals(port.toString())).findFirst();
    }

    @Override
    public void restore() {
        world.network().heal();
        for (var host : world.processes()) host.disk().heal();
    }
}
