package hearsay.gossip.member;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.gossip.bus.BusMessage.Fail;
import hearsay.gossip.bus.BusMessage.Pong;
import hearsay.gossip.bus.BusMessage.Update;
import hearsay.gossip.harness.MemberCluster;
import hearsay.gossip.harness.MemberHost;
import hearsay.gossip.harness.MemberNetwork;
import hearsay.gossip.member.Member.Access;
import hearsay.gossip.model.NodeId;
import hearsay.gossip.model.SlotRange;
import hearsay.gossip.model.SlotSet;
import hearsay.gossip.routing.Redirect;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/// Uses three masters with one replica each. The first master (epoch 1) migrates slot 0 to the
/// second (epoch 2). The greatest known epoch is 6.
@DisplayName("CLUSTER SETSLOT")
class SetSlotHandlerTest {

    private static final GossipSettings SETTINGS =
            GossipSettings.DEFAULT.withNodeTimeoutMillis(1_000);
    private static final int SLOT = 0;
    private static final String UNKNOWN_ID = "e".repeat(40);

    private final MemberCluster cluster = MemberCluster.createFormed(1, 3, 1, SETTINGS);
    private final MemberHost source = cluster.hosts.get(0);
    private final MemberHost target = cluster.hosts.get(1);
    private final MemberHost third = cluster.hosts.get(2);
    private final MemberHost sourceReplica = cluster.hosts.get(3);

    @Test
    @DisplayName("48: rejects invalid requests with Redis' errors")
    void setslot_errors_match_redis() {
        assertRejected(
                source, "0", "IMPORTING", id(target), "I'm already the owner of hash slot 0");
        assertRejected(target, "0", "MIGRATING", id(source), "I'm not the owner of hash slot 0");
        assertRejected(
                source, "0", "MIGRATING", UNKNOWN_ID, "I don't know about node " + UNKNOWN_ID);
        assertRejected(target, "0", "importing", "x", "I don't know about node x");
        assertRejected(target, "0", "NODE", UNKNOWN_ID, "Unknown node " + UNKNOWN_ID);
        for (String action : List.of("MIGRATING", "NODE")) {
            assertRejected(source, "0", action, id(sourceReplica), "Target node is not a master");
        }
        assertRejected(sourceReplica, "x", "STABLE", "", "Please use SETSLOT only with masters.");
        assertRejected(source, "16384", "STABLE", "", "Invalid or out of range slot");
        var invalidArgsError =
                "Invalid CLUSTER SETSLOT action or number of arguments. Try CLUSTER HELP";
        assertRejected(source, "0", "MOVING", id(target), invalidArgsError);
        assertRejected(source, "0", "NODE", "", invalidArgsError);
        assertRejected(source, "0", "STABLE", id(target), invalidArgsError);
        assertRejected(source, "0", "STABLE TIMEOUT 50", "", invalidArgsError);
    }

    @Test
    @DisplayName("48: Valkey accepts a timeout for replicating the change")
    void parses_timeout_option() {
        assertThat(parseWithTimeout("0 STABLE").timeoutMillis())
                .isEqualTo(SetSlot.NO_TIMEOUT_GIVEN);
        assertThat(parseWithTimeout("0 stable timeout 50").timeoutMillis()).isEqualTo(50);
        assertThatThrownBy(() -> parseWithTimeout("0 STABLE TIMEOUT"))
                .hasMessage("ERR Missing timeout value");
        assertThatThrownBy(() -> parseWithTimeout("0 STABLE TIMEOUT -1"))
                .hasMessage("ERR timeout is negative");
        assertThatThrownBy(() -> parseWithTimeout("0 STABLE TIMEOUT 1.5"))
                .hasMessage("ERR timeout is not an integer or out of range");
    }

    @Test
    @DisplayName("55: an open slot is shown on both nodes, and closed by STABLE")
    void both_nodes_list_open_slot_until_stable() {
        openMigration();
        assertThat(source.member().nodes(false))
                .contains("connected 0-5460 [0->-" + id(target) + "]\n");
        assertThat(target.member().nodes(false))
                .contains("connected 5461-10921 [0-<-" + id(source) + "]\n");
        assertThat(third.member().nodes(false)).doesNotContain("[");
        set(source, "0 STABLE");
        set(target, "0 STABLE");
        assertThat(source.member().nodes(false)).doesNotContain("[");
        assertThat(target.member().nodes(false)).doesNotContain("[");
        assertThat(source.member().hasOpenSlots()).isFalse();
    }

    @Test
    @DisplayName("50: open slots survive a restart")
    void open_slots_survive_a_restart() {
        openMigration();
        for (MemberHost host : List.of(source, target)) {
            cluster.crash(host);
            cluster.restart(host, false);
        }
        cluster.run(5_000);
        assertThat(source.member().nodes(false)).contains("[0->-" + id(target) + "]");
        assertThat(target.member().nodes(false)).contains("[0-<-" + id(source) + "]");
    }

    @Test
    @DisplayName(
            "49, 52: an open slot is closed when the slot is deleted or the other node is forgotten")
    void delslots_forget_and_reset_close_open_slot() {
        openMigration();
        target.execute(
                target.member().deleteSlots(List.of(new SlotRange(SLOT, SLOT)), cluster.now()));
        assertThat(target.member().nodes(false)).doesNotContain("[");
        source.execute(source.member().forget(id(target), cluster.now()));
        assertThat(source.member().nodes(false)).doesNotContain("[");
        set(target, "1 IMPORTING " + id(source));
        target.execute(target.member().reset(false, true, cluster.now()));
        assertThat(target.member().nodes(false)).doesNotContain("[");
    }

    @Test
    @DisplayName(
            "48: completing an import takes a new epoch without votes, and is broadcast immediately")
    void finishing_import_bumps_epoch() {
        openMigration();
        var effects = applySetSlot(target, 1, "0 NODE " + id(target));
        assertThat(target.member().myConfigEpoch()).isEqualTo(7);
        MemberFixture.assertSavedFirst(effects);
        assertThat(effects).contains(new Effect.AwaitSaved());
        assertThat(pongsWhenSaved(target))
                .hasSize(5)
                .allSatisfy(pong -> {
                    assertThat(pong.header().configEpoch()).isEqualTo(7);
                    assertThat(pong.header().slots().contains(SLOT)).isTrue();
                });
        target.execute(effects);
        assertThat(target.eventLog)
                .endsWith("New configEpoch set to 7", "configEpoch updated after importing slot 0");
        cluster.run(100);
        for (MemberHost host : cluster.hosts) {
            assertThat(host.member().ownerOf(SLOT)).isEqualTo(target.id());
        }
        assertThat(target.member().hasOpenSlots()).isFalse();
    }

    @Test
    @DisplayName("48: completing an import takes no new epoch if the node already has the highest")
    void finishing_import_keeps_epoch_if_already_greatest() {
        target.execute(target.member().bumpEpoch(cluster.now()).effects());
        set(target, "0 IMPORTING " + id(source));
        var effects = applySetSlot(target, 0, "0 NODE " + id(target));
        assertThat(target.member().myConfigEpoch()).isEqualTo(7);
        assertThat(effects).contains(new Effect.AwaitSaved());
        assertThat(pongsWhenSaved(target)).hasSize(5);
    }

    @Test
    @DisplayName(
            "48: a slot with keys cannot be reassigned; a migrating slot is closed once it has no keys")
    void rejects_reassigning_slot_that_has_keys() {
        openMigration();
        assertThatThrownBy(() -> applySetSlot(source, 3, "0 NODE " + id(target)))
                .hasMessage(
                        "ERR Can't assign hashslot 0 to a different node while I still hold keys"
                                + " for this hash slot.");
        source.execute(applySetSlot(source, 3, "0 NODE " + id(source)));
        assertThat(source.member().nodes(false)).contains("[0->-");
        source.execute(applySetSlot(source, 0, "0 NODE " + id(source)));
        assertThat(source.member().nodes(false)).doesNotContain("[");
    }

    @Test
    @DisplayName("48: a master that reassigns its last slot replicates the new owner, if allowed")
    void master_becomes_replica_after_losing_last_slot() {
        int last = lastSlot(source);
        source.execute(source.member().deleteSlots(List.of(new SlotRange(1, last)), cluster.now()));
        set(source, "0 NODE " + id(target));
        assertThat(source.member().isMaster()).isFalse();
        assertThat(source.member().master()).isEqualTo(target.id());
        assertThat(source.eventLog)
                .anyMatch(line -> line.startsWith("Configuration change detected. Reconfiguring"));
    }

    @Test
    @DisplayName(
            "48: a replica also follows the new owner when SETSLOT reassigns its master's last slot")
    void replica_of_emptied_master_follows_new_owner() {
        int last = lastSlot(source);
        for (MemberHost host : List.of(source, sourceReplica)) {
            host.execute(host.member().deleteSlots(List.of(new SlotRange(1, last)), cluster.now()));
        }
        runFromMaster(sourceReplica, "0 NODE " + id(target));
        set(source, "0 NODE " + id(target));
        cluster.run(1_000);
        assertThat(sourceReplica.member().master()).isEqualTo(target.id());
    }

    @Test
    @DisplayName(
            "48: a replica saves a replicated SETSLOT on its next tick, because it would be resent")
    void replica_batches_setslot_commands_into_one_save() {
        for (int slot = 0; slot < 3; slot++) {
            assertThat(applyFromMaster(sourceReplica, slot + " MIGRATING " + id(target)))
                    .noneMatch(Effect.Save.class::isInstance);
        }
        var tick = new Event.Tick(ReplicationStatus.master(0));
        var effects = sourceReplica.member().on(tick, cluster.now());
        assertThat(effects.getFirst()).isInstanceOf(Effect.Save.class);
        assertThat(((Effect.Save) effects.getFirst()).conf().text())
                .contains("[0->-" + id(target), "[1->-" + id(target), "[2->-" + id(target));
    }

    @Test
    @DisplayName(
            "44: a slot being imported can only be claimed by a replica that replaced its owner")
    void ignores_claims_to_importing_slot() {
        openMigration();
        set(third, "0 IMPORTING " + id(source));
        third.execute(applySetSlot(third, 0, "0 NODE " + id(third)));
        cluster.run(1_000);
        assertThat(target.member().ownerOf(SLOT)).isEqualTo(source.id());
        assertThat(source.member().ownerOf(SLOT)).isEqualTo(third.id());
        assertThat(target.member().nodes(false)).contains("[0-<-" + id(source));
    }

    @Test
    @DisplayName("5, 6: a request on an open slot is routed by which of its keys exist locally")
    void routes_open_slot_requests_by_key_presence() {
        openMigration();
        assertThat(routeOutcome(source, 2, 0, false)).isEqualTo("here");
        assertThat(routeOutcome(source, 0, 1, false)).isEqualTo("ASK 0 10.0.0.2:6379");
        assertThat(routeOutcome(source, 1, 1, false))
                .isEqualTo("TRYAGAIN Multiple keys request during rehashing of slot");
        assertThat(routeOutcome(target, 1, 0, false)).isEqualTo("MOVED 0 10.0.0.1:6379");
        assertThat(routeOutcome(target, 0, 1, true)).isEqualTo("here");
        assertThat(routeOutcome(target, 1, 1, true))
                .isEqualTo("TRYAGAIN Multiple keys request during rehashing of slot");
        assertThat(routeOutcome(third, 0, 1, true)).isEqualTo("MOVED 0 10.0.0.1:6379");
    }

    @Test
    @DisplayName("7: MIGRATE is never redirected")
    void migrate_is_never_redirected() {
        openMigration();
        for (MemberHost host : List.of(source, target)) {
            var route =
                    host.member()
                            .routeOpen(
                                    SLOT,
                                    Access.WRITE,
                                    false,
                                    new OpenSlotRequest(1, 5, true, false, true));
            assertThat(route).isSameAs(Redirect.SERVE);
        }
    }

    @Test
    @DisplayName("5: a slot that migrates to its own owner is served there")
    void serves_slot_migrating_to_its_own_owner() {
        set(source, "0 MIGRATING " + id(source));
        assertThat(routeOutcome(source, 0, 1, false)).isEqualTo("here");
        assertThat(routeOutcome(source, 1, 1, false)).isEqualTo("here");
    }

    @Test
    @DisplayName("3: no request is redirected while the cluster is down")
    void open_slot_returns_clusterdown_while_cluster_is_down() {
        openMigration();
        cluster.isolate(source);
        cluster.await("state fail", 5_000, () -> !source.member().isOk());
        assertThat(routeOutcome(source, 0, 1, false)).isEqualTo("CLUSTERDOWN The cluster is down");
    }

    // ---- Regression tests. ----

    @Test
    @DisplayName(
            "SETSLOT NODE without IMPORTING: no new epoch is taken, so an owner with a higher epoch gets the slot back")
    void setslot_node_without_importing_keeps_epoch() {
        set(target, "0 NODE " + id(target));
        assertThat(target.member().myConfigEpoch()).isEqualTo(2);
        cluster.run(5_000);
        assertThat(cluster.isConverged()).isTrue();
        // The target's epoch happens to be greater than the source's.
        assertThat(third.member().ownerOf(SLOT)).isEqualTo(target.id());
        int thirdNodeSlot = lastSlot(third);
        set(target, thirdNodeSlot + " NODE " + id(target));
        cluster.run(5_000);
        assertThat(cluster.isConverged()).isTrue();
        assertThat(target.member().ownerOf(thirdNodeSlot)).isEqualTo(third.id());
        assertThat(target.droppedSlots.contains(thirdNodeSlot)).isTrue();
    }

    @Test
    @DisplayName(
            "Slots that differ after a failed reshard: if only the target received SETSLOT, all nodes agree")
    void converges_when_only_target_gets_setslot_node() {
        openMigration();
        set(target, "0 NODE " + id(target));
        cluster.run(2_000);
        assertThat(cluster.isConverged()).isTrue();
        assertThat(source.member().ownerOf(SLOT)).isEqualTo(target.id());
        // As in Redis, the slot stays open until the source gets SETSLOT too.
        assertThat(source.member().nodes(false)).contains("[0->-");
        assertThat(source.droppedSlots.contains(SLOT)).isTrue();
    }

    @Test
    @DisplayName(
            "Slots that differ after a failed reshard: if only the source received SETSLOT, it gets the slot back")
    void source_stays_owner_when_only_it_gets_setslot_node() {
        openMigration();
        set(source, "0 NODE " + id(target));
        cluster.run(2_000);
        // No node claims the slot, and an importing node ignores claims for it. The other nodes
        // still know where to redirect clients.
        assertThat(third.member().ownerOf(SLOT)).isEqualTo(source.id());
        assertThat(target.member().nodes(false)).contains("[0-<-");
        set(target, "0 NODE " + id(target));
        cluster.run(1_000);
        assertThat(cluster.isConverged()).isTrue();
        assertThat(third.member().ownerOf(SLOT)).isEqualTo(target.id());
    }

    @Test
    @DisplayName("A node that dies during SETSLOT has announced nothing that it had not saved")
    void crash_during_setslot_announces_no_unsaved_state() {
        for (int effects = 0; effects <= 8; effects++) {
            var cluster = MemberCluster.createFormed(effects, 3, 0, SETTINGS);
            var source = cluster.hosts.get(0);
            var target = cluster.hosts.get(1);
            set(cluster, target, "0 IMPORTING " + id(source));
            target.execute(target.member().saveConfig(cluster.now()));
            set(cluster, source, "0 MIGRATING " + id(target));
            target.effectsUntilCrash = effects;
            set(cluster, target, "0 NODE " + id(target));
            if (target.isUp()) cluster.crash(target);
            cluster.run(200);
            cluster.restart(target, true);
            cluster.run(5_000);
            assertThat(target.member().currentEpoch())
                    .isGreaterThanOrEqualTo(source.member().currentEpoch());
            if (target.member().hasOpenSlots()) {
                assertThat(source.member().ownerOf(0)).isEqualTo(source.id());
                set(cluster, target, "0 NODE " + id(target));
                cluster.run(2_000);
            }
            assertThat(cluster.isConverged()).as("after %d effects", effects).isTrue();
            assertThat(source.member().ownerOf(0)).isEqualTo(target.id());
        }
    }

    @Test
    @DisplayName(
            "45: A stale UPDATE spreading a wrong owner: slots that the owner released are not spread")
    void update_omits_slot_released_by_its_owner() {
        // The third master learns that the source no longer claims the slot, but not yet who owns
        // it.
        set(target, "0 IMPORTING " + id(source));
        cluster.setNetworkRule(
                (from, to, _) -> from == target && to == third ? MemberNetwork.LOST : 1);
        set(target, "0 NODE " + id(target));
        set(source, "0 NODE " + id(target));
        cluster.run(300);
        assertThat(third.member().ownerOf(SLOT)).isEqualTo(source.id());
        var staleUpdateSent = new boolean[1];
        cluster.setNetworkRule((from, _, message) -> {
            boolean updatesSlot = message instanceof Update update && update.slots().contains(SLOT);
            staleUpdateSent[0] |= updatesSlot && from == third;
            return 1;
        });
        cluster.run(5_000);
        assertThat(staleUpdateSent[0]).isFalse();
        assertThat(cluster.isConverged()).isTrue();
        assertThat(third.member().ownerOf(SLOT)).isEqualTo(target.id());
    }

    @Test
    @DisplayName(
            "46: a source that was isolated during the migration is updated and stops claiming the slot")
    void partitioned_source_releases_slot_after_update() {
        openMigration();
        cluster.isolate(source, sourceReplica);
        set(target, "0 NODE " + id(target));
        cluster.run(500);
        assertThat(source.member().ownerOf(SLOT)).isEqualTo(source.id());
        cluster.heal();
        // All messages from the target to the source are lost, so the source must learn of it from
        // the others.
        cluster.setNetworkRule(
                (from, to, _) -> from == target && to == source ? MemberNetwork.LOST : 1);
        cluster.run(5_000);
        assertThat(source.member().ownerOf(SLOT)).isEqualTo(target.id());
        assertThat(third.eventLog)
                .anyMatch(line -> line.contains("sending an UPDATE message about"));
    }

    @Test
    @DisplayName(
            "47: An epoch collision blocking a migration: as in Redis, an import can complete with a shared epoch")
    void finishing_import_keeps_a_shared_greatest_epoch() {
        var fixture = new MemberFixture();
        var source = fixture.addPeers(2).getFirst();
        source.slots = SlotSet.range(0, 16383);
        source.configEpoch = 5;
        source.currentEpoch = 5;
        source.sendPong();
        fixture.runCommand(m -> m.bumpEpoch(fixture.now).effects());
        fixture.runCommand(m -> setSlot(m, 0, "0 IMPORTING " + source.id.hex(), fixture.now));
        // The source has taken the same epoch as the member. Their IDs decide which one resolves
        // the collision, but only later.
        source.configEpoch = 6;
        source.currentEpoch = 6;
        source.send(new Fail(source.header(0), new NodeId(UNKNOWN_ID)));
        fixture.runCommand(m -> setSlot(m, 0, "0 NODE " + m.myId().hex(), fixture.now));
        assertThat(fixture.member.myConfigEpoch()).isEqualTo(6);
        assertThat(
                        MemberFixture.sentMessages(
                                fixture.member.on(new Event.Saved(), fixture.now), Pong.class))
                .isNotEmpty()
                .allMatch(pong -> pong.header().configEpoch() == 6);
    }

    private List<Pong> pongsWhenSaved(MemberHost host) {
        return MemberFixture.sentMessages(
                host.member().on(new Event.Saved(), cluster.now()), Pong.class);
    }

    private void openMigration() {
        set(target, "0 IMPORTING " + id(source));
        set(source, "0 MIGRATING " + id(target));
    }

    private void set(MemberHost host, String text) {
        set(cluster, host, text);
    }

    private static void set(MemberCluster cluster, MemberHost host, String text) {
        host.execute(setSlot(host.member(), 0, text, cluster.now()));
    }

    private void runFromMaster(MemberHost replica, String text) {
        replica.execute(applyFromMaster(replica, text));
    }

    private List<Effect> applyFromMaster(MemberHost replica, String text) {
        var member = replica.member();
        var request = member.parseSetSlot(List.of(text.split(" ")), _ -> 0, true);
        return member.setSlot(request, _ -> 0, true, cluster.now());
    }

    private List<Effect> applySetSlot(MemberHost host, int keys, String text) {
        return setSlot(host.member(), keys, text, cluster.now());
    }

    private static List<Effect> setSlot(Member member, int keys, String text, long now) {
        var request = member.parseSetSlot(List.of(text.split(" ")), _ -> keys, false);
        return member.setSlot(request, _ -> keys, false, now);
    }

    private static SetSlot parseWithTimeout(String text) {
        return SetSlot.parse(List.of(text.split(" ")), /* acceptsTimeout= */ true);
    }

    private static SetSlot parse(MemberHost host, String text) {
        return host.member().parseSetSlot(List.of(text.split(" ")), _ -> 0, false);
    }

    private static void assertRejected(
            MemberHost host, String slot, String action, String node, String text) {
        var line = (slot + " " + action + " " + node).strip();
        assertThatThrownBy(() -> parse(host, line))
                .isInstanceOf(ClusterCommandException.class)
                .hasMessage("ERR " + text);
    }

    private static String routeOutcome(MemberHost host, int present, int missing, boolean asking) {
        boolean multiKey = present + missing > 1;
        var keys = new OpenSlotRequest(present, missing, multiKey, asking, false);
        var route = host.member().routeOpen(SLOT, Access.WRITE, false, keys);
        return route instanceof Redirect.Serve ? "here" : route.error(false);
    }

    private static int lastSlot(MemberHost host) {
        return host.member().mySlots().ranges().getLast().last();
    }

    private static String id(MemberHost host) {
        return host.id().hex();
    }
}
