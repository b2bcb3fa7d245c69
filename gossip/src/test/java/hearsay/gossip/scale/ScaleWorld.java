package hearsay.gossip.scale;

import static java.util.Objects.requireNonNull;

import hearsay.gossip.bus.BusMessage;
import hearsay.gossip.bus.BusMessage.Heartbeat;
import hearsay.gossip.member.Effect;
import hearsay.gossip.member.Event;
import hearsay.gossip.member.GossipSettings;
import hearsay.gossip.member.Member;
import hearsay.gossip.member.NodesConf;
import hearsay.gossip.member.ReplicationStatus;
import hearsay.gossip.model.Address;
import hearsay.gossip.model.NodeFlags;
import hearsay.gossip.model.NodeId;
import hearsay.gossip.model.Slot;
import hearsay.gossip.model.SlotSet;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

/// A pre-formed cluster, half masters and half replicas, on a network with a fixed delay of one
/// millisecond. It adds as little overhead as possible to the members' own work.
final class ScaleWorld {

    private static final long START = 1_700_000_000_000L;
    private static final int TICK_MILLIS = 100;

    /// One end of a link.
    private record Endpoint(Host host, long link) {}

    private record Delivery(Endpoint to, Event event) {}

    private static final class Host {
        final Member member;
        final Address address;
        final boolean isMaster;

        /// The remote ends of this host's links: outbound ones indexed by link number, inbound ones
        /// by its negation.
        final List<Endpoint> outboundPeers = new ArrayList<>();

        final List<Endpoint> inboundPeers = new ArrayList<>();
        long offset = 100;

        Host(Member member, Address address, boolean isMaster) {
            this.member = member;
            this.address = address;
            this.isMaster = isMaster;
            outboundPeers.add(new Endpoint(this, 0));
            inboundPeers.add(new Endpoint(this, 0));
        }

        Endpoint peer(long link) {
            return link > 0 ? outboundPeers.get((int) link) : inboundPeers.get((int) -link);
        }
    }

    final List<Host> hosts = new ArrayList<>();
    private final Map<String, Host> byIp = new LinkedHashMap<>();
    private final List<List<Host>> hostsByTickOffset = new ArrayList<>();
    private List<Delivery> inFlight = new ArrayList<>();
    private List<Delivery> arriving = new ArrayList<>();
    long now = START;
    long messageCount;
    long gossipEntryCount;
    long logLineCount;
    long saveCount;
    final long[] messagesByType = new long[BusMessage.Type.values().length];

    ScaleWorld(long seed, int size, GossipSettings settings) {
        var random = new SplittableRandom(seed);
        for (int i = 0; i < TICK_MILLIS; i++) hostsByTickOffset.add(new ArrayList<>());
        var confEntries = createEntries(random.split(), size);
        for (int i = 0; i < size; i++) {
            var ownEntries = new ArrayList<>(confEntries);
            var entry = ownEntries.get(i);
            ownEntries.set(i, withFlags(entry, entry.flags() | NodeFlags.MYSELF));
            var member =
                    new Member(
                            settings,
                            entry.address(),
                            random.split(),
                            new NodesConf(ownEntries, size / 2, 0),
                            now);
            var host = new Host(member, entry.address(), i < size / 2);
            hosts.add(host);
            byIp.put(entry.address().ip(), host);
            hostsByTickOffset.get(random.nextInt(TICK_MILLIS)).add(host);
            execute(host, member.start(now));
        }
    }

    private static List<NodesConf.Entry> createEntries(SplittableRandom random, int size) {
        int masterCount = size / 2;
        var ids = new ArrayList<NodeId>();
        var shards = new ArrayList<NodeId>();
        for (int i = 0; i < size; i++) ids.add(NodeId.random(random));
        for (int i = 0; i < masterCount; i++) shards.add(NodeId.random(random));
        var confEntries = new ArrayList<NodesConf.Entry>();
        for (int i = 0; i < size; i++) {
            int shard = i % masterCount;
            boolean master = i < masterCount;
            int first = Slot.COUNT * shard / masterCount;
            int last = Slot.COUNT * (shard + 1) / masterCount - 1;
            confEntries.add(
                    new NodesConf.Entry(
                            ids.get(i),
                            Address.of("10.0." + i / 250 + "." + (i % 250 + 1), 6379),
                            "",
                            shards.get(shard),
                            master ? NodeFlags.MASTER : NodeFlags.REPLICA,
                            master ? null : ids.get(shard),
                            0,
                            START,
                            shard + 1,
                            false,
                            master ? SlotSet.range(first, last) : SlotSet.EMPTY,
                            List.of()));
        }
        return confEntries;
    }

    private static NodesConf.Entry withFlags(NodesConf.Entry entry, int flags) {
        return new NodesConf.Entry(
                entry.id(),
                entry.address(),
                entry.nodename(),
                entry.shardId(),
                flags,
                entry.master(),
                entry.pingSent(),
                entry.pongReceived(),
                entry.configEpoch(),
                entry.connected(),
                entry.slots(),
                entry.openSlots());
    }

    void run(long millis) {
        for (long end = now + millis; now < end; ) {
            now++;
            var due = inFlight;
            inFlight = arriving;
            arriving = due;
            for (Delivery delivery : due) {
                var host = delivery.to.host;
                execute(host, host.member.on(delivery.event, now));
            }
            due.clear();
            for (Host host : hostsByTickOffset.get((int) (now % TICK_MILLIS))) {
                var status = new ReplicationStatus(host.offset, !host.isMaster, now, now);
                execute(host, host.member.on(new Event.Tick(status), now));
            }
        }
    }

    private void execute(Host host, List<Effect> effects) {
        for (Effect effect : effects) {
            switch (effect) {
                case Effect.Send(long link, var message) -> send(host, link, message);
                case Effect.OpenLink(long link, var address) -> open(host, link, address);
                case Effect.RecordEvent _ -> logLineCount++;
                case Effect.Save _ -> saveCount++;
                case Effect.CloseLink close ->
                        throw new AssertionError(host.address + " closes " + close.link());
                default -> {}
            }
        }
    }

    private void send(Host from, long link, BusMessage message) {
        messageCount++;
        messagesByType[message.type().code()]++;
        if (message instanceof Heartbeat heartbeat) gossipEntryCount += heartbeat.gossip().size();
        var to = from.peer(link);
        inFlight.add(new Delivery(to, new Event.Received(to.link, message)));
    }

    private void open(Host from, long link, Address address) {
        var to = requireNonNull(byIp.get(address.ip()));
        long inboundLink = -to.inboundPeers.size();
        from.outboundPeers.add(new Endpoint(to, inboundLink));
        to.inboundPeers.add(new Endpoint(from, link));
        inFlight.add(
                new Delivery(
                        new Endpoint(to, inboundLink),
                        new Event.LinkAccepted(inboundLink, from.address.ip(), to.address.ip())));
        // LinkOpened is not delivered, because the all-to-all initial PINGs would take longer than
        // the measurement itself.
    }

    long countOk() {
        return hosts.stream().filter(host -> host.member.isOk()).count();
    }
}
