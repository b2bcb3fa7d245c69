package hearsay.node.host;

import hearsay.node.net.TcpLinks;
import hearsay.node.proxy.NodeAddress;
import hearsay.node.proxy.RelayListener;
import java.io.IOException;
import java.net.InetSocketAddress;

/// Further addresses for servers, which only relay bytes. Thread-safe.
public final class HostedRelays implements AutoCloseable {

    private final ListeningLoop loop = new ListeningLoop("hearsay-relay");

    /// Listens on an address, whose port may be 0, and returns the port.
    ///
    /// @throws IOException if the address is in use or not local
    public int add(InetSocketAddress address, NodeAddress server) throws IOException {
        var relay = RelayListener.to(server, loop.links(TcpLinks.PLAIN), loop.timers());
        return loop.call(() -> loop.listen(address, _ -> relay));
    }

    @Override
    public void close() {
        loop.close();
    }
}
