package hearsay.simulations.serve.real;

import hearsay.node.host.HostedPrimary;
import hearsay.node.net.TcpLinks;
import hearsay.node.proxy.ManagedPrimary;
import hearsay.node.proxy.NodeAddress;
import hearsay.node.proxy.OldConnections;
import hearsay.simulations.testkit.group.GroupNode;
import hearsay.simulations.testkit.group.KitUser;
import hearsay.simulations.testkit.group.ManagedBackend;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// Real servers behind the two addresses of a [ManagedPrimary]. It monitors their peer ports, and
/// relays clients to the proxy.
final class RealManagedBackend extends RealBackend implements ManagedBackend {
    private final OldConnections oldConnections;
    private volatile @Nullable HostedPrimary primary;

    RealManagedBackend(RealServers servers, OldConnections oldConnections) {
        super(servers);
        this.oldConnections = oldConnections;
    }

    @Override
    public void install(BooleanSupplier isHealthy) throws IOException {
        var previous = primary;
        if (previous != null) previous.close();
        primary = null;
        super.install(isHealthy);
        KitUser login = nodes().getFirst().kitUser();
        primary =
                HostedPrimary.start(
                        new ManagedPrimary.Config(
                                servers.ports().servers().stream()
                                        .map(servers.ports()::toPeer)
                                        .toList(),
                                servers.topology().timeout().toMillis(),
                                oldConnections,
                                login.name(),
                                login.password()),
                        new InetSocketAddress(GroupNode.HOST, primaryPort()),
                        new InetSocketAddress(GroupNode.HOST, readerPort()),
                        TcpLinks.PLAIN,
                        servers.ports()::toProxy,
                        event -> eventLog().append("primary", event));
    }

    @Override
    public int primaryPort() {
        return servers.ports().primaryPort();
    }

    @Override
    public int readerPort() {
        return primaryPort() + 1;
    }

    @Override
    public ManagedPrimary.@Nullable Status status() {
        var running = primary;
        if (running == null) return null;
        var status = running.status();
        return new ManagedPrimary.Status(
                servers.ports().toProxy(status.master()),
                status.syncedReplicas().stream().map(servers.ports()::toProxy).toList(),
                status.healthy(),
                status.failovers());
    }

    @Override
    public CompletableFuture<NodeAddress> failover(OldConnections fate) {
        return Objects.requireNonNull(primary).failover(fate).thenApply(servers.ports()::toProxy);
    }

    @Override
    public void close() {
        var running = primary;
        if (running != null) running.close();
        super.close();
    }
}
