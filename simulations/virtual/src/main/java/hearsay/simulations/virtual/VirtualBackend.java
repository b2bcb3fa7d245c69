package hearsay.simulations.virtual;

import hearsay.client.connection.Loop;
import hearsay.client.connection.Ports;
import hearsay.client.connection.Reply;
import hearsay.gossip.version.Difference;
import hearsay.node.fault.ClientFaults;
import hearsay.node.link.Links;
import hearsay.node.parts.NodeComponents;
import hearsay.node.proxy.ManagedPrimary;
import hearsay.node.proxy.NodeAddress;
import hearsay.node.proxy.OldConnections;
import hearsay.simulations.faults.testbed.Route;
import hearsay.simulations.observer.eventlog.EventLogEntry;
import hearsay.simulations.observer.eventlog.WorldEvent;
import hearsay.simulations.observer.protocol.Wiretap;
import hearsay.simulations.simulator.load.workload.SimulatedEventLoop;
import hearsay.simulations.simulator.world.ManagedService;
import hearsay.simulations.simulator.world.World;
import hearsay.simulations.simulator.world.network.ActiveNetworkFault;
import hearsay.simulations.simulator.world.network.NetworkRoute;
import hearsay.simulations.testkit.group.EventSink;
import hearsay.simulations.testkit.group.KitDefaults;
import hearsay.simulations.testkit.group.KitUser;
import hearsay.simulations.testkit.group.ManagedBackend;
import hearsay.simulations.testkit.group.MessageFault;
import hearsay.simulations.testkit.group.OperatorConnections;
import hearsay.simulations.testkit.hosting.ClientKeys;
import hearsay.simulations.testkit.hosting.TimedOut;
import hearsay.simulations.virtual.jvm.VirtualJvm;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// Runs the nodes of a test in a simulated world. The test calls it from simulated threads, and
/// whatever changes the world is passed on to the simulation's own thread.
final class VirtualBackend implements ManagedBackend, EventSink {

    /// Outside the range of client addresses, so that client faults spare the operator.
    private static final String OPERATOR_IP = "10.255.255.252";

    private static final long FIRST_POLL_NANOS = 250_000;
    private static final long MAX_POLL_NANOS = 10_000_000;

    private final World world;
    private final VirtualJvm jvm;
    private final TestEventLog log;
    private final Runnable onHeal;
    private final KitDefaults defaults;
    private final List<VirtualNode> nodes;
    private final RandomGenerator random;
    private final Map<String, Integer> portsByIp = new TreeMap<>();
    private final Links operatorLinks;
    private final List<Route> cuts = new ArrayList<>();

    /// @param onHeal ends the faults that the test has not injected itself
    VirtualBackend(
            World world,
            VirtualJvm jvm,
            TestEventLog log,
            KitUser user,
            KitDefaults defaults,
            Runnable onHeal) {
        this.defaults = defaults;
        this.world = world;
        this.jvm = jvm;
        this.log = log;
        this.onHeal = onHeal;
        String masterName = world.plan().masterName(0);
        nodes =
                world.processes().stream()
                        .map(host ->
                                new VirtualNode(
                                        host,
                                        masterName,
                                        world.sentinels().contains(host) ? KitUser.NONE : user))
                        .toList();
        random = world.simulation().nextRandom();
        for (var host : world.processes()) portsByIp.put(host.ip(), host.port());
        operatorLinks = world.network().attach(OPERATOR_IP).links();
    }

    @Override
    public List<VirtualNode> nodes() {
        return nodes;
    }

    /// A world starts its own nodes, once.
    @Override
    public void install(BooleanSupplier isHealthy) {
        if (VirtualJvm.isApplicationThread())
            throw new UnsupportedOperationException(
                    "a simulated group cannot be recreated; each seed has a new one");
    }

    @Override
    public OperatorConnections openOperator() {
        return new OperatorConnections(new Ports(operatorLinks, new OperatorLoop()), () -> {});
    }

    @Override
    public OperatorConnections openOwnOperator() {
        return openOperator();
    }

    @Override
    public @Nullable ClientKeys clientKeys() {
        return null;
    }

    @Override
    public RandomGenerator random() {
        return random;
    }

    @Override
    public void kill(int port) {
        jvm.run(world.host(port)::crash);
    }

    @Override
    public void restart(int port) {
        var host = world.host(port);
        jvm.run(host::start);
        await(
                () -> {
                    var status = host.status();
                    return !host.isUp()
                            || (status != null
                                    && (world.sentinels().contains(host) || !status.isLoading()));
                },
                Duration.ofMinutes(1),
                port + " has loaded its data",
                () -> "");
    }

    @Override
    public void pause(int port) {
        jvm.run(world.host(port)::pause);
    }

    @Override
    public void resume(int port) {
        jvm.run(world.host(port)::resume);
    }

    @Override
    public long currentOffset(int port) {
        var host = world.host(port);
        var stale = host.status();
        if (host.binary() != null)
            await(
                    () -> host.status() != stale,
                    Duration.ofMinutes(1),
                    port + " reports its offset",
                    () -> "");
        return Objects.requireNonNull(host.status()).offset();
    }

    @Override
    public Set<Difference> differencesOf(int port) {
        var server = world.host(port).binary();
        return server == null ? versionOf(port).differences() : Difference.of(server.release());
    }

    @Override
    public <T> T onNode(int port, Function<NodeComponents, T> function) {

        var components = Objects.requireNonNull(world.host(port).components());
        return jvm.call(() -> function.apply(components));
    }

    @Override
    public Runnable cut(Route route) {
        cuts.add(route);
        var active = jvm.call(() -> world.network().cut((from, to) -> includes(route, from, to)));
        return () -> {
            cuts.remove(route);
            jvm.run(active::end);
        };
    }

    private boolean includes(Route route, String fromIp, String toIp) {
        Integer from = portsByIp.get(fromIp);
        Integer to = portsByIp.get(toIp);
        return from != null && to != null && route.includes(from, to);
    }

    @Override
    public boolean isCut(int port, int otherPort) {
        return cuts.stream()
                .anyMatch(route ->
                        route.includes(port, otherPort) || route.includes(otherPort, port));
    }

    @Override
    public Runnable begin(MessageFault fault) {
        if (!fault.isDrop()) {
            Runnable end = onWiretap(fault::beginDelay);
            return () -> jvm.run(end);
        }
        var rules = new ArrayList<ActiveNetworkFault>();
        jvm.run(() -> {
            for (var from : world.hosts())
                for (var to : world.hosts())
                    rules.add(
                            world.network()
                                    .dropIf(
                                            NetworkRoute.oneWay(
                                                    List.of(from.ip()), List.of(to.ip())),
                                            message ->
                                                    fault.tryMatch(
                                                            from.port(),
                                                            to.port(),
                                                            message.type().word())));
        });
        return () -> jvm.run(() -> rules.forEach(ActiveNetworkFault::end));
    }

    @Override
    public void heal() {
        cuts.clear();
        jvm.run(() -> {
            onHeal.run();
            world.network().heal();
            world.wiretap().endAllHolds();
        });
    }

    @Override
    public ClientFaults clientFaults() {
        return world.clientFaults();
    }

    /// The two addresses take the ports before those of the nodes, as in real time.
    @Override
    public int primaryPort() {
        return world.plan().firstPort() - 2;
    }

    @Override
    public int readerPort() {
        return primaryPort() + 1;
    }

    @Override
    public ManagedPrimary.Status status() {
        return service().status();
    }

    @Override
    public CompletableFuture<NodeAddress> failover(OldConnections oldConnections) {
        return jvm.call(() -> service().failover(oldConnections, () -> {}));
    }

    @Override
    public <T> T onWiretap(Function<Wiretap, T> function) {
        return jvm.call(() -> function.apply(world.wiretap()));
    }

    @Override
    public Runnable subscribe(Consumer<EventLogEntry> listener) {
        return world.eventLog().subscribe(listener)::stop;
    }

    private ManagedService service() {
        return Objects.requireNonNull(world.managedService());
    }

    @Override
    public KitDefaults defaults() {
        return defaults;
    }

    @Override
    public EventSink eventLog() {
        return this;
    }

    @Override
    public void append(String source, String message) {
        jvm.run(() ->
                world.eventLog()
                        .note(
                                source,
                                WorldEvent.of(
                                        WorldEvent.FAULT, message.replaceFirst("^--- ", ""))));
    }

    @Override
    public Reply recordCall(int port, List<String> args, Supplier<Reply> send) {
        return log.recordCall(port, args, send);
    }

    /// Waiting threads poll, which takes no real time.
    @Override
    public void signalChange() {}

    @Override
    public String eventLogText() {
        return log.snapshot().text();
    }

    @Override
    public void resetEventLog() {
        world.eventLog()
                .note(EventLogEntry.WORLD, WorldEvent.of(WorldEvent.START, "the test starts"));
    }

    @Override
    public void await(
            BooleanSupplier condition,
            Duration timeout,
            String description,
            Supplier<String> state) {
        if (world.plan().servers().hasRealServers()) refreshStatuses();
        long deadline = world.nanos() + timeout.toNanos();
        long pollNanos = FIRST_POLL_NANOS;
        while (!condition.getAsBoolean()) {
            if (world.nanos() >= deadline)
                throw new TimedOut(
                        "timed out after %s ms, waiting until %s"
                                .formatted(timeout.toMillis(), description),
                        world.eventLog().names().replaceIds(state.get()),
                        eventLogText());
            sleep(pollNanos);
            pollNanos = Math.min(2 * pollNanos, MAX_POLL_NANOS);
        }
    }

    /// A status from before the test's last action could end a wait too early.
    private void refreshStatuses() {
        jvm.run(() -> {
            for (var host : world.processes()) {
                var server = host.binary();
                if (server != null) server.refreshStatus();
            }
        });
        sleep(1);
    }

    private void sleep(long nanos) {
        if (VirtualJvm.isApplicationThread()) jvm.sleep(nanos);
        else world.runFor(nanos);
    }

    @Override
    public void close() {
        for (var node : nodes) kill(node.port());
    }

    /// The operator's event loop, which is the simulation's own thread.
    private final class OperatorLoop implements Loop {

        private final Loop loop = new SimulatedEventLoop(world.eventQueue());

        @Override
        public void execute(Runnable task) {
            loop.execute(task);
        }

        @Override
        public Timer schedule(long delayNanos, Runnable task) {
            return loop.schedule(delayNanos, task);
        }

        @Override
        public long nanoTime() {
            return loop.nanoTime();
        }

        @Override
        public boolean inLoop() {
            return !VirtualJvm.isApplicationThread();
        }
    }

    @Override
    public boolean isRealServer(int port) {
        return world.host(port).binary() != null;
    }
}
