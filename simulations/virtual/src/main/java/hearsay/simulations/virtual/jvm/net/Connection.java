package hearsay.simulations.virtual.jvm.net;

import hearsay.node.link.Link;
import hearsay.node.link.LinkListener;
import hearsay.simulations.simulator.world.network.TcpLink;
import hearsay.simulations.virtual.jvm.thread.Signal;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.net.SocketOption;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;

/// The application's end of a TCP connection, with the non-blocking operations that sockets and
/// channels are built from.
final class Connection implements LinkListener {

    /// Linux's default maximum of `tcp_wmem`. Writes block once this much is unacknowledged.
    private static final int SEND_BUFFER_BYTES = 4 * 1024 * 1024;

    /// A link does not report when its data is acknowledged, so a full buffer is polled.
    private static final long FULL_BUFFER_POLL_NANOS = 5_000_000;

    private enum State {
        NEW,
        CONNECTING,
        FAILED,
        OPEN,
        /// The peer has closed or reset the connection. Received data can still be read.
        DISCONNECTED,
        CLOSED
    }

    private final NetworkStack stack;
    private final SocketOptionValues options = new SocketOptionValues();
    private final ArrayDeque<ByteBuffer> received = new ArrayDeque<>();
    private final Signal changed = new Signal();
    private Runnable changeListener = () -> {};
    private State state = State.NEW;
    private @Nullable Link link;
    private @Nullable InetSocketAddress remoteAddress;
    private int localPort;
    private @Nullable KeepAlive keepAlive;

    /// The reason why connecting failed or the connection broke.
    private @Nullable String failure;

    private boolean isInputShutdown;
    private boolean isOutputShutdown;
    private boolean hasWrittenAfterDisconnect;
    private boolean isPollingBuffer;

    Connection(NetworkStack stack) {
        this.stack = stack;
    }

    /// Sets the listener that is called whenever an operation may have become possible.
    void onChange(Runnable listener) {
        changeListener = listener;
    }

    /// Blocks until an operation may have become possible, or until the deadline.
    void awaitChange(long deadline) {
        changed.await(deadline);
    }

    <T> T option(SocketOption<T> option) {
        return options.get(option);
    }

    <T> void setOption(SocketOption<T> option, T value) {
        options.set(option, value);
        if (keepAlive != null) keepAlive.restart();
    }

    // Connecting.

    void connect(InetSocketAddress remote) {
        remoteAddress = remote;
        state = State.CONNECTING;
        stack.connect(this, remote);
    }

    boolean isConnecting() {
        return state == State.CONNECTING;
    }

    /// Returns whether the connection has been established, or false if it is still being.
    boolean finishConnect() throws IOException {
        if (state == State.FAILED) throw new ConnectException(failure);
        requireNotClosed();
        return state != State.CONNECTING;
    }

    @Nullable InetSocketAddress remoteAddress() {
        return remoteAddress;
    }

    InetSocketAddress localAddress() {
        return new InetSocketAddress(stack.localAddress(), localPort);
    }

    // Reading and writing.

    boolean isReadable() {
        return !received.isEmpty() || state == State.DISCONNECTED || isInputShutdown;
    }

    int available() {
        int bytes = 0;
        for (var chunk : received) bytes += chunk.remaining();
        return bytes;
    }

    /// Returns the number of bytes read, which is 0 if none have arrived, or -1 at the end.
    int read(ByteBuffer target) throws IOException {
        requireNotClosed();
        if (received.isEmpty() && failure != null) throw new SocketException(failure);
        if (received.isEmpty()) return isReadable() ? -1 : 0;
        int total = 0;
        while (target.hasRemaining() && !received.isEmpty()) {
            var chunk = received.element();
            int count = Math.min(chunk.remaining(), target.remaining());
            target.put(chunk.array(), chunk.position(), count);
            chunk.position(chunk.position() + count);
            if (!chunk.hasRemaining()) received.remove();
            total += count;
        }
        return total;
    }

    boolean isWritable() {
        return state != State.OPEN || freeBufferBytes() > 0;
    }

    /// Sends as much as the send buffer takes, as one segment, and returns the number of bytes.
    int write(ByteBuffer[] sources, int offset, int length) throws IOException {
        requireNotClosed();
        if (failure != null) throw new SocketException(failure);
        // The first write to a closed peer succeeds, and provokes the reset that fails the next.
        if (isOutputShutdown || hasWrittenAfterDisconnect) throw new SocketException("Broken pipe");
        hasWrittenAfterDisconnect = state == State.DISCONNECTED;
        long requested = 0;
        for (int i = offset; i < offset + length; i++) requested += sources[i].remaining();
        byte[] bytes = new byte[(int) Math.min(requested, freeBufferBytes())];
        for (int i = offset, filled = 0; filled < bytes.length; i++) {
            int count = Math.min(sources[i].remaining(), bytes.length - filled);
            sources[i].get(bytes, filled, count);
            filled += count;
        }
        if (link != null && bytes.length > 0) {
            stack.onSent(bytes);
            link.write(bytes, 0, bytes.length);
            link.flush();
        }
        if (!isPollingBuffer) pollWhileFull();
        return bytes.length;
    }

    private long freeBufferBytes() {
        long unsent = state == State.OPEN && link != null ? link.unsent() : 0;
        return Math.max(0, SEND_BUFFER_BYTES - unsent);
    }

    private void pollWhileFull() {
        boolean wasPolling = isPollingBuffer;
        isPollingBuffer = !isWritable();
        if (isPollingBuffer) {
            var _ = stack.eventQueue().after(FULL_BUFFER_POLL_NANOS, this::pollWhileFull);
        } else if (wasPolling) notifyChanged();
    }

    // Closing.

    void shutdownInput() {
        isInputShutdown = true;
        received.clear();
        notifyChanged();
    }

    /// Closes the link, because the simulated network has no half-closed connections. Redis closes
    /// its side too when it reads the end of the stream.
    void shutdownOutput() {
        isOutputShutdown = true;
        if (link != null) link.close(false);
    }

    boolean isInputShutdown() {
        return isInputShutdown;
    }

    boolean isOutputShutdown() {
        return isOutputShutdown;
    }

    void close() {
        if (state == State.CLOSED) return;
        state = State.CLOSED;
        received.clear();
        if (keepAlive != null) keepAlive.stop();
        if (link != null) link.close(false);
        stack.onClosed(this);
        notifyChanged();
    }

    private void requireNotClosed() throws SocketException {
        if (state == State.CLOSED) throw new SocketException("Socket closed");
    }

    // Events of the network.

    @Override
    public void opened(Link opened) {
        if (state != State.CONNECTING) {
            opened.close(true);
            return;
        }
        link = opened;
        String local = opened.localAddress();
        localPort = Integer.parseInt(local.substring(local.lastIndexOf(':') + 1)) & 0xFFFF;
        if (opened instanceof TcpLink tcp) {
            keepAlive = new KeepAlive(tcp, options, stack.eventQueue(), this::onKeepAliveTimeout);
            keepAlive.restart();
        }
        changeState(State.CONNECTING, State.OPEN);
    }

    @Override
    public void refused(String reason) {
        failure = reason;
        changeState(State.CONNECTING, State.FAILED);
    }

    @Override
    public void received(Link from, Incoming incoming) {
        if (state != State.OPEN || isInputShutdown) return;
        byte[] bytes = new byte[incoming.length()];
        incoming.copyTo(bytes, 0);
        received.add(ByteBuffer.wrap(bytes));
        if (keepAlive != null) keepAlive.onReceived();
        notifyChanged();
    }

    @Override
    public void closed(Link closed) {
        if (state == State.OPEN && closed instanceof TcpLink tcp) failure = tcp.error();
        changeState(State.OPEN, State.DISCONNECTED);
    }

    private void onKeepAliveTimeout() {
        failure = "Connection timed out";
        changeState(State.OPEN, State.DISCONNECTED);
    }

    private void changeState(State from, State to) {
        if (state != from) return;
        state = to;
        notifyChanged();
    }

    private void notifyChanged() {
        changed.signalAll();
        changeListener.run();
    }
}
