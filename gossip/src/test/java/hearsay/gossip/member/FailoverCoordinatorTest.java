package hearsay.gossip.member;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.gossip.bus.BusMessage;
import hearsay.gossip.harness.MemberCluster;
import hearsay.gossip.harness.MemberHost;
import hearsay.gossip.member.Member.FailoverKind;
import hearsay.gossip.model.NodeId;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("When a master crashes")
class FailoverCoordinatorTest {

    private static final long T = 2_000;
    private static final GossipSettings SETTINGS = GossipSettings.DEFAULT.withNodeTimeoutMillis(T);

    @Test
    @DisplayName(
            "25, 26, 27: it is suspected after T, marked FAIL by a majority, and FAIL is broadcast")
    void crashed_master_is_marked_pfail_then_fail() {
        var cluster = MemberCluster.createFormed(1, 3, 0, SETTINGS);
        var master = cluster.hosts.get(0);
        var id = master.id();
        cluster.crash(master);
        var observer = cluster.hosts.get(1);
        long pfailMillis =
                cluster.await("PFAIL", 2 * T, () -> flagsOf(observer, id).contains("fail"));
        assertThat(pfailMillis).isBetween(T / 2, T + T / 2 + 300);
        cluster.await(
                "FAIL everywhere",
                2 * T,
                () ->
                        flagsOf(observer, id).equals("master,fail")
                                && flagsOf(cluster.hosts.get(2), id).equals("master,fail"));
        assertThat(cluster.log())
                .contains("Marking node " + id + " () as failing (quorum reached).");
        cluster.await("state fail", 200, () -> !observer.member().isOk());
    }

    @Test
    @DisplayName(
            "32-37: its replica is elected within about two seconds and takes its slots, and all nodes agree")
    void replica_takes_over_after_master_crash() {
        for (int seed = 0; seed < 20; seed++) {
            var cluster = MemberCluster.createFormed(seed, 3, 1, SETTINGS);
            var master = cluster.hosts.get(0);
            var replica = cluster.hosts.get(3);
            var slots = master.member().mySlots();
            cluster.crash(master);
            long elapsedMillis =
                    cluster.await("promotion", 10_000, () -> replica.member().isMaster());
            // T/2 to T until a ping is pending, T until PFAIL, then gossip, then 500 to 1000 ms of
            // election delay.
            assertThat(elapsedMillis).isBetween(T + 500, 2 * T + 2_000);
            cluster.await("agreement", 500, cluster::isConverged);
            assertThat(replica.member().mySlots()).isEqualTo(slots);
            assertThat(replica.member().myConfigEpoch()).isEqualTo(replica.member().currentEpoch());
            assertThat(String.join("\n", replica.eventLog))
                    .contains("Start of election delayed for")
                    .contains("Starting a failover election for epoch 7.")
                    .contains("Failover election won: I'm the new master.")
                    .contains("configEpoch set to 7 after successful failover");
        }
    }

    @Test
    @DisplayName("36: a vote is saved to disk before it is sent")
    void voter_persists_vote_before_sending_it() {
        var cluster = MemberCluster.createFormed(3, 3, 1, SETTINGS);
        cluster.setNetworkRule((from, _, message) -> {
            if (message instanceof BusMessage.Vote) {
                assertThat(from.syncedConf)
                        .contains("lastVoteEpoch " + message.header().currentEpoch());
            }
            return 1;
        });
        cluster.crash(cluster.hosts.get(0));
        cluster.await("promotion", 10_000, () -> cluster.hosts.get(3).member().isMaster());
    }

    @Test
    @DisplayName(
            "39: after a restart, it keeps its ID and becomes a replica of the node that took its slots")
    void replaced_master_rejoins_as_replica() {
        var cluster = MemberCluster.createFormed(4, 3, 1, SETTINGS);
        var master = cluster.hosts.get(0);
        var replica = cluster.hosts.get(3);
        var id = master.id();
        cluster.crash(master);
        cluster.await("promotion", 10_000, () -> replica.member().isMaster());
        cluster.restart(master, true);
        cluster.await("demotion", 5_000, () -> !master.member().isMaster());
        assertThat(master.id()).isEqualTo(id);
        assertThat(master.member().master()).isEqualTo(replica.id());
        cluster.await(
                "one shard",
                2_000,
                () -> master.member().myShardId().equals(replica.member().myShardId()));
        assertThat(master.eventLog)
                .anyMatch(line ->
                        line.startsWith(
                                "Configuration change detected. Reconfiguring myself as a"
                                        + " replica of "
                                        + replica.id()));
        cluster.await("agreement", 10_000, cluster::isConverged);
        cluster.await(
                "no FAIL left",
                10_000,
                () ->
                        cluster.hosts.stream()
                                .allMatch(h -> !h.member().nodes(false).contains("fail")));
    }

    @Test
    @DisplayName("29: a master that was not replaced recovers after 2 T, not earlier")
    void clears_fail_of_unreplaced_master_after_two_timeouts() {
        var cluster = MemberCluster.createFormed(5, 3, 0, SETTINGS);
        var master = cluster.hosts.get(0);
        var observer = cluster.hosts.get(1);
        var id = master.id();
        cluster.isolate(master);
        cluster.await("FAIL", 10_000, () -> flagsOf(observer, id).equals("master,fail"));
        cluster.heal();
        long elapsedMillis =
                cluster.await("pardon", 20_000, () -> flagsOf(observer, id).equals("master"));
        assertThat(elapsedMillis).isGreaterThan(2 * T - 1_000);
        cluster.await("agreement", 10_000, cluster::isConverged);
    }

    @Test
    @DisplayName(
            "26, 31: a minority cannot mark a node FAIL or elect one, and reports the cluster as down")
    void minority_cannot_mark_fail_or_win_election() {
        var cluster = MemberCluster.createFormed(6, 3, 1, SETTINGS);
        var isolatedMaster = cluster.hosts.get(0);
        var isolatedReplica = cluster.hosts.get(4); // a replica of master 1
        cluster.isolate(isolatedMaster, isolatedReplica);
        cluster.run(10 * T);
        assertThat(isolatedMaster.member().isOk()).isFalse();
        assertThat(isolatedReplica.member().isMaster()).isFalse();
        assertThat(isolatedMaster.member().nodes(false))
                .contains("fail?")
                .doesNotContain("master,fail ");
        assertThat(cluster.hosts.get(3).member().isMaster()).isTrue();
        cluster.heal();
        cluster.await("agreement", 20_000, cluster::isConverged);
        assertThat(isolatedMaster.member().isMaster()).isFalse();
    }

    @Test
    @DisplayName("34: of two replicas, the one with more data starts its election first")
    void elects_replica_with_highest_offset() {
        for (int seed = 0; seed < 10; seed++) {
            var cluster = MemberCluster.createFormed(seed, 3, 2, SETTINGS);
            var master = cluster.hosts.get(0);
            var laggingReplica = cluster.hosts.get(3);
            var upToDateReplica = cluster.hosts.get(6);
            cluster.crash(master);
            laggingReplica.offset = 50;
            upToDateReplica.offset = 70;
            cluster.await("promotion", 20_000, () -> upToDateReplica.member().isMaster());
            cluster.await("agreement", 2_000, cluster::isConverged);
            cluster.await(
                    "the other follows",
                    2_000,
                    () -> upToDateReplica.id().equals(laggingReplica.member().master()));
        }
    }

    @Test
    @DisplayName("33: a replica with stale data starts no election, and logs why")
    void replica_with_stale_data_is_not_promoted_and_logs_reason() {
        var settings = SETTINGS.withReplicaPolicy(false, 1, true);
        var cluster = MemberCluster.createFormed(7, 3, 1, settings);
        var master = cluster.hosts.get(0);
        var replica = cluster.hosts.get(3);
        cluster.dropMessages(BusMessage.Vote.class);
        cluster.crash(master);
        cluster.run(20_000);
        cluster.setLossAndDelay(0, 3);
        cluster.run(20_000);
        assertThat(replica.member().isMaster()).isFalse();
        assertThat(String.join("\n", replica.eventLog))
                .contains("Currently unable to failover: Disconnected from master for longer");
    }

    @Test
    @DisplayName("38: an election without enough votes expires and is retried")
    void retries_election_without_quorum() {
        var cluster = MemberCluster.createFormed(8, 3, 1, SETTINGS);
        var replica = cluster.hosts.get(3);
        cluster.dropMessages(BusMessage.Vote.class);
        cluster.crash(cluster.hosts.get(0));
        cluster.run(12_000);
        assertThat(replica.member().isMaster()).isFalse();
        cluster.setLossAndDelay(0, 3);
        cluster.await("promotion", 20_000, () -> replica.member().isMaster());
        assertThat(String.join("\n", replica.eventLog))
                .contains("Starting a failover election for epoch 7.")
                .contains("Starting a failover election for epoch 8.")
                .contains("Currently unable to failover: Waiting for votes")
                .contains("Needed quorum: 2. Number of votes received so far: 0");
    }

    @Test
    @DisplayName("41: CLUSTER FAILOVER swaps the roles without data loss, in well under a second")
    void manual_failover_waits_for_master_offset() {
        var cluster = MemberCluster.createFormed(9, 3, 1, SETTINGS);
        var master = cluster.hosts.get(0);
        var replica = cluster.hosts.get(3);
        master.offset = 12_345;
        replica.execute(replica.member().failover(FailoverKind.NORMAL, cluster.now()));
        cluster.await("pause", 100, () -> master.paused);
        long elapsedMillis = cluster.await("promotion", 1_000, () -> replica.member().isMaster());
        assertThat(elapsedMillis).isLessThan(600);
        assertThat(replica.offset).isEqualTo(12_345);
        cluster.await("demotion", 1_000, () -> !master.member().isMaster());
        assertThat(master.paused).isFalse();
        cluster.await("agreement", 1_000, cluster::isConverged);
        assertThat(String.join("\n", replica.eventLog))
                .contains("Manual failover user request accepted.")
                .contains("Received replication offset for paused master manual failover: 12345")
                .contains("All master replication stream processed, manual failover can start.")
                .contains("Start of election delayed for 0 milliseconds (rank #0, offset 12345).");
        // Fail back, once the new master has learned that it has a replica.
        cluster.run(T);
        master.execute(master.member().failover(FailoverKind.NORMAL, cluster.now()));
        cluster.await("the way back", 6_000, () -> master.member().isMaster());
        cluster.await("agreement", 1_000, cluster::isConverged);
    }

    @Test
    @DisplayName("41: a manual failover times out after 5 s if the master does not answer")
    void manual_failover_times_out_after_five_seconds() {
        var cluster = MemberCluster.createFormed(10, 3, 1, SETTINGS);
        var replica = cluster.hosts.get(3);
        cluster.dropMessages(BusMessage.ManualFailoverStart.class);
        replica.execute(replica.member().failover(FailoverKind.NORMAL, cluster.now()));
        assertThat(replica.member().isManualFailoverInProgress()).isTrue();
        cluster.run(5_200);
        assertThat(replica.member().isManualFailoverInProgress()).isFalse();
        assertThat(replica.eventLog).contains("Manual failover timed out.");
    }

    @Test
    @DisplayName("41: FORCE needs votes but not the master")
    void forced_failover_promotes_replica() {
        var cluster = MemberCluster.createFormed(11, 3, 1, SETTINGS);
        var replica = cluster.hosts.get(3);
        replica.execute(replica.member().failover(FailoverKind.FORCE, cluster.now()));
        cluster.await("promotion", 1_000, () -> replica.member().isMaster());
        cluster.await("agreement", 1_000, cluster::isConverged);
        cluster.await("demotion", 1_000, () -> !cluster.hosts.get(0).member().isMaster());
    }

    @Test
    @DisplayName("41: TAKEOVER needs no votes")
    void takeover_succeeds_without_votes() {
        var cluster = MemberCluster.createFormed(12, 3, 1, SETTINGS);
        var replica = cluster.hosts.get(3);
        for (int i = 0; i < 3; i++) cluster.crash(cluster.hosts.get(i));
        replica.execute(replica.member().failover(FailoverKind.TAKEOVER, cluster.now()));
        assertThat(replica.member().isMaster()).isTrue();
        assertThat(replica.member().myConfigEpoch()).isEqualTo(7);
        assertThat(replica.member().mySlots().size()).isGreaterThan(5_000);
    }

    @Test
    @DisplayName("41: CLUSTER FAILOVER rejects invalid requests with Redis' errors")
    void cluster_failover_errors_match_redis() {
        var cluster = MemberCluster.createFormed(13, 3, 1, SETTINGS);
        var master = cluster.hosts.get(0);
        var replica = cluster.hosts.get(3);
        assertThatThrownBy(() -> master.member().failover(FailoverKind.NORMAL, cluster.now()))
                .hasMessage("ERR You should send CLUSTER FAILOVER to a replica");
        cluster.crash(master);
        cluster.dropMessages(BusMessage.Vote.class);
        cluster.await("FAIL", 10_000, () -> replica.member().nodes(false).contains("master,fail "));
        assertThatThrownBy(() -> replica.member().failover(FailoverKind.NORMAL, cluster.now()))
                .hasMessage("ERR Master is down or failed, please use CLUSTER FAILOVER FORCE");
    }

    private static String flagsOf(MemberHost observer, NodeId nodeId) {
        return observer.member()
                .nodes(false)
                .lines()
                .filter(line -> line.startsWith(nodeId.hex()))
                .map(line -> line.split(" ", -1)[2])
                .findFirst()
                .orElse("");
    }
}
