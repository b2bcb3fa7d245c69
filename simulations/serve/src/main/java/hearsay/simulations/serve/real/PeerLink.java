package hearsay.simulations.serve.real;

import hearsay.node.fault.ReceivedBytes;
import hearsay.node.fault.Timers;
import hearsay.node.link.Link;
import hearsay.node.link.LinkListener;
import hearsay.simulations.testkit.embedded.LinkConditions;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// A connection from one server to another, as its relay sees it after the [PeerFaults].
///
/// As with TCP, a partition closes nothing: data and the end of the stream wait until it is over. A
/// one-way partition stalls both directions, except on an established link of the cluster bus. No
/// fault applies until the [PeerGreeting] has named the sender, so a replica's first PING and the
/// monitor of a managed primary always pass.
final class PeerLink implements Link {
    private static final long RECHECK_NANOS = 10_000_000;

    /// Held bytes above which the sender is no longer read.
    private static final long HIGH_WATER_BYTES = 4 << 20;

    /// The receiving side, which all connections to one port share.
    ///
    /// @param node the proxy port of the receiving server
    /// @param nodesByName the proxy port for each [PeerGreeting#sender]
    record Destination(
            int node,
            boolean isBus,
            LinkListener relay,
            PeerFaults faults,
            Map<String, Integer> nodesByName,
            Timers timers) {}

    private record Segment(long dueNanos, int length, Runnable deliver) {}

    private final Link socket;
    private final Destination destination;
    private final PeerGreeting greeting;
    private final Direction requests = new Direction();
    private final Direction replies = new Direction();

    /// The proxy port of the server that has connected, or 0 while it is unknown.
    private int source;

    /// True once data from a known source has arrived.
    private boolean isEstablished;

    private boolean isRelayReading = true;

    PeerLink(Link socket, Destination destination) {
        this.socket = socket;
        this.destination = destination;
        greeting = new PeerGreeting(destination.isBus);
    }

    void onReceived(byte[] bytes) {
        greeting.append(bytes);
        boolean hasGreeted = greeting.sender().isPresent();
        requests.add(
                bytes.length,
                () -> {
                    isEstablished = hasGreeted;
                    destination.relay.received(this, new ReceivedBytes(bytes));
                });
    }

    void onClosed() {
        replies.clear();
        if (source != 0 && !isEstablished) {
            // The server has given up on a connection that a real network would not have opened.
            requests.clear();
            destination.relay.closed(this);
        } else {
            requests.add(0, () -> destination.relay.closed(this));
        }
    }

    @Override
    public void write(byte[] bytes, int offset, int length) {
        if (!socket.isOpen()) return;
        byte[] copy = Arrays.copyOfRange(bytes, offset, offset + length);
        replies.add(
                length,
                () -> {
                    socket.lend(copy, 0, length);
                    socket.flush();
                });
    }

    @Override
    public void flush() {}

    @Override
    public long unsent() {
        return replies.heldBytes + socket.unsent();
    }

    @Override
    public void close(boolean immediately) {
        replies.add(0, () -> socket.close(immediately));
    }

    @Override
    public void read(boolean enabled) {
        isRelayReading = enabled;
        updateReading();
    }

    @Override
    public boolean isOpen() {
        return socket.isOpen();
    }

    @Override
    public String remoteAddress() {
        return socket.remoteAddress();
    }

    @Override
    public String localAddress() {
        return socket.localAddress();
    }

    private void updateReading() {
        if (socket.isOpen()) socket.read(isRelayReading && requests.heldBytes <= HIGH_WATER_BYTES);
    }

    /// A Sentinel connects before its name is known, so the lookup is repeated.
    private void identifySource() {
        source = greeting.sender().map(destination.nodesByName::get).orElse(0);
        if (source == 0) return;
        requests.setPath(source, destination.node);
        replies.setPath(destination.node, source);
    }

    /// The segments that are on their way in one direction.
    private final class Direction {
        private final ArrayDeque<Segment> segments = new ArrayDeque<>();
        private LinkConditions.@Nullable Pacer pacer;
        private int from;
        private int to;
        private long heldBytes;
        private boolean isDraining;

        void setPath(int sender, int receiver) {
            from = sender;
            to = receiver;
            pacer = destination.faults.conditions().new Pacer(from, to);
        }

        void add(int length, Runnable deliver) {
            if (source == 0) identifySource();
            long latencyNanos = pacer == null ? 0 : pacer.sampleLatencyNanos();
            segments.add(new Segment(System.nanoTime() + latencyNanos, length, deliver));
            heldBytes += length;
            if (isDraining) updateReading();
            else drain();
        }

        void clear() {
            segments.clear();
            heldBytes = 0;
        }

        private void drain() {
            isDraining = true;
            while (!segments.isEmpty()) {
                long nanos = waitNanos(segments.element());
                if (nanos > 0) {
                    destination.timers.schedule(nanos, this::drain);
                    break;
                }
                Segment next = segments.remove();
                heldBytes -= next.length;
                next.deliver.run();
            }
            isDraining = !segments.isEmpty();
            updateReading();
        }

        private long waitNanos(Segment segment) {
            if (pacer == null) return 0;
            boolean isBlocked =
                    destination.isBus && isEstablished
                            ? destination.faults.isBlocked(from, to)
                            : destination.faults.isCut(from, to);
            return isBlocked
                    ? RECHECK_NANOS
                    : pacer.waitNanos(segment.dueNanos, segment.length, System.nanoTime());
        }
    }
}
