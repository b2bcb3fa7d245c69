package hearsay.simulations.serve.real;

import hearsay.gossip.version.Release;
import hearsay.node.proxy.OldConnections;
import hearsay.simulations.faults.fault.Topology;
import hearsay.simulations.simulator.world.binary.ServerException;
import hearsay.simulations.simulator.world.preload.ServerExecutable;
import hearsay.simulations.testkit.group.Group;
import hearsay.simulations.testkit.group.HostedCluster;
import hearsay.simulations.testkit.group.HostedManagedPrimary;
import hearsay.simulations.testkit.group.HostedServers;
import hearsay.simulations.testkit.hosting.ClusterGroup;
import hearsay.simulations.testkit.hosting.Hosting;
import hearsay.simulations.testkit.hosting.Hosting.Common;
import hearsay.simulations.testkit.hosting.ManagedGroup;
import hearsay.simulations.testkit.hosting.ServerGroup;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;

/// Starts groups of separate processes: a real redis-server or valkey-server, or Hearsay's JVMs.
public final class RealHosting implements Hosting {
    private final NodeProgram program;

    private RealHosting(NodeProgram program) {
        this.program = program;
    }

    /// @param count the number of JVMs for the masters and replicas
    public static RealHosting onJvms(int count, boolean overAkka) {
        return new RealHosting(new NodeProgram.Jvms(count, overAkka));
    }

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
            return new RealHosting(new NodeProgram.Server(program, release));
        } catch (ServerException | IOException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    /// Returns the file of the server that [#find] has found.
    public Path program() {
        return ((NodeProgram.Server) program).path();
    }

    /// Returns the release of the server that [#find] has found.
    public Release release() {
        return ((NodeProgram.Server) program).release();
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

    private RealServers launch(Topology topology, String masterName, Common common) {
        return new RealServers(program, topology, masterName, common);
    }
}
