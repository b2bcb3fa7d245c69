package hearsay.simulations.testkit.embedded;

import hearsay.node.link.Link;
import hearsay.node.link.LinkListener;
import hearsay.node.link.Links;
import hearsay.simulations.faults.testbed.Route;
import hearsay.simulations.observer.protocol.ProtocolMessage;
import hearsay.simulations.observer.protocol.Wiretap;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// A process's outbound links, with [LinkConditions] applied in both directions. Everything runs on
/// the process's event loop.
final class ImpairedLinks implements Links {

    /// Reading stops at this many delayed bytes, as when a TCP window is full.
    private static final int WINDOW_BYTES = 1 << 20;

    private final Links links;
    private final int port;
    private final LinkConditions conditions;
    private final Wiretap wiretap;
    private final ScheduledExecutorService loop;
    private final List<ImpairedLink> openLinks = new ArrayList<>();

    /// @param port the process's own port
    ImpairedLinks(
            Links links,
            int port,
            LinkConditions conditions,
            Wiretap wiretap,
            ScheduledExecutorService loop) {
        this.links = links;
        this.port = port;
        this.conditions = conditions;
        this.wiretap = wiretap;
        this.loop = loop;
    }

    @Override
    public void open(String host, int peerPort, long timeoutMillis, LinkListener listener) {
        links.open(host, peerPort, timeoutMillis, new ImpairedLink(peerPort, listener));
    }

    /// Closes the links on a route, discarding the data in transit.
    void reset(Route route, Runnable onHit) {
        for (var link : List.copyOf(openLinks)) {
            if (!route.includes(port, link.peerPort)) continue;
            link.close(true);
            onHit.run();
        }
    }

    private record Segment(long dueNanos, int bytes, AtomicBoolean isReleased, Runnable delivery) {}

    /// The data in transit in one direction.
    private final class Pipe {

        private final LinkConditions.Pacer pacer;
        private final Wiretap.Channel channel;
        private final ArrayDeque<Segment> segments = new ArrayDeque<>();
        private long bytes;
        private boolean isScheduled;

        Pipe(int from, int to) {
            pacer = conditions.new Pacer(from, to);
            channel = wiretap.new Channel(from, to, from == port);
        }

        boolean canBeBypassed() {
            return segments.isEmpty() && !pacer.isImpaired() && channel.canBeBypassed();
        }

        void add(byte[] data, Consumer<byte[]> delivery) {
            if (channel.canBeBypassed()) {
                addSegment(data, List.of(), delivery);
                return;
            }
            for (var part : channel.decode(data, data.length))
                addSegment(
                        Arrays.copyOfRange(data, part.start(), part.end()),
                        part.messages(),
                        delivery);
        }

        private void addSegment(
                byte[] data, List<ProtocolMessage> messages, Consumer<byte[]> delivery) {
            var segment =
                    new Segment(
                            System.nanoTime() + pacer.sampleLatencyNanos(),
                            data.length,
                            new AtomicBoolean(),
                            () -> delivery.accept(data));
            segments.add(segment);
            bytes += data.length;
            channel.send(messages, data.length, () -> release(segment));
        }

        /// Runs on any thread, possibly after the process has ended.
        private void release(Segment segment) {
            segment.isReleased.set(true);
            if (!loop.isShutdown()) loop.execute(() -> schedule(0));
        }

        void clear() {
            segments.clear();
            bytes = 0;
        }

        private void schedule(long nanos) {
            if (isScheduled) return;
            isScheduled = true;
            var _ = loop.schedule(this::deliver, nanos, TimeUnit.NANOSECONDS);
        }

        private void deliver() {
            isScheduled = false;
            for (var next = segments.peek(); next != null; next = segments.peek()) {
                if (!next.isReleased.get()) return;
                long waitNanos = pacer.waitNanos(next.dueNanos, next.bytes, System.nanoTime());
                if (waitNanos > 0) {
                    schedule(waitNanos);
                    return;
                }
                segments.remove();
                bytes -= next.bytes;
                next.delivery.run();
            }
        }
    }

    private final class ImpairedLink implements Link, LinkListener {

        private final int peerPort;
        private final LinkListener listener;
        private final Pipe outbound;
        private final Pipe inbound;
        private @Nullable Link socket;
        private boolean isReading = true;
        private boolean isClosing;

        /// Whether the socket has closed while the listener still has data to receive.
        private boolean isClosePending;

        ImpairedLink(int peerPort, LinkListener listener) {
            this.peerPort = peerPort;
            this.listener = listener;
            outbound = new Pipe(port, peerPort);
            inbound = new Pipe(peerPort, port);
        }

        private Link socket() {
            return Objects.requireNonNull(socket);
        }

        @Override
        public void opened(Link link) {
            socket = link;
            openLinks.add(this);
            listener.opened(this);
        }

        @Override
        public void refused(String reason) {
            listener.refused(reason);
        }

        @Override
        public void received(Link link, Incoming bytes) {
            if (inbound.canBeBypassed()) {
                listener.received(this, bytes);
                return;
            }
            var copy = new byte[bytes.length()];
            bytes.copyTo(copy, 0);
            inbound.add(
                    copy,
                    part -> {
                        read(isReading);
                        listener.received(this, new DelayedBytes(part));
                    });
            read(isReading);
        }

        @Override
        public void closed(Link link) {
            outbound.clear();
            if (isClosing || inbound.canBeBypassed()) {
                notifyClosed();
                return;
            }
            isClosePending = true;
            inbound.add(new byte[0], _ -> notifyClosed());
        }

        private void notifyClosed() {
            isClosePending = false;
            inbound.clear();
            openLinks.remove(this);
            listener.closed(this);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) {
            if (outbound.canBeBypassed()) {
                socket().write(bytes, offset, length);
                return;
            }
            var copy = Arrays.copyOfRange(bytes, offset, offset + length);
            outbound.add(
                    copy,
                    part -> {
                        socket().write(part, 0, part.length);
                        socket().flush();
                    });
        }

        @Override
        public void flush() {
            socket().flush();
        }

        @Override
        public long unsent() {
            return socket().unsent() + outbound.bytes;
        }

        @Override
        public void close(boolean immediately) {
            isClosing = true;
            inbound.clear();
            if (isClosePending) notifyClosed();
            else if (immediately || outbound.canBeBypassed()) socket().close(immediately);
            else outbound.add(new byte[0], _ -> socket().close(false));
        }

        @Override
        public void read(boolean enabled) {
            isReading = enabled;
            socket().read(enabled && inbound.bytes < WINDOW_BYTES);
        }

        @Override
        public boolean isOpen() {
            return isClosePending || socket().isOpen();
        }

        @Override
        public String remoteAddress() {
            return socket().remoteAddress();
        }

        @Override
        public String localAddress() {
            return socket().localAddress();
        }

        @Override
        public int descriptor() {
            return socket().descriptor();
        }
    }

    private record DelayedBytes(byte[] bytes) implements LinkListener.Incoming {

        @Override
        public int length() {
            return bytes.length;
        }

        @Override
        public void copyTo(byte[] target, int offset) {
            System.arraycopy(bytes, 0, target, offset, bytes.length);
        }
    }
}
