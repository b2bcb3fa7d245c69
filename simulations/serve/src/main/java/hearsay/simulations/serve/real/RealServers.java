package hearsay.simulations.serve.real;

import hearsay.node.config.ConfigTokenizer;
import hearsay.simulations.fault.Topology;
import hearsay.simulations.group.CommonDirectives;
import hearsay.simulations.hosting.Hosting;
import hearsay.simulations.launch.LaunchPlan;
import hearsay.simulations.launch.TemporaryCluster;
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
    private volatile TemporaryCluster cluster;

    /// Launches the processes, and waits until they are healthy.
    RealServers(NodeProgram program, Topology topology, String masterName, Hosting.Common common) {
        this.program = program;
        this.topology = topology;
        this.masterName = masterName;
        this.common = common;
        ports = ProxiedPorts.reserve(topology, common);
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
            LaunchPlan plan = basicPlan();
            program.configure(plan, launched);
            addDirectives(plan);
            launched.launch(plan);
            return launched;
        } catch (IOException | RuntimeException e) {
            if (launched != null) launched.discard();
            throw new IllegalStateException(program + " did not start: " + e.getMessage(), e);
        }
    }

    private LaunchPlan basicPlan() {
        boolean isManaged = topology.kind() == Topology.Kind.MANAGED;
        return LaunchPlan.of(isManaged ? Topology.standalone(topology.replicas()) : topology)
                .masterName(masterName)
                .firstPort(ports.firstServerPort())
                .firstSentinelPort(ports.firstServerPort() + topology.dataNodeCount())
                .failoverTimeout(
                        topology.timeout().multipliedBy(CommonDirectives.FAILOVER_TIMEOUT_FACTOR))
                .directive("repl-ping-replica-period", 1)
                .directive("cluster-replica-validity-factor", 0);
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
        ports.release();
    }
}
