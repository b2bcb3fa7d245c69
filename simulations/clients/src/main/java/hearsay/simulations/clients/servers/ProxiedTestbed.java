package hearsay.simulations.clients.servers;

import static hearsay.simulations.clients.servers.SituationGroup.HOST;

import hearsay.gossip.migration.MigrationDialect;
import hearsay.node.fault.ClientFaultRule;
import hearsay.node.fault.ClientFaults;
import hearsay.node.host.FreePorts;
import hearsay.node.host.HostedPrimary;
import hearsay.node.host.HostedProxy;
import hearsay.node.net.TcpLinks;
import hearsay.node.proxy.ManagedPrimary;
import hearsay.node.proxy.NodeAddress;
import hearsay.node.proxy.OldConnections;
import hearsay.simulations.faults.fault.Topology;
import hearsay.simulations.faults.testbed.Effect;
import hearsay.simulations.faults.testbed.LiveRoles;
import hearsay.simulations.faults.testbed.LiveTestbed;
import hearsay.simulations.faults.testbed.Operator;
import hearsay.simulations.faults.testbed.Processes;
import hearsay.simulations.faults.testbed.Roles;
import hearsay.simulations.faults.testbed.RuntimeKind;
import hearsay.simulations.faults.testbed.Target;
import hearsay.simulations.launcher.command.LaunchPlan;
import hearsay.simulations.launcher.command.ProcessTestbed;
import hearsay.simulations.launcher.command.TemporaryCluster;
import hearsay.simulations.launcher.program.NodeKind;
import hearsay.simulations.testkit.group.CommonDirectives;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// The launcher's testbed of redis-server processes, behind Hearsay's proxy, which adds client
/// faults and the command log. A managed primary runs in this JVM, in front of the proxy.
public final class ProxiedTestbed implements LiveTestbed {

    private final LiveTestbed processes;
    private final Topology topology;
    private final List<Integer> ports;
    private final ClientFaults faults =
            new ClientFaults(new SplittableRandom(), System::currentTimeMillis);
    private final Map<Long, Long> hits = new ConcurrentHashMap<>();

    /// The proxy's port for the first server. Those for the others follow, and then a managed
    /// primary's two addresses.
    private final int firstProxyPort;

    private @Nullable HostedPrimary primary;

    private ProxiedTestbed(LiveTestbed processes, Topology topology) {
        this.processes = processes;
        this.topology = topology;
        Set<Integer> sentinels =
                processes.ports().stream()
                        .filter(processes.roles()::isSentinel)
                        .collect(Collectors.toSet());
        ports =
                processes.ports().stream()
                        .sorted(Comparator.comparing(sentinels::contains))
                        .toList();
        firstProxyPort = FreePorts.reserveRange(ports.size() + 2);
        faults.onApplied(hit -> hits.merge(hit.id(), 1L, Long::sum));
    }

    /// @param program redis-server 7.0 or newer, or a compatible program
    public static SituationGroup.Factory factory(String program) {
        String resolved =
                program.contains("/") ? Path.of(program).toAbsolutePath().toString() : program;
        return (topology, users) -> {
            var cluster = new TemporaryCluster(new PrintWriter(Writer.nullWriter()));
            // The error of a failed launch quotes the log, so no file need be kept.
            cluster.markSucceeded();
            var closers = new ArrayDeque<Runnable>(List.of(cluster::close));
            Runnable close = () -> closers.forEach(Runnable::run);
            try {
                cluster.useServer(resolved);
                cluster.launch(planOf(topology, users));
                var testbed =
                        new ProxiedTestbed(
                                cluster.testbed(ProcessTestbed.Completion.AWAITED), topology);
                testbed.listen(closers);
                return new SituationGroup(
                        topology,
                        testbed,
                        testbed.ports.stream().map(testbed::proxyPort).toList(),
                        testbed.primaryPort(),
                        testbed.faults.log(),
                        close);
            } catch (IOException | RuntimeException e) {
                close.run();
                throw e;
            }
        };
    }

    /// The directives are those of the in-process nodes.
    private static LaunchPlan planOf(Topology topology, List<String> users) {
        boolean isManaged = topology.kind() == Topology.Kind.MANAGED;
        var plan =
                LaunchPlan.of(isManaged ? Topology.standalone(topology.replicas()) : topology)
                        .program(NodeKind.REDIS_SERVER)
                        .firstPort(0)
                        .failoverTimeout(topology.timeout().multipliedBy(10))
                        .directive("repl-ping-replica-period", 1)
                        .directive(
                                "cluster-replica-validity-factor",
                                CommonDirectives.validityFactor(topology.timeout().toMillis()))
                        .withSavePoints();
        for (String user : users) plan.directive("user", user);
        return plan;
    }

    /// @param closers receives, at its front, the action that closes each listener
    private void listen(Deque<Runnable> closers) throws IOException {
        closers.push(() ->
                IntStream.rangeClosed(firstProxyPort, primaryPort() + 1)
                        .forEach(FreePorts::release));
        var servers = ports.stream().map(port -> new NodeAddress(HOST, port)).toList();
        var proxy = HostedProxy.start(faults, servers, HOST, firstProxyPort, _ -> {});
        closers.push(proxy::close);
        proxy.watchServers();
        if (topology.kind() != Topology.Kind.MANAGED) return;
        var nodes = ports.stream().map(port -> new NodeAddress(HOST, proxyPort(port))).toList();
        primary =
                HostedPrimary.start(
                        new ManagedPrimary.Config(
                                nodes, topology.timeout().toMillis(), OldConnections.CLOSE, "", ""),
                        new InetSocketAddress(HOST, primaryPort()),
                        new InetSocketAddress(HOST, primaryPort() + 1),
                        TcpLinks.PLAIN,
                        _ -> {});
        closers.push(primary::close);
    }

    private int proxyPort(int port) {
        return firstProxyPort + ports.indexOf(port);
    }

    private int primaryPort() {
        return firstProxyPort + ports.size();
    }

    private int managedMaster() {
        return ports.get(Objects.requireNonNull(primary).status().master().port() - firstProxyPort);
    }

    @Override
    public RuntimeKind runtime() {
        return RuntimeKind.CLIENTS_ON_REDIS_SERVER;
    }

    @Override
    public Topology.Kind topology() {
        return topology.kind();
    }

    @Override
    public List<Integer> ports() {
        return ports;
    }

    /// The launcher does not know of the managed primary, which decides who the master is.
    @Override
    public Roles roles() {
        if (primary == null) return processes.roles();
        return new LiveRoles(() -> {
            int master = managedMaster();
            return processes.roles().snapshot().stream()
                    .map(node -> node.following(master))
                    .toList();
        });
    }

    @Override
    public Processes processes() {
        return processes.processes();
    }

    @Override
    public Operator operator() {
        return primary == null
                ? processes.operator()
                : new ManagedOperator(processes.operator(), primary);
    }

    @Override
    public Effect addClientFault(ClientFaultRule rule, Target target) {
        long id =
                faults.add(
                        rule,
                        target.ports().stream().map(this::proxyPort).collect(Collectors.toSet()));
        return new Effect(
                () -> faults.remove(id), () -> hits.getOrDefault(id, 0L), "it hit no command");
    }

    @Override
    public void sleep(long nanos) throws InterruptedException {
        processes.sleep(nanos);
    }

    @Override
    public void awaitKnownAsReplica(int port) throws InterruptedException {
        processes.awaitKnownAsReplica(port);
    }

    @Override
    public void awaitOwner(int slot, int port) throws InterruptedException {
        processes.awaitOwner(slot, port);
    }

    @Override
    public int awaitFailover(int slot, int oldMaster) throws InterruptedException {
        return primary == null ? processes.awaitFailover(slot, oldMaster) : managedMaster();
    }

    private record ManagedOperator(Operator nodes, HostedPrimary primary) implements Operator {

        @Override
        public void replaceManagedMaster(
                Optional<OldConnections> oldConnections, Runnable onCompleted) {
            primary.failover(oldConnections.orElse(OldConnections.CLOSE)).join();
            onCompleted.run();
        }

        @Override
        public Session open() {
            return nodes.open();
        }

        @Override
        public String hostOf(int port) {
            return nodes.hostOf(port);
        }

        @Override
        public Optional<MigrationDialect> migrationDialect() {
            return nodes.migrationDialect();
        }

        @Override
        public boolean hasKeysInOtherDatabases(int port, int slot) {
            return nodes.hasKeysInOtherDatabases(port, slot);
        }

        @Override
        public String masterNameOf(int port) {
            return nodes.masterNameOf(port);
        }
    }
}
