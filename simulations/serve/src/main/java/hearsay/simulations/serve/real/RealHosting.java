package hearsay.simulations.serve.real;

import hearsay.gossip.version.Release;
import hearsay.node.config.ConfigTokenizer;
import hearsay.node.proxy.OldConnections;
import hearsay.simulations.binary.ServerException;
import hearsay.simulations.fault.Topology;
import hearsay.simulations.group.CommonDirectives;
import hearsay.simulations.group.Group;
import hearsay.simulations.group.HostedCluster;
import hearsay.simulations.group.HostedManagedPrimary;
import hearsay.simulations.group.HostedServers;
import hearsay.simulations.hosting.ClusterGroup;
import hearsay.simulations.hosting.Hosting;
import hearsay.simulations.hosting.Hosting.Common;
import hearsay.simulations.hosting.ManagedGroup;
import hearsay.simulations.hosting.ServerGroup;
import hearsay.simulations.launch.LaunchPlan;
import hearsay.simulations.launch.TemporaryCluster;
import hearsay.simulations.preload.ServerExecutable;
import hearsay.simulations.program.NodeKind;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Stream;

/// Starts groups of a real redis-server or valkey-server, with the settings of the test kit's own
/// nodes.
public record RealHosting(Path program, Release release) implements Hosting {
    /// @param name a program on the PATH, or a path
    /// @throws IllegalArgumentException if it is missing, or not a server
    public static RealHosting find(String name) {
        try {
            Path program = ServerExecutable.find(name).toAbsolutePath();
            Release release = ServerExecutable.releaseOf(program);
            if (!release.isIn("6.2", "7.2"))
                throw new IllegalArgumentException(
                        "expected Redis 6.2 or later, or Valkey, but %s has version %s"
                                .formatted(name, release.number()));
            return new RealHosting(program, release);
        } catch (ServerException | IOException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    @Override
    public ClusterGroup startCluster(
            int masters, int replicas, int nodeTimeoutMillis, Common common) {
        return bootstrap(
                new HostedCluster(
                        new RealBackend(
                                launch(
                                        Topology.cluster(
                                                masters,
                                                replicas,
                                                Duration.ofMillis(nodeTimeoutMillis)),
                                        "",
                                        common))));
    }

    @Override
    public ServerGroup startServers(
            int replicas, int sentinels, String masterName, int downAfterMillis, Common common) {
        var topology =
                sentinels == 0
                        ? Topology.standalone(replicas)
                        : Topology.sentinel(
                                replicas, sentinels, Duration.ofMillis(downAfterMillis));
        return bootstrap(
                new HostedServers(
                        new RealBackend(launch(topology, masterName, common)),
                        replicas,
                        masterName));
    }

    @Override
    public ManagedGroup startManagedPrimary(
            int replicas, int downAfterMillis, String oldConnections, Common common) {
        var choice = OldConnections.parse(oldConnections);
        return bootstrap(
                new HostedManagedPrimary(
                        new RealManagedBackend(
                                launch(
                                        Topology.managed(
                                                replicas, Duration.ofMillis(downAfterMillis)),
                                        "",
                                        common),
                                choice),
                        choice));
    }

    private static <G extends Group> G bootstrap(G group) {
        try {
            group.setTestbed(new RealTestbed(group, (RealBackend) group.backend()));
            group.bootstrap();
            return group;
        } catch (IOException e) {
            group.close();
            throw new UncheckedIOException(e);
        } catch (RuntimeException e) {
            group.close();
            throw e;
        }
    }

    private RealBackend.Servers launch(Topology topology, String masterName, Common common) {
        var ports = ProxiedPorts.reserve(topology.nodeCount());
        TemporaryCluster cluster = null;
        try {
            cluster = new TemporaryCluster(new PrintWriter(Writer.nullWriter()));
            // The error of a failed launch quotes the log, so no file need be kept.
            cluster.markSucceeded();
            cluster.useServer(program.toString());
            cluster.launch(
                    planOf(topology, common)
                            .masterName(masterName)
                            .firstPort(ports.firstServerPort())
                            .firstSentinelPort(ports.firstServerPort() + topology.dataNodeCount()));
            List<RealNode> nodes = new ArrayList<>();
            for (int port = ports.firstProxyPort(); port < ports.primaryPort(); port++)
                nodes.add(
                        new RealNode(
                                port,
                                ports,
                                cluster.directory(),
                                topology.kind() == Topology.Kind.CLUSTER,
                                masterName));
            return new RealBackend.Servers(cluster, ports, nodes, release, topology, masterName);
        } catch (IOException | RuntimeException e) {
            if (cluster != null) cluster.discard();
            ports.release();
            throw new IllegalStateException(program + " did not start: " + e.getMessage(), e);
        }
    }

    private LaunchPlan planOf(Topology topology, Common common) {
        var plan =
                LaunchPlan.of(
                                topology.kind() == Topology.Kind.MANAGED
                                        ? Topology.standalone(topology.replicas())
                                        : topology)
                        .program(NodeKind.REDIS_SERVER)
                        .failoverTimeout(
                                topology.timeout()
                                        .multipliedBy(CommonDirectives.FAILOVER_TIMEOUT_FACTOR))
                        .directive("repl-ping-replica-period", 1)
                        .directive("cluster-replica-validity-factor", 0);
        if (release.isIn("7.0", "7.2")) plan.directive("enable-debug-command", "local");
        Stream.concat(common.redisConf().stream(), common.users().stream().map("user "::concat))
                .filter(line -> !line.strip().startsWith("#"))
                .forEach(line -> {
                    // The lines are byte strings.
                    List<String> words =
                            Objects.requireNonNullElse(
                                            ConfigTokenizer.split(line.strip()), List.of(line))
                                    .stream()
                                    .map(word ->
                                            new String(
                                                    word.getBytes(StandardCharsets.ISO_8859_1),
                                                    StandardCharsets.UTF_8))
                                    .toList();
                    plan.directive(
                            words.getFirst().toLowerCase(Locale.ROOT),
                            words.subList(1, words.size()));
                });
        String password = UUID.randomUUID().toString();
        return plan.directive(
                        "user",
                        List.of(
                                RealBackend.REPLICA_USER,
                                "on",
                                ">" + password,
                                "~*",
                                "&*",
                                "+@all"))
                .directive("masteruser", RealBackend.REPLICA_USER)
                .directive("masterauth", password);
    }
}
