package hearsay.simulations.virtual.jvm.net;

import java.net.ProtocolFamily;
import java.net.StandardProtocolFamily;
import java.nio.channels.DatagramChannel;
import java.nio.channels.Pipe;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.channels.spi.AbstractSelector;
import java.nio.channels.spi.SelectorProvider;

/// Creates NIO channels on the simulated network. A channel belongs to the process that opens it.
public final class SimulatedSelectorProvider extends SelectorProvider {

    public static final SelectorProvider INSTANCE = new SimulatedSelectorProvider();

    private SimulatedSelectorProvider() {}

    @Override
    public AbstractSelector openSelector() {
        return new SimulatedSelector(this);
    }

    @Override
    public SocketChannel openSocketChannel() {
        return new SimulatedSocketChannel(this, new Connection(NetworkStack.current()));
    }

    @Override
    public SocketChannel openSocketChannel(ProtocolFamily family) {
        if (family == StandardProtocolFamily.UNIX)
            throw NetworkStack.refuse("opens a Unix domain socket");
        return openSocketChannel();
    }

    @Override
    public DatagramChannel openDatagramChannel() {
        return new DnsChannel(this, NetworkStack.current());
    }

    @Override
    public DatagramChannel openDatagramChannel(ProtocolFamily family) {
        return openDatagramChannel();
    }

    @Override
    public ServerSocketChannel openServerSocketChannel() {
        throw NetworkStack.refuse("listens on a port");
    }

    @Override
    public ServerSocketChannel openServerSocketChannel(ProtocolFamily family) {
        return openServerSocketChannel();
    }

    @Override
    public Pipe openPipe() {
        throw NetworkStack.refuse("opens a pipe");
    }
}
