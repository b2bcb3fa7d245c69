package hearsay.simulations.serve.real;

import hearsay.node.fault.ReceivedBytes;
import hearsay.node.host.ListeningLoop;
import hearsay.node.link.Link;
import hearsay.node.link.LinkListener;
import hearsay.node.net.TcpLinks;
import hearsay.node.proxy.NodeAddress;
import hearsay.node.proxy.RelayListener;
import hearsay.simulations.testkit.group.GroupNode;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/// Relays the connections between real servers, so that [PeerFaults] need no root. Each server
/// announces its peer port here in place of its own. Thread-safe.
final class PeerProxy implements AutoCloseable {
    private static final int BUS_PORT_OFFSET = 10_000;

    private final ListeningLoop loop = new ListeningLoop("hearsay-peer-proxy");
    private final Map<String, Integer> nodesByName = new ConcurrentHashMap<>();
    private final ProxiedPorts ports;
    private final PeerFaults faults;

    PeerProxy(ProxiedPorts ports, PeerFaults faults) {
        this.ports = ports;
        this.faults = faults;
    }

    /// @throws IOException if a port is in use
    void listen(boolean isCluster) throws IOException {
        for (NodeAddress server : ports.servers()) {
            int node = ports.toProxy(server.port());
            nodesByName.put(Integer.toString(ports.toPeer(server).port()), node);
            relayTo(server, node, false);
            if (isCluster)
                relayTo(
                        new NodeAddress(server.host(), server.port() + BUS_PORT_OFFSET),
                        node,
                        true);
        }
    }

    void addSentinel(String id, int proxyPort) {
        nodesByName.put(PeerGreeting.nameOfSentinel(id), proxyPort);
    }

    private void relayTo(NodeAddress target, int node, boolean isBus) throws IOException {
        var relay = RelayListener.to(target, loop.links(TcpLinks.PLAIN), loop.timers());
        var destination =
                new PeerLink.Destination(node, isBus, relay, faults, nodesByName, loop.timers());
        var address = new InetSocketAddress(GroupNode.HOST, ports.toPeer(target).port());
        loop.call(() -> loop.listen(address, _ -> new Acceptor(destination)));
    }

    @Override
    public void close() {
        loop.close();
    }

    /// Puts a [PeerLink] between each accepted socket and the relay.
    private static final class Acceptor implements LinkListener {
        private final PeerLink.Destination destination;
        private final Map<Link, PeerLink> links = new HashMap<>();

        Acceptor(PeerLink.Destination destination) {
            this.destination = destination;
        }

        @Override
        public void opened(Link socket) {
            var link = new PeerLink(socket, destination);
            links.put(socket, link);
            destination.relay().opened(link);
        }

        @Override
        public void refused(String reason) {}

        @Override
        public void received(Link socket, Incoming bytes) {
            var link = links.get(socket);
            if (link != null) link.onReceived(ReceivedBytes.copyOf(bytes));
        }

        @Override
        public void closed(Link socket) {
            var link = links.remove(socket);
            if (link != null) link.onClosed();
        }
    }
}
