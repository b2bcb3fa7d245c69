package hearsay.node.host;

import hearsay.node.fault.Timers;
import hearsay.node.link.LinkListener;
import hearsay.node.net.EventLoops;
import hearsay.node.net.LoopTimers;
import hearsay.node.net.NetworkErrors;
import hearsay.node.net.TcpLinks;
import io.netty.channel.Channel;
import io.netty.channel.EventLoopGroup;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;

/// An event loop of its own with listening ports, for a server that is not a node.
public final class ListeningLoop implements AutoCloseable {

    private static final int BACKLOG = 511;
    private static final long CLOSE_TIMEOUT_MILLIS = 10_000;
    private static final AtomicInteger LOOP_COUNT = new AtomicInteger();

    private final String name;
    private final EventLoopGroup loop;
    private final Map<Integer, Channel> channels = new HashMap<>();

    public ListeningLoop(String namePrefix) {
        name = namePrefix + "-" + LOOP_COUNT.incrementAndGet();
        loop = EventLoops.getOrCreateDaemon(name);
    }

    public TcpLinks links(TcpLinks.TransportLayer transport) {
        return new TcpLinks(loop, transport);
    }

    public Timers timers() {
        return new LoopTimers(loop.next());
    }

    /// Listens on an address and returns its port. Call on the loop.
    ///
    /// @param listenerOfPort creates the listener once the port is known
    /// @throws IOException if the address is in use or not local
    public int listen(InetSocketAddress address, IntFunction<LinkListener> listenerOfPort)
            throws IOException {
        var listener = new LinkListener[1];
        try {
            var channel = links(TcpLinks.PLAIN).bind(address, BACKLOG, () -> 0, () -> listener[0]);
            int port = ((InetSocketAddress) channel.localAddress()).getPort();
            listener[0] = listenerOfPort.apply(port);
            channels.put(port, channel);
            channel.config().setAutoRead(true);
            return port;
        } catch (Exception failed) {
            // Netty throws IOException undeclared.
            if (failed instanceof InterruptedException) Thread.currentThread().interrupt();
            throw new IOException(
                    "cannot listen on %s:%s: %s"
                            .formatted(
                                    address.getHostString(),
                                    address.getPort(),
                                    NetworkErrors.of(failed)),
                    failed);
        }
    }

    /// Closes a listening port, and leaves its connections open. Call on the loop.
    void stopListening(int port) {
        var channel = channels.remove(port);
        if (channel == null) return;
        var _ = channel.close();
    }

    /// Runs a task on the loop and waits for its result.
    public <T> T call(Callable<T> task) throws IOException {
        try {
            return loop.submit(task).get();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", interrupted);
        } catch (ExecutionException failed) {
            if (failed.getCause() instanceof IOException cause)
                throw new IOException(cause.getMessage(), failed);
            throw new IllegalStateException(failed);
        }
    }

    void execute(Runnable task) {
        loop.execute(task);
    }

    /// Runs a last task on the loop and closes it, unless it is already closed.
    void closeAfter(Runnable task) {
        if (loop.isShuttingDown()) return;
        loop.execute(task);
        close();
    }

    /// Closes all ports and connections, and waits for the thread to exit.
    @Override
    public void close() {
        try {
            EventLoops.close(List.of(name), CLOSE_TIMEOUT_MILLIS);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
