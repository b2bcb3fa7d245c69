package hearsay.simulations.simulator.world.network;

import hearsay.gossip.bus.BusMessage;
import hearsay.node.bus.WireSize;
import hearsay.simulations.observer.protocol.ProtocolMessage;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// An endpoint of a cluster bus link.
final class BusSocket extends Socket implements LinkTable.Identified {

    static final int UNCONFIRMED = -1;

    private final SimulatedBus bus;
    private final long id;
    private final int port;
    private long unsentBytes;

    /// The number of the remote machine, which saves a look at the path for every heartbeat.
    final int remoteNumber;

    /// The state of both nodes in which [FastHeartbeats] found that heartbeats need no packets.
    int unchangedAt = UNCONFIRMED;

    BusSocket(SimulatedBus bus, Kernel kernel, Path out, long id, int port) {
        super(kernel, out);
        this.bus = bus;
        this.id = id;
        this.port = port;
        remoteNumber = out.to().number();
    }

    @Override
    public long id() {
        return id;
    }

    @Override
    int port() {
        return port;
    }

    /// Returns the number of bytes sent on this socket that have not yet reached the peer process.
    long unsentBytes() {
        return unsentBytes;
    }

    /// Accounts for a message that was delivered or lost.
    void release(int size) {
        unsentBytes -= size;
    }

    @Override
    boolean isBus() {
        return true;
    }

    void send(BusMessage message) {
        var loop = kernel.timedLoop();
        if (loop != null) {
            loop.whenWritable(
                    inbox(),
                    () -> {
                        if (isOpen())
                            transmit(new BusSegment(this, message, WireSize.of(message), null));
                    });
            return;
        }
        if (kernel.defersOutput()) {
            kernel.runOrDefer(() -> send(message));
            return;
        }
        transmit(new BusSegment(this, message, WireSize.of(message), null));
    }

    /// Implements [PacketBus#sendPacket]. A real server has no turns while it is paused.
    void sendPacket(byte[] bytes, @Nullable BusMessage message) {
        if (message != null) {
            transmit(new BusSegment(this, message, bytes.length, bytes));
            return;
        }
        unsentBytes += bytes.length;
        var tapped = tappedChannel();
        if (tapped == null) send(new OpaqueSegment(this, bytes));
        else
            tapped.send(
                    ProtocolMessage.ofLightPacket(bytes),
                    bytes.length,
                    () -> send(new OpaqueSegment(this, bytes)));
    }

    private void transmit(BusSegment packet) {
        unsentBytes += packet.size();
        var tapped = tappedChannel();
        if (out.shouldDrop(packet.message)) {
            if (tapped != null) tapped.reportDropped(ProtocolMessage.of(packet.message));
            packet.discard();
            return;
        }
        if (tapped == null) putOnPath(packet);
        else
            tapped.send(
                    List.of(ProtocolMessage.of(packet.message)),
                    packet.size(),
                    () -> putOnPath(packet));
    }

    @Override
    boolean isOutbound() {
        return id >= 0;
    }

    private void putOnPath(BusSegment packet) {

        if (out.conditions().isReliable()) send(packet);
        else sendWithFaults(packet);
    }

    @Override
    void onInterrupted() {
        unchangedAt = UNCONFIRMED;
        if (peer() instanceof BusSocket remote) remote.unchangedAt = UNCONFIRMED;
    }

    /// Records a message that was handed to the peer directly.
    ///
    /// @return the arrival time in nanoseconds
    long recordDelivery(BusMessage message, long sentNanos) {
        int size = WireSize.of(message);
        long arrivedNanos = sentNanos + out.sampleLatencyNanos(size);
        kernel.deliveries().recordDelivery(out.from(), out.to(), kindOf(message), size);
        var tap = kernel.deliveries().tap();
        if (tap != null) tap.onDelivered(sentNanos, arrivedNanos, ip(), out.to().ip(), message);
        return arrivedNanos;
    }

    private static int kindOf(BusMessage message) {
        return 16 + message.type().code();
    }

    private void sendWithFaults(BusSegment packet) {
        if (out.shouldDuplicate()) sendOutOfOrder(packet, out.extraDelayNanos());
        if (out.shouldReorder()) sendOutOfOrder(packet, out.extraDelayNanos());
        else send(packet);
    }

    void onReceived(BusSegment packet) {
        var tap = kernel.deliveries().tap();
        if (tap != null) {
            tap.onDelivered(
                    packet.sentNanos,
                    kernel.eventQueue().nanos(),
                    out.to().ip(),
                    ip(),
                    packet.message);
        }
        if (packet.bytes != null && bus.listener() instanceof PacketBus.Listener server)
            server.receivedPacket(id, packet.bytes);
        else bus.listener().received(id, packet.message);
    }

    @Override
    void notifyOpened() {
        if (!bus.owns(this)) return;
        if (id < 0) bus.listener().accepted(id, bus.externalIp(out.to().ip()));
        else bus.listener().opened(id);
    }

    @Override
    void notifyRefused(String reason) {
        notifyClosed();
    }

    @Override
    void notifyClosed() {
        if (bus.remove(this)) bus.listener().closed(id);
    }

    /// A packet of a real server that could not be decoded.
    private static final class OpaqueSegment extends TcpSegment {
        private final byte[] bytes;
        private boolean released;

        OpaqueSegment(BusSocket from, byte[] bytes) {
            super(from);
            this.bytes = bytes;
        }

        @Override
        int size() {
            return bytes.length;
        }

        @Override
        int kind() {
            return 15;
        }

        @Override
        void deliver(Socket to) {
            discard();
            var socket = (BusSocket) to;
            if (socket.bus.listener() instanceof PacketBus.Listener server)
                server.receivedPacket(socket.id, bytes);
        }

        @Override
        void discard() {
            if (!released) ((BusSocket) from).release(bytes.length);
            released = true;
        }
    }

    /// A cluster bus message in transit, passed by reference.
    static final class BusSegment extends TcpSegment {

        final BusMessage message;
        final long sentNanos;

        /// The packet as a real server has written it; null for a message of the model.
        final byte @Nullable [] bytes;

        private final int size;
        private boolean released;

        BusSegment(BusSocket from, BusMessage message, int size, byte @Nullable [] bytes) {
            super(from);
            this.bytes = bytes;
            this.message = message;
            this.size = size;
            sentNanos = from.kernel.eventQueue().nanos();
        }

        @Override
        int size() {
            return size;
        }

        @Override
        int kind() {
            return kindOf(message);
        }

        @Override
        void deliver(Socket to) {
            releaseOnce();
            ((BusSocket) to).onReceived(this);
        }

        /// Releases the message's bytes only once: it may be delivered twice, or be both delivered
        /// and lost.
        private void releaseOnce() {
            if (!released) ((BusSocket) from).release(size);
            released = true;
        }

        @Override
        void discard() {
            releaseOnce();
            var tap = from.kernel.deliveries().tap();
            if (tap == null) return;
            tap.onLost(sentNanos, from.ip(), from.out.to().ip(), message);
        }
    }
}
