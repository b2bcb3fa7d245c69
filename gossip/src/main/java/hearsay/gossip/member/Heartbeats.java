package hearsay.gossip.member;

import hearsay.gossip.bus.BusMessage;
import hearsay.gossip.bus.BusMessage.Meet;
import hearsay.gossip.bus.BusMessage.Ping;
import hearsay.gossip.bus.BusMessage.Pong;
import hearsay.gossip.bus.Extensions;
import hearsay.gossip.bus.Gossip;
import hearsay.gossip.bus.Header;
import hearsay.gossip.bus.Profile;
import hearsay.gossip.bus.Suspects;
import hearsay.gossip.model.NodeFlags;
import hearsay.gossip.version.Difference;
import hearsay.gossip.view.Node;
import java.util.BitSet;
import org.jspecify.annotations.Nullable;

/// Builds outgoing packets: the header that describes this node and, for heartbeats, gossip about
/// others.
///
/// A heartbeat mentions a random tenth of the nodes, at least three, and every node in PFAIL: see
/// [hearsay.gossip.rules.Rules#randomGossipCount].
///
/// Source: Redis Cluster specification, "Heartbeat packet content".
final class Heartbeats {

    private final MemberState state;
    private final BoundedRandom sampler;
    private Extensions extensions = Extensions.NONE;
    private @Nullable Profile profile;
    private int profileVersion;

    /// The ranks already mentioned in the heartbeat under construction.
    private final BitSet mentioned = new BitSet();

    private boolean omitGossip;

    /// The suspects of the last heartbeat, and the value of
    /// [hearsay.gossip.view.KnownNodes#suspectsVersion] at that time.
    private @Nullable Suspects suspects;

    private int cachedSuspectsVersion;

    Heartbeats(MemberState state) {
        this.state = state;
        sampler = new BoundedRandom(state.random);
    }

    void sendPing(Node node) {
        if (!state.manualFailover.isInProgress()
                && state.fastPath.tryExchangeHeartbeats(node.link())) {
            node.recordPong(state.now);
            return;
        }
        node.setPingSent(state.now);
        // Without a link the PING would be lost anyway, so it is only counted.
        if (node.link() == 0) state.out.countSent(BusMessage.Type.PING);
        else state.out.send(node.link(), new Ping(header(0), gossip(), extensions()));
    }

    /// Sends the first packet on a new link. A ping that was pending on the previous link stays
    /// pending.
    void sendFirstPacket(Node node) {
        if (node.needsMeet()) {
            if (!state.has(Difference.LOST_MEET_IS_REPEATED)) node.setMeet(false);
            sendMeet(node);
            return;
        }
        long pendingSince = node.pingSent();
        sendPing(node);
        if (pendingSince != 0) node.setPingSent(pendingSince);
    }

    void sendMeet(Node node) {
        state.out.send(node.link(), new Meet(header(0), gossip(), extensions()));
    }

    void pong(long link) {
        state.out.send(link, new Pong(header(0), gossip(), extensions()));
    }

    /// See [FastPathAccess#acceptWithPing].
    void setOmitGossip(boolean omit) {
        omitGossip = omit;
    }

    /// Sends a PONG to all nodes, or only to this node's replicas and siblings.
    void broadcastPong(boolean siblingsOnly) {
        for (Node node : state.view.nodes) {
            if (node.link() == 0 || node.isMyself() || node.isInHandshake()) continue;
            if (!siblingsOnly || isSibling(node)) pong(node.link());
        }
    }

    private boolean isSibling(Node node) {
        var master = node.master();
        if (!node.isReplica() || master == null) return false;
        return master.isMyself() || master == state.self().master();
    }

    void broadcast(BusMessage message) {
        for (Node node : state.view.nodes) {
            if (node.link() != 0 && !node.isMyself() && !node.isInHandshake())
                state.out.send(node.link(), message);
        }
    }

    void broadcastToShard(BusMessage message) {
        var shardId = state.self().shardId();
        for (Node node : state.view.nodes) {
            if (node.link() == 0 || node.isMyself() || node.isInHandshake()) continue;
            if (node.shardId().equals(shardId)) state.out.send(node.link(), message);
        }
    }

    Header header(int mflags) {
        boolean paused = state.self().isMaster() && state.manualFailover.isOffsetFinal();
        return new Header(
                profile(),
                state.view.currentEpoch,
                state.replication.offset(),
                state.view.ok,
                paused ? mflags | Header.PAUSED : mflags);
    }

    private Profile profile() {
        var last = profile;
        if (last != null && profileVersion == state.view.nodes.version()) return last;
        var current = buildProfile();
        profileVersion = state.view.nodes.version();
        if (last != null && current.equals(last)) return last;
        profile = current;
        return current;
    }

    /// Builds this node's profile. A replica reports its master's slots and config epoch.
    private Profile buildProfile() {
        var self = state.self();
        var owner = self.shardMaster();
        var master = self.master();
        var address = state.announcedAddress("");
        boolean resendsMeet = state.has(Difference.MISSING_INBOUND_LINK_CAUSES_MEET);
        return new Profile(
                self.id(),
                owner.configEpoch(),
                owner.slots(),
                master == null ? null : master.id(),
                address.ip(),
                address.port(),
                address.tlsPort(),
                address.busPort(),
                self.flags()
                        | (self.sawMasterFail() ? NodeFlags.MY_MASTER_FAILED : 0)
                        | (resendsMeet ? NodeFlags.REPEATED_MEET : 0));
    }

    private Gossip gossip() {
        if (omitGossip) return Gossip.NONE;
        mentioned.clear();
        var nodes = state.view.nodes;
        int candidateCount = nodes.size() - 2; // excludes this node and, usually, the receiver
        int wantedCount =
                Math.min(state.view.rules.randomGossipCount(nodes.size()), candidateCount);
        boolean gossipsAllSuspects = state.view.rules.gossipsAllSuspects();
        if (wantedCount <= 0 && state.suspects.isEmpty()) return Gossip.NONE;
        var gossip = new Gossip(Math.max(wantedCount, 0));
        int tries = wantedCount * 3;
        while (candidateCount > 0 && gossip.size() < wantedCount && tries-- > 0) {
            int rank = nodes.rank(sampler.nextInt(nodes.size()));
            if (mentioned.get(rank)) continue;
            boolean isAdded = append(rank, gossip);
            if (isAdded || isCandidate(nodes.byRank(rank))) candidateCount--;
            if (isAdded || !gossipsAllSuspects) mentioned.set(rank);
            if (!gossipsAllSuspects) appendSuspect(nodes.byRank(rank), gossip);
        }
        if (gossipsAllSuspects && !state.suspects.isEmpty()) gossip.endWith(suspects());
        return gossip;
    }

    private Suspects suspects() {
        var nodes = state.view.nodes;
        if (suspects == null || cachedSuspectsVersion != nodes.suspectsVersion()) {
            cachedSuspectsVersion = nodes.suspectsVersion();
            suspects =
                    nodes.suspects(
                            state.suspects.stream().filter(Heartbeats::isGossipedSuspect).toList());
        }
        return suspects;
    }

    /// Invalidates the cached suspects after [MemberState#suspects] has changed.
    void invalidateSuspects() {
        suspects = null;
    }

    /// Appends the node with this rank, unless gossip leaves it out. Returns whether it did.
    private boolean append(int rank, Gossip gossip) {
        int sizeBefore = gossip.size();
        state.view.nodes.appendGossip(rank, gossip);
        return gossip.size() > sizeBefore;
    }

    private static boolean isCandidate(Node node) {
        return !node.isMyself() && !node.isSuspected();
    }

    private static void appendSuspect(Node node, Gossip gossip) {
        if (isGossipedSuspect(node)) gossip.tell(node.gossip());
    }

    private static boolean isGossipedSuspect(Node suspect) {
        return suspect.isSuspected() && !suspect.isInHandshake() && !suspect.hasNoAddress();
    }

    Extensions extensions() {
        var self = state.self();
        var forgotten = state.view.blacklist.activeEntries(state.now);
        var last = extensions;
        if (forgotten.isEmpty()
                && last.forgotten().isEmpty()
                && self.shardId().equals(last.shardId())
                && self.address().hostname().equals(last.hostname())
                && self.nodename().equals(last.nodename())
                && self.zone().equals(last.zone())) {
            return last;
        }
        extensions =
                new Extensions(
                        self.address().hostname(),
                        self.nodename(),
                        self.shardId(),
                        forgotten,
                        self.zone());
        return extensions;
    }
}
