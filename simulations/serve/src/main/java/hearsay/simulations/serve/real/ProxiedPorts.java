package hearsay.simulations.serve.real;

import hearsay.client.connection.Reply;
import hearsay.node.fault.ReplyFrame;
import hearsay.node.host.FreePorts;
import hearsay.node.proxy.AddressRewriter;
import hearsay.node.proxy.NodeAddress;
import hearsay.simulations.group.GroupNode;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.IntStream;

/// The ports of a group of real servers. Tests know a node only by its port at the proxy.
///
/// @param firstProxyPort is followed by those of the other nodes, and by a managed primary's two
///   addresses
record ProxiedPorts(int firstServerPort, int firstProxyPort, int count) {
    private static final int MANAGED_ADDRESSES = 2;
    private static final int BUS_OFFSET = 10_000;
    private static final Set<String> WITH_ADDRESSES = Set.of("cluster", "sentinel", "info", "role");

    static ProxiedPorts reserve(int count) {
        return new ProxiedPorts(
                FreePorts.reserveRangeWithBuses(count),
                FreePorts.reserveRange(count + MANAGED_ADDRESSES),
                count);
    }

    void release() {
        for (int port = firstServerPort; port < firstServerPort + count; port++) {
            FreePorts.release(port);
            FreePorts.release(port + BUS_OFFSET);
        }
        IntStream.range(firstProxyPort, primaryPort() + MANAGED_ADDRESSES)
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

    int toServer(int proxyPort) {
        return proxyPort - firstProxyPort + firstServerPort;
    }

    /// Returns a port that is not a server's as it is.
    int toProxy(int port) {
        return port >= firstServerPort && port < firstServerPort + count
                ? port - firstServerPort + firstProxyPort
                : port;
    }

    NodeAddress toProxy(NodeAddress server) {
        return new NodeAddress(server.host(), toProxy(server.port()));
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
            case Reply.Nil nil -> ReplyFrame.line("$-1");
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
