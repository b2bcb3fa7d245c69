package hearsay.gossip.harness;

import hearsay.gossip.bus.BusMessage;
import hearsay.gossip.member.Event;
import hearsay.gossip.model.Address;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Simulated streams between hosts. They are ordered and delayed, drop messages if a rule says so,
/// and break when a host crashes.
public final class MemberNetwork {

    /// Decides whether and when a message is delivered.
    @FunctionalInterface
    public interface Rule {
        /// Returns the delay in milliseconds, or [#LOST].
        long delayMillis(MemberHost from, MemberHost to, BusMessage message);
    }

    public static final long LOST = -1;

    private record Endpoint(MemberHost host, int incarnation, long link) {}

    private static final class Stream {
        final Endpoint initiator;
        @Nullable Endpoint acceptor;
        boolean open;
        boolean closed;
        final List<BusMessage> pendingMessages = new ArrayList<>();
        long lastDeliveryToInitiator;
        long lastDeliveryToAcceptor;

        Stream(Endpoint initiator) {
            this.initiator = initiator;
        }
    }

    private final MemberCluster cluster;
    private final Map<Endpoint, Stream> streams = new LinkedHashMap<>();
    private long lastInboundLinkId;
    Rule rule;

    MemberNetwork(MemberCluster cluster) {
        this.cluster = cluster;
        this.rule = (_, _, _) -> 1 + cluster.random.nextInt(3);
    }

    void open(MemberHost from, long link, Address address) {
        var stream = new Stream(new Endpoint(from, from.incarnation, link));
        streams.put(stream.initiator, stream);
        cluster.schedule(1, () -> connect(stream, address));
    }

    private void connect(Stream stream, Address address) {
        var from = stream.initiator.host();
        var to = cluster.hostAt(address);
        if (stream.closed || !isAlive(stream.initiator)) return;
        if (to == null || !to.isUp()) {
            removeStream(stream);
            from.on(new Event.LinkClosed(stream.initiator.link()));
            return;
        }
        if (!cluster.isReachable(from, to))
            return; // No response; the connection attempt times out.
        var acceptor = new Endpoint(to, to.incarnation, --lastInboundLinkId);
        stream.acceptor = acceptor;
        stream.open = true;
        streams.put(acceptor, stream);
        to.on(new Event.LinkAccepted(acceptor.link(), from.address.ip(), to.address.ip()));
        if (stream.closed) return;
        from.on(new Event.LinkOpened(stream.initiator.link()));
        for (BusMessage message : stream.pendingMessages)
            deliver(stream, stream.initiator, message);
        stream.pendingMessages.clear();
    }

    void send(MemberHost from, long link, BusMessage message) {
        var end = new Endpoint(from, from.incarnation, link);
        var stream = streams.get(end);
        if (stream == null) return;
        if (stream.open) {
            deliver(stream, end, message);
        } else {
            stream.pendingMessages.add(message);
        }
    }

    private void deliver(Stream stream, Endpoint from, BusMessage message) {
        boolean fromInitiator = from.equals(stream.initiator);
        var to = fromInitiator ? stream.acceptor : stream.initiator;
        if (to == null) return;
        long delay = rule.delayMillis(from.host(), to.host(), message);
        if (delay == LOST) return;
        long last = fromInitiator ? stream.lastDeliveryToAcceptor : stream.lastDeliveryToInitiator;
        long deliveryTime = Math.max(cluster.now() + delay, last);
        if (fromInitiator) stream.lastDeliveryToAcceptor = deliveryTime;
        else stream.lastDeliveryToInitiator = deliveryTime;
        cluster.schedule(
                deliveryTime - cluster.now(),
                () -> {
                    boolean reachable = cluster.isReachable(from.host(), to.host());
                    if (stream.closed || !reachable || !isAlive(to)) return;
                    to.host().on(new Event.Received(to.link(), message));
                });
    }

    void close(MemberHost host, long link) {
        var end = new Endpoint(host, host.incarnation, link);
        var stream = streams.get(end);
        if (stream == null) return;
        removeStream(stream);
        notifyPeerOfClose(stream, end);
    }

    /// Breaks all streams of a crashing host.
    void disconnect(MemberHost host) {
        for (Stream stream : new ArrayList<>(streams.values())) {
            var acceptor = stream.acceptor;
            if (stream.closed) continue;
            if (stream.initiator.host() == host) {
                removeStream(stream);
                notifyPeerOfClose(stream, stream.initiator);
            } else if (acceptor != null && acceptor.host() == host) {
                removeStream(stream);
                notifyPeerOfClose(stream, acceptor);
            }
        }
    }

    private void notifyPeerOfClose(Stream stream, Endpoint end) {
        var other = end.equals(stream.initiator) ? stream.acceptor : stream.initiator;
        if (other == null) return;
        cluster.schedule(
                1,
                () -> {
                    if (isAlive(other) && cluster.isReachable(end.host(), other.host())) {
                        other.host().on(new Event.LinkClosed(other.link()));
                    }
                });
    }

    private void removeStream(Stream stream) {
        stream.closed = true;
        streams.remove(stream.initiator);
        if (stream.acceptor != null) streams.remove(stream.acceptor);
    }

    private static boolean isAlive(Endpoint end) {
        return end.host().isUp() && end.host().incarnation == end.incarnation();
    }
}
