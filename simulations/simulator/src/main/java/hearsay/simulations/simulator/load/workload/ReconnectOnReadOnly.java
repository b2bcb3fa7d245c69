package hearsay.simulations.simulator.load.workload;

import hearsay.node.link.Link;
import hearsay.node.link.LinkListener;
import hearsay.node.link.Links;
import java.nio.charset.StandardCharsets;

/// Closes a link once it has delivered a READONLY error, as ioredis does with `reconnectOnError`.
/// The client's retry then opens a new connection.
record ReconnectOnReadOnly(Links links) implements Links {

    private static final byte[] ERROR_LINE = "\n-READONLY ".getBytes(StandardCharsets.US_ASCII);

    @Override
    public void open(String host, int port, long timeoutMillis, LinkListener listener) {
        links.open(host, port, timeoutMillis, new Watcher(listener));
    }

    private static final class Watcher implements LinkListener {
        private final LinkListener client;

        /// The number of bytes of [#ERROR_LINE] that the stream currently ends with.
        private int matched = 1;

        Watcher(LinkListener client) {
            this.client = client;
        }

        @Override
        public void received(Link link, Incoming bytes) {
            boolean isReadOnly = containsError(bytes);
            client.received(link, bytes);
            if (isReadOnly) link.close(true);
        }

        private boolean containsError(Incoming incoming) {
            var bytes = new byte[incoming.length()];
            incoming.copyTo(bytes, 0);
            for (byte next : bytes) {
                if (next != ERROR_LINE[matched]) matched = next == '\n' ? 1 : 0;
                else if (++matched == ERROR_LINE.length) {
                    matched = 0;
                    return true;
                }
            }
            return false;
        }

        @Override
        public void opened(Link link) {
            client.opened(link);
        }

        @Override
        public void refused(String reason) {
            client.refused(reason);
        }

        @Override
        public void closed(Link link) {
            client.closed(link);
        }
    }
}
