package hearsay.node.host;

import hearsay.node.fault.InternalLinks;
import hearsay.node.link.RedirectedLinks;
import hearsay.node.net.TcpLinks;
import hearsay.node.proxy.ManagedPrimary;
import hearsay.node.proxy.NodeAddress;
import hearsay.node.proxy.OldConnections;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.IntUnaryOperator;

/// A [ManagedPrimary] on real ports, with a thread of its own. Thread-safe.
public final class HostedPrimary implements AutoCloseable {

    private final ListeningLoop loop;
    private final ManagedPrimary primary;
    private final int primaryPort;
    private final int readerPort;

    private HostedPrimary(
            ListeningLoop loop, ManagedPrimary primary, int primaryPort, int readerPort) {
        this.loop = loop;
        this.primary = primary;
        this.primaryPort = primaryPort;
        this.readerPort = readerPort;
    }

    /// Listens on both addresses, whose ports may be 0, and starts monitoring the nodes.
    ///
    /// @param controlTransport TLS for the control connections, or [TcpLinks#PLAIN]
    /// @throws IOException if an address is in use or not local
    public static HostedPrimary start(
            ManagedPrimary.Config config,
            InetSocketAddress primaryAddress,
            InetSocketAddress readerAddress,
            TcpLinks.TransportLayer controlTransport,
            Consumer<String> log)
            throws IOException {
        return start(config, primaryAddress, readerAddress, controlTransport, port -> port, log);
    }

    /// @param clientPortOf maps a node's port to the one to which its clients are relayed, such as
    ///   a proxy's
    public static HostedPrimary start(
            ManagedPrimary.Config config,
            InetSocketAddress primaryAddress,
            InetSocketAddress readerAddress,
            TcpLinks.TransportLayer controlTransport,
            IntUnaryOperator clientPortOf,
            Consumer<String> log)
            throws IOException {
        var loop = new ListeningLoop("hearsay-primary");
        var controlLinks = InternalLinks.mark(loop.links(controlTransport));
        var primary =
                new ManagedPrimary(
                        config,
                        new RedirectedLinks(loop.links(TcpLinks.PLAIN), clientPortOf),
                        controlLinks,
                        loop.timers(),
                        log);
        try {
            return loop.call(() -> {
                int primaryPort = loop.listen(primaryAddress, _ -> primary.primaryListener());
                int readerPort = loop.listen(readerAddress, _ -> primary.readerListener());
                primary.start();
                return new HostedPrimary(loop, primary, primaryPort, readerPort);
            });
        } catch (IOException | RuntimeException failed) {
            loop.close();
            throw failed;
        }
    }

    public int primaryPort() {
        return primaryPort;
    }

    public int readerPort() {
        return readerPort;
    }

    public ManagedPrimary.Status status() {
        return primary.status();
    }

    /// See [ManagedPrimary#onStatusChange].
    public void onStatusChange(Runnable listener) {
        primary.onStatusChange(listener);
    }

    /// See [ManagedPrimary#failover].
    public CompletableFuture<NodeAddress> failover(OldConnections oldConnections) {
        return CompletableFuture.supplyAsync(() -> primary.failover(oldConnections), loop::execute)
                .thenCompose(result -> result);
    }

    @Override
    public void close() {
        loop.closeAfter(primary::stop);
    }
}
