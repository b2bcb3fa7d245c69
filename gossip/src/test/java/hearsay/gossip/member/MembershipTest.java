package hearsay.gossip.member;

import static hearsay.gossip.member.MemberFixture.sentMessages;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.gossip.bus.BusMessage;
import hearsay.gossip.bus.BusMessage.Meet;
import hearsay.gossip.bus.BusMessage.Ping;
import hearsay.gossip.bus.BusMessage.Pong;
import hearsay.gossip.bus.Extensions;
import hearsay.gossip.bus.Extensions.Forgotten;
import hearsay.gossip.bus.Gossip;
import hearsay.gossip.bus.Payload;
import hearsay.gossip.model.NodeFlags;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("Node discovery")
class MembershipTest {

    private final MemberFixture fixture = new MemberFixture();

    @Test
    @DisplayName("16: CLUSTER MEET opens a link, sends MEET, and takes the peer's ID from the PONG")
    void meet_opens_link_and_learns_peer_id() {
        var peer = fixture.new Peer('a', 1);
        fixture.runCommand(m -> m.meet(peer.ip, 7000, 17000, fixture.now));
        fixture.tick();
        var linkEffects = fixture.on(new Event.LinkOpened(peer.link()));
        assertThat(sentMessages(linkEffects, peer.link())).singleElement().isInstanceOf(Meet.class);
        assertThat(peer.nodesLineFields()).isEmpty();
        peer.sendPong();
        assertThat(peer.flags()).isEqualTo("master");
        assertThat(fixture.advance(1_200)).filteredOn(Effect.Save.class::isInstance).isNotEmpty();
    }

    @Test
    @DisplayName("16: an unknown node's PING only gets a PONG; its MEET makes it known")
    void unknown_sender_is_added_by_meet_but_not_ping() {
        var peer = fixture.new Peer('a', 1);
        peer.connect();
        var pingEffects = peer.sendPing();
        assertThat(sentMessages(pingEffects, peer.inboundLink))
                .singleElement()
                .isInstanceOf(Pong.class);
        assertThat(fixture.member.nodes(false).lines()).hasSize(1);
        var meetEffects = peer.send(new Meet(peer.header(0), Gossip.NONE, peer.extensions));
        assertThat(sentMessages(meetEffects, peer.inboundLink))
                .singleElement()
                .isInstanceOf(Pong.class);
        assertThat(fixture.member.nodes(false)).contains("10.0.0.1:7000@17000 handshake");
        assertThat(fixture.tick()).anyMatch(Effect.OpenLink.class::isInstance);
        var linkEffects = fixture.on(new Event.LinkOpened(peer.link()));
        assertThat(sentMessages(linkEffects, peer.link())).singleElement().isInstanceOf(Ping.class);
        peer.sendPong();
        assertThat(peer.flags()).isEqualTo("master");
    }

    @Test
    @DisplayName("16: other packets from unknown nodes are ignored")
    void ignores_other_packets_from_unknown_senders() {
        var peer = fixture.new Peer('a', 1);
        peer.currentEpoch = 99;
        peer.connect();
        assertThat(peer.send(new BusMessage.VoteRequest(peer.header(0)))).isEmpty();
        assertThat(peer.send(new BusMessage.Update(peer.header(0), peer.id, 99, peer.slots)))
                .isEmpty();
        var publish =
                new BusMessage.Publish(peer.header(0), Payload.of("channel"), Payload.of("x"));
        assertThat(peer.send(publish)).isEmpty();
        peer.send(new BusMessage.Fail(peer.header(0), fixture.member.myId()));
        assertThat(fixture.eventLog.getLast())
                .startsWith("Ignoring FAIL message from unknown node " + peer.id);
        assertThat(fixture.member.currentEpoch()).isZero();
    }

    @Test
    @DisplayName("17: gossip from a known node adds other nodes by ID, without a handshake")
    void adds_nodes_gossiped_by_known_peer() {
        var knownPeer = fixture.addPeers(1).getFirst();
        var third = fixture.new Peer('c', 3);
        var noAddressPeer = fixture.new Peer('d', 4);
        knownPeer.sendPing(
                third.gossip(NodeFlags.REPLICA, fixture.now),
                noAddressPeer.gossip(NodeFlags.MASTER | NodeFlags.NOADDR, fixture.now));
        assertThat(third.nodesLineFields()).contains("10.0.0.3:7000@17000", "slave");
        assertThat(noAddressPeer.nodesLineFields()).isEmpty();
    }

    @Test
    @DisplayName("17, 52: gossip does not re-add a node that was forgotten within the last minute")
    void ignores_gossip_about_forgotten_node_for_one_minute() {
        var peers = fixture.addPeers(2);
        var forgottenPeer = peers.get(1);
        fixture.runCommand(m -> m.forget(forgottenPeer.id.hex(), fixture.now));
        assertThat(forgottenPeer.nodesLineFields()).isEmpty();
        var ping = sentMessages(fixture.advance(2_000), Ping.class).getFirst();
        assertThat(ping.extensions().forgotten())
                .singleElement()
                .matches(forgotten -> forgotten.node().equals(forgottenPeer.id));
        peers.get(0).sendPing(forgottenPeer.gossip(NodeFlags.MASTER, fixture.now));
        assertThat(forgottenPeer.nodesLineFields()).isEmpty();
        fixture.now += 61_000;
        peers.get(0).sendPing(forgottenPeer.gossip(NodeFlags.MASTER, fixture.now));
        assertThat(forgottenPeer.flags()).isEqualTo("master");
    }

    @Test
    @DisplayName("52: FORGET spreads by gossip, but a node never forgets itself or its master")
    void applies_gossiped_forget_except_to_self_and_master() {
        var peers = fixture.addPeers(3);
        var sender = peers.get(0);
        fixture.runCommand(m -> m.replicate(peers.get(2).id.hex(), true, fixture.now));
        sender.extensions =
                new Extensions(
                        "",
                        "",
                        sender.id,
                        List.of(
                                new Forgotten(peers.get(1).id, 60),
                                new Forgotten(peers.get(2).id, 60),
                                new Forgotten(fixture.member.myId(), 60)));
        sender.sendPing();
        assertThat(peers.get(1).nodesLineFields()).isEmpty();
        assertThat(peers.get(2).nodesLineFields()).isNotEmpty();
        assertThat(fixture.member.nodes(false)).contains("myself,slave");
    }

    @Test
    @DisplayName("22: a node learns its own address from a MEET, or from a PING if it has none")
    void learns_own_ip_from_inbound_ping() {
        var peer = fixture.new Peer('a', 1);
        assertThat(fixture.member.myAddress().ip()).isEmpty();
        peer.connect();
        peer.sendPing();
        assertThat(fixture.member.myAddress().ip()).isEqualTo("10.0.0.100");
        assertThat(fixture.eventLog).contains("IP address for this node updated to 10.0.0.100");
    }

    @Test
    @DisplayName("22: a PING from a new address updates the sender's address, also for replication")
    void updates_address_of_peer_that_pings_from_new_port() {
        var peer = fixture.addPeers(1).getFirst();
        fixture.runCommand(m -> m.replicate(peer.id.hex(), true, fixture.now));
        long oldLink = peer.link();
        peer.port = 7777;
        var effects = peer.sendPing();
        assertThat(effects).contains(new Effect.CloseLink(oldLink));
        assertThat(effects)
                .filteredOn(Effect.ReplicateFrom.class::isInstance)
                .singleElement()
                .matches(e -> ((Effect.ReplicateFrom) e).address().port() == 7777);
        assertThat(peer.nodesLineFields()).contains("10.0.0.1:7777@17777");
        assertThat(fixture.tick()).anyMatch(Effect.OpenLink.class::isInstance);
        assertThat(fixture.eventLog.getLast()).contains("(), now 10.0.0.1:7777");
    }

    @Test
    void saves_new_address_of_peer_at_once() {
        var peer = fixture.addPeers(1).getFirst();
        peer.port = 7777;
        assertThat(peer.sendPing()).anyMatch(Effect.Save.class::isInstance);
    }

    @Test
    void cached_pong_does_not_hide_new_address_from_next_ping() {
        var peer = fixture.addPeers(1).getFirst();
        peer.sendPing();
        peer.port = 7777;
        var header = peer.header(0);
        peer.send(new Pong(header, Gossip.NONE, peer.extensions));
        peer.send(new Ping(header, Gossip.NONE, peer.extensions));
        assertThat(peer.nodesLineFields()).contains("10.0.0.1:7777@17777");
    }

    @Test
    @DisplayName("22: a node's address is cleared when a different node answers there")
    void clears_address_when_different_node_replies() {
        var peer = fixture.addPeers(1).getFirst();
        var other = fixture.new Peer('x', 9);
        long link = peer.link();
        var effects =
                fixture.on(
                        new Event.Received(
                                link, new Pong(other.header(0), Gossip.NONE, other.extensions)));
        assertThat(effects).containsExactly(new Effect.CloseLink(link));
        assertThat(peer.flags()).isEqualTo("master,noaddr");
        assertThat(peer.nodesLineFields()).contains(":0@0");
        assertThat(fixture.advance(1_000)).noneMatch(Effect.OpenLink.class::isInstance);
        // The peer's own PING restores its address.
        peer.sendPing();
        assertThat(peer.flags()).isEqualTo("master");
    }

    @Test
    @DisplayName("21: an unreachable node's address is updated from gossip")
    void updates_address_of_unreachable_node_from_gossip() {
        var peers = fixture.addPeers(2);
        fixture.distributeSlots(peers);
        var unreachablePeer = peers.get(1);
        fixture.advance(2 * MemberFixture.T, List.of(peers.get(0)));
        assertThat(unreachablePeer.flags()).isEqualTo("master,fail?");
        unreachablePeer.port = 7500;
        peers.get(0).sendPing(unreachablePeer.gossip(NodeFlags.MASTER, fixture.now));
        assertThat(unreachablePeer.nodesLineFields()).contains("10.0.0.2:7500@17500");
    }

    @Test
    @DisplayName("59: heartbeats carry the hostname, node name and shard ID")
    void reads_hostname_nodename_and_shard_id_from_heartbeat() {
        var peer = fixture.addPeers(1).getFirst();
        peer.extensions = new Extensions("a.example", "alice", MemberFixture.id('5'), List.of());
        peer.sendPing();
        assertThat(peer.nodesLineFields()).contains("10.0.0.1:7000@17000,a.example");
        assertThat(fixture.member.conf().text())
                .contains(",a.example,tls-port=0,nodename=alice,shard-id=5555");
    }

    @Test
    @DisplayName("13: a second inbound link from a peer replaces the first")
    void new_inbound_link_replaces_previous_one() {
        var peer = fixture.addPeers(1).getFirst();
        fixture.on(new Event.LinkAccepted(-77, peer.ip, ""));
        var effects =
                fixture.on(
                        new Event.Received(
                                -77, new Ping(peer.header(0), Gossip.NONE, peer.extensions)));
        assertThat(effects).contains(new Effect.CloseLink(peer.inboundLink));
        assertThat(fixture.member.links())
                .extracting(LinkRow::link)
                .containsExactly(peer.link(), -77L);
    }
}
