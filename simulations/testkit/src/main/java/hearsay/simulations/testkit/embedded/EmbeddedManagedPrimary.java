package hearsay.simulations.testkit.embedded;

import hearsay.node.host.HostedPrimary;
import hearsay.node.net.TcpLinks;
import hearsay.node.proxy.ManagedPrimary;
import hearsay.node.proxy.NodeAddress;
import hearsay.node.proxy.OldConnections;
import hearsay.simulations.testkit.group.ManagedBackend;
import hearsay.simulations.testkit.hosting.Hosting.Common;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/// A master and its replicas inside this JVM, behind the two addresses of a [ManagedPrimary].
final class EmbeddedManagedPrimary extends EmbeddedServers implements ManagedBackend {

    /// The number of ports besides those of the nodes.
    static final int ADDRESS_COUNT = 2;

    private final int primaryPort;
    private final int readerPort;
    private final int downAfterMillis;
    private final OldConnections oldConnections;
    private volatile @Nullable HostedPrimary primary;

    /// @param ports the primary port, the reader port, and those of the master and its replicas
    EmbeddedManagedPrimary(
            List<Integer> ports,
            int downAfterMillis,
            OldConnections oldConnections,
            Common common) {
        super(
                ports.subList(ADDRESS_COUNT, ports.size()),
                ports.size() - ADDRESS_COUNT - 1,
                "none",
                downAfterMillis,
                common);
        primaryPort = ports.get(0);
        readerPort = ports.get(1);
        this.downAfterMillis = downAfterMillis;
        this.oldConnections = oldConnections;
    }

    @Override
    void install(GroupRuntime runtime) throws IOException {
        stopPrimary();
        super.install(runtime);
        var addresses = nodes().stream().map(node -> new NodeAddress(NodeHome.HOST, node.port()));
        var login = nodes().getFirst().kitUser();
        var tls = access().tls();
        var started =
                HostedPrimary.start(
                        new ManagedPrimary.Config(
                                addresses.toList(),
                                downAfterMillis,
                                oldConnections,
                                login.name(),
                                login.password()),
                        new InetSocketAddress(NodeHome.HOST, primaryPort),
                        new InetSocketAddress(NodeHome.HOST, readerPort),
                        tls == null ? TcpLinks.PLAIN : tls.outboundTransport(),
                        event -> eventLog().append("primary", event));
        started.onStatusChange(eventLog()::signalChange);
        primary = started;
    }

    private void stopPrimary() {
        var running = primary;
        primary = null;
        if (running != null) running.close();
    }

    private HostedPrimary primary() {
        var running = primary;
        if (running == null) throw new IllegalStateException("the managed primary is not running");
        return running;
    }

    @Override
    public ManagedPrimary.@Nullable Status status() {
        var running = primary;
        return running == null ? null : running.status();
    }

    @Override
    public int primaryPort() {
        return primaryPort;
    }

    @Override
    public int readerPort() {
        return readerPort;
    }

    @Override
    public CompletableFuture<NodeAddress> failover(OldConnections fate) {
        return primary().failover(fate);
    }

    @Override
    public void close() {
        try {
            stopPrimary();
            super.close();
        } finally {
            GroupPorts.release(List.of(primaryPort, readerPort));
        }
    }
}
