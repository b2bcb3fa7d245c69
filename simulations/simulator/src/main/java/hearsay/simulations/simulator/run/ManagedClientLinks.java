package hearsay.simulations.simulator.run;

import hearsay.node.link.Link;
import hearsay.node.link.LinkListener;
import hearsay.node.link.Links;
import hearsay.simulations.simulator.world.ManagedService;

/// Tracks which node is behind the connection that a client of a managed primary is reading from.
/// The client itself sees only the fixed address, but the invariants must know which node
/// acknowledged a write.
final class ManagedClientLinks {

    private final ManagedService service;
    private String replyingNode = "";

    ManagedClientLinks(ManagedService service) {
        this.service = service;
    }

    /// Returns the name of the node that sent the reply being processed.
    String replyingNode() {
        return replyingNode;
    }

    Links track(Links links) {
        return (host, port, timeoutMillis, listener) ->
                links.open(host, port, timeoutMillis, new Tracker(listener));
    }

    private final class Tracker implements LinkListener {
        private final LinkListener client;

        /// Remembered, because the service may close its end while a reply is still in transit.
        private String node = "";

        Tracker(LinkListener client) {
            this.client = client;
        }

        @Override
        public void received(Link link, Incoming bytes) {
            if (node.isEmpty()) node = service.nodeOf(link);
            replyingNode = node;
            client.received(link, bytes);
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
