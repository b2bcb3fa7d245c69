package hearsay.gossip.member;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.gossip.bus.BusMessage;
import hearsay.gossip.bus.BusMessage.Heartbeat;
import hearsay.gossip.bus.BusMessage.Pong;
import hearsay.gossip.bus.Extensions;
import hearsay.gossip.bus.Gossip;
import hearsay.gossip.bus.GossipEntry;
import hearsay.gossip.bus.Header;
import hearsay.gossip.eventlog.ClusterLogEvent;
import hearsay.gossip.eventlog.Level;
import hearsay.gossip.model.Address;
import hearsay.gossip.model.NodeFlags;
import hearsay.gossip.model.NodeId;
import hearsay.gossip.model.SlotSet;
import hearsay.gossip.rules.Rules;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// A fixture with one real member and scripted peers, whose packets the test spells out.
///
/// The member's ID is 0…, and the peers' are a…, b…. All are on 10.0.0.x, port 7000.
final class MemberFixture {

    static final long T = 2_000;

    /// A scripted peer. Its fields are the contents of its next packet.
    final class Peer {
        final NodeId id;
        final String ip;
        final long inboundLink;
        long currentEpoch;
        long configEpoch;
        long offset;
        SlotSet slots = SlotSet.EMPTY;
        @Nullable NodeId master;
        int port = 7000;
        int extraFlags;
        String announcedIp = "";
        Extensions extensions;

        Peer(char name, int number) {
            id = MemberFixture.id(name);
            ip = "10.0.0." + number;
            inboundLink = -number;
            extensions = new Extensions("", "", id, List.of());
        }

        Header header(int mflags) {
            return new Header(
                    id,
                    currentEpoch,
                    configEpoch,
                    offset,
                    slots,
                    master,
                    announcedIp,
                    port,
                    0,
                    port + Address.BUS_PORT_OFFSET,
                    (master == null ? NodeFlags.MASTER : NodeFlags.REPLICA) | extraFlags,
                    true,
                    mflags);
        }

        /// Makes the peer describe itself as a replica of `other`.
        void becomeReplicaOf(Peer other) {
            master = other.id;
            slots = other.slots;
            configEpoch = other.configEpoch;
            extensions = other.extensions;
        }

        /// Opens the peer's link to the member.
        List<Effect> connect() {
            return on(new Event.LinkAccepted(inboundLink, ip, "10.0.0.100"));
        }

        /// Sends a message on the peer's own link.
        List<Effect> send(BusMessage message) {
            return on(new Event.Received(inboundLink, message));
        }

        List<Effect> sendPing(GossipEntry... gossip) {
            return send(new BusMessage.Ping(header(0), Gossip.of(List.of(gossip)), extensions));
        }

        /// Sends a PONG on the member's link.
        List<Effect> sendPong(GossipEntry... gossip) {
            var entries = Gossip.of(List.of(gossip));
            return on(new Event.Received(link(), new Pong(header(0), entries, extensions)));
        }

        /// Returns the member's link to this peer, which must have been opened.
        long link() {
            Long link = outboundLinks.get(ip);
            if (link == null) throw new AssertionError("no link to " + ip);
            return link;
        }

        /// Returns a gossip entry about this peer, for another peer to send.
        GossipEntry gossip(int flags, long pongMillis) {
            return new GossipEntry(id, 0, pongMillis / 1000, ip, port, 0, port + 10_000, flags);
        }

        /// Returns the fields of this peer's line in the member's CLUSTER NODES.
        List<String> nodesLineFields() {
            for (String line : member.nodes(false).split("\n", -1)) {
                if (line.startsWith(id.hex())) return Arrays.asList(line.split(" ", -1));
            }
            return List.of();
        }

        String flags() {
            return nodesLineFields().isEmpty() ? "" : nodesLineFields().get(2);
        }
    }

    final Member member;
    final List<String> eventLog = new ArrayList<>();
    long now = 1_700_000_000_000L;
    ReplicationStatus replication = ReplicationStatus.master(0);
    private final Map<String, Long> outboundLinks = new LinkedHashMap<>();

    MemberFixture() {
        this(GossipSettings.DEFAULT.withNodeTimeoutMillis(T), null);
    }

    MemberFixture(GossipSettings settings, @Nullable NodesConf conf) {
        this(settings, conf, Rules.REDIS);
    }

    MemberFixture(GossipSettings settings, @Nullable NodesConf conf, Rules rules) {
        member =
                new Member(
                        settings,
                        new Address("", 7000, 0, 17000, ""),
                        new SplittableRandom(1),
                        conf,
                        rules,
                        now);
        recordOutput(member.start(now));
    }

    static NodeId id(char name) {
        return new NodeId(String.valueOf(name).repeat(40));
    }

    List<Effect> on(Event event) {
        return recordOutput(member.on(event, now));
    }

    List<Effect> runCommand(Function<Member, List<Effect>> command) {
        return recordOutput(command.apply(member));
    }

    private List<Effect> recordOutput(List<Effect> effects) {
        for (Effect effect : effects) {
            if (effect instanceof Effect.OpenLink(long link, Address to))
                outboundLinks.put(to.ip(), link);
            if (effect instanceof Effect.RecordEvent(var event)) recordOutput(event);
        }
        return effects;
    }

    /// Records the log as an operator would see it with `loglevel debug`.
    private void recordOutput(ClusterLogEvent event) {
        if (event.level() != Level.UNLOGGED) eventLog.add(event.line());
    }

    List<Effect> tick() {
        now += 100;
        return on(new Event.Tick(replication));
    }

    /// Advances time, tick by tick.
    List<Effect> advance(long millis) {
        var effects = new ArrayList<Effect>();
        for (long until = now + millis; now < until; ) effects.addAll(tick());
        return effects;
    }

    /// Creates peers that have completed the handshake and have links in both directions.
    List<Peer> addPeers(int count) {
        var peers = new ArrayList<Peer>();
        for (int i = 0; i < count; i++) {
            var peer = new Peer((char) ('a' + i), i + 1);
            peers.add(peer);
            runCommand(m -> m.meet(peer.ip, 7000, 17000, now));
        }
        tick();
        for (Peer peer : peers) {
            on(new Event.LinkOpened(peer.link()));
            peer.sendPong();
            peer.connect();
            peer.sendPing();
        }
        return peers;
    }

    /// Divides the slots evenly among the member and the peers, then runs past the startup delay
    /// with all peers responding.
    void distributeSlots(List<Peer> peers) {
        int size = 16384 / (peers.size() + 1);
        runCommand(m -> m.addSlots(SlotSet.range(0, size - 1).ranges(), now));
        for (int i = 0; i < peers.size(); i++) {
            var peer = peers.get(i);
            int first = size * (i + 1);
            int last = i == peers.size() - 1 ? 16383 : first + size - 1;
            peer.slots = SlotSet.range(first, last);
            peer.configEpoch = i + 1L;
            peer.currentEpoch = peers.size();
            peer.sendPong();
        }
        advance(2_100, peers);
    }

    /// Advances time while these peers keep answering.
    void advance(long millis, List<Peer> responsivePeers) {
        for (long until = now + millis; now < until; ) {
            tick();
            for (Peer peer : responsivePeers) peer.sendPong();
        }
    }

    static <M extends BusMessage> List<M> sentMessages(List<Effect> effects, Class<M> type) {
        var messages = new ArrayList<M>();
        for (Effect effect : effects) {
            if (effect instanceof Effect.Send(long _, BusMessage message)
                    && type.isInstance(message)) {
                messages.add(type.cast(message));
            }
        }
        return messages;
    }

    /// Returns the messages sent on one link.
    static List<BusMessage> sentMessages(List<Effect> effects, long linkId) {
        var messages = new ArrayList<BusMessage>();
        for (Effect effect : effects) {
            if (effect instanceof Effect.Send(long link, BusMessage message) && link == linkId) {
                messages.add(message);
            }
        }
        return messages;
    }

    static List<String> gossipedIds(Heartbeat heartbeat) {
        return heartbeat.gossip().stream()
                .map(entry -> entry.node().hex().substring(0, 1))
                .toList();
    }

    /// Asserts that the first effect is a synced save, so that it precedes everything that is sent.
    static void assertSavedFirst(List<Effect> effects) {
        assertThat(effects.getFirst()).isInstanceOf(Effect.Save.class);
        assertThat(((Effect.Save) effects.getFirst()).sync()).isTrue();
    }
}
