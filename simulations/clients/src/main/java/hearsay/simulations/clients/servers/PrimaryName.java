package hearsay.simulations.clients.servers;

import hearsay.node.host.HostedRelays;
import hearsay.node.proxy.NodeAddress;
import java.io.IOException;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;

/// The DNS name of a managed primary. Each node has a loopback address of its own, all with the
/// same port. A file holds the address to which the name points, and the drivers' resolvers read it
/// for each lookup. When the name moves, open connections stay with their node.
public final class PrimaryName implements AutoCloseable {

    private final HostedRelays relays = new HostedRelays();
    private final List<Integer> nodes;
    private final Path file;
    private int port;

    /// @param nodes the ports at which clients reach the nodes
    PrimaryName(List<Integer> nodes) throws IOException {
        this.nodes = nodes;
        for (int node : nodes) requireLocal(addressOf(node));
        file = Files.createTempFile("hearsay-address-", "");
        try {
            for (int node : nodes)
                port =
                        relays.add(
                                new InetSocketAddress(addressOf(node), port),
                                new NodeAddress(SituationGroup.HOST, node));
        } catch (IOException e) {
            close();
            throw e;
        }
    }

    /// macOS configures no loopback address but 127.0.0.1.
    private static void requireLocal(String address) throws IOException {
        try (var probe = new Socket()) {
            probe.bind(new InetSocketAddress(address, 0));
        } catch (BindException e) {
            throw new IOException(
                    "this machine lacks the address %1$s; on macOS, add it with: sudo ifconfig lo0 alias %1$s"
                            .formatted(address),
                    e);
        }
    }

    /// Returns a name that no other running group has, in a domain that RFC 6761 reserves.
    public String host() {
        return "primary-" + port + ".hearsay.test";
    }

    public int port() {
        return port;
    }

    public Path addressFile() {
        return file;
    }

    /// Points the name at a node, and returns whether that changes it.
    boolean pointTo(int node) throws IOException {
        if (Files.readString(file).equals(addressOf(node))) return false;
        Path next =
                Files.writeString(Files.createTempFile("hearsay-address-", ""), addressOf(node));
        Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
        return true;
    }

    String addressOf(int node) {
        return "127.0.0." + (2 + nodes.indexOf(node));
    }

    @Override
    public void close() {
        relays.close();
        var _ = file.toFile().delete();
    }
}
