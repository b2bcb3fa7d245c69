package hearsay.node.host;

import hearsay.node.cluster.GossipSettingsFactory;
import hearsay.node.config.ClusterSettings;
import hearsay.node.config.HostPort;
import hearsay.node.config.Settings;
import hearsay.node.info.InfoText;
import hearsay.node.log.NodeLog;
import hearsay.node.net.NetworkErrors;
import hearsay.node.partition.Partition;
import hearsay.node.remote.Jvm;
import hearsay.node.remote.JvmPartition;
import hearsay.node.remote.MembershipMonitor;
import hearsay.node.remote.NodeDirectory;
import hearsay.node.server.Server;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// This JVM's part in the Akka cluster of the JVMs whose `hearsay-seed-nodes` name each other. It
/// registers the local nodes, and shows the membership in their logs and in `INFO akka`. No node
/// decides anything by it.
///
/// Nodes on the Akka bus share their actor system with the cluster. Others need a separate one,
/// which costs more than an idle node, and so exists only while there are seed nodes.
public final class AkkaMember {
    private static final long STOP_TIMEOUT_SECONDS = 2;
    private static final String LOOPBACK = "127.0.0.1";

    /// The receptionist's replication is expensive to start, so the nodes connect and join first.
    private static final Duration REGISTRATION_DELAY = Duration.ofSeconds(5);

    /// A node or Sentinel in this JVM.
    ///
    /// @param onServer runs an action on the server's own thread
    /// @param terminated completes when it has stopped
    public record LocalActor(
            String name,
            Settings settings,
            NodeLog log,
            Partition partition,
            Consumer<Consumer<Server>> onServer,
            CompletableFuture<?> terminated) {}

    private final List<LocalActor> actors;
    private final Settings settings;
    private final NodeLog log;
    private @Nullable Jvm separateJvm;
    private volatile @Nullable MembershipMonitor monitor;
    private boolean stopped;

    /// @param actors the first one's settings apply to the JVM
    public AkkaMember(List<LocalActor> actors) {
        this.actors = actors;
        settings = actors.getFirst().settings();
        log = actors.getFirst().log();
    }

    /// Registers the actors, which must have started, in the cluster that an actor system joins.
    void publish(Jvm jvm) {
        var newMonitor = new MembershipMonitor(jvm, change -> log.notice(change.text()));
        newMonitor.setEntries(
                actors.stream()
                        .map(actor ->
                                new NodeDirectory.Entry(
                                        actor.name,
                                        jvm.host(),
                                        actor.settings.mainPort(),
                                        jvm.host() + ":" + jvm.port()))
                        .toList());
        monitor = newMonitor;
        for (var actor : actors)
            actor.onServer.accept(server -> server.info().register("Akka", true, this::writeInfo));
        jvm.schedule(REGISTRATION_DELAY, () -> register(jvm, newMonitor));
    }

    private void register(Jvm jvm, MembershipMonitor target) {
        for (var actor : actors) {
            var unregister =
                    jvm.directory()
                            .register(
                                    actor.name,
                                    GossipSettingsFactory.hostOf(actor.settings),
                                    actor.settings.mainPort());
            var _ = actor.terminated.thenRun(unregister);
        }
        jvm.directory().watch(target::setEntries);
        JvmPartition.enforce(jvm, actors.stream().map(LocalActor::partition).toList());
    }

    private void writeInfo(InfoText info) {
        var current = monitor;
        if (current != null) current.view().writeTo(info);
    }

    /// Replaces the separate actor system with one for the current seed nodes, if there are any.
    /// That takes a second, so it happens on another thread.
    public void rejoinSeparately() {
        var seeds = settings.cluster().seedNodes();
        Thread.ofPlatform().daemon().name("akka-member").start(() -> rejoin(seeds));
    }

    private synchronized void rejoin(List<HostPort> seeds) {
        if (stopped) return;
        stopSeparateJvm();
        if (seeds.isEmpty()) return;
        boolean allLocal = seeds.stream().allMatch(seed -> seed.host().equals(LOOPBACK));
        var host = allLocal ? LOOPBACK : GossipSettingsFactory.hostOf(settings);
        int port =
                settings.cluster().usesAkka()
                        ? settings.cluster().busPort()
                        : settings.mainPort() + ClusterSettings.AKKA_PORT_OFFSET;
        try {
            var jvm = Jvm.start(Jvm.Options.clustered(ClusterAuthority.of(settings), host, port));
            separateJvm = jvm;
            jvm.join(seeds.stream().map(Object::toString).toList());
            publish(jvm);
        } catch (StartupException | RuntimeException error) {
            log.warning(
                    "Other JVMs cannot discover this one: could not listen on %s:%s: %s"
                            .formatted(host, port, NetworkErrors.of(error)));
        }
    }

    public synchronized void stop() {
        stopped = true;
        stopSeparateJvm();
    }

    private void stopSeparateJvm() {
        monitor = null;
        if (separateJvm != null) stop(separateJvm, log);
        separateJvm = null;
    }

    /// Stops an actor system within a bounded time.
    public static void stop(Jvm jvm, NodeLog log) {
        try {
            jvm.stop().toCompletableFuture().get(STOP_TIMEOUT_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException | TimeoutException error) {
            log.warning("The actor system did not terminate in time: " + error);
        }
    }
}
