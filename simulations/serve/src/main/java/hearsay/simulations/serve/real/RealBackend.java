package hearsay.simulations.serve.real;

import hearsay.client.connection.NettyLoop;
import hearsay.client.connection.Ports;
import hearsay.client.connection.Reply;
import hearsay.gossip.version.Difference;
import hearsay.gossip.version.Release;
import hearsay.node.host.HostedProxy;
import hearsay.node.link.RedirectedLinks;
import hearsay.node.parts.NodeComponents;
import hearsay.node.proxy.NodeAddress;
import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.embedded.RealTimeBackend;
import hearsay.simulations.fault.Topology;
import hearsay.simulations.group.GroupNode;
import hearsay.simulations.group.MessageFault;
import hearsay.simulations.hosting.ClientKeys;
import hearsay.simulations.launch.ProcessTestbed;
import hearsay.simulations.launch.TemporaryCluster;
import hearsay.simulations.program.ServerCommandTable;
import hearsay.simulations.protocol.Wiretap;
import hearsay.simulations.testbed.Processes;
import hearsay.simulations.testbed.Route;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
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
/// application ─▶ (managed primary) ─▶ proxy ─▶ server ◀─ replicas, Sentinels, the test kit
/// ```
class RealBackend extends RealTimeBackend {
    /// The user as which replicas log in, so that a master can shut them out.
    static final String REPLICA_USER = "hearsay-replica";

    private static final long POLL_MILLIS = 25;
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    /// @param cluster has been launched, and is closed with the backend
    record Servers(
            TemporaryCluster cluster,
            ProxiedPorts ports,
            List<RealNode> nodes,
            Release release,
            Topology topology,
            String masterName) {}

    final Servers servers;
    private final Processes processes;
    private final ScheduledExecutorService poller =
            Executors.newSingleThreadScheduledExecutor(
                    Thread.ofPlatform().name("hearsay-server-logs").daemon().factory());
    private volatile @Nullable HostedProxy proxy;

    RealBackend(Servers servers) {
        super(servers.nodes);
        this.servers = servers;
        processes = servers.cluster.testbed(ProcessTestbed.Completion.AWAITED).processes();
    }

    @Override
    public void install(BooleanSupplier isHealthy) throws IOException {
        if (proxy != null)
            throw new UnsupportedOperationException("a group of real servers cannot be recreated");
        var started =
                HostedProxy.start(
                        clientFaults(),
                        servers.ports.servers(),
                        GroupNode.HOST,
                        servers.ports.firstProxyPort(),
                        line -> {});
        proxy = started;
        try (var connection = nodes().getFirst().connect()) {
            started.addCommands(ServerCommandTable.read(connection));
        } catch (IOException e) {
            eventLog().append("proxy", "the server does not list its commands: " + e.getMessage());
        }
        started.watchServers();
        for (RealNode node : nodes()) {
            node.freshView();
            node.log().eventLog().subscribe(entry -> eventLog().append(node.name(), entry.text()));
        }
        var unused =
                poller.scheduleWithFixedDelay(this::poll, 0, POLL_MILLIS, TimeUnit.MILLISECONDS);
    }

    /// A real server does not announce its changes, so waiting tests look again after each poll.
    private void poll() {
        nodes().forEach(node -> node.log().read());
        eventLog().signalChange();
    }

    @Override
    public List<RealNode> nodes() {
        return servers.nodes;
    }

    RealNode node(int port) {
        return nodes().get(port - servers.ports.firstProxyPort());
    }

    /// Returns the launcher's processes, which have the servers' own ports.
    Processes processes() {
        return processes;
    }

    @Override
    protected Ports operatorPorts(String loopName) {
        Ports ports = NettyLoop.ports(loopName);
        return new Ports(new RedirectedLinks(ports.links(), servers.ports::toServer), ports.loop());
    }

    @Override
    protected Reply asClientSees(List<String> command, Reply reply) {
        return servers.ports.toProxy(command, reply);
    }

    @Override
    public @Nullable ClientKeys clientKeys() {
        return null;
    }

    @Override
    public void kill(int port) {
        processes.kill(servers.ports.toServer(port));
        setListening(port, false);
        await(() -> !node(port).isUp(), TIMEOUT, port + " has exited", () -> "");
    }

    @Override
    public void restart(int port) {
        try {
            processes.start(servers.ports.toServer(port));
        } catch (CommandFailedException e) {
            throw new IllegalStateException("Node " + port + " does not start: " + e.text(), e);
        }
        node(port).onStarted();
        setListening(port, true);
        await(() -> node(port).view() != null, TIMEOUT, port + " has loaded its data", () -> "");
    }

    private void setListening(int port, boolean isListening) {
        try {
            Objects.requireNonNull(proxy)
                    .setListening(
                            new NodeAddress(GroupNode.HOST, servers.ports.toServer(port)),
                            isListening);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void pause(int port) {
        var unused = node(port).view();
        node(port).setPaused(true);
        processes.pause(servers.ports.toServer(port));
    }

    @Override
    public void resume(int port) {
        processes.resume(servers.ports.toServer(port));
        node(port).setPaused(false);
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
        return Difference.of(servers.release);
    }

    /// Without root, no packet can be held, so the master disables the replicas' user. A Sentinel
    /// does not promote a replica that has been disconnected for ten times `down-after`, so that
    /// time is raised meanwhile.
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
            setDownAfter(servers.topology.timeout());
            if (node(master).isResponsive())
                node(master).call(List.of("ACL", "SETUSER", REPLICA_USER, "on")).orThrow();
        };
    }

    private void setDownAfter(Duration time) {
        for (RealNode sentinel : nodes().subList(servers.topology.dataNodeCount(), nodes().size()))
            if (sentinel.isResponsive())
                sentinel.call(
                                List.of(
                                        "SENTINEL",
                                        "SET",
                                        servers.masterName,
                                        "down-after-milliseconds",
                                        Long.toString(time.toMillis())))
                        .orThrow();
    }

    @Override
    public boolean isCut(int port, int otherPort) {
        return false;
    }

    @Override
    public void heal() {}

    @Override
    public <T> T onNode(int port, Function<NodeComponents, T> function) {
        throw unreachable("state");
    }

    @Override
    public Runnable cut(Route route) {
        throw unreachable("links");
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
                "The %s of real servers cannot be reached from outside. Use Hearsay's nodes."
                        .formatted(part));
    }

    @Override
    public void close() {
        poller.shutdownNow();
        var running = proxy;
        if (running != null) running.close();
        nodes().forEach(RealNode::disconnect);
        servers.cluster.discard();
        servers.ports.release();
    }
}
