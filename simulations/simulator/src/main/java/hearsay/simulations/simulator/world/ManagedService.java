package hearsay.simulations.simulator.world;

import hearsay.node.link.Link;
import hearsay.node.proxy.ManagedPrimary;
import hearsay.node.proxy.NodeAddress;
import hearsay.node.proxy.OldConnections;
import hearsay.simulations.observer.eventlog.EventLog;
import hearsay.simulations.observer.eventlog.EventLogEntry;
import hearsay.simulations.observer.eventlog.EventNames;
import hearsay.simulations.observer.eventlog.WorldEvent;
import hearsay.simulations.simulator.world.network.Dns;
import hearsay.simulations.simulator.world.network.Network;
import hearsay.simulations.simulator.world.scheduler.EventQueue;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/// A [ManagedPrimary] on the simulated network. The service itself never fails.
///
/// It has two machines. The relay carries the clients' bytes, so faults treat it as a client. The
/// monitor checks and reconfigures the nodes, so a partition cuts it off like a node.
public final class ManagedService {

    public static final String RELAY_IP = ClientAddresses.RELAY_IP;
    public static final String MONITOR_IP = "10.2.0.2";

    /// The name that resolves to the master, if the service [uses DNS][ManagedPlan#usesDns].
    public static final String PRIMARY_NAME = "primary";

    public static final int PRIMARY_PORT = 6379;
    public static final int READER_PORT = 6380;

    private final EventLog eventLog;
    private final ManagedPrimary primary;
    private final int replicaCount;
    private final List<Host> nodes;
    private final @Nullable Dns dns;
    private final OldConnections defaultMode;

    /// The mode of the failover in progress.
    private OldConnections mode;

    private int masterPort;

    /// @param nodes the initial master, then its replicas
    ManagedService(
            ManagedPlan plan,
            Optional<LoopbackPlan> loopback,
            Login login,
            List<Host> nodes,
            Network network,
            @Nullable Dns dns,
            EventQueue eventQueue,
            EventLog eventLog) {
        this.eventLog = eventLog;
        this.nodes = nodes;
        this.dns = dns;
        defaultMode = plan.oldConnections();
        mode = defaultMode;
        masterPort = nodes.getFirst().port();
        replicaCount = nodes.size() - 1;
        var addresses =
                nodes.stream()
                        .map(node ->
                                new NodeAddress(
                                        loopback.isPresent() ? LoopbackPlan.IP : node.ip(),
                                        node.port()))
                        .toList();
        var relay = network.attach(RELAY_IP);
        primary =
                new ManagedPrimary(
                        new ManagedPrimary.Config(
                                addresses,
                                plan.downAfter().toMillis(),
                                plan.oldConnections(),
                                login.user(),
                                login.password()),
                        relay.links(),
                        network.attach(MONITOR_IP).links(),
                        (delayNanos, task) -> eventQueue.after(delayNanos, task),
                        this::onEvent);
        relay.listen(PRIMARY_PORT, primary.primaryListener());
        relay.listen(READER_PORT, primary.readerListener());
        if (dns != null) {
            dns.register(PRIMARY_NAME, nodes.getFirst().ip());
            for (var node : nodes)
                network.nat().forward(node.ip(), PRIMARY_PORT, node.ip(), node.port());
        }
        primary.start();
    }

    private void publishMaster() {
        for (var node : nodes)
            if (dns != null && node.port() == masterPort) dns.publish(PRIMARY_NAME, node.ip());
    }

    /// Returns the host that clients reach the master through.
    public String primaryHost() {
        return dns == null ? RELAY_IP : PRIMARY_NAME;
    }

    /// Returns the port of the node that the primary address leads to.
    public int masterPort() {
        return primary.status().master().port();
    }

    public ManagedPrimary.Status status() {
        return primary.status();
    }

    /// Returns whether the service sees a working master with all its replicas.
    public boolean isHealthy() {
        var status = primary.status();
        return status.healthy() && status.syncedReplicas().size() == replicaCount;
    }

    /// Returns the name of the node that serves a client's connection; "" if it is not open.
    ///
    /// @param link the client's end of the connection
    public String nodeOf(Link link) {
        for (var host : nodes)
            if (link.remoteAddress().startsWith(host.ip() + ":")) return host.name();
        var node = primary.backendOf(link.localAddress());
        return node == null ? "" : Integer.toString(node.port());
    }

    /// Starts an ordered failover.
    ///
    /// @param onCompleted runs if the address has moved
    /// @return the new master
    public CompletableFuture<NodeAddress> failover(
            OldConnections oldConnections, Runnable onCompleted) {
        String master = Integer.toString(masterPort());
        log(master, WorldEvent.FAULT, "failover, old connections: " + oldConnections.keyword());
        var result = primary.failover(oldConnections);
        boolean isAccepted = !result.isDone();
        if (isAccepted) {
            mode = oldConnections;
            log(master, EventNames.HANDS_OVER, "pauses writes for the failover");
        }
        var _ =
                result.whenComplete((_, failure) -> {
                    if (isAccepted) mode = defaultMode;
                    if (failure == null) onCompleted.run();
                    else
                        log(
                                master,
                                isAccepted ? EventNames.GIVES_UP : WorldEvent.SERVICE,
                                "is not replaced: " + failure.getMessage());
                });
        return result;
    }

    private void onEvent(String text) {
        log(EventLogEntry.WORLD, WorldEvent.SERVICE, text);
        if (masterPort() == masterPort) return;
        masterPort = masterPort();
        publishMaster();
        eventLog.note(
                Integer.toString(masterPort),
                WorldEvent.of(WorldEvent.PROMOTED, "now serves the primary address")
                        .withDetail("oldConnections", mode));
    }

    private void log(String source, String type, String text) {
        eventLog.note(source, WorldEvent.of(type, text));
    }
}
