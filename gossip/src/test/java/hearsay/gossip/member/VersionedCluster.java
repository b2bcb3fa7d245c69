package hearsay.gossip.member;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.gossip.bus.BusMessage;
import hearsay.gossip.bus.BusMessage.Fail;
import hearsay.gossip.member.MemberFixture.Peer;
import hearsay.gossip.model.NodeId;
import hearsay.gossip.model.SlotSet;
import hearsay.gossip.rules.Rules;
import hearsay.gossip.version.Difference;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/// A [MemberFixture] with three masters, a replica of A and a replica of B, for tests of one
/// [Difference]. The member starts as a master without slots.
final class VersionedCluster {

    static final long OFFSET = 100;

    final MemberFixture fixture;
    final Member member;
    final List<Peer> peers;
    final Peer a;
    final Peer b;
    final Peer c;
    final Peer replicaOfA;
    final Peer replicaOfB;

    /// The peers that answer while time passes.
    final List<Peer> responsivePeers;

    private VersionedCluster(Set<Difference> differences) {
        var settings = GossipSettings.DEFAULT.withNodeTimeoutMillis(MemberFixture.T);
        fixture = new MemberFixture(settings, null, Rules.of(differences));
        member = fixture.member;
        peers = fixture.addPeers(5);
        responsivePeers = new ArrayList<>(peers);
        a = assignSlots(peers.get(0), SlotSet.range(0, 4999), 1);
        b = assignSlots(peers.get(1), SlotSet.range(5000, 9999), 2);
        c = assignSlots(peers.get(2), SlotSet.range(10000, 15999), 3);
        replicaOfA = peers.get(3);
        replicaOfA.becomeReplicaOf(a);
        replicaOfB = peers.get(4);
        replicaOfB.becomeReplicaOf(b);
        for (var peer : peers) {
            peer.currentEpoch = 10;
            peer.sendPing();
        }
    }

    private static Peer assignSlots(Peer peer, SlotSet slots, long epoch) {
        peer.slots = slots;
        peer.configEpoch = epoch;
        return peer;
    }

    /// Asserts that the observation is true with `difference` and false without it.
    ///
    /// @param context differences that the member has in both runs
    static void assertOnlyWith(
            Difference difference, Predicate<VersionedCluster> observation, Difference... context) {
        var controlDifferences = EnumSet.noneOf(Difference.class);
        controlDifferences.addAll(List.of(context));
        var testedDifferences = EnumSet.of(difference, context);
        assertThat(observation.test(new VersionedCluster(testedDifferences)))
                .as("with %s", difference)
                .isTrue();
        assertThat(observation.test(new VersionedCluster(controlDifferences)))
                .as("control run without the change")
                .isFalse();
    }

    /// Gives the member the remaining slots, and lets its startup delay pass.
    void becomeVoter() {
        addSlots();
        advance(2_100);
    }

    void addSlots() {
        fixture.runCommand(m -> m.addSlots(SlotSet.range(16000, 16383).ranges(), fixture.now));
    }

    /// Makes the member an up-to-date replica of `master`.
    void becomeReplicaOf(Peer master) {
        replicate(master);
        fixture.replication = new ReplicationStatus(OFFSET, true, 0, fixture.now);
        advance(200);
    }

    List<Effect> replicate(Peer master) {
        return fixture.runCommand(m -> m.replicate(master.id.hex(), true, fixture.now));
    }

    List<Effect> setSlot(int slot, String action, Peer other) {
        return setSlot(slot, action, other.id);
    }

    List<Effect> setSlot(int slot, String action, NodeId other) {
        var request = member.parseSetSlot(List.of("" + slot, action, other.hex()), _ -> 0, false);
        return fixture.runCommand(m -> m.setSlot(request, _ -> 0, false, fixture.now));
    }

    /// Silences a peer, and has C broadcast FAIL about it.
    List<Effect> fail(Peer peer) {
        responsivePeers.remove(peer);
        return c.send(new Fail(c.header(0), peer.id));
    }

    /// Makes a replica announce that it has replaced its master.
    List<Effect> promote(Peer replica, long epoch) {
        replica.master = null;
        replica.configEpoch = epoch;
        replica.currentEpoch = epoch;
        return replica.sendPing();
    }

    List<Effect> advance(long millis) {
        var effects = new ArrayList<Effect>();
        for (long until = fixture.now + millis; fixture.now < until; ) {
            effects.addAll(fixture.tick());
            for (var peer : responsivePeers) effects.addAll(peer.sendPong());
        }
        return effects;
    }

    boolean hasLogged(String prefix) {
        return fixture.eventLog.stream().anyMatch(line -> line.startsWith(prefix));
    }

    static boolean sends(List<Effect> effects, Class<? extends BusMessage> type) {
        return !MemberFixture.sentMessages(effects, type).isEmpty();
    }
}
