package hearsay.simulations.serve.real;

import hearsay.client.connection.Reply;
import hearsay.node.fault.ReplyFrame;
import hearsay.node.host.FreePorts;
import hearsay.node.proxy.AddressRewriter;
import hearsay.node.proxy.NodeAddress;
import hearsay.simulations.faults.fault.Topology;
import hearsay.simulations.testkit.embedded.GroupPorts;
import hearsay.simulations.testkit.group.GroupNode;
import hearsay.simulations.testkit.hosting.Hosting;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/// The ports of a group of real servers. Tests know a node only by its port at the proxy.
///
/// @param firstProxyPort is followed by those of the other nodes, and by a managed primary's two
///   addresses
/// @param peerOffset the distance from a server's port to the one at which other servers reach it;
///   0 if they connect directly
record ProxiedPorts(
        int firstServerPort, int firstProxyPort, int count, int proxyPortCount, int peerOffset) {
    private static final int MANAGED_ADDRESSES = 2;
    private static final Pattern LOGGED_PORT = Pattern.compile("(?<=127\\.0\\.0\\.1[: ])\\d{5}\\b");
    private static final Set<String> WITH_ADDRESSES = Set.of("cluster", "sentinel", "info", "role");

    static ProxiedPorts reserve(Topology topology, Hosting.Common common, boolean hasPeerPorts) {
        int count = topology.nodeCount();
        int peerOffset = hasPeerPorts ? count : 0;
        boolean isManaged = topology.kind() == Topology.Kind.MANAGED;
        if (isManaged && common.firstPort() != 0)
            throw new IllegalArgumentException(
                    "a managed primary on real servers chooses its own ports; remove ports");
        List<Integer> proxyPorts =
                GroupPorts.reserve(
                        count + (isManaged ? MANAGED_ADDRESSES : 0),
                        common.firstPort(),
                        common.lastPort());
        return new ProxiedPorts(
                FreePorts.reserveRangeWithBuses(count + peerOffset),
                proxyPorts.getFirst(),
                count,
                proxyPorts.size(),
                peerOffset);
    }

    void release() {
        IntStream.range(firstServerPort, firstServerPort + count + peerOffset)
                .forEach(FreePorts::releaseWithBuses);
        IntStream.range(firstProxyPort, firstProxyPort + proxyPortCount)
                .forEach(FreePorts::release);
    }

    int primaryPort() {
        return firstProxyPort + count;
    }

    List<NodeAddress> servers() {
        return IntStream.range(0, count)
                .mapToObj(index -> new NodeAddress(GroupNode.HOST, firstServerPort + index))
                .toList();
    }

    NodeAddress toPeer(NodeAddress server) {
        return new NodeAddress(server.host(), server.port() + peerOffset);
    }

    int toServer(int proxyPort) {
        return proxyPort - firstProxyPort + firstServerPort;
    }

    /// Returns a port that is not a server's as it is.
    int toProxy(int port) {
        return port >= firstServerPort && port < firstServerPort + count + peerOffset
                ? (port - firstServerPort) % count + firstProxyPort
                : port;
    }

    NodeAddress toProxy(NodeAddress server) {
        return new NodeAddress(server.host(), toProxy(server.port()));
    }

    /// Replaces the addresses in a line of a server's log.
    String toProxy(String line) {
        return LOGGED_PORT
                .matcher(line)
                .replaceAll(port -> Integer.toString(toProxy(Integer.parseInt(port.group()))));
    }

    /// Replaces the addresses in a RESP2 reply that has not passed the proxy.
    Reply toProxy(List<String> command, Reply reply) {
        String name = command.getFirst().toLowerCase(Locale.ROOT);
        if (!WITH_ADDRESSES.contains(name) && !(reply instanceof Reply.Failure)) return reply;
        if (!name.equals("info") && command.size() > 1)
            name += "|" + command.get(1).toLowerCase(Locale.ROOT);
        ReplyFrame frame = encode(reply);
        ReplyFrame rewritten =
                new AddressRewriter(
                                GroupNode.HOST, GroupNode.HOST, server -> toProxy(server.port()))
                        .rewrite(name, frame);
        return rewritten.equals(frame) ? reply : decode(rewritten);
    }

    private static ReplyFrame encode(Reply reply) {
        return switch (reply) {
            case Reply.Array array ->
                    ReplyFrame.array(array.items().stream().map(ProxiedPorts::encode).toList());
            case Reply.Failure failure -> ReplyFrame.line("-" + failure.text());
            case Reply.Int number -> ReplyFrame.line(":" + number.value());
            case Reply.Nil _ -> ReplyFrame.line("$-1");
            default -> ReplyFrame.bulk(reply.text());
        };
    }

    private static Reply decode(ReplyFrame frame) {
        if (frame.isNull()) return Reply.Nil.NIL;
        return switch (frame.type()) {
            case '*' ->
                    new Reply.Array(frame.elements().stream().map(ProxiedPorts::decode).toList());
            case '-' -> new Reply.Failure(frame.text());
            case ':' -> new Reply.Int(Long.parseLong(frame.text()));
            default -> new Reply.Bulk(frame.text().getBytes(StandardCharsets.UTF_8));
        };
    }
}
