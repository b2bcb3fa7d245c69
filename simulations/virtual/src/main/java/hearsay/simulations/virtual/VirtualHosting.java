package hearsay.simulations.virtual;

import hearsay.node.proxy.OldConnections;
import hearsay.simulations.simulator.world.CapacityPlan;
import hearsay.simulations.simulator.world.LoopbackPlan;
import hearsay.simulations.simulator.world.ManagedPlan;
import hearsay.simulations.simulator.world.ManagedService;
import hearsay.simulations.simulator.world.SentinelPlan;
import hearsay.simulations.simulator.world.World;
import hearsay.simulations.simulator.world.WorldPlan;
import hearsay.simulations.simulator.world.WorldTopology;
import hearsay.simulations.simulator.world.binary.ServerPlan;
import hearsay.simulations.testkit.group.CommonDirectives;
import hearsay.simulations.testkit.group.Group;
import hearsay.simulations.testkit.group.HostedCluster;
import hearsay.simulations.testkit.group.HostedManagedPrimary;
import hearsay.simulations.testkit.group.HostedServers;
import hearsay.simulations.testkit.group.KitDefaults;
import hearsay.simulations.testkit.group.KitUser;
import hearsay.simulations.testkit.hosting.ClusterGroup;
import hearsay.simulations.testkit.hosting.Hosting;
import hearsay.simulations.testkit.hosting.ManagedGroup;
import hearsay.simulations.testkit.hosting.ServerGroup;
import hearsay.simulations.virtual.jvm.VirtualJvm;
import hearsay.simulations.virtual.jvm.rewrite.ApplicationLoader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Starts the one group of a seed as a simulated world, configured as the test kit would configure
/// it in real time.
final class VirtualHosting implements Hosting, AutoCloseable {

    private static final int DEFAULT_FIRST_PORT = 7000;

    private final long seed;
    private final ServerPlan servers;
    private final CapacityPlan capacity;
    private final ApplicationLoader loader;
    private final Runnable onHeal;
    private @Nullable World world;
    private @Nullable VirtualJvm jvm;
    private @Nullable TestEventLog log;

    /// @param onHeal runs when the test heals its group
    VirtualHosting(
            long seed,
            ServerPlan servers,
            CapacityPlan capacity,
            ApplicationLoader loader,
            Runnable onHeal) {
        this.servers = servers;
        this.capacity = capacity;
        this.seed = seed;
        this.loader = loader;
        this.onHeal = onHeal;
    }

    @Override
    public ClusterGroup startCluster(
            int masters, int replicas, int nodeTimeoutMillis, Common common) {
        var plan =
                WorldPlan.of(masters, replicas, Duration.ofMillis(nodeTimeoutMillis))
                        .withFirstPort(firstPort(common))
                        .onLoopback(
                                loopback(
                                        common,
                                        CommonDirectives.ofCluster(nodeTimeoutMillis),
                                        "none"));
        return bootstrap(new HostedCluster(open(plan, common)));
    }

    @Override
    public ServerGroup startServers(
            int replicas, int sentinels, String masterName, int downAfterMillis, Common common) {
        var downAfter = Duration.ofMillis(downAfterMillis);
        var watch =
                new SentinelPlan(
                        sentinels,
                        common.quorumOf(sentinels),
                        downAfter,
                        downAfter.multipliedBy(CommonDirectives.FAILOVER_TIMEOUT_FACTOR),
                        1,
                        List.of(),
                        1,
                        List.of());
        var plan =
                WorldPlan.ofSentinels(replicas, watch)
                        .withFirstPort(firstPort(common))
                        .onLoopback(loopback(common, "", masterName));
        var backend = open(plan, common);
        // The ports that the Sentinels have in real time, which a test may have configured.
        int port = plan.lastPort();
        for (var sentinel : world().sentinels()) forward(++port, sentinel.ip(), sentinel.port());
        return bootstrap(new HostedServers(backend, replicas, masterName));
    }

    @Override
    public ManagedGroup startManagedPrimary(
            int replicas, int downAfterMillis, String oldConnections, Common common) {
        var choice = OldConnections.parse(oldConnections);
        var downAfter = Duration.ofMillis(downAfterMillis);
        var plan =
                WorldPlan.of(
                                new WorldTopology.Managed(
                                        replicas, new ManagedPlan(downAfter, choice, false)),
                                downAfter)
                        .withFirstPort(firstPort(common) + 2)
                        .onLoopback(loopback(common, "", "none"));
        var backend = open(plan, common);
        forward(backend.primaryPort(), ManagedService.RELAY_IP, ManagedService.PRIMARY_PORT);
        forward(backend.readerPort(), ManagedService.RELAY_IP, ManagedService.READER_PORT);
        return bootstrap(new HostedManagedPrimary(backend, choice));
    }

    private static int firstPort(Common common) {
        return common.firstPort() == 0 ? DEFAULT_FIRST_PORT : common.firstPort();
    }

    private LoopbackPlan loopback(Common common, String directives, String masterName) {
        if (common.certificate() != null)
            throw new UnsupportedOperationException(
                    "virtual time has no TLS. Remove tls = true, or run this test without @Simulated.");
        for (String line : common.redisConf())
            if (servers.hasRealServers() && line.strip().startsWith("hearsay-"))
                throw new UnsupportedOperationException(
                        "a real server has its own version and rules. Remove '%s', or the attribute that sets it."
                                .formatted(line));
        var lines = new ArrayList<>(common.redisConf());
        for (var rule : common.users()) lines.add("user " + rule);
        var user = KitUser.of(lines, new SplittableRandom(seed));
        return new LoopbackPlan(
                masterName,
                CommonDirectives.SERVER
                        + directives
                        + user.directives()
                        + String.join("\n", lines)
                        + "\n",
                user.directives(masterName)
                        + common.sentinelConf(masterName).stream()
                                .map(line -> line + "\n")
                                .collect(Collectors.joining()),
                user.name(),
                user.password().replaceFirst("^([\"'])(.*)\\1$", "$2"));
    }

    private VirtualBackend open(WorldPlan plan, Common common) {
        if (world != null)
            throw new UnsupportedOperationException(
                    "a @Simulated test cannot start further nodes; use those of its annotation");
        world = new World(plan.withServers(servers).withCapacity(capacity), seed);
        jvm = VirtualJvm.open(world, loader, seed);
        log = new TestEventLog(world);
        var loopback = plan.platform().loopback().orElseThrow();
        return new VirtualBackend(
                world,
                jvm,
                log,
                new KitUser(loopback.user(), loopback.password()),
                KitDefaults.of(plan.topology(), common.redisConf()),
                onHeal);
    }

    private void forward(int port, String ip, int targetPort) {
        world().network().nat().forward(LoopbackPlan.IP, port, ip, targetPort);
    }

    private <G extends Group> G bootstrap(G group) {
        group.setTestbed(new VirtualTestbed(group, world(), jvm()));
        try {
            group.bootstrap();
            return group;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    World world() {
        if (world == null) throw new IllegalStateException("no group has been started");
        return world;
    }

    TestEventLog log() {
        if (log == null) throw new IllegalStateException("no group has been started");
        return log;
    }

    VirtualJvm jvm() {
        if (jvm == null) throw new IllegalStateException("no group has been started");
        return jvm;
    }

    @Override
    public void close() {
        if (jvm != null) jvm.close();
        if (world != null) world.close();
    }
}
