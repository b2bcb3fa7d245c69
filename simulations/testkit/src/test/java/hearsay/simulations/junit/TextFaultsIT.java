package hearsay.simulations.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.client.connection.Reply;
import hearsay.gossip.routing.HashSlot;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

/// The test kit takes faults in the words of the scenario language.
@HearsayCluster(masters = 2, nodeTimeoutMillis = 60_000)
final class TextFaultsIT {

    @Test
    void clock_jump_expires_a_key(Cluster cluster) {
        var master = cluster.master(HashSlot.of("lock".getBytes(StandardCharsets.UTF_8)));
        master.call("SET", "lock", "mine", "EX", "30");

        cluster.inject("clock-jump = all, by = 31s");

        assertThat(master.call("EXISTS", "lock").text()).isEqualTo("0");
    }

    @Test
    void full_disk_fails_a_save_until_the_nodes_are_healed(Cluster cluster) {
        cluster.acceptDoubt("no-application");
        var fault = cluster.inject("full-disk = master of slot 0");
        assertThat(cluster.master(0).call("SAVE")).isInstanceOf(Reply.Failure.class);
        fault.awaitApplied(1);

        cluster.heal();

        assertThat(cluster.master(0).call("SAVE").text()).isEqualTo("OK");
    }

    @Test
    void pause_that_resume_has_cut_short_does_not_prolong_the_next(Cluster cluster) {
        cluster.acceptDoubt("no-application");
        var node = cluster.master(0);
        cluster.inject("pause = " + node.port());
        node.resume();

        cluster.inject("pause = " + node.port()).end();

        assertThat(node.isPaused()).isFalse();
    }

    @Test
    void node_without_power_is_down_until_restart_starts_it(Cluster cluster) {
        var node = cluster.master(0);
        cluster.inject("power-cut = " + node.port());
        cluster.heal();
        node.resume();
        assertThat(node.isUp()).isFalse();
        assertThatThrownBy(node::pause).hasMessageContaining("is down");

        node.restart();

        assertThat(node.call("PING").text()).isEqualTo("PONG");
    }

    @Test
    void power_cut_does_not_outlast_its_test(Cluster cluster) {
        cluster.acceptDoubt("no-application");
        var node = cluster.master(0);
        cluster.inject("power-cut = " + node.port());

        cluster.group().renew(null);

        assertThat(node.isUp()).isTrue();
    }

    @Test
    void renewed_cluster_has_all_its_links(Cluster cluster) {
        for (int round = 0; round < 50; round++) {
            cluster.master(0).kill();
            cluster.group().renew(null);
            for (var node : cluster.nodes())
                assertThat(node.call("CLUSTER", "NODES").text()).doesNotContain("disconnected");
        }
    }

    /// A node of a cluster would not do, because gossip can make it save nodes.conf at any time.
    @Test
    void fault_without_effect_fails_the_test() {
        try (var redis = Redis.start()) {
            redis.inject("full-disk = all");

            assertThat(redis.takeUnappliedFaults())
                    .hasMessageContaining("no node wrote to the disk");
        }
    }

    @Test
    void failover_and_reshard_are_complete_on_return(Cluster cluster) {
        cluster.acceptDoubt("no-application");
        int oldMaster = cluster.master(0).port();

        var failover = cluster.inject("failover = master of slot 0");
        assertThat(failover.ports())
                .containsExactly(cluster.master(0).port())
                .doesNotContain(oldMaster);

        assertThat(cluster.inject("reshard = master of slot 16383, slots = 0-2").applied())
                .isEqualTo(3);
        assertThat(cluster.master(2).port()).isEqualTo(cluster.master(16383).port());
    }

    @Test
    void fault_of_another_runtime_is_refused_with_one_that_has_it(Cluster cluster) {
        assertThatThrownBy(() -> cluster.inject("busy = any master"))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContainingAll("long commands", "it works with the simulator");
    }

    @Test
    void malformed_line_is_refused_with_an_example(Cluster cluster) {
        assertThatThrownBy(() -> cluster.inject("pause master"))
                .hasMessageContaining("pause = master, for = 2s");
        assertThatThrownBy(() -> cluster.inject("pause = all, fro = 2s"))
                .hasMessageContaining("fro");
    }
}
