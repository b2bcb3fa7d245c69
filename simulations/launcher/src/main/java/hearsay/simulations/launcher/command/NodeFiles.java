package hearsay.simulations.launcher.command;

import hearsay.gossip.topology.ClusterPlan;
import hearsay.gossip.topology.ClusterPlan.PlannedNode;
import hearsay.gossip.topology.NodesConfGenerator;
import hearsay.simulations.launcher.process.ClusterCertificates;
import hearsay.simulations.launcher.process.PendingLaunch;
import hearsay.simulations.launcher.process.PrivateNetwork;
import hearsay.simulations.launcher.process.ProcessDirectory;
import hearsay.simulations.launcher.program.NodeKind;
import hearsay.simulations.simulator.world.binary.BusProtection;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.random.RandomGenerator;

/// Writes the initial files in the directories of a new cluster's nodes.
///
/// @param clusterDirectory the cluster's directory
/// @param hostOf returns the address that each node listens on
record NodeFiles(
        Path clusterDirectory, JvmAssignment assignment, Function<PlannedNode, String> hostOf) {

    private static final int MAX_SEED_NODES = 6;

    private static final String LOOPBACK = "127.0.0.1";

    ProcessDirectory directoryOf(PlannedNode node) {
        return new ProcessDirectory(clusterDirectory.resolve(Integer.toString(node.port())));
    }

    /// Writes each node's redis.conf.
    ///
    /// @param extraDirectives directives for every node
    void writeRedisConf(List<List<String>> extraDirectives) throws IOException {
        writeRedisConf(_ -> extraDirectives);
    }

    void writeRedisConf(Function<PlannedNode, List<List<String>>> extraDirectives)
            throws IOException {
        for (PlannedNode node : plan().nodes()) {
            ProcessDirectory directory = directoryOf(node);
            directory.create(directives(node, directory, extraDirectives.apply(node)));
        }
    }

    /// Writes each node's nodes.conf.
    void writeNodesConf(NodesConfGenerator generator) throws IOException {
        for (PlannedNode node : plan().nodes())
            directoryOf(node).writeNodesConf(generator.of(node.port()));
    }

    private ClusterPlan plan() {
        return assignment.plan();
    }

    /// Returns the nodes.conf generator for a cluster of only Hearsay nodes, which get a prepared
    /// nodes.conf. Clusters with redis-server nodes of any version are formed with commands
    /// instead.
    Optional<NodesConfGenerator> nodesConfGenerator() {
        boolean isAllHearsay = assignment.kind() == NodeKind.HEARSAY && !assignment.isMixed();
        if (!plan().cluster() || !isAllHearsay) return Optional.empty();
        boolean tls = ClusterCertificates.of(clusterDirectory).isPresent();
        var random = RandomGenerator.of("L64X128MixRandom");
        return Optional.of(assignment.nodesConfGenerator(this::reachableAddress, tls, random));
    }

    /// Returns the address at which peers reach the node, mapping wildcard bind addresses to
    /// loopback.
    private String reachableAddress(PlannedNode node) {
        String host = hostOf.apply(node);
        return switch (host) {
            case "0.0.0.0", "*" -> LOOPBACK;
            case "::", "::*" -> "::1";
            default -> host;
        };
    }

    private List<List<String>> directives(
            PlannedNode node, ProcessDirectory directory, List<List<String>> extraDirectives) {
        List<List<String>> directives = new ArrayList<>();
        directives.addAll(ClusterCertificates.portDirectives(clusterDirectory, node.port()));
        directives.add(List.of("bind", hostOf.apply(node)));
        directives.add(List.of("dir", directory.path().toString()));
        directives.add(List.of("pidfile", directory.path().resolve("pid").toString()));
        // Nodes that share a JVM cannot share its one standard output as their log.
        if (assignment.isShared(node))
            directives.add(List.of("logfile", directory.log().toString()));
        if (plan().cluster()) {
            directives.add(List.of("cluster-enabled", "yes"));
            directives.add(List.of("cluster-config-file", "nodes.conf"));
            if (ClusterCertificates.of(clusterDirectory).isPresent())
                directives.add(List.of("tls-cluster", "yes"));
            if (!assignment.kindOf(node).isHearsay()
                    && isLocal(node)
                    && PendingLaunch.protectsBus(clusterDirectory))
                directives.add(List.of(BusProtection.DIRECTIVE, "no"));
            if (!assignment.ownsBusPort(node))
                directives.add(List.of("cluster-port", Integer.toString(assignment.busPort(node))));
        }
        directives.addAll(akkaDirectives());
        directives.addAll(LaunchDefaults.DIRECTIVES);
        directives.addAll(extraDirectives);
        return directives;
    }

    /// Returns whether only this machine can reach the node.
    private boolean isLocal(PlannedNode node) {
        return hostOf.apply(node).matches("127\\..*|::1|localhost")
                || PrivateNetwork.of(clusterDirectory).isPresent();
    }

    /// Returns the directives with which a JVM joins the Akka cluster, if there is one.
    List<List<String>> akkaDirectives() {
        if (!assignment.overAkka()) return List.of();
        List<String> seeds = new ArrayList<>(List.of("hearsay-seed-nodes"));
        assignment.groups().stream()
                .limit(MAX_SEED_NODES)
                .map(List::getFirst)
                .forEach(
                        node -> seeds.add(reachableAddress(node) + ":" + assignment.busPort(node)));
        // Relative to the node's directory, so that the cluster's directory can be moved.
        return List.of(
                seeds, List.of("hearsay-authority", "../" + ClusterCertificates.AKKA_AUTHORITY));
    }
}
