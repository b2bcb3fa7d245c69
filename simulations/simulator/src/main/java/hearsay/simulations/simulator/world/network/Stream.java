package hearsay.simulations.simulator.world.network;

import hearsay.node.link.DeclaredTraffic;
import hearsay.node.link.LinkListener;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// An endpoint of a byte stream. Written data is copied once, immediately, into the array that
/// carries it.
final class Stream extends Socket implements TcpLink {

    private static final byte[] EMPTY_BUFFER = {};

    /// Linux's default maximum of `tcp_rmem`: the bytes that a machine buffers for a process that
    /// is not reading.
    private static final int RECEIVE_WINDOW = 6 * 1024 * 1024;

    /// The destination that the connecting side requested.
    ///
    /// @param address the address as given
    /// @param port the port that it resolved to
    record Destination(String address, int port) {}

    final ByteCount received = new ByteCount();
    private final LinkListener listener;
    private final int localPort;
    private final String remoteAddress;
    private final @Nullable Destination destination;
    private byte[] writeBuffer = EMPTY_BUFFER;
    private int length;
    private long inFlightBytes;
    private long unreadBytes;
    private boolean closeNotified;
    private boolean isWindowClosed;
    private long unackedBytes;
    private boolean isReading = true;
    private long bytesSinceLastRead;
    private @Nullable DeclaredTraffic declaredTraffic;
    private @Nullable RequestCounter requestCounter;

    /// Creates the connecting end of a stream.
    Stream(Kernel kernel, Path out, Destination destination, int localPort, LinkListener listener) {
        this(kernel, out, destination, destination.address(), localPort, listener);
    }

    private Stream(
            Kernel kernel,
            Path out,
            @Nullable Destination destination,
            String remoteAddress,
            int localPort,
            LinkListener listener) {
        super(kernel, out);
        this.listener = listener;
        this.localPort = localPort;
        this.remoteAddress = remoteAddress;
        this.destination = destination;
    }

    /// Creates the accepting end of this stream.
    ///
    /// @param listenerKernel the kernel of the listening process
    /// @param externalIp this side's IP as seen by the listener
    Stream accept(Kernel listenerKernel, String externalIp, LinkListener acceptListener) {
        return new Stream(
                listenerKernel,
                out.reverse(),
                null,
                externalIp + ":" + localPort,
                port(),
                acceptListener);
    }

    @Override
    int port() {
        return destination == null ? 0 : destination.port();
    }

    @Override
    public void write(byte[] bytes, int offset, int count) {
        if (!isOpen() || count == 0) return;
        int requiredCapacity = length + count;
        if (requiredCapacity > writeBuffer.length) {
            writeBuffer =
                    Arrays.copyOf(
                            writeBuffer,
                            length == 0
                                    ? requiredCapacity
                                    : Math.max(requiredCapacity, 2 * length));
        }
        System.arraycopy(bytes, offset, writeBuffer, length, count);
        length = requiredCapacity;
    }

    @Override
    public void flush() {
        if (length == 0 || !isOpen()) return;
        if (kernel.defersOutput()) {
            kernel.runOrDefer(this::flush);
            return;
        }
        var loop = kernel.timedLoop();
        if (loop != null) loop.onWritten(inbox());
        var segment = new DataSegment(this, writeBuffer, length, kernel.eventQueue().nanos());
        inFlightBytes += length;
        writeBuffer = EMPTY_BUFFER;
        length = 0;
        var tapped = tappedChannel();
        if (tapped == null) send(segment);
        else
            for (var part : tapped.decode(segment.bytes, segment.length)) {
                var slice = segment.slice(part.start(), part.end());
                tapped.send(part.messages(), slice.length, () -> send(slice));
            }
    }

    @Override
    boolean isOutbound() {
        return destination != null;
    }

    @Override
    boolean isBus() {
        return false;
    }

    /// Queues data in parts that each fit into one read.
    @Override
    void enqueue(TimedLoop loop, TcpSegment segment) {
        if (!(segment instanceof DataSegment data)) {
            super.enqueue(loop, segment);
            return;
        }
        if (requestCounter == null && loop.isApplication(remoteAddress))
            requestCounter = new RequestCounter();
        double weight = loop.byteWeight(remoteAddress, isOutbound());
        inbox().isScaled = weight > 1;
        int readBytes = (int) Math.ceil(TimedLoop.READ_BYTES / Math.max(1, weight));
        for (int start = 0; start < data.length; start += readBytes) {
            var part = data.slice(start, Math.min(data.length, start + readBytes));
            part.acked = data.acked;
            int requests =
                    requestCounter == null ? 0 : requestCounter.count(part.bytes, part.length);
            loop.add(inbox(), part.length * Math.max(1, weight), requests, () -> deliver(part));
        }
    }

    /// Reserves receive buffer space for arriving bytes, and returns false if there is no room.
    boolean tryReserve(int bytes) {
        if (kernel.canReceive()) return true;
        if (unreadBytes + bytes > RECEIVE_WINDOW) return false;
        unreadBytes += bytes;
        return true;
    }

    /// Records that the peer's machine has accepted this many more bytes.
    void onAcked(int bytes) {
        if (peer() instanceof Stream receiver && receiver.isWindowClosed)
            receiver.unackedBytes += bytes;
        else inFlightBytes -= bytes;
    }

    @Override
    public void setWindowOpen(boolean isOpen) {
        isWindowClosed = !isOpen;
        if (!isOpen || !(peer() instanceof Stream sender)) return;
        sender.inFlightBytes -= unackedBytes;
        unackedBytes = 0;
    }

    @Override
    public void read(boolean enabled) {
        isReading = enabled;
        if (!enabled) return;
        if (bytesSinceLastRead > RECEIVE_WINDOW) setWindowOpen(true);
        bytesSinceLastRead = 0;
    }

    @Override
    public DeclaredTraffic declaredTraffic() {
        if (declaredTraffic == null) declaredTraffic = out.openDeclaredTraffic(this::isOpen);
        return declaredTraffic;
    }

    @Override
    public void closeWithReset() {
        flush();
        if (isOpen()) sendInOrder(new TcpSegment.Rst(this));
        close(true);
    }

    @Override
    public void halfClose() {
        flush();
        if (isOpen()) sendInOrder(new HalfClose(this));
    }

    void onFinished() {
        listener.finished(this);
    }

    @Override
    public long unsent() {
        return length + inFlightBytes;
    }

    @Override
    public void close(boolean now) {
        if (!isOpen()) return;
        if (kernel.defersOutput()) {
            kernel.runOrDefer(() -> close(now));
            return;
        }
        if (!now) flush();
        shutdown();
        kernel.dispatchLater(this::notifyClosed);
    }

    void onReceived(LinkListener.Incoming bytes) {
        unreadBytes = Math.max(0, unreadBytes - bytes.length());
        if (!isReading) bytesSinceLastRead += bytes.length();
        if (bytesSinceLastRead > RECEIVE_WINDOW) setWindowOpen(false);
        received.add(bytes.length());
        listener.received(this, bytes);
    }

    @Override
    void notifyOpened() {
        listener.opened(this);
    }

    @Override
    void notifyRefused(String reason) {
        if (destination != null) listener.refused(reason);
    }

    @Override
    void notifyClosed() {
        if (closeNotified) return;
        closeNotified = true;
        listener.closed(this);
    }

    @Override
    public String remoteAddress() {
        return remoteAddress;
    }

    @Override
    public String localAddress() {
        return out.from().address() + ":" + localPort;
    }

    /// The data of one stream flush. Owns its array.
    private static final class DataSegment extends TcpSegment implements LinkListener.Incoming {

        private final byte[] bytes;
        private final int length;
        private final long sentNanos;
        private boolean acked;

        DataSegment(Stream from, byte[] bytes, int length, long sentNanos) {
            super(from);
            this.sentNanos = sentNanos;
            this.bytes = bytes;
            this.length = length;
        }

        DataSegment slice(int start, int end) {
            if (end - start == length) return this;
            return new DataSegment(
                    (Stream) from, Arrays.copyOfRange(bytes, start, end), end - start, sentNanos);
        }

        @Override
        int size() {
            return length;
        }

        @Override
        int kind() {
            return 5;
        }

        @Override
        public void run() {
            var to = (Stream) from.peer();
            if (to == null) return;
            if (to.tryReserve(length)) ack();
            to.onSegment(this);
        }

        private void ack() {
            acked = true;
            ((Stream) from).onAcked(length);
        }

        @Override
        void deliver(Socket to) {
            if (!acked) ack();
            report(from.kernel.eventQueue().nanos());
            ((Stream) to).onReceived(this);
        }

        @Override
        void discard() {
            report(Long.MAX_VALUE);
        }

        private void report(long arrivedNanos) {
            var tap = from.kernel.deliveries().streamTap();
            if (tap != null)
                tap.onData(
                        sentNanos,
                        arrivedNanos,
                        from.ip(),
                        from.out.to().ip(),
                        from.isOutbound(),
                        bytes,
                        length);
        }

        @Override
        public int length() {
            return length;
        }

        @Override
        public void copyTo(byte[] target, int offset) {
            System.arraycopy(bytes, 0, target, offset, length);
        }
    }

    /// The FIN of a stream that still receives.
    private static final class HalfClose extends TcpSegment {
        HalfClose(Stream from) {
            super(from);
        }

        @Override
        int kind() {
            return 6;
        }

        @Override
        void deliver(Socket to) {
            ((Stream) to).onFinished();
        }
    }
}
