package hearsay.simulations.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

/// Tests the faults of a [Cluster] that take a target in scenario syntax.
@HearsayCluster
final class TargetsIT {

    @Test
    void crashed_replica_can_be_selected_by_role_for_restart(Cluster cluster) {
        cluster.acceptDoubt("no-application");
        var replica = cluster.replica(0);

        assertThat(cluster.crash("replica of slot 0")).containsExactly(replica);
        assertThat(replica.isUp()).isFalse();
        assertThat(cluster.restart("replicas of slot 0")).containsExactly(replica);
        assertThat(replica.isUp()).isTrue();
    }

    @Test
    void isolated_master_is_replaced(Cluster cluster) {
        var replica = cluster.replica(0);

        cluster.isolate("master of slot 0");

        assertThat(cluster.awaitFailover(0)).isEqualTo(replica);
        assertThat(cluster.nodes("master of slot 0")).containsExactly(replica);
    }

    @Test
    void failover_promotes_selected_replica(Cluster cluster) {
        var replica = cluster.replica(0);

        assertThatThrownBy(() -> cluster.failover("all masters"))
                .hasMessageContaining("must match one running replica");
        assertThat(cluster.failover("best replica of slot 0")).isEqualTo(replica);
        assertThat(cluster.master(0)).isEqualTo(replica);
        assertThat(cluster.awaitFailover(0)).isEqualTo(replica);

        var otherReplica = cluster.replica(16383);
        assertThat(cluster.failover("master of slot 16383")).isEqualTo(otherReplica);
    }
}
