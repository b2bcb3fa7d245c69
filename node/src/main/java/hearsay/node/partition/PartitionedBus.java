package hearsay.node.partition;

import hearsay.gossip.bus.BusMessage;
import hearsay.gossip.model.Address;
import hearsay.node.bus.Bus;
import hearsay.node.bus.BusListener;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/// A cluster bus that enforces a [Partition]. As in a real partition, messages across it are
/// dropped silently and connection attempts time out.
///
/// When the partition heals, links that have lost messages are closed and the members reconnect, so
/// that no link continues with a gap.
public final class PartitionedBus implements Bus {

    /// The connect timeout, equal to that of the real bus.
    private static final long CONNECT_TIMEOUT_MILLIS = 1_400;

    private static final int UNKNOWN_PORT = 0;

    private final Partition partition;
    private final BusListener listener;
    private final ScheduledExecutorService loop;
    private final Bus bus;

    /// The peer's port, by link ID. For an inbound link it is known only after the first message.
    private final Map<Long, Integer> peerPorts = new ConcurrentHashMap<>(); // order does not matter

    private final Set<Long> linksWithDrops = ConcurrentHashMap.newKeySet();

    /// @param bus creates the underlying bus, which reports to the given listener
    /// @param loop the node's event loop
    public PartitionedBus(
            Partition partition,
            ScheduledExecutorService loop,
            BusListener listener,
            Function<BusListener, Bus> bus) {
        this.partition = partition;
        this.loop = loop;
        this.listener = listener;
        this.bus = bus.apply(new FilteringListener());
        partition.onChange(this::closeLinksWithDrops);
    }

    @Override
    public void open(long linkId, Address peer) {
        int port = peer.mainPort();
        peerPorts.put(linkId, port);
        if (!partition.isPartitioned(port)) {
            bus.open(linkId, peer);
            return;
        }
        var _ =
                loop.schedule(
                        () -> {
                            if (peerPorts.remove(linkId) != null) listener.closed(linkId);
                        },
                        CONNECT_TIMEOUT_MILLIS,
                        TimeUnit.MILLISECONDS);
    }

    @Override
    public void close(long linkId) {
        untrack(linkId);
        bus.close(linkId);
    }

    @Override
    public void send(long linkId, BusMessage message) {
        if (partition.canSendTo(peerPorts.getOrDefault(linkId, UNKNOWN_PORT)))
            bus.send(linkId, message);
        else linksWithDrops.add(linkId);
    }

    @Override
    public long unsentBytes(long linkId) {
        return bus.unsentBytes(linkId);
    }

    private void closeLinksWithDrops() {
        for (long linkId : List.copyOf(linksWithDrops)) {
            Integer port = peerPorts.get(linkId);
            if (port != null && partition.isPartitioned(port)) continue;
            untrack(linkId);
            bus.close(linkId);
            if (port != null) listener.closed(linkId);
        }
    }

    private void untrack(long linkId) {
        peerPorts.remove(linkId);
        linksWithDrops.remove(linkId);
    }

    private final class FilteringListener implements BusListener {

        @Override
        public void opened(long linkId) {
            listener.opened(linkId);
        }

        @Override
        public void closed(long linkId) {
            untrack(linkId);
            listener.closed(linkId);
        }

        @Override
        public void accepted(long linkId, String remoteIp) {
            listener.accepted(linkId, remoteIp);
        }

        @Override
        public void accepted(long linkId, String remoteIp, String localIp) {
            listener.accepted(linkId, remoteIp, localIp);
        }

        @Override
        public void received(long linkId, BusMessage message) {
            var header = message.header();
            int port = header.port() != 0 ? header.port() : header.tlsPort();
            if (linkId < 0) peerPorts.putIfAbsent(linkId, port);
            if (partition.canReceiveFrom(port)) listener.received(linkId, message);
            else linksWithDrops.add(linkId);
        }
    }
}
