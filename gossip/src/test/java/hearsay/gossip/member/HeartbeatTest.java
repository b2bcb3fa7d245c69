package hearsay.gossip.member;

import static hearsay.gossip.member.MemberFixture.T;
import static hearsay.gossip.member.MemberFixture.assertSavedFirst;
import static hearsay.gossip.member.MemberFixture.sentMessages;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.gossip.bus.BusMessage.Fail;
import hearsay.gossip.bus.BusMessage.Heartbeat;
import hearsay.gossip.bus.BusMessage.ManualFailoverStart;
import hearsay.gossip.bus.BusMessage.Ping;
import hearsay.gossip.bus.BusMessage.Publish;
import hearsay.gossip.bus.BusMessage.PublishShard;
import hearsay.gossip.bus.BusMessage.Update;
import hearsay.gossip.bus.BusMessage.Vote;
import hearsay.gossip.bus.BusMessage.VoteRequest;
import hearsay.gossip.bus.Extensions;
import hearsay.gossip.bus.GossipEntry;
import hearsay.gossip.bus.Header;
import hearsay.gossip.bus.Payload;
import hearsay.gossip.model.Address;
import hearsay.gossip.model.NodeFlags;
import hearsay.gossip.model.NodeId;
import hearsay.gossip.model.SlotSet;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("Heartbeats")
class HeartbeatTest {

    private final MemberFixture fixture = new MemberFixture();

    @Test
    @DisplayName("18: every node is pinged before its last PONG is T/2 old, and some more often")
    void pings_every_node_within_half_node_timeout() {
        var peers = fixture.addPeers(5);
        fixture.tick();
        for (var peer : peers) peer.sendPong();
        var effects = fixture.advance(T / 2 + 100);
        for (var peer : peers) {
            assertThat(sentMessages(effects, peer.link()))
                    .hasOnlyElementsOfType(Ping.class)
                    .hasSize(1);
        }
    }

    @Test
    void a_stuck_link_is_reopened_after_the_clock_is_set_back() {
        var peer = fixture.addPeers(1).getFirst();
        while (!fixture.tick().contains(new Effect.CloseLink(peer.link())))
            assertThat(fixture.now).isLessThan(1_700_000_060_000L);
        fixture.now -= 3_600_000;
        assertThat(fixture.tick()).hasAtLeastOneElementOfType(Effect.OpenLink.class);
    }

    @Test
    @DisplayName("18: a node is not pinged again while a PONG is pending")
    void does_not_ping_while_pong_is_pending() {
        var peer = fixture.addPeers(1).getFirst();
        peer.sendPong();
        assertThat(sentMessages(fixture.advance(T), peer.link())).hasSize(1);
    }

    @Test
    @DisplayName("20: a node is not pinged if others heard from it recently")
    void recent_gossiped_pong_suppresses_ping() {
        var peers = fixture.addPeers(2);
        for (var peer : peers) peer.sendPong();
        fixture.advance(T / 2 - 100, List.of());
        fixture.now += 200;
        peers.get(0)
                .sendPing(
                        peers.get(1)
                                .gossip(
                                        NodeFlags.MASTER,
                                        fixture.now + 2_000)); // a time in the future
        peers.get(0).sendPing(peers.get(1).gossip(NodeFlags.MASTER, fixture.now));
        assertThat(sentMessages(fixture.tick(), peers.get(1).link())).isEmpty();
    }

    @Test
    @DisplayName(
            "19: gossip covers three other nodes or a tenth of them, without the sender or duplicates")
    void small_cluster_gossips_about_at_most_three_nodes() {
        fixture.addPeers(6);
        var pings = sentMessages(fixture.advance(T), Ping.class);
        assertThat(pings).isNotEmpty();
        for (Heartbeat ping : pings) {
            assertThat(MemberFixture.gossipedIds(ping))
                    .hasSizeBetween(1, 3)
                    .doesNotHaveDuplicates();
            assertThat(MemberFixture.gossipedIds(ping)).isSubsetOf("a", "b", "c", "d", "e", "f");
        }
    }

    @Test
    @DisplayName("19: gossip covers all nodes equally often, even in a large cluster")
    void large_cluster_gossips_about_all_nodes_uniformly() {
        var members = new ArrayList<NodesConf.Entry>();
        for (int i = 0; i < 121; i++) members.add(confEntry(i));
        var fixture = new MemberFixture(GossipSettings.DEFAULT, new NodesConf(members, 0, 0));
        fixture.tick();
        var mentionCounts = new TreeMap<NodeId, Integer>();
        int pings = 0;
        for (long link = 1; link <= 120; link++) {
            for (int i = 0; i < 50; i++) {
                for (var ping : sentMessages(fixture.on(new Event.LinkOpened(link)), Ping.class)) {
                    pings++;
                    var ids = ping.gossip().stream().map(GossipEntry::node).toList();
                    assertThat(ids).hasSize(12).doesNotHaveDuplicates();
                    for (NodeId id : ids) mentionCounts.merge(id, 1, Integer::sum);
                }
            }
        }
        assertThat(pings).isEqualTo(6_000);
        assertThat(mentionCounts).hasSize(120).doesNotContainKey(fixture.member.myId());
        // 600 times each on average.
        assertThat(mentionCounts.values()).allMatch(count -> count > 450 && count < 750);
    }

    private static NodesConf.Entry confEntry(int i) {
        var id = new NodeId("%040x".formatted(i * 7_919L));
        return new NodesConf.Entry(
                id,
                Address.of("10.0.1." + i, 7000),
                "",
                id,
                i == 60 ? NodeFlags.MASTER | NodeFlags.MYSELF : NodeFlags.MASTER,
                null,
                0,
                0,
                i,
                true,
                SlotSet.of(i),
                List.of());
    }

    @Test
    @DisplayName("19: gossip includes every suspected node")
    void heartbeat_includes_every_pfail_node() {
        var peers = fixture.addPeers(8);
        fixture.distributeSlots(peers);
        fixture.advance(3 * T, peers.subList(0, 4));
        var ping = sentMessages(fixture.advance(1_500), Ping.class).getLast();
        assertThat(MemberFixture.gossipedIds(ping))
                .contains("e", "f", "g", "h")
                .doesNotHaveDuplicates();
    }

    @Test
    @DisplayName("13, 23: a link that stays silent for T/2 after a PING is reopened")
    void reopens_link_after_unanswered_ping() {
        var peer = fixture.addPeers(1).getFirst();
        fixture.advance(T + 1_000, List.of(peer));
        long stale = peer.link();
        var effects = fixture.advance(T + 500);
        assertThat(effects).contains(new Effect.CloseLink(stale));
        assertThat(peer.link()).isNotEqualTo(stale);
    }

    @Test
    @DisplayName("25: a pending PING stays pending when its link is reopened")
    void ping_stays_pending_across_reconnects() {
        var peers = fixture.addPeers(2);
        fixture.distributeSlots(peers);
        var silentPeer = peers.get(1);
        fixture.advance(T / 2 + 200, List.of(peers.get(0)));
        for (int i = 0; i < 20; i++) {
            fixture.on(new Event.LinkClosed(silentPeer.link()));
            fixture.tick();
            fixture.on(new Event.LinkOpened(silentPeer.link()));
            peers.get(0).sendPong();
        }
        assertThat(silentPeer.flags()).isEqualTo("master,fail?");
        silentPeer.sendPong();
        assertThat(silentPeer.flags()).isEqualTo("master");
    }

    @Test
    @DisplayName("25, D8: a refused connection does not cause PFAIL; T/2 of silence plus T does")
    void refused_connection_causes_pfail_only_after_timeout() {
        var peers = fixture.addPeers(2);
        fixture.distributeSlots(peers);
        var deadPeer = peers.get(1);
        long crashTime = fixture.now;
        fixture.on(new Event.LinkClosed(deadPeer.link()));
        while (!deadPeer.flags().equals("master,fail?")) {
            fixture.tick();
            fixture.on(new Event.LinkClosed(deadPeer.link()));
            peers.get(0).sendPong();
            assertThat(fixture.now - crashTime).isLessThan(T / 2 + T + 400);
        }
        assertThat(fixture.now - crashTime).isGreaterThan(T);
        assertThat(fixture.eventLog.getLast())
                .isEqualTo("*** NODE " + deadPeer.id + " possibly failing");
    }

    @Test
    @DisplayName("26, 27, 30: FAIL is broadcast once a majority has reported the node")
    void broadcasts_fail_when_quorum_is_reached() {
        var peers = fixture.addPeers(4);
        fixture.distributeSlots(peers);
        var deadPeer = peers.get(3);
        var livePeers = peers.subList(0, 3);
        fixture.advance(2 * T, livePeers);
        assertThat(deadPeer.flags()).isEqualTo("master,fail?");
        var entry = deadPeer.gossip(NodeFlags.MASTER | NodeFlags.PFAIL, fixture.now);
        assertThat(sentMessages(peers.get(0).sendPing(entry), Fail.class)).isEmpty();
        assertThat(sentMessages(peers.get(0).sendPing(entry), Fail.class)).isEmpty();
        assertThat(fixture.member.countFailureReports(deadPeer.id.hex(), fixture.now)).isEqualTo(1);
        var fails = sentMessages(peers.get(1).sendPing(entry), Fail.class);
        assertThat(fails).hasSize(4).allMatch(fail -> fail.failing().equals(deadPeer.id));
        assertThat(deadPeer.flags()).isEqualTo("master,fail");
        assertThat(fixture.member.isOk()).isFalse();
    }

    @Test
    @DisplayName("27: a node accepts FAIL immediately, unless it is about itself")
    void fail_message_marks_node_failed_immediately() {
        var peers = fixture.addPeers(2);
        peers.get(0).send(new Fail(peers.get(0).header(0), peers.get(1).id));
        assertThat(peers.get(1).flags()).isEqualTo("master,fail");
        peers.get(0).send(new Fail(peers.get(0).header(0), fixture.member.myId()));
        assertThat(fixture.member.nodes(false)).contains(" myself,master ");
    }

    @Test
    @DisplayName("28: a sole master needs no other failure report")
    void single_master_marks_fail_without_reports() {
        var replica = fixture.addPeers(1).getFirst();
        replica.master = fixture.member.myId();
        replica.sendPong();
        fixture.runCommand(m -> m.addSlots(SlotSet.ALL.ranges(), fixture.now));
        fixture.advance(2_100, List.of(replica));
        fixture.advance(2 * T);
        assertThat(replica.flags()).isEqualTo("slave,fail");
    }

    @Test
    @DisplayName("43: a node adopts the highest epoch it sees, and soon saves a peer's new epoch")
    void adopts_greater_epochs_from_packets() {
        var peer = fixture.addPeers(1).getFirst();
        peer.currentEpoch = 42;
        peer.configEpoch = 17;
        assertThat(peer.sendPing()).noneMatch(Effect.Save.class::isInstance);
        assertSavedFirst(fixture.tick());
        assertThat(fixture.member.currentEpoch()).isEqualTo(42);
        assertThat(peer.nodesLineFields().get(6)).isEqualTo("17");
    }

    @Test
    @DisplayName(
            "47: of two masters with the same epoch, the one with the smaller ID takes a new epoch")
    void smaller_id_takes_new_epoch_on_collision() {
        var fixture = new MemberFixture(GossipSettings.DEFAULT, confWithId('4', 3));
        var peers = fixture.addPeers(6); // IDs a to f are greater than 4
        peers.get(0).configEpoch = 3;
        peers.get(0).currentEpoch = 5;
        assertSavedFirst(peers.get(0).sendPing());
        assertThat(fixture.member.myConfigEpoch()).isEqualTo(6);
        assertThat(fixture.eventLog.getLast())
                .contains("configEpoch collision", "configEpoch set to 6");

        var greaterIdFixture = new MemberFixture(GossipSettings.DEFAULT, confWithId('z', 3));
        var smallerIdPeer = greaterIdFixture.addPeers(1).getFirst();
        smallerIdPeer.configEpoch = 3;
        smallerIdPeer.sendPing();
        assertThat(greaterIdFixture.member.myConfigEpoch()).isEqualTo(3);
    }

    @Test
    @DisplayName(
            "46: a claim to another node's slots is answered with UPDATE; a stale UPDATE is ignored")
    void sends_update_to_node_with_stale_slot_claim() {
        var peers = fixture.addPeers(2);
        fixture.distributeSlots(peers);
        var newOwner = peers.get(1);
        var stalePeer = peers.get(0);
        stalePeer.slots = stalePeer.slots.union(SlotSet.of(newOwner.slots.next(0)));
        var update = sentMessages(stalePeer.sendPing(), Update.class).getFirst();
        assertThat(update.node()).isEqualTo(newOwner.id);
        assertThat(update.configEpoch()).isEqualTo(2);
        assertThat(update.slots()).isEqualTo(newOwner.slots);

        var stale = new Update(newOwner.header(0), stalePeer.id, 1, SlotSet.ALL);
        newOwner.send(stale);
        assertThat(fixture.member.ownerOf(newOwner.slots.next(0))).isEqualTo(newOwner.id);
        newOwner.send(new Update(newOwner.header(0), stalePeer.id, 9, SlotSet.of(16383)));
        assertThat(fixture.member.ownerOf(16383)).isEqualTo(stalePeer.id);
        newOwner.send(new Update(newOwner.header(0), fixture.member.myId(), 99, SlotSet.EMPTY));
        assertThat(fixture.member.mySlots().isEmpty()).isFalse();
        assertThat(fixture.eventLog.getLast()).isEqualTo("Discarding UPDATE message about myself.");
    }

    @Test
    @DisplayName(
            "39, 40: a master drops the keys of lost slots, and becomes a replica when it loses its last slot")
    void drops_keys_of_lost_slots() {
        var peers = fixture.addPeers(2);
        fixture.distributeSlots(peers);
        var newOwner = peers.get(0);
        newOwner.configEpoch = 9;
        var ownSlots = fixture.member.mySlots();
        newOwner.slots = newOwner.slots.union(ownSlots.without(0));
        var effects = newOwner.sendPing();
        assertThat(effects.getFirst()).isInstanceOf(Effect.Save.class);
        assertThat(effects).contains(new Effect.DropKeysInSlots(ownSlots.without(0)));
        assertSavedFirst(fixture.tick());
        newOwner.slots = newOwner.slots.with(0);
        effects = newOwner.sendPing();
        assertSavedFirst(effects);
        assertThat(effects).anyMatch(Effect.ReplicateFrom.class::isInstance);
        assertThat(effects).noneMatch(Effect.DropKeysInSlots.class::isInstance);
        assertThat(effects).contains(new Effect.SlotsChanged(SlotSet.of(0)));
        assertThat(fixture.member.master()).isEqualTo(newOwner.id);
        assertThat(fixture.member.myShardId()).isEqualTo(newOwner.id);
    }

    /// A master that has just started has not counted the masters yet, so its quorum is one.
    @Test
    @DisplayName("28: a master that has just started marks another FAIL on a single report")
    void single_report_reaches_quorum_during_startup() {
        var peers = fixture.addPeers(4);
        fixture.distributeSlots(peers);
        var silentPeer = peers.get(3);
        fixture.advance(5_000, peers.subList(0, 3));
        assertThat(silentPeer.flags()).isEqualTo("master,fail?");

        var restarted =
                new MemberFixture(
                        GossipSettings.DEFAULT.withNodeTimeoutMillis(MemberFixture.T),
                        fixture.member.conf());
        var reporter = restarted.new Peer('a', 1);
        reporter.connect();
        restarted.advance(1_900);
        var report = silentPeer.gossip(NodeFlags.MASTER | NodeFlags.PFAIL, restarted.now);
        assertThat(restarted.member.nodes(false)).contains("master,fail? ");
        reporter.sendPing(report);
        assertThat(restarted.member.nodes(false)).contains("master,fail ");

        var pastStartup =
                new MemberFixture(
                        GossipSettings.DEFAULT.withNodeTimeoutMillis(MemberFixture.T),
                        fixture.member.conf());
        var laterReporter = pastStartup.new Peer('a', 1);
        laterReporter.connect();
        pastStartup.advance(2_100);
        laterReporter.sendPing(report);
        assertThat(pastStartup.member.nodes(false))
                .contains("master,fail? ")
                .doesNotContain("fail ");
    }

    @Test
    @DisplayName("36: a master votes once per epoch, and saves the vote first")
    void grants_one_vote_per_epoch_after_saving_it() {
        var peers = fixture.addPeers(3);
        fixture.distributeSlots(peers.subList(0, 2));
        var candidate = peers.get(2);
        candidate.master = peers.get(0).id;
        candidate.slots = peers.get(0).slots;
        candidate.configEpoch = 1;
        candidate.sendPing();
        fixture.advance(200, peers);
        candidate.currentEpoch = 3;
        candidate.send(new VoteRequest(candidate.header(0)));
        assertThat(fixture.eventLog.getLast()).endsWith("its master is up");
        peers.get(1).send(new Fail(peers.get(1).header(0), peers.get(0).id));
        var effects = candidate.send(new VoteRequest(candidate.header(0)));
        assertSavedFirst(effects);
        assertThat(((Effect.Save) effects.getFirst()).conf().lastVoteEpoch()).isEqualTo(3);
        assertThat(sentMessages(effects, candidate.link()))
                .singleElement()
                .isInstanceOf(Vote.class);
        assertThat(candidate.send(new VoteRequest(candidate.header(0))))
                .noneMatch(Effect.Send.class::isInstance);
        assertThat(fixture.eventLog.getLast()).endsWith("already voted for epoch 3");
    }

    @Test
    @DisplayName(
            "41: in a manual failover, the master pauses its clients before it reports its final offset")
    void master_pauses_clients_for_manual_failover() {
        var peers = fixture.addPeers(2);
        fixture.distributeSlots(peers.subList(0, 1));
        var replica = peers.get(1);
        peers.get(0).send(new ManualFailoverStart(peers.get(0).header(0))); // not our replica
        assertThat(fixture.member.isManualFailoverInProgress()).isFalse();
        replica.master = fixture.member.myId();
        replica.sendPing();
        var effects = replica.send(new ManualFailoverStart(replica.header(0)));
        assertThat(effects).contains(new Effect.PauseClients(fixture.now + 10_000));
        assertThat(sentMessages(effects, Ping.class)).isEmpty();
        // A tick may carry an offset from before the pause.
        assertThat(sentMessages(fixture.tick(), Ping.class)).noneMatch(HeartbeatTest::isPaused);
        var pings = sentMessages(fixture.on(new Event.OffsetUpdated(777)), Ping.class);
        assertThat(pings).singleElement().matches(HeartbeatTest::isPaused);
        assertThat(pings.getFirst().header().offset()).isEqualTo(777);
        assertThat(fixture.advance(5_000)).contains(new Effect.ResumeClients());
        assertThat(fixture.eventLog).contains("Manual failover timed out.");
    }

    @Test
    @DisplayName(
            "60: PUBLISH goes to all nodes, SPUBLISH to the sender's shard; both are delivered locally")
    void publish_reaches_all_nodes_and_spublish_only_shard() {
        var peers = fixture.addPeers(3);
        var replica = peers.get(1);
        replica.master = fixture.member.myId();
        replica.extensions = new Extensions("", "", fixture.member.myShardId(), List.of());
        replica.sendPing();
        var channel = Payload.of("news");
        var text = Payload.of("hello");
        assertThat(
                        sentMessages(
                                fixture.runCommand(m -> m.publish(channel, text, fixture.now)),
                                Publish.class))
                .hasSize(3);
        var sharded = fixture.runCommand(m -> m.publishShard(channel, text, fixture.now));
        assertThat(sentMessages(sharded, PublishShard.class)).hasSize(1);
        assertThat(sentMessages(sharded, replica.link())).hasSize(1);
        assertThat(replica.send(new PublishShard(replica.header(0), channel, text)))
                .containsExactly(new Effect.Publish(channel, text, true));
    }

    @Test
    void replica_announces_slots_and_epoch_of_its_master() {
        var peer = fixture.addPeers(1).getFirst();
        peer.slots = SlotSet.range(0, 99);
        peer.configEpoch = 4;
        peer.sendPing();
        fixture.runCommand(m -> m.replicate(peer.id.hex(), true, fixture.now));
        fixture.replication = new ReplicationStatus(55, true, 0, fixture.now);
        var header = sentMessages(fixture.advance(T), Ping.class).getFirst().header();
        assertThat(header.slots()).isEqualTo(peer.slots);
        assertThat(header.configEpoch()).isEqualTo(4);
        assertThat(header.master()).isEqualTo(peer.id);
        assertThat(header.offset()).isEqualTo(55);
        assertThat(header.flags() & NodeFlags.REPLICA).isNotZero();
    }

    private static boolean isPaused(Heartbeat heartbeat) {
        return heartbeat.header().has(Header.PAUSED);
    }

    private static NodesConf confWithId(char name, long epoch) {
        var entry =
                new NodesConf.Entry(
                        MemberFixture.id(name),
                        Address.of("10.0.0.100", 7000),
                        "",
                        MemberFixture.id(name),
                        NodeFlags.MYSELF | NodeFlags.MASTER,
                        null,
                        0,
                        0,
                        epoch,
                        true,
                        SlotSet.EMPTY,
                        List.of());
        return new NodesConf(List.of(entry), epoch, 0);
    }
}
