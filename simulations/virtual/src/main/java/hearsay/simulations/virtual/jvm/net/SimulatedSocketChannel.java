package hearsay.simulations.virtual.jvm.net;

import hearsay.simulations.virtual.jvm.thread.Scheduler;
import hearsay.simulations.virtual.jvm.thread.SimulatedThread;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.SocketException;
import java.net.SocketOption;
import java.nio.ByteBuffer;
import java.nio.channels.AlreadyConnectedException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.ConnectionPendingException;
import java.nio.channels.NoConnectionPendingException;
import java.nio.channels.NotYetConnectedException;
import java.nio.channels.SelectionKey;
import java.nio.channels.SocketChannel;
import java.nio.channels.UnresolvedAddressException;
import java.nio.channels.UnsupportedAddressTypeException;
import java.nio.channels.spi.SelectorProvider;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// A `SocketChannel` on the simulated network.
final class SimulatedSocketChannel extends SocketChannel implements Pollable {

    private enum Phase {
        UNCONNECTED,
        /// Lasts until the application calls `finishConnect`, even if the network is done.
        PENDING,
        CONNECTED
    }

    private final Connection connection;
    private final List<Runnable> listeners = new ArrayList<>();
    private Phase phase = Phase.UNCONNECTED;
    private @Nullable Socket adaptor;

    SimulatedSocketChannel(SelectorProvider provider, Connection connection) {
        super(provider);
        this.connection = connection;
        connection.onChange(() -> listeners.forEach(Runnable::run));
    }

    @Override
    public int readyOps() {
        return switch (phase) {
            case UNCONNECTED -> 0;
            case PENDING -> connection.isConnecting() ? 0 : SelectionKey.OP_CONNECT;
            case CONNECTED ->
                    (connection.isReadable() ? SelectionKey.OP_READ : 0)
                            | (connection.isWritable() ? SelectionKey.OP_WRITE : 0);
        };
    }

    @Override
    public void addListener(Runnable listener) {
        listeners.add(listener);
    }

    // Connecting.

    /// Accepts any local address: the machine has one, and the network chooses the port.
    @Override
    public SocketChannel bind(@Nullable SocketAddress local) throws IOException {
        requireOpen();
        return this;
    }

    @Override
    public boolean connect(SocketAddress endpoint) throws IOException {
        requireOpen();
        if (!(endpoint instanceof InetSocketAddress remote))
            throw new UnsupportedAddressTypeException();
        if (remote.isUnresolved()) throw new UnresolvedAddressException();
        if (phase == Phase.CONNECTED) throw new AlreadyConnectedException();
        if (phase == Phase.PENDING) throw new ConnectionPendingException();
        phase = Phase.PENDING;
        connection.connect(remote);
        return isBlocking() && finishConnect();
    }

    @Override
    public boolean finishConnect() throws IOException {
        requireOpen();
        if (phase == Phase.UNCONNECTED) throw new NoConnectionPendingException();
        try {
            while (!connection.finishConnect()) if (!awaitIfBlocking()) return false;
        } catch (IOException e) {
            close();
            throw e;
        }
        phase = Phase.CONNECTED;
        return true;
    }

    @Override
    public boolean isConnected() {
        return isOpen() && phase == Phase.CONNECTED;
    }

    @Override
    public boolean isConnectionPending() {
        return isOpen() && phase == Phase.PENDING;
    }

    @Override
    public @Nullable SocketAddress getRemoteAddress() throws IOException {
        requireOpen();
        return connection.remoteAddress();
    }

    @Override
    public @Nullable SocketAddress getLocalAddress() throws IOException {
        requireOpen();
        return phase == Phase.UNCONNECTED ? null : connection.localAddress();
    }

    // Reading and writing.

    @Override
    public int read(ByteBuffer target) throws IOException {
        requireConnected();
        while (true) {
            int count = connection.read(target);
            if (count != 0 || !target.hasRemaining() || !awaitIfBlocking()) return count;
        }
    }

    @Override
    public long read(ByteBuffer[] targets, int offset, int length) throws IOException {
        long total = 0;
        for (int i = offset; i < offset + length; i++) {
            if (total > 0 && connection.available() == 0) break;
            int count = read(targets[i]);
            if (count < 0) return count;
            total += count;
        }
        return total;
    }

    @Override
    public int write(ByteBuffer source) throws IOException {
        return (int) write(new ByteBuffer[] {source}, 0, 1);
    }

    @Override
    public long write(ByteBuffer[] sources, int offset, int length) throws IOException {
        requireConnected();
        long requested = 0;
        for (int i = offset; i < offset + length; i++) requested += sources[i].remaining();
        long total = 0;
        do {
            total += connection.write(sources, offset, length);
        } while (total < requested && awaitIfBlocking());
        return total;
    }

    /// Waits for the connection to change. An interrupt closes the channel.
    ///
    /// @return false, at once, if the channel is non-blocking
    private boolean awaitIfBlocking() throws IOException {
        if (!isBlocking()) {
            Scheduler.current().onPoll();
            return false;
        }
        begin();
        try {
            if (isOpen()) connection.awaitChange(SimulatedThread.NEVER);
        } finally {
            end(false);
        }
        return true;
    }

    // Options and closing.

    @Override
    public <T> SocketChannel setOption(SocketOption<T> option, T value) throws IOException {
        requireOpen();
        connection.setOption(option, value);
        return this;
    }

    @Override
    public <T> T getOption(SocketOption<T> option) throws IOException {
        requireOpen();
        return connection.option(option);
    }

    @Override
    public Set<SocketOption<?>> supportedOptions() {
        return SocketOptionValues.SUPPORTED;
    }

    @Override
    public SocketChannel shutdownInput() throws IOException {
        requireConnected();
        connection.shutdownInput();
        return this;
    }

    @Override
    public SocketChannel shutdownOutput() throws IOException {
        requireConnected();
        connection.shutdownOutput();
        return this;
    }

    @Override
    protected void implCloseSelectableChannel() {
        connection.close();
    }

    @Override
    protected void implConfigureBlocking(boolean block) {}

    @Override
    public Socket socket() {
        try {
            if (adaptor == null) adaptor = new Adaptor();
            return adaptor;
        } catch (SocketException e) {
            throw new IllegalStateException(e);
        }
    }

    private void requireOpen() throws ClosedChannelException {
        if (!isOpen()) throw new ClosedChannelException();
    }

    private void requireConnected() throws ClosedChannelException {
        requireOpen();
        if (phase != Phase.CONNECTED) throw new NotYetConnectedException();
    }

    /// The channel as a `Socket`, through which Netty sets options and reads addresses.
    private final class Adaptor extends Socket {

        private final SimulatedSocketImpl blockingView;

        Adaptor() throws SocketException {
            this(new SimulatedSocketImpl(connection));
        }

        private Adaptor(SimulatedSocketImpl blockingView) throws SocketException {
            super(blockingView);
            this.blockingView = blockingView;
        }

        @Override
        public SocketChannel getChannel() {
            return SimulatedSocketChannel.this;
        }

        @Override
        public void connect(SocketAddress endpoint, int timeoutMillis) throws IOException {
            super.connect(endpoint, timeoutMillis);
            phase = Phase.CONNECTED;
        }

        @Override
        public InputStream getInputStream() throws IOException {
            requireConnected();
            return blockingView.getInputStream();
        }

        @Override
        public OutputStream getOutputStream() throws IOException {
            requireConnected();
            return blockingView.getOutputStream();
        }

        @Override
        public boolean isConnected() {
            return phase == Phase.CONNECTED;
        }

        @Override
        public boolean isBound() {
            return phase != Phase.UNCONNECTED;
        }

        @Override
        public @Nullable InetAddress getInetAddress() {
            var remote = connection.remoteAddress();
            return remote == null ? null : remote.getAddress();
        }

        @Override
        public int getPort() {
            var remote = connection.remoteAddress();
            return remote == null ? 0 : remote.getPort();
        }

        @Override
        public InetAddress getLocalAddress() {
            return connection.localAddress().getAddress();
        }

        @Override
        public int getLocalPort() {
            return isBound() ? connection.localAddress().getPort() : -1;
        }

        @Override
        public void shutdownInput() throws IOException {
            SimulatedSocketChannel.this.shutdownInput();
        }

        @Override
        public void shutdownOutput() throws IOException {
            SimulatedSocketChannel.this.shutdownOutput();
        }

        @Override
        public boolean isInputShutdown() {
            return connection.isInputShutdown();
        }

        @Override
        public boolean isOutputShutdown() {
            return connection.isOutputShutdown();
        }

        @Override
        public boolean isClosed() {
            return !isOpen();
        }

        @Override
        public void close() throws IOException {
            SimulatedSocketChannel.this.close();
        }
    }
}
