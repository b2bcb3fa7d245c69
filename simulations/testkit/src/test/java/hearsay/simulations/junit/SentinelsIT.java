package hearsay.simulations.junit;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.JedisSentinelPool;

@SuppressWarnings("NullAway.Init") // Injected by the extension.
@HearsaySentinel
@DisplayName("@HearsaySentinel")
final class SentinelsIT {

    private Sentinels sentinels;

    @Test
    void client_finds_new_master_after_failover() {
        try (var pool = pool()) {
            try (var jedis = pool.getResource()) {
                jedis.set("order", "12");
            }
            sentinels.awaitReplicated();
            var killedMaster = sentinels.killMaster();
            var successor = sentinels.awaitFailover();
            assertThat(successor).isNotEqualTo(killedMaster);
            assertThat(successor.call("GET", "order").text()).isEqualTo("12");
        }
        try (var pool = pool();
                var jedis = pool.getResource()) {
            assertThat(jedis.get("order")).isEqualTo("12");
        }
    }

    @Test
    void manual_failover_demotes_old_master() {
        var oldMaster = sentinels.master();
        var newMaster = sentinels.failover();
        assertThat(newMaster).isNotEqualTo(oldMaster).isEqualTo(sentinels.master());
        sentinels.awaitHealthy();
        assertThat(oldMaster.call("ROLE").items().get(0).text()).isEqualTo("slave");
        assertThat(sentinels.replicas()).contains(oldMaster);
    }

    @Test
    void selects_nodes_with_scenario_targets() {
        sentinels.acceptDoubt("no-application");
        assertThat(sentinels.nodes("master of slot 0")).containsExactly(sentinels.master());
        assertThat(sentinels.nodes("all replicas"))
                .containsExactlyInAnyOrderElementsOf(sentinels.replicas());
        var paused = sentinels.pause("any sentinel");
        assertThat(paused).hasSize(1).isSubsetOf(sentinels.sentinels()).allMatch(n -> n.isPaused());
        assertThat(sentinels.resume("all")).hasSize(6).noneMatch(n -> n.isPaused());
    }

    private JedisSentinelPool pool() {
        var addresses = Set.copyOf(sentinels.addresses());
        return new JedisSentinelPool(sentinels.masterName(), addresses);
    }
}
