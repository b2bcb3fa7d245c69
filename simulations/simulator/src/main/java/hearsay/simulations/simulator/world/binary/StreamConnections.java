package hearsay.simulations.simulator.world.binary;

import hearsay.node.fault.ReceivedBytes;
import hearsay.node.link.Link;
import hearsay.node.link.LinkListener;
import hearsay.node.link.Links;
import hearsay.simulations.simulator.world.network.TcpLink;
import java.util.IdentityHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Joins a real server's sockets to the byte streams of the simulated network.
final class StreamConnections implements LinkListener {

    /// Linux gives up after `tcp_syn_retries`, which is 6 by default.
    private static final long CONNECT_TIMEOUT_MILLIS = 127_000;

    private final SocketTable sockets;
    private final Links links;
    private final Map<Link, Integer> ids = new IdentityHashMap<>(); // never iterated

    StreamConnections(SocketTable sockets, Links links) {
        this.sockets = sockets;
        this.links = links;
    }

    void connect(int id, String ip, int port) {
        var connection = new LinkConnection(null);
        sockets.add(id, connection);
        links.open(ip, port, CONNECT_TIMEOUT_MILLIS, new Outbound(id, connection));
    }

    @Override
    public void opened(Link link) {
        ids.put(
                link,
                sockets.accept(
                        new LinkConnection(link), link.remoteAddress(), link.localAddress()));
    }

    @Override
    public void refused(String reason) {}

    @Override
    public void finished(Link link) {
        Integer id = ids.get(link);
        if (id != null) sockets.onFinished(id);
    }

    @Override
    public void received(Link link, Incoming bytes) {
        Integer id = ids.get(link);
        if (id != null) sockets.onReceived(id, ReceivedBytes.copyOf(bytes));
    }

    @Override
    public void closed(Link link) {
        Integer id = ids.remove(link);
        if (id == null) return;
        String error = link instanceof TcpLink tcp ? tcp.error() : null;
        sockets.onDisconnected(id, error == null ? null : Errno.parse(error));
    }

    private final class Outbound implements LinkListener {
        private final int id;
        private final LinkConnection connection;

        Outbound(int id, LinkConnection connection) {
            this.id = id;
            this.connection = connection;
        }

        @Override
        public void opened(Link link) {
            if (connection.isClosed) {
                link.close(true);
                return;
            }
            connection.link = link;
            ids.put(link, id);
            sockets.onConnected(id, link.remoteAddress(), link.localAddress());
        }

        @Override
        public void refused(String reason) {
            sockets.onDisconnected(id, Errno.parse(reason));
        }

        @Override
        public void received(Link link, Incoming bytes) {
            StreamConnections.this.received(link, bytes);
        }

        @Override
        public void closed(Link link) {
            StreamConnections.this.closed(link);
        }

        @Override
        public void finished(Link link) {
            StreamConnections.this.finished(link);
        }
    }

    private static final class LinkConnection implements Connection {

        /// Null until an outbound connection has opened.
        @Nullable Link link;

        boolean isClosed;

        LinkConnection(@Nullable Link link) {
            this.link = link;
        }

        @Override
        public void write(byte[] bytes) {
            if (link != null) link.lend(bytes, 0, bytes.length);
        }

        @Override
        public void flush() {
            if (link != null && !isClosed) link.flush();
        }

        @Override
        public long unsentBytes() {
            return link == null ? 0 : link.unsent();
        }

        @Override
        public void close() {
            isClosed = true;
            if (link != null) link.close(false);
        }

        @Override
        public void reset() {
            if (link instanceof TcpLink tcp) tcp.closeWithReset();
            close();
        }

        @Override
        public void finish() {
            if (link instanceof TcpLink tcp) tcp.halfClose();
            else Connection.super.finish();
        }

        @Override
        public void setWindowOpen(boolean isOpen) {
            if (link instanceof TcpLink tcp) tcp.setWindowOpen(isOpen);
        }
    }
}
