package hearsay.simulations.simulator.world.network;

import hearsay.simulations.observer.protocol.Wiretap;
import hearsay.simulations.simulator.world.scheduler.ScheduledTask;
import java.util.ArrayDeque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The kernel's state for one end of a connection. Data arrives exactly once and in order, or the
/// connection closes.
///
/// A [TcpSegment] that the path blocks waits until a retransmission gets through, and all later
/// ones wait behind it.
abstract class Socket {

    private static final long NANOS_PER_MILLI = 1_000_000;
    private static final long FIRST_RETRY_NANOS = 200 * NANOS_PER_MILLI;
    private static final long FIRST_SYN_RETRY_NANOS = 1000 * NANOS_PER_MILLI;
    private static final long MAX_RETRY_NANOS = 120_000 * NANOS_PER_MILLI;

    /// Linux's `tcp_retries2`. With the delays above, the connection times out after 924.6 s.
    private static final int MAX_RETRIES = 15;

    static final String RESET = "Connection reset";

    private enum State {
        CONNECTING,
        OPEN,
        /// Closed locally. Data sent earlier, including the FIN, may still be in transit.
        CLOSED,
        /// Lost without notifying the peer.
        LOST
    }

    final Kernel kernel;
    final Path out;
    int index;
    private @Nullable Socket peer;
    private State state = State.CONNECTING;
    private long lastArrivalNanos;
    private int retries;
    private @Nullable ArrayDeque<TcpSegment> retransmitQueue;
    private @Nullable ScheduledTask timeout;
    private boolean halfOpen;
    private Wiretap.@Nullable Channel channel;
    private @Nullable String error;
    private @Nullable Inbox inbox;

    Socket(Kernel kernel, Path out) {
        this.kernel = kernel;
        this.out = out;
        kernel.add(this);
    }

    /// Returns the IP of the local machine.
    final String ip() {
        return out.from().ip();
    }

    final Inbox inbox() {
        if (inbox == null) {
            inbox = new Inbox();
            inbox.address = remoteAddress();
        }
        return inbox;
    }

    /// See [Inbox#address].
    String remoteAddress() {
        return "";
    }

    /// Returns whether this is a link of the cluster bus.
    abstract boolean isBus();

    // Notifications to the process.

    abstract void notifyOpened();

    abstract void notifyRefused(String reason);

    /// Notifies the process that the connection was closed, other than at its own request.
    abstract void notifyClosed();

    // Connection setup.

    /// Starts connecting by sending a SYN.
    void connect(long timeoutNanos) {
        var eventQueue = kernel.eventQueue();
        timeout = eventQueue.after(timeoutNanos, () -> fail("Connection timed out"));
        send(new TcpSegment.Syn(this));
    }

    /// Returns the destination port.
    abstract int port();

    /// Handles the arrival of this socket's SYN at the remote machine.
    void onSyn() {
        if (state != State.CONNECTING) return;
        if (out.to().isPoweredOff()) {
            onSegmentLost(new TcpSegment.Syn(this));
            return;
        }
        var acceptor = kernel.acceptor(out.to(), port());
        if (acceptor != null && acceptor.isFull()) {
            onSegmentLost(new TcpSegment.Syn(this));
            return;
        }
        var accepted = acceptor == null ? null : acceptor.accept(this);
        if (accepted != null) {
            pairWith(accepted);
            accepted.send(new TcpSegment.SynAck(accepted));
        } else if (out.reverse().isReachable()) {
            long arrival = out.reverse().arrivalNanos(TcpSegment.HEADER_BYTES);
            kernel.eventQueue().at(arrival, () -> fail("Connection refused"));
        } else {
            onSegmentLost(new TcpSegment.Syn(this));
        }
    }

    private void pairWith(Socket accepted) {
        peer = accepted;
        accepted.peer = this;
    }

    /// Handles the SYN-ACK, which opens the connection on the connecting side.
    void onSynAck() {
        if (state != State.CONNECTING) {
            if (peer != null) peer.abortConnect();
            return;
        }
        open();
        send(new TcpSegment.Ack(this));
        kernel.dispatch(this::notifyOpened);
    }

    /// Handles the final ACK, which opens the connection on the accepting side.
    void onAck() {
        if (state != State.CONNECTING) return;
        open();
        var loop = kernel.timedLoop();
        if (loop != null) loop.onConnected(inbox(), isBus(), this::notifyOpened);
        else kernel.dispatch(this, true, this::notifyOpened);
    }

    /// Opens the connection on both sides at once.
    final void openWith(Socket accepted) {
        pairWith(accepted);
        open();
        accepted.open();
    }

    private void open() {
        state = State.OPEN;
        if (timeout != null) timeout.cancel();
        timeout = null;
    }

    private void fail(String reason) {
        if (state != State.CONNECTING) return;
        abortConnect();
        if (peer != null) peer.abortConnect();
        kernel.dispatch(() -> notifyRefused(reason));
    }

    /// Discards a connection that was never established.
    private void abortConnect() {
        if (state != State.CONNECTING) return;
        state = State.CLOSED;
        if (timeout != null) timeout.cancel();
        discardQueued();
        kernel.remove(this);
    }

    private void discardQueued() {
        var segments = retransmitQueue;
        retransmitQueue = null;
        if (segments != null) segments.forEach(TcpSegment::discard);
    }

    // Sending.

    /// Returns whether this end has opened the connection.
    abstract boolean isOutbound();

    /// Returns the channel through which the output must pass; nearly always null.
    final Wiretap.@Nullable Channel tappedChannel() {
        if (channel == null) channel = kernel.deliveries().openChannel(out, isOutbound());
        return channel == null || channel.canBeBypassed() ? null : channel;
    }

    /// Sends a segment that contains no message, behind any that are held.
    final void sendInOrder(TcpSegment segment) {
        if (channel == null) send(segment);
        else channel.send(List.of(), segment.size(), () -> send(segment));
    }

    void send(TcpSegment segment) {
        if (retransmitQueue != null) retransmitQueue.add(segment);
        else if (!tryTransmit(segment)) onSegmentLost(segment);
    }

    private boolean tryTransmit(TcpSegment segment) {
        if (state == State.LOST) return true;
        // Check this first, or data delayed by a partition would overtake data held until then.
        if (!halfOpen && out.isHolding()) {
            out.hold(() -> send(segment));
            return true;
        }
        if (halfOpen || !out.isReachable() || out.shouldLose()) return false;
        // The peer was lost but its machine is reachable again, so the machine has restarted.
        if (peer != null && peer.state == State.LOST) {
            reset();
            return true;
        }
        lastArrivalNanos = Math.max(lastArrivalNanos, out.arrivalNanos(segment.size()));
        kernel.eventQueue().schedule(lastArrivalNanos, segment);
        return true;
    }

    /// Sends a segment out of order, with an extra delay.
    final void sendOutOfOrder(TcpSegment segment, long extraDelayNanos) {
        if (halfOpen || retransmitQueue != null || !out.isReachable()) segment.discard();
        else
            kernel.eventQueue()
                    .schedule(out.arrivalNanos(segment.size()) + extraDelayNanos, segment);
    }

    /// Simulates an RST from a restarted machine that does not know this connection.
    private void reset() {
        long roundTripNanos =
                out.sampleLatencyNanos(TcpSegment.HEADER_BYTES)
                        + out.reverse().sampleLatencyNanos(TcpSegment.HEADER_BYTES);
        kernel.eventQueue().after(roundTripNanos, () -> onError(RESET));
    }

    /// Implements [TcpLink#probe].
    public final boolean probe() {
        if (halfOpen || out.isHolding() || !out.isReachable() || !out.reverse().isReachable())
            return false;
        if (peer != null && peer.state == State.LOST) reset();
        return true;
    }

    void onSegmentLost(TcpSegment segment) {
        if (state == State.LOST) return;
        if (retransmitQueue == null) {
            retransmitQueue = new ArrayDeque<>();
            retries = 0;
            scheduleRetry();
        }
        retransmitQueue.add(segment);
    }

    private void scheduleRetry() {
        long initialDelay = state == State.CONNECTING ? FIRST_SYN_RETRY_NANOS : FIRST_RETRY_NANOS;
        long delay = Math.min(initialDelay << retries, MAX_RETRY_NANOS);
        kernel.eventQueue().after(delay, this::retry);
    }

    private void retry() {
        var segments = retransmitQueue;
        if (segments == null || state == State.LOST) return;
        if (retries++ == MAX_RETRIES) {
            discardQueued();
            fail("Connection timed out");
            onError("Connection timed out");
            return;
        }
        while (true) {
            var segment = segments.peek();
            if (segment == null) {
                retransmitQueue = null;
                return;
            }
            if (!tryTransmit(segment)) break;
            segments.remove();
            retries = 0;
        }
        scheduleRetry();
    }

    // Receiving.

    /// Returns whether this end is still open from the point of view of its process.
    public final boolean isOpen() {
        return state == State.OPEN && kernel.isAttached();
    }

    /// Handles the arrival of a segment from the peer.
    void onSegment(TcpSegment segment) {
        var loop = kernel.timedLoop();
        if (state == State.LOST) {
            segment.from.onSegmentLost(segment);
        } else if (kernel.canReceive()) {
            deliver(segment);
        } else if (loop != null) {
            enqueue(loop, segment);
        } else {
            kernel.dispatch(this, false, () -> deliver(segment));
        }
    }

    /// Queues a segment. Redis reads all packets of a bus link at once.
    void enqueue(TimedLoop loop, TcpSegment segment) {
        // The first write after a FIN succeeds, and provokes an RST.
        if (segment instanceof TcpSegment.Fin) inbox().writesUntilError = 2;
        if (segment instanceof TcpSegment.Rst) inbox().writesUntilError = 1;
        loop.add(inbox(), isBus() ? 0 : TimedLoop.READ_BYTES, 0, () -> deliver(segment));
    }

    final void deliver(TcpSegment segment) {
        if (state != State.OPEN) {
            segment.discard();
            return;
        }
        kernel.deliveries().recordDelivery(out.to(), out.from(), segment.kind(), segment.size());
        kernel.onDelivered();
        segment.deliver(this);
    }

    /// Returns whether the socket is open and everything sent on it has arrived.
    final boolean isIdle() {
        return isOpen()
                && retransmitQueue == null
                && !halfOpen
                && lastArrivalNanos <= kernel.eventQueue().nanos();
    }

    final @Nullable Socket peer() {
        return peer;
    }

    /// Called when either process pauses or exits, or the connection is reset.
    void onInterrupted() {}

    // Closing.

    /// Closes the connection from this side, or abandons connecting. Data already sent still
    /// arrives.
    final void shutdown() {
        if (state == State.CONNECTING) {
            abortConnect();
            if (peer != null && isOutbound()) peer.abortConnect();
            else if (peer != null) send(new TcpSegment.Rst(this));
        } else if (state == State.OPEN) {
            state = State.CLOSED;
            kernel.remove(this);
            sendInOrder(new TcpSegment.Fin(this));
        }
    }

    /// Drops the socket silently because its machine has lost power.
    final void dropSilently() {
        state = State.LOST;
        if (timeout != null) timeout.cancel();
        discardQueued();
    }

    /// Resets the connection: both sides are notified and nothing more arrives.
    ///
    /// @return whether a connection was established or being established
    final boolean abort() {
        return abort(true);
    }

    /// Resets this side only; the peer is not notified.
    final boolean abortOneSided() {
        return abort(false);
    }

    private boolean abort(boolean bothSides) {
        var other = peer;
        if (state == State.CONNECTING && other == null) {
            kernel.eventQueue().after(0, () -> fail("Connection reset by peer"));
            return true;
        }
        if (state != State.OPEN) return false;
        onInterrupted();
        state = State.CLOSED;
        error = RESET;
        discardQueued();
        kernel.remove(this);
        kernel.dispatchLater(this::notifyClosed);
        if (other == null) return true;
        if (bothSides) other.abort(false);
        else other.halfOpen = true;
        return true;
    }

    /// Implements [TcpLink#error].
    public final @Nullable String error() {
        return error;
    }

    final void onError(String reason) {
        if (state == State.OPEN) error = reason;
        onDisconnected();
    }

    /// Handles the end of the connection: the peer closed it, or it was lost.
    final void onDisconnected() {
        if (state != State.OPEN) return;
        state = State.CLOSED;
        kernel.remove(this);
        kernel.dispatch(this, false, this::notifyClosed);
    }
}
