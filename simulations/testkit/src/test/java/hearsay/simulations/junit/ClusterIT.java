package hearsay.simulations.junit;

import static hearsay.gossip.bus.BusMessage.Type.VOTE;
import static hearsay.gossip.bus.BusMessage.Type.VOTE_REQUEST;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@SuppressWarnings("NullAway.Init") // Injected by the extension.
@HearsayCluster
@DisplayName("A cluster in the test's JVM")
final class ClusterIT {

    private static final int SLOT = Cluster.slot("foo");

    private Cluster cluster;

    @Test
    void cluster_starts_with_all_replicas_in_sync() {
        cluster.acceptDoubt("no-application");
        assertThat(cluster.nodes()).hasSize(6).allMatch(ClusterNode::isUp);
        assertThat(cluster.addresses()).hasSize(6).contains(cluster.address());
        for (var node : cluster.nodes()) {
            assertThat(node.call("CLUSTER", "INFO").text())
                    .contains("cluster_state:ok", "cluster_known_nodes:6", "cluster_size:3");
        }
        for (var replica : cluster.replicas(SLOT)) {
            assertThat(replica.call("INFO", "replication").text())
                    .contains("role:slave", "master_link_status:up");
        }
        assertThat(cluster.master(SLOT).call("SET", "foo", "bar").text()).isEqualTo("OK");
    }

    @Test
    void killed_master_is_replaced_and_rejoins_as_replica() {
        cluster.acceptDoubt("no-application");
        var oldMaster = cluster.killMaster(SLOT);
        assertThat(oldMaster.isUp()).isFalse();
        assertThat(cluster.addresses()).doesNotContain(oldMaster.address());

        var successor = cluster.awaitFailover(SLOT);
        assertThat(successor).isNotEqualTo(oldMaster).isEqualTo(cluster.master(SLOT));
        assertThat(successor.call("SET", "foo", "bar").text()).isEqualTo("OK");

        oldMaster.restart();
        cluster.awaitHealthy();
        assertThat(cluster.replicas(SLOT)).containsExactly(oldMaster);
        assertThat(oldMaster.call("GET", "foo").text())
                .isEqualTo("MOVED " + SLOT + " " + successor.address());
    }

    @Test
    void paused_master_is_replaced_and_demoted_on_resume() {
        var pausedMaster = cluster.master(SLOT);
        pausedMaster.pause();
        assertThat(pausedMaster.isPaused()).isTrue();
        var successor = cluster.awaitFailover(SLOT);
        pausedMaster.resume();
        cluster.awaitHealthy();
        assertThat(pausedMaster.isMaster()).isFalse();
        assertThat(cluster.replicas(SLOT)).containsExactly(pausedMaster);
        assertThat(successor.isMaster()).isTrue();
    }

    @Test
    void manual_failover_preserves_data() {
        var oldMaster = cluster.master(SLOT);
        oldMaster.call("SET", "foo", "kept");
        var newMaster = cluster.failover(SLOT);
        assertThat(newMaster).isNotEqualTo(oldMaster);
        assertThat(newMaster.call("GET", "foo").text()).isEqualTo("kept");
    }

    @Test
    void isolated_master_is_replaced() {
        var isolatedMaster = cluster.master(SLOT);
        cluster.isolate(isolatedMaster);
        cluster.awaitDown(isolatedMaster);
        assertThat(isolatedMaster.call("GET", "foo").text())
                .isEqualTo("CLUSTERDOWN The cluster is down");
        var successor = cluster.awaitFailover(SLOT);
        cluster.heal();
        cluster.awaitHealthy();
        assertThat(cluster.replicas(SLOT)).containsExactly(isolatedMaster);
        assertThat(successor.call("GET", "foo").pretty()).isEqualTo("(nil)");
    }

    @Test
    void partitioned_replica_catches_up_after_heal() {
        var master = cluster.master(SLOT);
        var replica = cluster.replica(SLOT);
        cluster.partition(List.of(master), List.of(replica));
        master.call("SET", "foo", "late");
        assertThat(master.call("WAIT", "1", "200").text()).isEqualTo("0");
        cluster.heal();
        assertThat(master.call("WAIT", "1", "10000").text()).isEqualTo("1");
    }

    @Test
    void dropped_vote_requests_prevent_failover() {
        var dropFault = cluster.bus().drop(VOTE_REQUEST);
        var killedMaster = cluster.killMaster(SLOT);
        dropFault.awaitCaught(2); // One for each master that could vote.
        assertThat(cluster.master(SLOT)).isEqualTo(killedMaster);
        dropFault.end();
        assertThat(cluster.awaitFailover(SLOT)).isNotEqualTo(killedMaster);
    }

    @Test
    void delayed_votes_delay_failover() {
        var delayFault = cluster.bus().delay(VOTE, Duration.ofSeconds(1));
        cluster.killMaster(SLOT);
        delayFault.awaitCaught(2);
        long matchedAtNanos = System.nanoTime();
        cluster.awaitFailover(SLOT);
        assertThat(Duration.ofNanos(System.nanoTime() - matchedAtNanos))
                .isGreaterThan(Duration.ofMillis(900));
    }

    @Test
    void event_log_lists_commands_and_elections_but_no_heartbeats() {
        var master = cluster.master(SLOT);
        master.call("SET", "foo", "bar");
        assertThat(master.call("WAIT", "1", "10000").text())
                .isEqualTo("1"); // Confirmed by REPLCONF ACK.
        cluster.killMaster(SLOT);
        var successor = cluster.awaitFailover(SLOT);
        assertThat(cluster.eventLog())
                .contains("is sent SET foo bar")
                .doesNotContain("REPLCONF")
                .contains("--- killed")
                .containsPattern(
                        "\\d +%d +Starting a failover election".formatted(successor.port()))
                .containsPattern(" %d +Failover election won".formatted(successor.port()));
    }
}
