package hearsay.simulations.simulator.load.workload;

import hearsay.node.link.Link;
import hearsay.node.link.LinkListener;
import hearsay.node.link.Links;
import hearsay.simulations.simulator.world.scheduler.EventQueue;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// A fake network with a single fixed delay, connecting a client to servers that are listeners on
/// ports.
final class FakeNetwork implements Links {

    private final EventQueue eventQueue;
    private final long delayNanos;
    private final List<FakeLink> clientLinks = new ArrayList<>();
    private final Map<Integer, LinkListener> servers = new TreeMap<>();

    FakeNetwork(EventQueue eventQueue, long delayNanos) {
        this.eventQueue = eventQueue;
        this.delayNanos = delayNanos;
    }

    void listen(int port, LinkListener server) {
        servers.put(port, server);
    }

    /// Refuses new streams to a port. Existing streams stay open.
    void stopListening(int port) {
        servers.remove(port);
    }

    /// Closes all streams to a port.
    void reset(int port) {
        for (var link : clientLinks) if (link.remote.endsWith(":" + port)) link.close(true);
    }

    @Override
    public void open(String host, int port, long timeoutMillis, LinkListener listener) {
        afterDelay(() -> {
            var server = servers.get(port);
            if (server == null) {
                afterDelay(() -> listener.refused("Connection refused"));
                return;
            }
            var clientSide = new FakeLink(listener, host + ":" + port);
            var serverSide = new FakeLink(server, "10.0.9.9:1");
            clientLinks.add(clientSide);
            clientSide.peer = serverSide;
            serverSide.peer = clientSide;
            server.opened(serverSide);
            afterDelay(() -> listener.opened(clientSide));
        });
    }

    private void afterDelay(Runnable action) {
        var _ = eventQueue.after(delayNanos, action);
    }

    private final class FakeLink implements Link {

        private final LinkListener listener;
        private final String remote;
        private byte[] queued = new byte[64];
        private int length;
        private @Nullable FakeLink peer;
        private boolean closed;

        FakeLink(LinkListener listener, String remoteAddress) {
            this.listener = listener;
            this.remote = remoteAddress;
        }

        @Override
        public void write(byte[] bytes, int offset, int count) {
            if (closed) return;
            if (queued.length - length < count)
                queued = Arrays.copyOf(queued, Math.max(2 * queued.length, length + count));
            System.arraycopy(bytes, offset, queued, length, count);
            length += count;
        }

        @Override
        public void flush() {
            var to = peer;
            if (closed || to == null || length == 0) return;
            var bytes = new Bytes(Arrays.copyOf(queued, length));
            length = 0;
            afterDelay(() -> {
                if (!to.closed) to.listener.received(to, bytes);
            });
        }

        @Override
        public long unsent() {
            return length;
        }

        @Override
        public void close(boolean now) {
            var to = peer;
            if (closed || to == null) return;
            flush();
            onClosed();
            afterDelay(to::onClosed);
        }

        private void onClosed() {
            if (closed) return;
            closed = true;
            listener.closed(this);
        }

        @Override
        public boolean isOpen() {
            return !closed;
        }

        @Override
        public String remoteAddress() {
            return remote;
        }

        @Override
        public String localAddress() {
            return "10.0.9.9:1";
        }
    }

    private record Bytes(byte[] content) implements LinkListener.Incoming {
        @Override
        public int length() {
            return content.length;
        }

        @Override
        public void copyTo(byte[] target, int at) {
            System.arraycopy(content, 0, target, at, content.length);
        }
    }
}
