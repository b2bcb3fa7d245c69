package hearsay.simulations.launcher.command;

import hearsay.gossip.topology.ClusterPlan;
import hearsay.gossip.topology.ClusterPlan.PlannedNode;
import hearsay.node.host.HeapSize;
import hearsay.node.host.StartupException;
import hearsay.node.proxy.OldConnections;
import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.faults.fault.Topology;
import hearsay.simulations.launcher.process.SentinelProcesses;
import hearsay.simulations.launcher.program.NodeKind;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The processes that a [ProcessLauncher] starts: a topology, and the settings of its processes.
public final class LaunchPlan {

    static final String LOOPBACK = "127.0.0.1";

    /// The primary and the reader address of a managed primary come before the nodes' ports.
    private static final int MANAGED_ADDRESS_COUNT = 2;

    final Topology topology;
    final List<List<String>> directives = new ArrayList<>();
    final List<List<String>> sentinelDirectives = new ArrayList<>();
    final Map<Integer, List<List<String>>> directivesByPort = new TreeMap<>();
    final Set<Integer> redisServerPorts = new TreeSet<>();

    NodeKind program = NodeKind.HEARSAY;
    boolean isMixed;
    Optional<Integer> jvmCount = Optional.empty();
    String heapSize = "";
    String aotCacheFile = "";
    String bindAddress = LOOPBACK;
    boolean hasOwnNetwork;
    boolean hasTls;
    int timeoutSeconds = 60;
    Runnable whileStarting = () -> {};
    int peerPortOffset;
    int requestedPort = 7000;
    Optional<Integer> sentinelPort = Optional.empty();
    boolean hasSavePoints;
    int quorum;
    String masterName = SentinelProcesses.MASTER_NAME;
    int parallelSyncs = 1;
    Duration failoverTimeout = Duration.ofMinutes(1);
    OldConnections oldConnections = OldConnections.CLOSE;

    private final Optional<LikeOption> original;
    private @Nullable ClusterPlan nodes;

    /// Leaves the node timeout of a cluster to the directives.
    ///
    /// @param original the cluster whose masters and replicas replace those of the topology
    LaunchPlan(Topology topology, Optional<LikeOption> original) {
        this.topology = topology;
        this.original = original;
        quorum = topology.sentinels() / 2 + 1;
    }

    public static LaunchPlan of(Topology topology) {
        return new LaunchPlan(topology, Optional.empty()).withNodeTimeout();
    }

    /// Returns the plan for a copy of the cluster that a node list describes.
    ///
    /// @param keepsOrder false to give the first ports to the masters
    public static LaunchPlan like(
            String nodeList, Optional<Path> places, boolean keepsOrder, Duration nodeTimeout) {
        return new LaunchPlan(
                        Topology.cluster(1, 0, nodeTimeout),
                        Optional.of(new LikeOption(nodeList, places, keepsOrder)))
                .withNodeTimeout();
    }

    private LaunchPlan withNodeTimeout() {
        return isCluster()
                ? directive(ClusterLaunch.NODE_TIMEOUT, topology.timeout().toMillis())
                : this;
    }

    public LaunchPlan program(NodeKind kind) {
        program = kind;
        return this;
    }

    /// Spreads the nodes over this many JVMs. Each Sentinel has one of its own.
    public LaunchPlan jvms(int count) {
        jvmCount = Optional.of(count);
        return this;
    }

    /// Runs an action on the launcher's thread, when that would otherwise wait for the last nodes
    /// to start.
    public LaunchPlan whileStarting(Runnable action) {
        whileStarting = action;
        return this;
    }

    /// Puts both Hearsay nodes and redis-servers into each shard.
    public LaunchPlan mixed(boolean mixes) {
        isMixed = mixes;
        return this;
    }

    /// @param port 0 for free ports
    public LaunchPlan firstPort(int port) {
        requestedPort = port;
        return this;
    }

    /// @param port 0 for free ports
    public LaunchPlan firstSentinelPort(int port) {
        sentinelPort = Optional.of(port);
        return this;
    }

    /// Makes the processes reach each other at their ports plus an offset, where the caller relays
    /// the connections. This includes the bus ports, and works only for real servers.
    public LaunchPlan peerPortOffset(int offset) {
        peerPortOffset = offset;
        return this;
    }

    public LaunchPlan timeoutSeconds(int seconds) {
        timeoutSeconds = seconds;
        return this;
    }

    public LaunchPlan ownNetwork(boolean isOwn) {
        hasOwnNetwork = isOwn;
        return this;
    }

    public LaunchPlan tls(boolean usesTls) {
        hasTls = usesTls;
        return this;
    }

    /// @param size the heap of each JVM, such as `256m`; empty for its share of the machine
    public LaunchPlan heap(String size) {
        heapSize = size;
        return this;
    }

    /// Sets the name under which Sentinels monitor the first master.
    public LaunchPlan masterName(String name) {
        masterName = name;
        return this;
    }

    public LaunchPlan quorum(int count) {
        quorum = count;
        return this;
    }

    public LaunchPlan parallelSyncs(int count) {
        parallelSyncs = count;
        return this;
    }

    public LaunchPlan failoverTimeout(Duration timeout) {
        failoverTimeout = timeout;
        return this;
    }

    /// Adds a redis.conf directive for all nodes.
    public LaunchPlan directive(String name, Object value) {
        directives.add(List.of(name, value.toString()));
        return this;
    }

    /// Adds a redis.conf directive with any number of arguments for all nodes.
    public LaunchPlan directive(String name, List<String> arguments) {
        directives.add(Stream.concat(Stream.of(name), arguments.stream()).toList());
        return this;
    }

    /// Adds a line to the end of each sentinel.conf.
    public LaunchPlan sentinelDirective(List<String> words) {
        sentinelDirectives.add(words);
        return this;
    }

    /// Adds a redis.conf directive for one node.
    public LaunchPlan directive(int port, String name, Object value) {
        directivesByPort
                .computeIfAbsent(port, _ -> new ArrayList<>())
                .add(List.of(name, value.toString()));
        return this;
    }

    /// Gives the nodes the snapshots of stock Redis.
    public LaunchPlan withSavePoints() {
        hasSavePoints = true;
        return this;
    }

    /// Returns the directives that precede the common ones in each node's file, by port.
    Map<Integer, List<List<String>>> leadingDirectives() {
        Map<Integer, List<List<String>>> byPort = new TreeMap<>();
        for (PlannedNode node : nodes().nodes()) {
            List<List<String>> lines = new ArrayList<>();
            if (!hasSavePoints) lines.addAll(LaunchDefaults.NO_SNAPSHOTS);
            lines.addAll(directivesByPort.getOrDefault(node.port(), List.of()));
            byPort.put(node.port(), lines);
        }
        return byPort;
    }

    /// Returns the nodes. The first call chooses their ports.
    ClusterPlan nodes() {
        if (nodes == null)
            nodes =
                    original.map(like -> like.readPlan(this::firstPortFor))
                            .orElseGet(this::uniformNodes);
        return nodes;
    }

    private ClusterPlan uniformNodes() {
        try {
            int count =
                    new ClusterPlan(topology.masters(), topology.replicas(), 1, isCluster()).size();
            return new ClusterPlan(
                    topology.masters(), topology.replicas(), firstPortFor(count), isCluster());
        } catch (IllegalArgumentException e) {
            throw CommandFailedException.usage(String.valueOf(e.getMessage()));
        }
    }

    private boolean isCluster() {
        return topology.kind() == Topology.Kind.CLUSTER;
    }

    private int firstPortFor(int portCount) {
        if (requestedPort < 0) return requestedPort; // ClusterPlan reports it
        return addressCount()
                + (requestedPort == 0
                        ? PortChecker.reserveFree(addressCount() + portCount)
                        : requestedPort);
    }

    private int addressCount() {
        return topology.kind() == Topology.Kind.MANAGED ? MANAGED_ADDRESS_COUNT : 0;
    }

    /// Returns the port to which clients connect first.
    int entryPort() {
        return nodes().firstPort() - addressCount();
    }

    int chooseFirstSentinelPort() {
        int port =
                sentinelPort.orElse(
                        requestedPort == 0
                                ? 0
                                : nodes().firstPort() + SentinelProcesses.PORT_OFFSET);
        return port == 0 && topology.sentinels() > 0
                ? PortChecker.reserveFree(topology.sentinels())
                : port;
    }

    /// Returns the ports of the redis-servers among Hearsay nodes. In a mixed cluster, every second
    /// master is a redis-server, and so is the first replica of each remaining master.
    Set<Integer> mixedInPorts() {
        Set<Integer> ports = new TreeSet<>(redisServerPorts);
        if (!isMixed) return ports;
        for (PlannedNode node : nodes().nodes()) {
            int shard = node.masterPort().orElse(node.port()) - nodes().firstPort();
            int rank = (node.port() - nodes().firstPort()) / nodes().masters();
            if ((shard + rank) % 2 == 1) ports.add(node.port());
        }
        return ports;
    }

    boolean isOverAkka() {
        return isOverAkka(directives);
    }

    static boolean isOverAkka(List<List<String>> directives) {
        return directives.stream()
                .filter(directive -> directive.getFirst().endsWith("cluster-bus"))
                .reduce((_, later) -> later)
                .map(directive -> directive.getLast().equalsIgnoreCase("akka"))
                .orElse(false);
    }

    /// Returns the JVM options for the heap size, or none if it has not been set.
    List<String> heapOptions() {
        if (heapSize.isEmpty()) return List.of();
        try {
            return HeapSize.validatedOptions(heapSize);
        } catch (StartupException e) {
            throw CommandFailedException.usage(String.valueOf(e.getMessage()));
        }
    }
}
