package hearsay.simulations.serve.real;

import static hearsay.simulations.serve.real.RealServers.REPLICA_USER;

import hearsay.client.connection.NettyLoop;
import hearsay.client.connection.Ports;
import hearsay.client.connection.Reply;
import hearsay.gossip.version.Difference;
import hearsay.node.host.HostedProxy;
import hearsay.node.link.RedirectedLinks;
import hearsay.node.parts.NodeComponents;
import hearsay.node.proxy.NodeAddress;
import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.faults.testbed.Processes;
import hearsay.simulations.faults.testbed.Route;
import hearsay.simulations.launcher.command.ProcessTestbed;
import hearsay.simulations.launcher.program.ServerCommandTable;
import hearsay.simulations.observer.eventlog.EventLogEntry;
import hearsay.simulations.observer.protocol.Wiretap;
import hearsay.simulations.testkit.embedded.RealTimeBackend;
import hearsay.simulations.testkit.group.GroupNode;
import hearsay.simulations.testkit.group.KitDefaults;
import hearsay.simulations.testkit.group.MessageFault;
import hearsay.simulations.testkit.hosting.ClientKeys;
import hearsay.simulations.testkit.hosting.Launching;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// The launched servers of a group, behind a proxy that applies the client faults and keeps the
/// command log.
///
/// ```
/// application ─▶ (managed primary) ─▶ proxy ─▶ server ◀─ peer proxy ◀─ other real servers
/// ```
class RealBackend extends RealTimeBackend implements Launching.Launched {

    private static final long POLL_MILLIS = 25;
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    final RealServers servers;
    private final RealLogs logs;
    private final AkkaMembership akka;
    private volatile Processes processes;
    private volatile RealPartitions partitions;
    private final ScheduledExecutorService poller =
            Executors.newSingleThreadScheduledExecutor(
                    Thread.ofPlatform().name("hearsay-server-logs").daemon().factory());
    private volatile @Nullable HostedProxy proxy;

    RealBackend(RealServers servers) {
        super(servers.nodes());
        this.servers = servers;
        processes = servers.cluster().testbed(ProcessTestbed.Completion.AWAITED).processes();
        partitions = new RealPartitions(servers);
        akka = new AkkaMembership(servers);
        logs = new RealLogs(servers, this::onLogged);
    }

    @Override
    public void install(BooleanSupplier isHealthy) throws IOException {
        if (proxy == null) {
            startProxy();
            akka.learnAddresses();
            var _ =
                    poller.scheduleWithFixedDelay(
                            this::poll, 0, POLL_MILLIS, TimeUnit.MILLISECONDS);
        } else {
            relaunch();
        }
        nodes().forEach(RealNode::freshView);
        nodes().forEach(servers::registerIfSentinel);
        logs.open();
    }

    private void relaunch() {
        logs.close();
        servers.relaunch();
        processes = servers.cluster().testbed(ProcessTestbed.Completion.AWAITED).processes();
        partitions = new RealPartitions(servers);
        nodes().forEach(node -> setListening(node.port(), true));
    }

    private void startProxy() throws IOException {
        var started =
                HostedProxy.start(
                        clientFaults(),
                        servers.ports().servers(),
                        GroupNode.HOST,
                        servers.ports().firstProxyPort(),
                        _ -> {});
        proxy = started;
        for (NodeAddress server : servers.ports().servers())
            started.addAlias(servers.ports().toPeer(server), server);
        if (servers.program() instanceof NodeProgram.Server) addServerCommands(started);
        started.watchServers();
    }

    private void addServerCommands(HostedProxy started) {
        try (var connection = nodes().getFirst().connect()) {
            started.addCommands(ServerCommandTable.read(connection));
        } catch (IOException e) {
            eventLog().append("proxy", "the server does not list its commands: " + e.getMessage());
        }
    }

    private void onLogged(EventLogEntry entry) {
        eventLog().append(entry.source(), entry.text());
        publish(Integer.parseInt(entry.source()), entry.content());
    }

    /// A real server does not announce its changes, so waiting tests look again after each poll.
    private void poll() {
        logs.read();
        eventLog().signalChange();
    }

    @Override
    public KitDefaults defaults() {
        return servers.defaults();
    }

    @Override
    public void flushEvents() {
        logs.read();
    }

    @Override
    public void checkEventsAreLogged() {
        logs.checkEventsAreLogged();
    }

    @Override
    public Optional<Launching.Launched> launched() {
        return Optional.of(this);
    }

    @Override
    public long pid(int port) {
        return node(port).pid();
    }

    @Override
    public List<Launching.Member> akkaMembers(int port) {
        return akka.seenBy(node(port));
    }

    @Override
    public void awaitAkkaMembers(int count, Duration timeout) {
        await(
                () -> akka.hasConvergedAt(count),
                timeout,
                "the Akka cluster has %s members, and all are up".formatted(count),
                akka::describeState);
    }

    @Override
    public void saveLogs(Path directory) throws IOException {
        logs.copyTo(directory);
    }

    @Override
    public List<RealNode> nodes() {
        return servers.nodes();
    }

    RealNode node(int port) {
        return servers.node(port);
    }

    /// Returns the launcher's processes, which have the servers' own ports.
    Processes processes() {
        return processes;
    }

    @Override
    protected Ports operatorPorts(String loopName) {
        Ports ports = NettyLoop.ports(loopName);
        return new Ports(
                new RedirectedLinks(ports.links(), servers.ports()::toServer), ports.loop());
    }

    @Override
    public void checkCommand(int port, List<String> command) {
        if (startsWith(command, "SHUTDOWN") && servers.inProcessOf(port).size() > 1)
            throw new IllegalStateException(
                    "SHUTDOWN would leave the JVM of %s running for its other nodes, so the node could not be restarted. Inject 'stop', or use one JVM for each node."
                            .formatted(port));
        if (startsWith(command, "CLUSTER", "MEET")
                && command.size() == 4
                && nodes().stream().anyMatch(node -> node.name().equals(command.getLast())))
            throw new IllegalStateException(
                    "Port %s belongs to the proxy, which has no cluster bus. Give CLUSTER MEET the node's own ports, from CONFIG GET port and CLUSTER NODES."
                            .formatted(command.getLast()));
    }

    private static boolean startsWith(List<String> command, String... words) {
        return command.size() >= words.length
                && String.join(" ", command.subList(0, words.length))
                        .equalsIgnoreCase(String.join(" ", words));
    }

    @Override
    public Reply asClientSees(List<String> command, Reply reply) {
        return servers.ports().toProxy(command, reply);
    }

    @Override
    public @Nullable ClientKeys clientKeys() {
        return null;
    }

    @Override
    public void kill(int port) {
        processes.kill(servers.ports().toServer(port));
        for (RealNode node : servers.inProcessOf(port)) setListening(node.port(), false);
        await(() -> !node(port).isUp(), TIMEOUT, port + " has exited", () -> "");
    }

    @Override
    public void restart(int port) {
        try {
            processes.start(servers.ports().toServer(port));
        } catch (CommandFailedException e) {
            throw new IllegalStateException("Node " + port + " does not start: " + e.text(), e);
        }
        List<RealNode> started = servers.inProcessOf(port);
        for (RealNode node : started) {
            node.onStarted();
            setListening(node.port(), true);
        }
        for (RealNode node : started)
            await(
                    () -> node.view() != null,
                    TIMEOUT,
                    node.port() + " has loaded its data",
                    () -> "");
        started.forEach(servers::registerIfSentinel);
    }

    private void setListening(int port, boolean isListening) {
        try {
            Objects.requireNonNull(proxy)
                    .setListening(
                            new NodeAddress(GroupNode.HOST, servers.ports().toServer(port)),
                            isListening);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void pause(int port) {
        for (RealNode node : servers.inProcessOf(port)) {
            var _ = node.view();
            node.setPaused(true);
        }
        processes.pause(servers.ports().toServer(port));
    }

    @Override
    public void resume(int port) {
        processes.resume(servers.ports().toServer(port));
        servers.inProcessOf(port).forEach(node -> node.setPaused(false));
    }

    @Override
    public long currentOffset(int port) {
        if (node(port).isPaused()) throw new IllegalStateException(node(port) + " is paused");
        return node(port).freshView().offset();
    }

    @Override
    public boolean isRealServer(int port) {
        return true;
    }

    @Override
    public Set<Difference> differencesOf(int port) {
        return servers.program().differencesOf(node(port));
    }

    /// The master shuts the replicas out by disabling their user. A Sentinel does not promote a
    /// replica that has been disconnected for ten times `down-after`, so that time is raised
    /// meanwhile.
    @Override
    public Runnable holdReplication(int master, List<Integer> replicas) {
        setDownAfter(Duration.ofHours(1));
        node(master).call(List.of("ACL", "SETUSER", REPLICA_USER, "off")).orThrow();
        node(master).call(List.of("CLIENT", "KILL", "USER", REPLICA_USER)).orThrow();
        await(
                () ->
                        replicas.stream()
                                .map(port -> node(port).view())
                                .noneMatch(view -> view != null && view.isInSync()),
                TIMEOUT,
                "the replicas of " + master + " are disconnected",
                () -> "");
        return () -> {
            setDownAfter(servers.topology().timeout());
            if (node(master).isResponsive())
                node(master).call(List.of("ACL", "SETUSER", REPLICA_USER, "on")).orThrow();
        };
    }

    private void setDownAfter(Duration time) {
        for (RealNode sentinel :
                nodes().subList(servers.topology().dataNodeCount(), nodes().size()))
            if (sentinel.isResponsive())
                sentinel.call(
                                List.of(
                                        "SENTINEL",
                                        "SET",
                                        servers.masterName(),
                                        "down-after-milliseconds",
                                        Long.toString(time.toMillis())))
                        .orThrow();
    }

    @Override
    public boolean isCut(int port, int otherPort) {
        return partitions.isCut(port, otherPort) || servers.peerFaults().isCut(port, otherPort);
    }

    @Override
    public void heal() {
        partitions.heal();
        servers.peerFaults().endCuts();
    }

    @Override
    public <T> T onNode(int port, Function<NodeComponents, T> function) {
        throw unreachable("state");
    }

    @Override
    public Runnable cut(Route route) {
        if (servers.program() instanceof NodeProgram.Jvms) return partitions.cut(route);
        servers.checkIsRelayed(route);
        return servers.peerFaults().cut(route);
    }

    @Override
    public Runnable begin(MessageFault fault) {
        throw unreachable("messages");
    }

    @Override
    public <T> T onWiretap(Function<Wiretap, T> function) {
        throw unreachable("messages");
    }

    private static IllegalStateException unreachable(String part) {
        return new IllegalStateException(
                "The %s of separate processes cannot be reached from a test. Use nodes without jvms and server, or @Simulated."
                        .formatted(part));
    }

    @Override
    public void close() {
        poller.shutdownNow();
        var running = proxy;
        if (running != null) running.close();
        logs.close();
        servers.discard();
    }
}
