package hearsay.node.host;

import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.StandardProtocolFamily;
import java.net.StandardSocketOptions;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.List;

/// Detects a server on a port at any address of this machine.
///
/// A node can bind 127.0.0.1 beside such a server, which then gets some of its clients: those that
/// resolve `localhost` to `::1`, or on macOS all of them while the node is down. The probes only
/// bind. They neither listen nor connect, so no other program notices them.
public final class LocalListeners {

    private static final List<InetAddress> ADDRESSES = findAddresses();

    private LocalListeners() {}

    public static boolean existOn(int port) {
        for (InetAddress address : ADDRESSES)
            if (!canBind(address, port) && canBind(address, 0)) return true;
        return false;
    }

    /// On Linux, a wildcard conflicts with every address. On macOS, it conflicts only with itself.
    private static List<InetAddress> findAddresses() {
        List<InetAddress> addresses = new ArrayList<>();
        try {
            addresses.add(InetAddress.getByName("0.0.0.0"));
            addresses.add(InetAddress.getByName("::"));
            if (!System.getProperty("os.name", "").equals("Linux"))
                NetworkInterface.networkInterfaces()
                        .flatMap(NetworkInterface::inetAddresses)
                        .forEach(addresses::add);
        } catch (IOException _) {
            // Without a list of interfaces, the wildcards are still probed.
        }
        return List.copyOf(addresses);
    }

    private static boolean canBind(InetAddress address, int port) {
        var family =
                address instanceof Inet4Address
                        ? StandardProtocolFamily.INET
                        : StandardProtocolFamily.INET6;
        try (var socket = SocketChannel.open(family)) {
            socket.setOption(StandardSocketOptions.SO_REUSEADDR, true);
            socket.bind(new InetSocketAddress(address, port));
            return true;
        } catch (IOException | UnsupportedOperationException _) {
            return false;
        }
    }
}
