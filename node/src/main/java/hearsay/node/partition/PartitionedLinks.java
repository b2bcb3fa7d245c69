package hearsay.node.partition;

import hearsay.node.link.Link;
import hearsay.node.link.LinkListener;
import hearsay.node.link.Links;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/// A node's outbound links, for replication and MIGRATE, subject to partitions. Data crossing a
/// partition is buffered in both directions and delivered in order when it heals. Connection
/// attempts get no response meanwhile.
///
/// The peer sees only silence: this side stops reading, so the sender's buffers fill. Everything
/// runs on the node's event loop.
public final class PartitionedLinks implements Links {

    private final Links links;
    private final IntPredicate isPartitioned;
    private final ScheduledExecutorService loop;
    private final List<BufferingLink> openLinks = new ArrayList<>();
    private final List<Runnable> pendingConnects = new ArrayList<>();

    /// @param isPartitioned tests whether the peer at a port is currently unreachable
    /// @param loop the node's event loop
    public PartitionedLinks(
            Links links, IntPredicate isPartitioned, ScheduledExecutorService loop) {
        this.links = links;
        this.isPartitioned = isPartitioned;
        this.loop = loop;
    }

    @Override
    public void open(String host, int port, long timeoutMillis, LinkListener listener) {
        var bufferingLink = new BufferingLink(listener, port);
        if (!isPartitioned.test(port)) {
            links.open(host, port, timeoutMillis, bufferingLink);
            return;
        }
        var attempt =
                new Runnable() {
                    @Override
                    public void run() {
                        if (isPartitioned.test(port)) return;
                        pendingConnects.remove(this);
                        links.open(host, port, timeoutMillis, bufferingLink);
                    }
                };
        pendingConnects.add(attempt);
        var _ =
                loop.schedule(
                        () -> {
                            if (pendingConnects.remove(attempt))
                                listener.refused("Connection timed out");
                        },
                        timeoutMillis,
                        TimeUnit.MILLISECONDS);
    }

    /// Applies a change of partitions to pending connection attempts and open links.
    public void applyPartition() {
        for (var attempt : List.copyOf(pendingConnects)) attempt.run();
        for (var bufferingLink : List.copyOf(openLinks)) bufferingLink.applyPartition();
    }

    /// Closes all links and drops pending connection attempts when the process exits.
    public void closeAll() {
        pendingConnects.clear();
        for (var bufferingLink : List.copyOf(openLinks)) bufferingLink.requireLink().close(true);
    }

    /// A link that buffers its data during a partition.
    private final class BufferingLink implements Link, LinkListener {

        private final LinkListener listener;
        private final int to;
        private final ArrayDeque<byte[]> pendingWrites = new ArrayDeque<>();

        /// Data that was received before reading stopped and has not been delivered yet.
        private final ArrayDeque<byte[]> pendingReads = new ArrayDeque<>();

        private @Nullable Link link;
        private boolean closePending;
        private boolean closing;

        BufferingLink(LinkListener listener, int port) {
            this.listener = listener;
            this.to = port;
        }

        Link requireLink() {
            if (link == null) throw new IllegalStateException("not open yet");
            return link;
        }

        private boolean isPartitioned() {
            return isPartitioned.test(to);
        }

        void applyPartition() {
            requireLink().read(!isPartitioned());
            if (isPartitioned()) return;
            while (!pendingWrites.isEmpty()) {
                var bytes = pendingWrites.remove();
                requireLink().write(bytes, 0, bytes.length);
            }
            requireLink().flush();
            while (!pendingReads.isEmpty())
                listener.received(this, new BufferedBytes(pendingReads.remove()));
            if (closePending) notifyClosed();
        }

        private void notifyClosed() {
            closePending = false;
            openLinks.remove(this);
            listener.closed(this);
        }

        @Override
        public void opened(Link openedLink) {
            link = openedLink;
            openLinks.add(this);
            if (isPartitioned()) openedLink.read(false);
            listener.opened(this);
        }

        @Override
        public void refused(String reason) {
            listener.refused(reason);
        }

        @Override
        public void received(Link from, Incoming bytes) {
            if (!isPartitioned() && pendingReads.isEmpty()) {
                listener.received(this, bytes);
                return;
            }
            var copy = new byte[bytes.length()];
            bytes.copyTo(copy, 0);
            pendingReads.add(copy);
        }

        @Override
        public void closed(Link closedLink) {
            if (!closing && (isPartitioned() || !pendingReads.isEmpty())) closePending = true;
            else notifyClosed();
        }

        @Override
        public void write(byte[] bytes, int offset, int length) {
            if (!isPartitioned() && pendingWrites.isEmpty()) {
                requireLink().write(bytes, offset, length);
                return;
            }
            pendingWrites.add(Arrays.copyOfRange(bytes, offset, offset + length));
        }

        @Override
        public void flush() {
            if (!isPartitioned()) requireLink().flush();
        }

        @Override
        public long unsent() {
            return requireLink().unsent()
                    + pendingWrites.stream().mapToLong(bytes -> bytes.length).sum();
        }

        /// Closes the link and discards buffered data. As with any link, the closing side is
        /// notified immediately.
        @Override
        public void close(boolean immediately) {
            closing = true;
            pendingReads.clear();
            if (closePending) notifyClosed();
            else requireLink().close(immediately);
        }

        @Override
        public boolean isOpen() {
            return closePending || requireLink().isOpen();
        }

        @Override
        public void read(boolean enabled) {
            requireLink().read(enabled && !isPartitioned());
        }

        @Override
        public String remoteAddress() {
            return requireLink().remoteAddress();
        }

        @Override
        public String localAddress() {
            return requireLink().localAddress();
        }

        @Override
        public int descriptor() {
            return requireLink().descriptor();
        }
    }

    private record BufferedBytes(byte[] bytes) implements LinkListener.Incoming {

        @Override
        public int length() {
            return bytes.length;
        }

        @Override
        public void copyTo(byte[] target, int offset) {
            System.arraycopy(bytes, 0, target, offset, bytes.length);
        }
    }
}
