package hearsay.gossip.member;

import static hearsay.gossip.member.VersionedCluster.assertOnlyWith;
import static hearsay.gossip.member.VersionedCluster.sends;

import hearsay.gossip.bus.BusMessage.Pong;
import hearsay.gossip.bus.BusMessage.Update;
import hearsay.gossip.bus.Extensions;
import hearsay.gossip.version.Difference;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Changes of role and slot ownership, with and without each difference.
class RolesByVersionTest {

    @Test
    void demoted_master_hands_over_slots_to_successor() {
        assertOnlyWith(
                Difference.DEMOTED_MASTER_HANDS_OVER_SLOTS,
                cluster -> {
                    announceDemotionOfA(cluster, 11);
                    return cluster.replicaOfA.id.equals(cluster.member.ownerOf(0));
                });
    }

    @Test
    void demoted_master_keeps_slots_until_successor_claims_them() {
        assertOnlyWith(
                Difference.DEMOTED_MASTER_KEEPS_SLOTS,
                cluster -> {
                    announceDemotionOfA(cluster, 11);
                    boolean keepsSlots =
                            cluster.a.id.equals(cluster.member.ownerOf(0))
                                    && cluster.a.flags().equals("slave")
                                    && cluster.replicaOfA.flags().equals("master");
                    cluster.promote(cluster.replicaOfA, 11);
                    return keepsSlots && cluster.replicaOfA.id.equals(cluster.member.ownerOf(0));
                },
                Difference.REPLICA_CLAIMS_ARE_IGNORED);
    }

    /// Redis 7.2.11 and 7.4.7 do this: after the hand-over the new master's claim changes nothing,
    /// so the replica never checks whether it has become a sub-replica.
    @Test
    void sibling_keeps_old_master_if_demotion_arrives_first() {
        assertOnlyWith(
                Difference.DEMOTED_MASTER_HANDS_OVER_SLOTS,
                cluster -> {
                    cluster.becomeReplicaOf(cluster.a);
                    announceDemotionOfA(cluster, 11);
                    cluster.promote(cluster.replicaOfA, 11);
                    cluster.advance(1_000);
                    return cluster.a.id.equals(cluster.member.master());
                });
    }

    @Test
    void master_that_loses_its_last_slot_keeps_the_keys() {
        assertOnlyWith(
                Difference.EMPTY_MASTER_KEEPS_KEYS,
                cluster -> {
                    var settings = GossipSettings.DEFAULT.withReplicaPolicy(false, 10, false);
                    cluster.fixture.runCommand(m -> m.configure(settings, cluster.fixture.now));
                    cluster.addSlots();
                    cluster.c.slots = cluster.c.slots.union(cluster.member.mySlots());
                    return cluster.promote(cluster.c, 11).stream()
                                    .noneMatch(Effect.DropKeysInSlots.class::isInstance)
                            && cluster.member.isMaster()
                            && cluster.member.mySlots().isEmpty();
                });
    }

    @Test
    void refuses_to_import_slot_from_itself() {
        assertOnlyWith(
                Difference.SETSLOT_REJECTS_MYSELF,
                cluster -> {
                    try {
                        cluster.setSlot(0, "IMPORTING", cluster.member.myId());
                        return false;
                    } catch (ClusterCommandException refused) {
                        return String.valueOf(refused.getMessage())
                                .endsWith("Target node is myself");
                    }
                });
    }

    @Test
    void info_counts_failed_nodes_and_failed_voters() {
        assertOnlyWith(
                Difference.CLUSTER_INFO_COUNTS_FAILING_NODES,
                cluster -> {
                    cluster.fail(cluster.a);
                    cluster.fail(cluster.replicaOfB);
                    String info = cluster.member.info();
                    return info.contains("cluster_nodes_fail:2")
                            && info.contains("cluster_voting_nodes_fail:1");
                });
    }

    @Test
    void stale_demotion_does_not_undo_promotion() {
        assertOnlyWith(
                Difference.STALE_DEMOTION_IS_IGNORED,
                cluster -> {
                    cluster.promote(cluster.replicaOfA, 11);
                    announceDemotionOfA(cluster, 11);
                    cluster.replicaOfA.master = cluster.a.id;
                    cluster.replicaOfA.configEpoch = 1;
                    cluster.replicaOfA.sendPing();
                    return cluster.replicaOfA.id.equals(cluster.member.ownerOf(0));
                });
    }

    @Test
    void ignores_demotion_older_than_sender_epoch() {
        assertOnlyWith(
                Difference.DEMOTION_MUST_MATCH_SENDERS_EPOCH,
                cluster -> {
                    cluster.promote(cluster.replicaOfA, 11);
                    cluster.replicaOfA.becomeReplicaOf(cluster.a);
                    cluster.replicaOfA.sendPing();
                    return cluster.replicaOfA.id.equals(cluster.member.ownerOf(0));
                },
                Difference.STALE_DEMOTION_IS_IGNORED);
    }

    @Test
    void replica_with_stale_claim_receives_no_update() {
        assertOnlyWith(
                Difference.REPLICA_CLAIMS_ARE_IGNORED,
                cluster -> {
                    cluster.b.slots = cluster.b.slots.with(0);
                    cluster.b.configEpoch = 11;
                    cluster.b.sendPing();
                    return !sends(cluster.replicaOfA.sendPing(), Update.class);
                });
    }

    @Test
    void sub_replica_follows_grandmaster_without_slot_claim() {
        assertOnlyWith(
                Difference.SUB_REPLICA_FOLLOWS_ROLE_CHANGE,
                cluster -> {
                    becomeSubReplica(cluster);
                    cluster.advance(1_000);
                    return cluster.b.id.equals(cluster.member.master());
                });
    }

    @Test
    void replica_stays_in_shard_when_migration_is_disabled() {
        assertOnlyWith(
                Difference.SHARD_ID_DECIDES_FOLLOWING,
                cluster -> {
                    var settings = GossipSettings.DEFAULT.withReplicaPolicy(false, 10, false);
                    cluster.fixture.runCommand(m -> m.configure(settings, cluster.fixture.now));
                    cluster.becomeReplicaOf(cluster.a);
                    cluster.replicaOfB.extensions =
                            new Extensions("", "", cluster.replicaOfB.id, List.of());
                    cluster.replicaOfB.slots = cluster.a.slots;
                    cluster.promote(cluster.replicaOfB, 11);
                    return cluster.a.id.equals(cluster.member.master());
                });
    }

    @Test
    void replica_resets_offset_only_on_shard_change() {
        assertOnlyWith(
                Difference.SHARD_CHANGE_FORGETS_OFFSET,
                cluster -> {
                    cluster.becomeReplicaOf(cluster.a);
                    return !cluster.promote(cluster.replicaOfA, 11)
                                    .contains(new Effect.ForgetOffset())
                            && cluster.replicate(cluster.b).contains(new Effect.ForgetOffset());
                });
    }

    @Test
    void cluster_replicate_is_broadcast_once() {
        assertOnlyWith(
                Difference.REPLICATE_IS_BROADCAST,
                cluster -> {
                    return isBroadcast(cluster, cluster.replicate(cluster.a))
                            && cluster.replicate(cluster.a).isEmpty();
                });
    }

    @Test
    void replica_broadcasts_switch_to_new_slot_owner() {
        assertOnlyWith(
                Difference.DEMOTION_IS_BROADCAST,
                cluster -> {
                    cluster.becomeReplicaOf(cluster.a);
                    return isBroadcast(cluster, cluster.promote(cluster.replicaOfA, 11));
                });
    }

    @Test
    void sub_replica_broadcasts_switch_to_grandmaster() {
        assertOnlyWith(
                Difference.REPLICA_MOVE_IS_BROADCAST,
                cluster -> {
                    return isBroadcast(cluster, becomeSubReplica(cluster));
                },
                Difference.SUB_REPLICA_FOLLOWS_ROLE_CHANGE);
    }

    @Test
    void import_continues_from_promoted_replica() {
        assertOnlyWith(
                Difference.OPEN_SLOTS_FOLLOW_FAILOVER,
                cluster -> {
                    cluster.becomeVoter();
                    cluster.setSlot(0, "importing", cluster.a);
                    cluster.promote(cluster.replicaOfA, 11);
                    return cluster.replicaOfA.id.equals(cluster.member.ownerOf(0))
                            && cluster.member
                                    .openSlots()
                                    .getFirst()
                                    .node()
                                    .equals(cluster.replicaOfA.id.hex());
                },
                Difference.CLAIMS_END_IMPORTS);
    }

    @Test
    void import_completes_when_source_releases_slot() {
        assertOnlyWith(
                Difference.CLAIMS_END_IMPORTS,
                cluster -> {
                    cluster.becomeVoter();
                    cluster.setSlot(0, "importing", cluster.a);
                    cluster.a.slots = cluster.a.slots.without(0);
                    cluster.a.sendPing();
                    return cluster.member.mySlots().contains(0) && !cluster.member.isOpen(0);
                },
                Difference.OPEN_SLOTS_FOLLOW_FAILOVER);
    }

    @Test
    void import_ends_when_third_shard_claims_slot() {
        assertOnlyWith(
                Difference.CLAIMS_END_IMPORTS,
                cluster -> {
                    cluster.becomeVoter();
                    cluster.setSlot(0, "importing", cluster.a);
                    cluster.b.slots = cluster.b.slots.with(0);
                    cluster.b.configEpoch = 11;
                    cluster.b.sendPing();
                    return cluster.b.id.equals(cluster.member.ownerOf(0))
                            && !cluster.member.isOpen(0);
                },
                Difference.OPEN_SLOTS_FOLLOW_FAILOVER);
    }

    @Test
    void cluster_shards_lists_slots_while_old_master_is_down() {
        assertOnlyWith(
                Difference.SHARDS_SKIPS_FAILED_MASTER,
                cluster -> {
                    cluster.fail(cluster.a);
                    cluster.promote(cluster.replicaOfA, 11);
                    return cluster.member.shards().stream()
                            .anyMatch(shard -> shard.slots().equals(cluster.a.slots.ranges()));
                });
    }

    private static void announceDemotionOfA(VersionedCluster cluster, long epoch) {
        cluster.a.master = cluster.replicaOfA.id;
        cluster.a.configEpoch = epoch;
        cluster.a.sendPing();
    }

    /// Makes the member a replica of A, and then A a replica of B.
    private static List<Effect> becomeSubReplica(VersionedCluster cluster) {
        cluster.becomeReplicaOf(cluster.a);
        cluster.a.becomeReplicaOf(cluster.b);
        return cluster.a.sendPing();
    }

    private static boolean isBroadcast(VersionedCluster cluster, List<Effect> effects) {
        return MemberFixture.sentMessages(effects, cluster.c.link()).stream()
                .anyMatch(Pong.class::isInstance);
    }
}
