package hearsay.simulations.clients.servers;

import hearsay.gossip.model.Slot;
import hearsay.node.fault.ClientFaults;
import hearsay.node.fault.CommandFilter;
import hearsay.node.fault.CommandLog;
import hearsay.node.fault.LoggedCommand;
import hearsay.node.host.FreePorts;
import hearsay.node.host.HostedPrimary;
import hearsay.node.host.HostedProxy;
import hearsay.node.net.TcpLinks;
import hearsay.node.proxy.ManagedPrimary;
import hearsay.node.proxy.NodeAddress;
import hearsay.node.proxy.OldConnections;
import hearsay.simulations.clients.process.ChildProcess;
import hearsay.simulations.clients.situation.Topology;
import hearsay.simulations.clients.situation.World;
import hearsay.simulations.fault.ClientFaultSyntax;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// redis-server processes behind Hearsay's proxy, which applies the client faults and keeps the
/// command log. The proxy's port for a server is closed while that server is down.
public final class RealServers implements Servers {

    private final String program;
    private final World world;
    private final Path directory;

    /// The first of four blocks of ports: servers, buses, proxy, and a managed primary's addresses.
    private final int firstPort;

    private final ClientFaults faults =
            new ClientFaults(new SplittableRandom(), System::currentTimeMillis);
    private final Map<Long, Long> hits = new ConcurrentHashMap<>();
    private final Map<Integer, ChildProcess> processes = new ConcurrentHashMap<>();
    private final Set<Integer> paused = ConcurrentHashMap.newKeySet();
    private @Nullable HostedProxy proxy;
    private @Nullable HostedPrimary primary;

    private RealServers(String program, World world) throws IOException {
        this.program = program;
        this.world = world;
        directory = Files.createTempDirectory("hearsay-clients-");
        firstPort = FreePorts.reserveRange(portCount());
        faults.onApplied(hit -> hits.merge(hit.id(), 1L, Long::sum));
        clearLog();
    }

    /// @param program redis-server 7.0 or newer, or a compatible program
    public static Servers.Factory factory(String program) {
        String resolved =
                program.contains("/") ? Path.of(program).toAbsolutePath().toString() : program;
        return (world, users) -> {
            var servers = new RealServers(resolved, world);
            try {
                servers.start(users);
                return servers;
            } catch (IOException | InterruptedException | RuntimeException e) {
                servers.close();
                throw e;
            }
        };
    }

    private int portCount() {
        return 3 * world.nodeCount() + 2;
    }

    private int busPort(int port) {
        return port + world.nodeCount();
    }

    private boolean isSentinel(int port) {
        return port >= firstPort + world.dataNodeCount();
    }

    private void start(List<String> users) throws IOException, InterruptedException {
        for (int port : ports()) {
            // Sentinels learn of replicas only every 10 s, so the replicas must be there first.
            if (port == firstPort + world.dataNodeCount()) {
                try (var operator = new Operator(this, world)) {
                    operator.awaitReplicated();
                }
            }
            Files.createDirectory(directory.resolve("" + port));
            String config = isSentinel(port) ? sentinelConfig() : serverConfig(port, users);
            Files.writeString(
                    configFile(port), "port %s\nbind %s\n%s".formatted(port, HOST, config));
            launch(port);
        }
        if (world.topology() == Topology.CLUSTER) formCluster();
        proxy =
                HostedProxy.start(
                        faults,
                        ports().stream().map(RealServers::address).toList(),
                        HOST,
                        clientPort(firstPort),
                        line -> {});
        if (world.topology() == Topology.MANAGED) startPrimary();
    }

    private Path configFile(int port) {
        return directory.resolve(port + "/redis.conf");
    }

    /// The directives are those of the in-process nodes.
    private String serverConfig(int port, List<String> users) {
        var config =
                new StringBuilder(
                        "save \"\"\nrepl-diskless-sync-delay 0\nrepl-ping-replica-period 1\nrdb-del-sync-files yes\n");
        for (String user : users) config.append("user ").append(user).append('\n');
        if (world.topology() == Topology.CLUSTER)
            config.append(
                    "cluster-enabled yes\ncluster-port %s\ncluster-node-timeout %s\ncluster-replica-validity-factor 0\n"
                            .formatted(busPort(port), world.timeout().toMillis()));
        else if (port != firstPort) config.append("replicaof %s %s\n".formatted(HOST, firstPort));
        return config.toString();
    }

    private String sentinelConfig() {
        long timeoutMillis = world.timeout().toMillis();
        return """
        sentinel monitor %1$s %2$s %3$s %4$s
        sentinel down-after-milliseconds %1$s %5$s
        sentinel failover-timeout %1$s %6$s
        """
                .formatted(
                        World.MASTER_NAME,
                        HOST,
                        firstPort,
                        world.sentinels() / 2 + 1,
                        timeoutMillis,
                        10 * timeoutMillis);
    }

    private void launch(int port) throws IOException, InterruptedException {
        var command = new ArrayList<>(List.of(program, configFile(port).toString()));
        if (isSentinel(port)) command.add("--sentinel");
        Path log = directory.resolve(port + "/log");
        var builder = new ProcessBuilder(command).directory(directory.resolve("" + port).toFile());
        var child =
                ChildProcess.start(builder.redirectErrorStream(true).redirectOutput(log.toFile()));
        processes.put(port, child);
        try (var operator = new Operator(this, world)) {
            Operator.await(
                    program + " answers",
                    () -> !child.process().isAlive() || operator.call(port, "PING").equals("PONG"));
        }
        if (!child.process().isAlive())
            throw new IOException(program + " has exited: " + Files.readString(log).strip());
    }

    private void formCluster() throws IOException, InterruptedException {
        try (var operator = new Operator(this, world)) {
            int masters = world.masters();
            for (int i = 0; i < masters; i++) {
                operator.call(firstPort + i, "CLUSTER", "SET-CONFIG-EPOCH", "" + (i + 1));
                operator.call(
                        firstPort + i,
                        "CLUSTER",
                        "ADDSLOTSRANGE",
                        "" + (i * Slot.COUNT / masters),
                        "" + ((i + 1) * Slot.COUNT / masters - 1));
            }
            for (int port : ports())
                for (int other = firstPort; other < port; other++)
                    operator.call(port, "CLUSTER", "MEET", HOST, "" + other, "" + busPort(other));
            for (int i = masters; i < world.nodeCount(); i++) {
                int replica = firstPort + i;
                String masterId = operator.call(firstPort + i % masters, "CLUSTER", "MYID");
                Operator.await(
                        "a replica knows its master",
                        () ->
                                operator.call(replica, "CLUSTER", "REPLICATE", masterId)
                                        .equals("OK"));
            }
        }
    }

    private void startPrimary() throws IOException {
        var nodes = ports().stream().map(port -> address(clientPort(port))).toList();
        primary =
                HostedPrimary.start(
                        new ManagedPrimary.Config(
                                nodes, world.timeout().toMillis(), OldConnections.CLOSE, "", ""),
                        new InetSocketAddress(HOST, primaryPort()),
                        new InetSocketAddress(HOST, primaryPort() + 1),
                        TcpLinks.PLAIN,
                        line -> {});
    }

    private static NodeAddress address(int port) {
        return new NodeAddress(HOST, port);
    }

    @Override
    public List<Integer> ports() {
        return IntStream.range(firstPort, firstPort + world.nodeCount()).boxed().toList();
    }

    @Override
    public int clientPort(int port) {
        return port + 2 * world.nodeCount();
    }

    @Override
    public int primaryPort() {
        return firstPort + 3 * world.nodeCount();
    }

    @Override
    public int managedMaster() {
        return Objects.requireNonNull(primary).status().master().port() - 2 * world.nodeCount();
    }

    @Override
    public void failOverManaged(String oldConnections) {
        Objects.requireNonNull(primary).failover(OldConnections.parse(oldConnections)).join();
    }

    @Override
    public boolean isResponsive(int port) {
        return processes.containsKey(port) && !paused.contains(port);
    }

    @Override
    public void crash(int port) throws IOException, InterruptedException {
        var child = processes.remove(port);
        if (child == null) return;
        Objects.requireNonNull(proxy).setListening(address(port), false);
        paused.remove(port);
        child.close();
        child.process().waitFor();
    }

    @Override
    public void restart(int port) throws IOException, InterruptedException {
        if (processes.containsKey(port)) return;
        launch(port);
        Objects.requireNonNull(proxy).setListening(address(port), true);
    }

    @Override
    public void setPaused(int port, boolean isPaused) throws IOException, InterruptedException {
        var child = processes.get(port);
        if (child == null) throw new IOException("node " + port + " is down");
        String command = "kill -%s %s".formatted(isPaused ? "STOP" : "CONT", child.process().pid());
        if (new ProcessBuilder("sh", "-c", command).start().waitFor() != 0)
            throw new IOException(command + " failed");
        if (isPaused) paused.add(port);
        else paused.remove(port);
    }

    @Override
    public long addClientFault(String keyword, Map<String, String> options, List<Integer> ports) {
        return faults.add(
                ClientFaultSyntax.parse(keyword, options),
                ports.stream().map(this::clientPort).collect(Collectors.toSet()));
    }

    @Override
    public void removeClientFault(long id) {
        faults.remove(id);
    }

    @Override
    public long hits(long id) {
        return hits.getOrDefault(id, 0L);
    }

    @Override
    public void clearLog() {
        faults.log().start(CommandLog.MAX_CAPACITY);
    }

    @Override
    public List<LoggedCommand> log() {
        return faults.log().find(CommandFilter.ANY);
    }

    @Override
    public void close() {
        if (primary != null) primary.close();
        if (proxy != null) proxy.close();
        processes.values().forEach(ChildProcess::close);
        processes.values().forEach(child -> child.process().onExit().join());
        IntStream.range(firstPort, firstPort + portCount()).forEach(FreePorts::release);
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) Files.delete(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
