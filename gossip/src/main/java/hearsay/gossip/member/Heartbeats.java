package hearsay.gossip.member;

import hearsay.gossip.bus.BusMessage;
import hearsay.gossip.bus.BusMessage.Heartbeat;
import hearsay.gossip.bus.BusMessage.Meet;
import hearsay.gossip.bus.BusMessage.Ping;
import hearsay.gossip.bus.BusMessage.Pong;
import hearsay.gossip.bus.Extensions;
import hearsay.gossip.bus.Gossip;
import hearsay.gossip.bus.Header;
import hearsay.gossip.bus.Profile;
import hearsay.gossip.bus.Suspects;
import hearsay.gossip.view.Node;
import java.util.BitSet;
import org.jspecify.annotations.Nullable;

/// Writes packets: who I am, and in heartbeats what I know of some others.
///
/// A heartbeat speaks of a tenth of the nodes, at least three, picked at random, and of every node
/// in PFAIL: see [hearsay.gossip.rules.Rules#toldByChance].
///
/// Source: Redis Cluster specification, "Heartbeat packet content".
final class Heartbeats {

    /// In a large cluster the nodes of a heartbeat are not picked one by one but in so many groups
    /// of neighbours, by the order of their ids, which says nothing about the nodes: each comes as
    /// often as before, and its receiver reads them as fast as one.
    private static final int GROUPS = 4;

    private final Core core;
    private final Draw draw;
    private Extensions extensions = Extensions.NONE;
    private @Nullable Profile profile;
    private int profileEdition;

    /// Of whom the heartbeat that is being written speaks already, by rank.
    private final BitSet spoken = new BitSet();

    private boolean isBrief;

    /// What the last heartbeat ended with, and [hearsay.gossip.view.KnownNodes#suspicions] then.
    private @Nullable Suspects suspects;

    private int suspicions;

    Heartbeats(Core core) {
        this.core = core;
        draw = new Draw(core.random);
    }

    void ping(Node node) {
        if (!core.manual.isInProgress() && core.carrier.exchange(node.link())) {
            node.answered(core.now);
            return;
        }
        node.setPingSent(core.now);
        // On a link that is refused it would be lost.
        if (node.link() == 0) core.out.said(BusMessage.Type.PING);
        else core.out.send(node.link(), new Ping(header(0), gossip(), extensions()));
    }

    /// The first word on a new link. A ping that was pending on the link before it is still
    /// pending.
    void greet(Node node) {
        if (node.awaitsMeet()) {
            node.setMeet(false);
            core.out.send(node.link(), new Meet(header(0), gossip(), extensions()));
            return;
        }
        long pendingSince = node.pingSent();
        ping(node);
        if (pendingSince != 0) node.setPingSent(pendingSince);
    }

    void pong(long link) {
        core.out.send(link, pong());
    }

    private Pong pong() {
        return new Pong(header(0), gossip(), extensions());
    }

    /// The first word on a new link, as a PING that says nothing of others and is answered at once;
    /// null if there is more to say.
    @Nullable Ping briefGreeting(Node node) {
        if (!isPingEnough(node)) return null;
        node.setPingSent(core.now);
        core.out.said(BusMessage.Type.PING);
        return new Ping(header(0), Gossip.NONE, extensions());
    }

    private static boolean isPingEnough(Node node) {
        return !node.awaitsMeet() && !node.isInHandshake() && node.pingSent() == 0;
    }

    /// See [Member#assume].
    boolean assume(Node node) {
        if (!isPingEnough(node)) return false;
        node.setPongReceived(core.now - core.random.nextLong(core.settings.pingAfterMillis()));
        return true;
    }

    /// @param newBrief whether heartbeats say nothing of others from now on
    void beBrief(boolean newBrief) {
        isBrief = newBrief;
    }

    /// A PING or its answer that says nothing of others.
    Heartbeat plain(boolean isAnswer) {
        return isAnswer
                ? new Pong(header(0), Gossip.NONE, extensions())
                : new Ping(header(0), Gossip.NONE, extensions());
    }

    /// The answer to a PING that is given at once.
    Pong answer() {
        core.out.said(BusMessage.Type.PONG);
        return pong();
    }

    /// News for all, or only for my replicas and my siblings.
    void broadcastPong(boolean siblingsOnly) {
        for (Node node : core.view.nodes) {
            if (node.link() == 0 || node.isMyself() || node.isInHandshake()) continue;
            if (!siblingsOnly || isSibling(node)) pong(node.link());
        }
    }

    private boolean isSibling(Node node) {
        var master = node.master();
        if (!node.isReplica() || master == null) return false;
        return master.isMyself() || master == core.self().master();
    }

    void broadcast(BusMessage message) {
        for (Node node : core.view.nodes) {
            if (node.link() != 0 && !node.isMyself() && !node.isInHandshake())
                core.out.send(node.link(), message);
        }
    }

    void broadcastToShard(BusMessage message) {
        var shardId = core.self().shardId();
        for (Node node : core.view.nodes) {
            if (node.link() == 0 || node.isMyself() || node.isInHandshake()) continue;
            if (node.shardId().equals(shardId)) core.out.send(node.link(), message);
        }
    }

    Header header(int mflags) {
        boolean paused = core.self().isMaster() && core.manual.isPausedForGood();
        return new Header(
                profile(),
                core.view.currentEpoch,
                core.replication.offset(),
                core.view.ok,
                paused ? mflags | Header.PAUSED : mflags);
    }

    private Profile profile() {
        var last = profile;
        if (last != null && profileEdition == core.view.nodes.edition()) return last;
        var now = describeMyself();
        profileEdition = core.view.nodes.edition();
        if (last != null && now.equals(last)) return last;
        profile = now;
        return now;
    }

    /// A replica speaks for its master: the slots and their epoch are the master's.
    private Profile describeMyself() {
        var self = core.self();
        var owner = self.shardMaster();
        var master = self.master();
        var address = core.announced("");
        return new Profile(
                self.id(),
                owner.configEpoch(),
                owner.slots(),
                master == null ? null : master.id(),
                address.ip(),
                address.port(),
                address.tlsPort(),
                address.busPort(),
                self.flags());
    }

    private Gossip gossip() {
        if (isBrief) return Gossip.NONE;
        spoken.clear();
        var nodes = core.view.nodes;
        int fresh = nodes.size() - 2; // neither myself nor, most likely, who gets this
        int wanted = Math.min(core.view.rules.toldByChance(nodes.size()), fresh);
        boolean areSuspectsTold = core.view.rules.areAllSuspectsTold();
        if (wanted <= 0 && core.suspects.isEmpty()) return Gossip.NONE;
        var gossip = new Gossip(Math.max(wanted, 0));
        int together = Math.max(1, wanted / GROUPS);
        int tries = wanted * 3;
        while (fresh > 0 && gossip.size() < wanted && tries-- > 0) {
            int from = nodes.rank(draw.below(nodes.size()));
            int before = gossip.size();
            int to = from + Math.min(together, wanted - before);
            if (isSpokenOf(from, to)) continue;
            tell(from, to, gossip);
            int told = gossip.size() - before;
            fresh -= told;
            if (told == 0 && isFresh(nodes.ranked(from))) fresh--;
            if (told > 0 || !areSuspectsTold) speakOf(from, to);
            if (areSuspectsTold) continue;
            for (int i = from; i < to; i++) tellSuspect(nodes.ranked(i % nodes.size()), gossip);
        }
        if (areSuspectsTold && !core.suspects.isEmpty()) gossip.endWith(suspects());
        return gossip;
    }

    private Suspects suspects() {
        var nodes = core.view.nodes;
        if (suspects == null || suspicions != nodes.suspicions()) {
            suspicions = nodes.suspicions();
            suspects = nodes.suspects(core.suspects.stream().filter(Heartbeats::isTold).toList());
        }
        return suspects;
    }

    /// [Core#suspects] are other ones.
    void suspectsListed() {
        suspects = null;
    }

    // Behind the last rank follows the first, so that none is told more often than others.

    private void tell(int from, int to, Gossip gossip) {
        var nodes = core.view.nodes;
        int size = nodes.size();
        nodes.tell(from, Math.min(to, size), gossip);
        if (to > size) nodes.tell(0, to - size, gossip);
    }

    private boolean isSpokenOf(int from, int to) {
        int next = spoken.nextSetBit(from);
        if (next >= 0 && next < to) return true;
        int size = core.view.nodes.size();
        return to > size && isSpokenOf(0, to - size);
    }

    private void speakOf(int from, int to) {
        int size = core.view.nodes.size();
        spoken.set(from, Math.min(to, size));
        if (to > size) spoken.set(0, to - size);
    }

    private static boolean isFresh(Node node) {
        return !node.isMyself() && !node.isSuspected();
    }

    private static void tellSuspect(Node node, Gossip gossip) {
        if (isTold(node)) gossip.tell(node.gossip());
    }

    private static boolean isTold(Node suspect) {
        return suspect.isSuspected() && !suspect.isInHandshake() && !suspect.hasNoAddress();
    }

    private Extensions extensions() {
        var self = core.self();
        var forgotten = core.view.blacklist.forgotten(core.now);
        var last = extensions;
        if (forgotten.isEmpty()
                && last.forgotten().isEmpty()
                && self.shardId().equals(last.shardId())
                && self.address().hostname().equals(last.hostname())
                && self.nodename().equals(last.nodename())) {
            return last;
        }
        extensions =
                new Extensions(
                        self.address().hostname(), self.nodename(), self.shardId(), forgotten);
        return extensions;
    }
}
