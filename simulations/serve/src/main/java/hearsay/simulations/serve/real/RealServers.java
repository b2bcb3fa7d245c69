package hearsay.simulations.serve.real;

import hearsay.node.config.ConfigTokenizer;
import hearsay.simulations.faults.fault.Topology;
import hearsay.simulations.faults.testbed.Route;
import hearsay.simulations.launcher.command.LaunchPlan;
import hearsay.simulations.launcher.command.TemporaryCluster;
import hearsay.simulations.testkit.group.CommonDirectives;
import hearsay.simulations.testkit.group.KitDefaults;
import hearsay.simulations.testkit.hosting.Hosting;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The launched processes of a group, with the settings of the test kit's own nodes.
final class RealServers {
    /// The user as which replicas log in, so that a master can shut them out.
    static final String REPLICA_USER = "hearsay-replica";

    private final NodeProgram program;
    private final Topology topology;
    private final String masterName;
    private final Hosting.Common common;
    private final ProxiedPorts ports;
    private final List<RealNode> nodes = new ArrayList<>();
    private final PeerFaults peerFaults = new PeerFaults();
    private volatile @Nullable PeerProxy peerProxy;
    private volatile TemporaryCluster cluster;

    /// Launches the processes, and waits until they are healthy.
    RealServers(NodeProgram program, Topology topology, String masterName, Hosting.Common common) {
        this.program = program;
        this.topology = topology;
        this.masterName = masterName;
        this.common = common;
        ports =
                ProxiedPorts.reserve(
                        topology,
                        common,
                        program instanceof NodeProgram.Server && topology.nodeCount() > 1);
        try {
            cluster = launch();
        } catch (RuntimeException e) {
            ports.release();
            throw e;
        }
        boolean isCluster = topology.kind() == Topology.Kind.CLUSTER;
        for (int port = ports.firstProxyPort(); port < ports.primaryPort(); port++)
            nodes.add(new RealNode(port, ports, cluster.directory(), isCluster, masterName));
    }

    /// Replaces all processes and files with new ones, on the same ports.
    void relaunch() {
        cluster.discard();
        cluster = launch();
        nodes.forEach(node -> node.onRelaunched(cluster.directory()));
    }

    private TemporaryCluster launch() {
        TemporaryCluster launched = null;
        try {
            launched = new TemporaryCluster(new PrintWriter(Writer.nullWriter()));
            // The error of a failed launch quotes the log, so no file need be kept.
            launched.markSucceeded();
            if (ports.peerOffset() != 0) startPeerProxy();
            LaunchPlan plan = basicPlan();
            program.configure(plan, launched);
            addDirectives(plan);
            launched.launch(plan);
            return launched;
        } catch (IOException | RuntimeException e) {
            if (launched != null) launched.discard();
            closePeerProxy();
            throw new IllegalStateException(program + " did not start: " + e.getMessage(), e);
        }
    }

    /// Replaces any earlier proxy, so that no held data reaches the new servers.
    private void startPeerProxy() throws IOException {
        closePeerProxy();
        var started = new PeerProxy(ports, peerFaults);
        peerProxy = started;
        started.listen(topology.kind() == Topology.Kind.CLUSTER);
    }

    private void closePeerProxy() {
        var running = peerProxy;
        if (running != null) running.close();
        peerProxy = null;
    }

    /// Lets the peer proxy recognize the connections of a Sentinel that has just started.
    void registerIfSentinel(RealNode node) {
        var running = peerProxy;
        if (running != null && node.isSentinel())
            running.addSentinel(
                    node.call(List.of("SENTINEL", "MYID")).orThrow().text(), node.port());
    }

    /// @throws IllegalStateException if replication on the route bypasses the peer proxy
    void checkIsRelayed(Route route) {
        for (RealNode node : nodes) {
            int masterPort = node.configuredMasterPort();
            int master = ports.toProxy(masterPort);
            if (master < ports.firstProxyPort() || master >= ports.primaryPort()) continue;
            int peerPort = ports.toServer(master) + ports.peerOffset();
            if (masterPort != peerPort
                    && (route.includes(master, node.port()) || route.includes(node.port(), master)))
                throw new IllegalStateException(
                        "%s replicates from port %s, where faults between nodes do not apply. Give REPLICAOF the port %s."
                                .formatted(node, masterPort, peerPort));
        }
    }

    PeerFaults peerFaults() {
        return peerFaults;
    }

    private LaunchPlan basicPlan() {
        boolean isManaged = topology.kind() == Topology.Kind.MANAGED;
        return LaunchPlan.of(isManaged ? Topology.standalone(topology.replicas()) : topology)
                .masterName(masterName)
                .peerPortOffset(ports.peerOffset())
                .firstPort(ports.firstServerPort())
                .firstSentinelPort(ports.firstServerPort() + topology.dataNodeCount())
                .failoverTimeout(
                        topology.timeout().multipliedBy(CommonDirectives.FAILOVER_TIMEOUT_FACTOR))
                .directive("repl-ping-replica-period", 1)
                .directive(
                        "cluster-replica-validity-factor",
                        CommonDirectives.validityFactor(topology.timeout().toMillis()))
                .withSavePoints();
    }

    private void addDirectives(LaunchPlan plan) {
        List<String> lines =
                Stream.concat(
                                common.redisConf().stream(),
                                common.users().stream().map("user "::concat))
                        .flatMap(String::lines)
                        .map(String::strip)
                        .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                        .toList();
        for (String line : lines) {
            List<String> words = wordsOf(line);
            plan.directive(
                    words.getFirst().toLowerCase(Locale.ROOT), words.subList(1, words.size()));
        }
        plan.quorum(common.quorumOf(topology.sentinels()));
        common.sentinelConf(masterName).forEach(line -> plan.sentinelDirective(wordsOf(line)));
        String password = UUID.randomUUID().toString();
        plan.directive("user", List.of(REPLICA_USER, "on", ">" + password, "~*", "&*", "+@all"))
                .directive("masteruser", REPLICA_USER)
                .directive("masterauth", password);
    }

    /// @param line a byte string
    private static List<String> wordsOf(String line) {
        return Objects.requireNonNullElse(ConfigTokenizer.split(line), List.of(line)).stream()
                .map(word -> word.getBytes(StandardCharsets.ISO_8859_1))
                .map(bytes -> new String(bytes, StandardCharsets.UTF_8))
                .toList();
    }

    KitDefaults defaults() {
        return KitDefaults.of(topology, common.redisConf()).withLocalDebug();
    }

    NodeProgram program() {
        return program;
    }

    Topology topology() {
        return topology;
    }

    String masterName() {
        return masterName;
    }

    ProxiedPorts ports() {
        return ports;
    }

    TemporaryCluster cluster() {
        return cluster;
    }

    List<RealNode> nodes() {
        return nodes;
    }

    RealNode node(int port) {
        return nodes.get(port - ports.firstProxyPort());
    }

    /// Returns a node, and those that share its JVM.
    List<RealNode> inProcessOf(int port) {
        return nodes.stream().filter(node(port)::sharesProcessWith).toList();
    }

    void discard() {
        nodes.forEach(RealNode::disconnect);
        cluster.discard();
        closePeerProxy();
        ports.release();
    }
}
