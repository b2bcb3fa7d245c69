package hearsay.simulations.testkit.embedded;

import hearsay.gossip.bus.BusMessage;
import hearsay.gossip.model.Address;
import hearsay.node.bus.Bus;
import hearsay.node.bus.BusListener;
import hearsay.node.bus.WireSize;
import hearsay.simulations.faults.testbed.Route;
import hearsay.simulations.observer.protocol.ProtocolMessage;
import hearsay.simulations.observer.protocol.Wiretap;
import hearsay.simulations.testkit.group.MessageFault;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// The cluster bus of nodes that share a JVM. A link is a pair of queues, and messages are passed
/// by reference. A message that is blocked by a partition or a [MessageFault] also blocks all later
/// ones on its link, as with TCP.
///
/// A single lock guards all state; listeners only put events into a mailbox.
final class BusExchange {

    /// Connect timeout of a link, the same as for the bus over remoting.
    private static final long TIMEOUT_NANOS = 1_400_000_000L;

    private static final String IP = "127.0.0.1";

    private final PartitionTable partitions;
    private final Timer timer;
    private final LongSupplier nanoTime;
    private final Wiretap wiretap;
    private final Map<Integer, Endpoint> endpoints = new LinkedHashMap<>();
    private final List<MessageFault> faults = new CopyOnWriteArrayList<>();
    private final LinkConditions conditions = new LinkConditions();
    private final List<PendingConnect> pendingConnects = new ArrayList<>();

    BusExchange(PartitionTable partitions, Timer timer, LongSupplier nanoTime) {
        this.partitions = partitions;
        this.timer = timer;
        this.nanoTime = nanoTime;
        wiretap = new Wiretap(this, nanoTime, timer::schedule);
        partitions.onChange(this::retryPending);
    }

    /// Attaches a node to the bus.
    ///
    /// @param port the node's client port, by which partitions and faults identify it
    /// @param busPort the port to which its peers connect
    synchronized Endpoint attach(int port, int busPort, BusListener listener) {
        var endpoint = new Endpoint(port, busPort, listener);
        if (endpoints.putIfAbsent(busPort, endpoint) != null)
            throw new IllegalStateException("Address already in use: bus port " + busPort);
        return endpoint;
    }

    /// Returns the conditions of the network, which the group's streams share with its bus.
    LinkConditions conditions() {
        return conditions;
    }

    /// Closes the links on a route, discarding the messages in transit, and notifies both ends.
    synchronized void reset(Route route, Runnable onHit) {
        for (var endpoint : endpoints.values()) {
            for (var end : List.copyOf(endpoint.ends.values())) {
                var peerEnd = end.peerEnd;
                if (peerEnd == null || !route.includes(endpoint.port, peerEnd.owner.port)) continue;
                end.abort();
                peerEnd.abort();
                onHit.run();
            }
        }
    }

    /// Returns the wiretap, which the group's streams share with its bus.
    Wiretap wiretap() {
        return wiretap;
    }

    /// Returns the action that ends the fault.
    Runnable begin(MessageFault fault) {
        if (!fault.isDrop()) return fault.beginDelay(wiretap);
        faults.add(fault);
        return () -> faults.remove(fault);
    }

    void clearFaults() {
        faults.clear();
        wiretap.endAllHolds();
    }

    /// Retries all pending connects and deliveries.
    private synchronized void retryPending() {
        for (var attempt : List.copyOf(pendingConnects)) attempt.tryConnect();
        for (var endpoint : List.copyOf(endpoints.values())) {
            for (var end : List.copyOf(endpoint.ends.values())) end.deliver();
        }
        for (var endpoint : List.copyOf(endpoints.values())) {
            for (var end : List.copyOf(endpoint.closingEnds)) end.deliver();
        }
    }

    /// The bus endpoint of one incarnation of a node.
    final class Endpoint implements Bus {

        private final int port;
        private final int busPort;
        private final BusListener listener;
        private final Map<Long, LinkEnd> ends = new LinkedHashMap<>();

        /// The remote ends of links that peers have closed, until the close reaches this node.
        private final List<LinkEnd> closingEnds = new ArrayList<>();

        private long lastInboundId;
        private boolean attached = true;

        private Endpoint(int port, int busPort, BusListener listener) {
            this.port = port;
            this.busPort = busPort;
            this.listener = listener;
        }

        @Override
        public void open(long linkId, Address peer) {
            synchronized (BusExchange.this) {
                if (!attached || ends.containsKey(linkId)) return;
                var attempt = new PendingConnect(this, linkId, peer.busPort());
                pendingConnects.add(attempt);
                attempt.tryConnect();
                if (pendingConnects.contains(attempt))
                    timer.schedule(TIMEOUT_NANOS, attempt::abort);
            }
        }

        @Override
        public void close(long linkId) {
            synchronized (BusExchange.this) {
                pendingConnects.removeIf(
                        attempt -> attempt.from == this && attempt.linkId == linkId);
                var end = ends.remove(linkId);
                if (end != null) end.close();
            }
        }

        @Override
        public void send(long linkId, BusMessage message) {
            synchronized (BusExchange.this) {
                var end = ends.get(linkId);
                if (end != null) end.send(message);
            }
        }

        @Override
        public long unsentBytes(long linkId) {
            synchronized (BusExchange.this) {
                var end = ends.get(linkId);
                return end == null ? 0 : end.unsentBytes();
            }
        }

        /// Detaches a dead process and closes its links, as its kernel would.
        void detach() {
            synchronized (BusExchange.this) {
                attached = false;
                endpoints.remove(busPort);
                pendingConnects.removeIf(attempt -> attempt.from == this);
                for (var end : List.copyOf(ends.values())) end.close();
                ends.clear();
                closingEnds.clear();
            }
        }
    }

    /// A pending connection attempt.
    private final class PendingConnect {

        private final Endpoint from;
        private final long linkId;
        private final int busPort;

        PendingConnect(Endpoint from, long linkId, int busPort) {
            this.from = from;
            this.linkId = linkId;
            this.busPort = busPort;
        }

        void tryConnect() {
            var target = endpoints.get(busPort);
            if (target == null) {
                abort();
                return;
            }
            if (partitions.isCut(from.port, target.port)) return;
            pendingConnects.remove(this);
            var localEnd = new LinkEnd(from, linkId, target.port);
            var remoteEnd = new LinkEnd(target, --target.lastInboundId, from.port);
            localEnd.peerEnd = remoteEnd;
            remoteEnd.peerEnd = localEnd;
            from.ends.put(localEnd.id, localEnd);
            target.ends.put(remoteEnd.id, remoteEnd);
            target.listener.accepted(remoteEnd.id, IP);
            from.listener.opened(linkId);
        }

        void abort() {
            synchronized (BusExchange.this) {
                if (pendingConnects.remove(this)) from.listener.closed(linkId);
            }
        }
    }

    /// One end of a link, with the messages that it has sent and the other end has not received.
    private final class LinkEnd {

        /// @param message the message, or null to close the link
        /// @param arrivalNanos the end of the network's latency
        private record QueuedMessage(@Nullable BusMessage message, long arrivalNanos) {}

        private final Endpoint owner;
        private final long id;
        private final ArrayDeque<QueuedMessage> outbox = new ArrayDeque<>();
        private final LinkConditions.Pacer pacer;
        private final Wiretap.Channel channel;
        private @Nullable LinkEnd peerEnd;
        private boolean isScheduled;

        LinkEnd(Endpoint owner, long id, int peerPort) {
            this.owner = owner;
            this.id = id;
            pacer = conditions.new Pacer(owner.port, peerPort);
            channel = wiretap.new Channel(owner.port, peerPort, id >= 0);
        }

        void send(BusMessage message) {
            if (peerEnd == null) return;
            for (var fault : faults) {
                if (!fault.tryMatch(owner.port, peerEnd.owner.port, message.type().word()))
                    continue;
                channel.reportDropped(ProtocolMessage.of(message));
                return;
            }
            if (channel.canBeBypassed()) transmit(message);
            else
                channel.send(
                        List.of(ProtocolMessage.of(message)),
                        WireSize.of(message),
                        () -> transmit(message));
        }

        private void transmit(BusMessage message) {
            if (peerEnd == null) return;
            int peerPort = peerEnd.owner.port;

            if (conditions.isDropped(owner.port, peerPort, message.type())) return;
            var queued =
                    new QueuedMessage(message, nanoTime.getAsLong() + pacer.sampleLatencyNanos());
            if (conditions.isDuplicated(owner.port, peerPort)) enqueue(queued);
            long lateNanos = conditions.sampleReorderingNanos(owner.port, peerPort);
            if (lateNanos == 0) enqueue(queued);
            else timer.schedule(lateNanos, () -> enqueue(queued));
        }

        private void enqueue(QueuedMessage queued) {
            synchronized (BusExchange.this) {
                outbox.add(queued);
                deliver();
            }
        }

        /// Closes this end at once and notifies its owner.
        void abort() {
            outbox.clear();
            if (peerEnd != null) peerEnd.owner.closingEnds.remove(this);
            if (owner.ends.remove(id, this)) owner.listener.closed(id);
        }

        long unsentBytes() {
            long bytes = channel.heldBytes();
            for (var queued : outbox) {
                if (queued.message != null) bytes += WireSize.of(queued.message);
            }
            return bytes;
        }

        void close() {
            channel.send(List.of(), 0, this::transmitClose);
        }

        private void transmitClose() {
            if (peerEnd == null) return;
            outbox.add(new QueuedMessage(null, nanoTime.getAsLong()));
            peerEnd.owner.closingEnds.add(this);
            deliver();
        }

        /// Delivers what can be delivered now.
        void deliver() {
            var to = peerEnd;
            while (to != null && !outbox.isEmpty()) {
                if (partitions.isBlocked(owner.port, to.owner.port)) return;
                var next = outbox.peek();
                long delayNanos = waitNanos(next);
                if (delayNanos > 0) {
                    if (!isScheduled) timer.schedule(delayNanos, this::deliverLocked);
                    isScheduled = true;
                    return;
                }
                outbox.remove();
                if (to.owner.ends.get(to.id) != to) {
                    to.owner.closingEnds.remove(this);
                    return;
                }
                if (next.message != null) {
                    to.owner.listener.received(to.id, next.message);
                    continue;
                }
                to.owner.ends.remove(to.id);
                to.owner.closingEnds.remove(this);
                to.owner.listener.closed(to.id);
            }
        }

        private long waitNanos(QueuedMessage next) {
            long nowNanos = nanoTime.getAsLong();

            long bytes = next.message == null ? 0 : WireSize.of(next.message);
            return pacer.waitNanos(next.arrivalNanos, bytes, nowNanos);
        }

        private void deliverLocked() {
            synchronized (BusExchange.this) {
                isScheduled = false;
                deliver();
            }
        }
    }
}
