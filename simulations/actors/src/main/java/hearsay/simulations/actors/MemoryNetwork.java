package hearsay.simulations.actors;

import static java.util.Objects.requireNonNull;

import hearsay.client.mailbox.IncomingBytes;
import hearsay.node.link.Link;
import hearsay.node.link.LinkListener;
import hearsay.node.link.Links;
import java.io.ByteArrayOutputStream;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/// The byte streams of one group, for replication, MIGRATE and Sentinels. Bytes travel through the
/// mailbox of the receiving actor, so each end of a link is used only in its owner's turn.
final class MemoryNetwork {

    private static final Set<String> HOSTS = Set.of("127.0.0.1", "localhost");
    private static final int FIRST_CLIENT_PORT = 32_768;

    /// The listening processes by port. The network's lock also guards their lists of links.
    private final Map<Integer, Endpoint> listening = new LinkedHashMap<>();

    private int linkCount;

    /// The links of one process, from its start to its stop.
    final class Endpoint implements Links {

        private final int port;
        private final Executor mailbox;
        private final Set<LinkEnd> ends = new LinkedHashSet<>();
        private @Nullable LinkListener clients;

        Endpoint(int port, Executor mailbox) {
            this.port = port;
            this.mailbox = mailbox;
        }

        void listen(LinkListener listener) {
            synchronized (MemoryNetwork.this) {
                clients = listener;
                listening.put(port, this);
            }
        }

        @Override
        public void open(String host, int targetPort, long timeoutMillis, LinkListener listener) {
            synchronized (MemoryNetwork.this) {
                var target = HOSTS.contains(host) ? listening.get(targetPort) : null;
                if (target == null) {
                    mailbox.execute(() -> listener.refused("Connection refused"));
                    return;
                }
                var local =
                        new LinkEnd(
                                this,
                                FIRST_CLIENT_PORT + linkCount++ % FIRST_CLIENT_PORT,
                                listener);
                var remote = new LinkEnd(target, targetPort, requireNonNull(target.clients));
                // The local end comes first, because the target may answer as soon as it accepts.
                local.connectTo(remote);
                remote.connectTo(local);
            }
        }

        /// Closes the port and the links of a stopped process, as its kernel would.
        void close() {
            synchronized (MemoryNetwork.this) {
                listening.remove(port, this);
                for (var end : ends) {
                    end.isOpen = false;
                    end.sendEndOfStream();
                }
                ends.clear();
            }
        }

        private void remove(LinkEnd end) {
            synchronized (MemoryNetwork.this) {
                ends.remove(end);
            }
        }
    }

    private static final class LinkEnd implements Link {

        private final Endpoint owner;
        private final int port;
        private final LinkListener listener;
        private final ByteArrayOutputStream unflushed = new ByteArrayOutputStream();

        /// The data and the end of the stream that have arrived while reading is disabled.
        private final Deque<Runnable> unread = new ArrayDeque<>();

        private LinkEnd peer = this;
        private boolean isReading = true;
        private boolean isOpen = true;

        LinkEnd(Endpoint owner, int port, LinkListener listener) {
            this.owner = owner;
            this.port = port;
            this.listener = listener;
        }

        void connectTo(LinkEnd other) {
            peer = other;
            owner.ends.add(this);
            owner.mailbox.execute(() -> listener.opened(this));
        }

        @Override
        public void write(byte[] bytes, int offset, int length) {
            if (isOpen) unflushed.write(bytes, offset, length);
        }

        @Override
        public void flush() {
            if (!isOpen || unflushed.size() == 0) return;
            var bytes = new IncomingBytes(unflushed.toByteArray(), unflushed.size());
            unflushed.reset();
            peer.post(() -> peer.listener.received(peer, bytes));
        }

        void sendEndOfStream() {
            // The second turn lets the peer serve the requests that came just before.
            peer.post(() -> peer.owner.mailbox.execute(() -> peer.close(true)));
        }

        private void post(Runnable delivery) {
            owner.mailbox.execute(() -> {
                unread.add(delivery);
                deliver();
            });
        }

        private void deliver() {
            while (isOpen && isReading && !unread.isEmpty()) unread.remove().run();
        }

        @Override
        public void read(boolean enabled) {
            isReading = enabled;
            if (enabled && !unread.isEmpty()) owner.mailbox.execute(this::deliver);
        }

        @Override
        public long unsent() {
            return unflushed.size();
        }

        @Override
        public void close(boolean immediately) {
            if (!isOpen) return;
            if (!immediately) flush();
            isOpen = false;
            owner.remove(this);
            sendEndOfStream();
            owner.mailbox.execute(() -> listener.closed(this));
        }

        @Override
        public boolean isOpen() {
            return isOpen;
        }

        @Override
        public String remoteAddress() {
            return peer.localAddress();
        }

        @Override
        public String localAddress() {
            return "127.0.0.1:" + port;
        }
    }
}
