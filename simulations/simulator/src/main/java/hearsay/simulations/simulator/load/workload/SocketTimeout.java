package hearsay.simulations.simulator.load.workload;

import hearsay.client.connection.Loop;
import hearsay.node.link.Link;
import hearsay.node.link.LinkListener;
import hearsay.node.link.Links;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Closes a link that has received nothing for some time after it sent a request, like
/// `socketTimeout` in ioredis and `socket_timeout` in redis-py.
record SocketTimeout(Links links, Loop loop, long timeoutNanos) implements Links {

    @Override
    public void open(String host, int port, long timeoutMillis, LinkListener listener) {
        links.open(host, port, timeoutMillis, new Watcher(listener, loop, timeoutNanos));
    }

    /// Sits between the client and its link, in both directions.
    private static final class Watcher implements LinkListener, Link {
        private final LinkListener client;
        private final Loop loop;
        private final long timeoutNanos;
        private @Nullable Link link;
        private Loop.@Nullable Timer timer;

        Watcher(LinkListener client, Loop loop, long timeoutNanos) {
            this.client = client;
            this.loop = loop;
            this.timeoutNanos = timeoutNanos;
        }

        private Link link() {
            return Objects.requireNonNull(link);
        }

        private void cancelTimer() {
            if (timer != null) timer.cancel();
            timer = null;
        }

        @Override
        public void opened(Link opened) {
            link = opened;
            client.opened(this);
        }

        @Override
        public void refused(String reason) {
            client.refused(reason);
        }

        @Override
        public void received(Link from, Incoming bytes) {
            cancelTimer();
            client.received(this, bytes);
        }

        @Override
        public void closed(Link closed) {
            cancelTimer();
            client.closed(this);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) {
            if (timer == null) timer = loop.schedule(timeoutNanos, () -> close(true));
            link().write(bytes, offset, length);
        }

        @Override
        public void flush() {
            link().flush();
        }

        @Override
        public long unsent() {
            return link().unsent();
        }

        @Override
        public void close(boolean immediately) {
            link().close(immediately);
        }

        @Override
        public boolean isOpen() {
            return link().isOpen();
        }

        @Override
        public String remoteAddress() {
            return link().remoteAddress();
        }

        @Override
        public String localAddress() {
            return link().localAddress();
        }
    }
}
