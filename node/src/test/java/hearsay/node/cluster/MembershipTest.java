package hearsay.node.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.gossip.bus.BusMessage;
import hearsay.gossip.bus.Extensions;
import hearsay.gossip.bus.Gossip;
import hearsay.gossip.bus.Header;
import hearsay.gossip.bus.Payload;
import hearsay.gossip.member.Event;
import hearsay.gossip.member.GossipSettings;
import hearsay.gossip.member.Member;
import hearsay.gossip.member.NodesConf;
import hearsay.gossip.member.ReplicationStatus;
import hearsay.gossip.model.Address;
import hearsay.gossip.model.NodeFlags;
import hearsay.gossip.model.NodeId;
import hearsay.gossip.model.SlotRange;
import hearsay.gossip.model.SlotSet;
import hearsay.node.bus.Bus;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGeneratorFactory;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

@DisplayName("A node's cluster membership")
class MembershipTest {

    private static final long NOW = 1_700_000_000_000L;

    /// The observed effects, in order.
    private final List<String> effects = new ArrayList<>();

    /// Number of unsent bytes reported for every link.
    private long unsentByteCount;

    private final Member member = newMember(null);
    private final Membership membership = newMembership(member);
    private int saveCount;

    private static Member newMember(@Nullable NodesConf conf) {
        return new Member(
                GossipSettings.DEFAULT,
                Address.of("127.0.0.1", 7000),
                RandomGeneratorFactory.of("L64X128MixRandom").create(1),
                conf,
                NOW);
    }

    private Membership newMembership(Member clusterMember) {
        return new Membership(
                clusterMember,
                new RecordingBus(),
                (_, _) -> effects.add("save " + ++saveCount),
                new RecordingActions(),
                (_, _) -> {});
    }

    @Test
    @DisplayName("36. sends nothing that is not yet saved to disk")
    void persists_state_before_sending_messages() {
        membership.start(NOW);
        membership.applyEffects(member.meet("127.0.0.1", 7001, 27001, NOW));
        membership.tick(NOW + 100);
        assertThat(effects).containsExactly("save 1");

        membership.onSaved(NOW + 100);
        assertThat(effects).startsWith("save 1", "open 1 27001");
    }

    @Nested
    @DisplayName("while a save is in progress")
    class WhileSaving {

        private static final String MY_ID = "a".repeat(40);
        private static final String PEER_ID = "b".repeat(40);
        private static final long NODE_TIMEOUT_MILLIS = 15_000;

        private final Member member = newMemberOfTwoMasterCluster();
        private final Membership membership = newMembership(member);
        private long now = NOW;

        /// Brings the member to a state where it serves clients, knows the other master, has a PING
        /// to it pending, and has just started a save.
        @BeforeEach
        void begin() {
            membership.start(now);
            advance(100);
            membership.on(new Event.LinkOpened(1), now);
            for (int i = 0; i < 4; i++) {
                receivePong();
                advance(1_000);
                completeSaves();
            }
            receivePong();
            advance(NODE_TIMEOUT_MILLIS / 2 + 200);
            completeSaves();
            effects.clear();
            membership.applyEffects(member.saveConfig(now));
            assertThat(member.isOk()).isTrue();
        }

        @Test
        void does_not_suspect_peer_whose_pong_is_unread_during_save() {
            advance(100);
            receivePong();
            advance(3 * NODE_TIMEOUT_MILLIS);
            assertThat(member.nodes(false)).doesNotContain("fail?");
            completeSaves();
            advance(100);
            assertThat(member.nodes(false)).doesNotContain("fail?");
        }

        @Test
        void suspects_silent_peer_after_save() {
            advance(3 * NODE_TIMEOUT_MILLIS);
            assertThat(member.nodes(false)).doesNotContain("fail?");
            completeSaves();
            assertThat(member.nodes(false)).contains("fail?");
        }

        @Test
        void serves_clients_for_one_node_timeout_during_save() {
            advance(NODE_TIMEOUT_MILLIS);
            assertThat(member.isOk()).isTrue();
            advance(300);
            assertThat(member.isOk()).isFalse();
            assertThat(effects).contains("routes changed");
        }

        @Test
        void a_clock_that_is_set_back_does_not_extend_service_during_save() {
            advance(1_000);
            now -= 3_600_000;
            advance(NODE_TIMEOUT_MILLIS);
            assertThat(member.isOk()).isFalse();
        }

        @Test
        void resumes_serving_after_rejoin_delay_once_saved() {
            advance(NODE_TIMEOUT_MILLIS);
            receivePong();
            advance(300);
            completeSaves();
            advance(4_500);
            assertThat(member.isOk()).as("the delay is capped at 5 s").isFalse();
            advance(600);
            assertThat(member.isOk()).isTrue();
        }

        @Test
        void coalesces_concurrent_saves() {
            for (int i = 0; i < 5; i++) membership.applyEffects(member.saveConfig(now));
            membership.onSaved(now);
            membership.onSaved(now);
            assertThat(membership.isSaving()).isFalse();
        }

        @Test
        @DisplayName(
                "48: imports that complete during a save are announced together, once all are saved")
        void announces_imports_completed_during_save_in_one_pong() {
            completeSaves();
            for (int slot = 9000; slot < 9032; slot++) setSlot(slot, "IMPORTING", PEER_ID);
            completeSaves();
            effects.clear();
            for (int slot = 9000; slot < 9032; slot++) setSlot(slot, "NODE", MY_ID);
            completeSaves();
            assertThat(member.mySlots().size()).isEqualTo(8192 + 32);
            assertThat(effects.stream().filter("send 1 PONG"::equals)).hasSize(1);
        }

        @Test
        @DisplayName(
                "48: the client gets its reply before the completed import is announced to other nodes")
        void replies_to_client_before_announcing_import() {
            completeSaves();
            setSlot(9000, "IMPORTING", PEER_ID);
            completeSaves();
            effects.clear();
            setSlot(9000, "NODE", MY_ID);
            membership.whenSaved(() -> effects.add("reply"));
            while (membership.isSaving()) membership.onSaved(now);
            assertThat(effects).contains("reply").doesNotContain("send 1 PONG");
            membership.endTurn(now);
            assertThat(effects).contains("send 1 PONG");
        }

        @Test
        void defers_pongs_until_data_is_loaded() {
            completeSaves();
            membership.onLoadingStarted();
            membership.on(new Event.LinkAccepted(-2, "127.0.0.1", "127.0.0.1"), now);
            receivePing(-2);
            membership.on(new Event.LinkAccepted(-3, "127.0.0.1", "127.0.0.1"), now);
            receivePing(-3);
            membership.on(new Event.LinkClosed(-2), now);
            assertThat(effects).doesNotContain("send -2 PONG", "send -3 PONG");

            membership.onLoaded(now);
            assertThat(effects).contains("send -3 PONG").doesNotContain("send -2 PONG");
        }

        private void setSlot(int slot, String action, String node) {
            var args = List.of(Integer.toString(slot), action, node);
            var request = member.parseSetSlot(args, _ -> 0, false);
            membership.applyEffects(member.setSlot(request, _ -> 0, false, now));
        }

        private void advance(long millis) {
            for (long end = now + millis; now < end; ) {
                now += 100;
                membership.tick(now);
            }
        }

        private void completeSaves() {
            while (membership.isSaving()) membership.onSaved(now);
            membership.endTurn(now);
        }

        private void receivePong() {
            var pong = new BusMessage.Pong(peerHeader(), Gossip.NONE, Extensions.NONE);
            membership.on(new Event.Received(1, pong), now);
        }

        private void receivePing(long linkId) {
            var ping = new BusMessage.Ping(peerHeader(), Gossip.NONE, Extensions.NONE);
            membership.on(new Event.Received(linkId, ping), now);
        }

        private static Header peerHeader() {
            return new Header(
                    new NodeId(PEER_ID),
                    2,
                    2,
                    0,
                    SlotSet.range(8192, 16383),
                    null,
                    "127.0.0.1",
                    7001,
                    0,
                    17001,
                    NodeFlags.MASTER,
                    true,
                    0);
        }

        private static Member newMemberOfTwoMasterCluster() {
            var text =
                    MY_ID
                            + " 127.0.0.1:7000@17000 myself,master - 0 0 1 connected 0-8191\n"
                            + PEER_ID
                            + " 127.0.0.1:7001@17001 master - 0 0 2 connected 8192-16383\n"
                            + "vars currentEpoch 2 lastVoteEpoch 0\n";
            try {
                return newMember(NodesConf.parse(text));
            } catch (NodesConf.CorruptFileException e) {
                throw new AssertionError(e);
            }
        }
    }

    @Test
    void queues_messages_until_link_opens() {
        startAndCompleteSaves();
        membership.applyEffects(member.meet("127.0.0.1", 7001, 27001, NOW));
        membership.tick(NOW + 100);
        startAndCompleteSaves();
        assertThat(effects).contains("open 1 27001").noneMatch(line -> line.startsWith("send"));

        membership.on(new Event.LinkOpened(1), NOW + 200);
        startAndCompleteSaves();
        assertThat(effects).contains("send 1 MEET");
    }

    @Test
    @DisplayName("23: a link whose send buffer exceeds cluster-link-sendbuf-limit is reopened")
    void reopens_link_that_exceeds_sendbuf_limit() {
        startAndCompleteSaves();
        membership.applyEffects(member.meet("127.0.0.1", 7001, 27001, NOW));
        membership.tick(NOW + 100);
        startAndCompleteSaves();
        membership.on(new Event.LinkOpened(1), NOW + 200);
        startAndCompleteSaves();
        membership.buffers().setLimit(10_000);
        unsentByteCount = 10_000;
        membership.tick(NOW + 300);
        assertThat(effects).doesNotContain("close 1");

        unsentByteCount = 10_001;
        membership.tick(NOW + 400);
        assertThat(effects).contains("close 1", "open 2 27001");
        assertThat(membership.buffers().exceededCount()).isEqualTo(1);

        membership.buffers().setLimit(0);
        membership.on(new Event.LinkOpened(2), NOW + 500);
        membership.tick(NOW + 500);
        assertThat(effects).doesNotContain("close 2");
    }

    @Test
    void adding_slots_signals_route_change_at_the_next_tick() {
        startAndCompleteSaves();
        membership.applyEffects(member.addSlots(List.of(new SlotRange(0, 16383)), NOW));
        startAndCompleteSaves();
        assertThat(effects).doesNotContain("routes changed");
        membership.tick(NOW + 100);
        assertThat(effects).contains("routes changed");
    }

    private void startAndCompleteSaves() {
        if (effects.isEmpty()) membership.start(NOW);
        while (membership.isSaving()) membership.onSaved(NOW);
    }

    private final class RecordingBus implements Bus {

        @Override
        public void open(long linkId, Address peer) {
            effects.add("open " + linkId + " " + peer.busPort());
        }

        @Override
        public void close(long linkId) {
            effects.add("close " + linkId);
        }

        @Override
        public long unsentBytes(long linkId) {
            return unsentByteCount;
        }

        @Override
        public void send(long linkId, BusMessage message) {
            effects.add("send " + linkId + " " + message.type());
        }
    }

    private final class RecordingActions implements ClusterActions {

        @Override
        public ReplicationStatus replicationStatus() {
            return ReplicationStatus.master(0);
        }

        @Override
        public void forgetOffset() {}

        @Override
        public void replicateFrom(Address master) {
            effects.add("replicate " + master.port());
        }

        @Override
        public void becomeMaster() {
            effects.add("become master");
        }

        @Override
        public void dropKeys(SlotSet slots) {
            effects.add("drop keys");
        }

        @Override
        public void checkKeys() {}

        @Override
        public void dropAllKeys() {
            effects.add("drop all keys");
        }

        @Override
        public void pauseWrites(long untilMillis) {
            effects.add("pause");
        }

        @Override
        public boolean isDataStable() {
            return true;
        }

        @Override
        public void resumeWrites() {
            effects.add("resume");
        }

        @Override
        public void publish(Payload channel, Payload message, boolean sharded) {
            effects.add("publish");
        }

        @Override
        public void onSlotsChanged(SlotSet slots) {
            effects.add("slots changed: " + slots.size());
        }

        @Override
        public void onRoutesChanged() {
            effects.add("routes changed");
        }

        @Override
        public void onSaveFailed(String reason) {
            effects.add("cannot save");
        }
    }
}
