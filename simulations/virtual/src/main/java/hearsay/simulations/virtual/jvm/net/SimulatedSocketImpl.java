package hearsay.simulations.virtual.jvm.net;

import hearsay.simulations.virtual.jvm.thread.Scheduler;
import hearsay.simulations.virtual.jvm.thread.SimulatedThread;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.SocketException;
import java.net.SocketImpl;
import java.net.SocketOption;
import java.net.SocketTimeoutException;
import java.net.StandardSocketOptions;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Set;

/// A blocking `java.net.Socket` on the simulated network. As on a real platform thread, an
/// interrupt does not end a blocked call.
final class SimulatedSocketImpl extends SocketImpl {

    private static final Map<Integer, SocketOption<?>> OPTIONS_BY_ID =
            Map.of(
                    TCP_NODELAY, StandardSocketOptions.TCP_NODELAY,
                    SO_KEEPALIVE, StandardSocketOptions.SO_KEEPALIVE,
                    SO_REUSEADDR, StandardSocketOptions.SO_REUSEADDR,
                    SO_REUSEPORT, StandardSocketOptions.SO_REUSEPORT,
                    SO_LINGER, StandardSocketOptions.SO_LINGER,
                    SO_SNDBUF, StandardSocketOptions.SO_SNDBUF,
                    SO_RCVBUF, StandardSocketOptions.SO_RCVBUF,
                    IP_TOS, StandardSocketOptions.IP_TOS);

    private final Connection connection;
    private int readTimeoutMillis;

    SimulatedSocketImpl(Connection connection) {
        this.connection = connection;
    }

    @Override
    protected void create(boolean stream) {}

    /// Accepts any local address: the machine has one, and the network chooses the port.
    @Override
    protected void bind(InetAddress host, int localPort) {}

    @Override
    protected void connect(String host, int remotePort) throws IOException {
        connect(new InetSocketAddress(host, remotePort), 0);
    }

    @Override
    protected void connect(InetAddress host, int remotePort) throws IOException {
        connect(new InetSocketAddress(host, remotePort), 0);
    }

    @Override
    protected void connect(SocketAddress endpoint, int timeoutMillis) throws IOException {
        var remote = (InetSocketAddress) endpoint;
        if (remote.isUnresolved()) throw new UnknownHostException(remote.getHostName());
        address = remote.getAddress();
        port = remote.getPort();
        var thread = Scheduler.current();
        long deadline = thread.deadlineOfTimeout(timeoutMillis);
        connection.connect(remote);
        while (!connection.finishConnect()) {
            if (thread.nanoTime() >= deadline)
                throw new SocketTimeoutException("Connect timed out");
            connection.awaitChange(deadline);
        }
        localport = connection.localAddress().getPort();
    }

    @Override
    protected InputStream getInputStream() {
        return new InputStream() {
            @Override
            public int read() throws IOException {
                byte[] one = new byte[1];
                return read(one, 0, 1) < 0 ? -1 : one[0] & 0xFF;
            }

            @Override
            public int read(byte[] bytes, int offset, int length) throws IOException {
                return length == 0 ? 0 : readBlocking(ByteBuffer.wrap(bytes, offset, length));
            }

            @Override
            public int available() {
                return SimulatedSocketImpl.this.available();
            }
        };
    }

    private int readBlocking(ByteBuffer target) throws IOException {
        var thread = Scheduler.current();
        long deadline = thread.deadlineOfTimeout(readTimeoutMillis);
        while (true) {
            int count = connection.read(target);
            if (count != 0) return count;
            if (thread.nanoTime() >= deadline) throw new SocketTimeoutException("Read timed out");
            connection.awaitChange(deadline);
        }
    }

    @Override
    protected OutputStream getOutputStream() {
        return new OutputStream() {
            @Override
            public void write(int value) throws IOException {
                write(new byte[] {(byte) value}, 0, 1);
            }

            @Override
            public void write(byte[] bytes, int offset, int length) throws IOException {
                ByteBuffer[] source = {ByteBuffer.wrap(bytes, offset, length)};
                while (source[0].hasRemaining())
                    if (connection.write(source, 0, 1) == 0)
                        connection.awaitChange(SimulatedThread.NEVER);
            }
        };
    }

    @Override
    protected int available() {
        Scheduler.current().onPoll();
        return connection.available();
    }

    @Override
    protected void shutdownInput() {
        connection.shutdownInput();
    }

    @Override
    protected void shutdownOutput() {
        connection.shutdownOutput();
    }

    @Override
    protected void close() {
        connection.close();
    }

    @Override
    public void setOption(int id, Object value) throws SocketException {
        if (id == SO_TIMEOUT) readTimeoutMillis = (Integer) value;
        else if (id == SO_LINGER && value instanceof Boolean) set(option(id), -1);
        else set(option(id), value);
    }

    @Override
    public Object getOption(int id) throws SocketException {
        if (id == SO_TIMEOUT) return readTimeoutMillis;
        if (id == SO_BINDADDR) return connection.localAddress().getAddress();
        return getOption(option(id));
    }

    @Override
    protected <T> void setOption(SocketOption<T> option, T value) {
        connection.setOption(option, value);
    }

    @Override
    protected <T> T getOption(SocketOption<T> option) {
        return connection.option(option);
    }

    @Override
    protected Set<SocketOption<?>> supportedOptions() {
        return SocketOptionValues.SUPPORTED;
    }

    private <T> void set(SocketOption<T> option, Object value) {
        setOption(option, option.type().cast(value));
    }

    private static SocketOption<?> option(int id) throws SocketException {
        var option = OPTIONS_BY_ID.get(id);
        if (option == null) throw new SocketException("Unknown option " + id);
        return option;
    }

    @Override
    protected void listen(int backlog) {
        throw NetworkStack.refuse("listens on a port");
    }

    @Override
    protected void accept(SocketImpl accepted) {
        throw NetworkStack.refuse("listens on a port");
    }

    @Override
    protected void sendUrgentData(int data) {
        throw NetworkStack.refuse("sends urgent data");
    }
}
