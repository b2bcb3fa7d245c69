package hearsay.simulations.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.tiers.Eventually;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.Jedis;

/// Tests `loseWrites` against the data of the new master. The timeouts are long, so the failovers
/// cannot depend on them.
final class WriteLossIT {

    @Test
    @HearsayCluster(masters = 2, replicas = 2, nodeTimeoutMillis = 60_000)
    void a_cluster_loses_exactly_the_writes_since_the_injection(Cluster cluster) {
        assertThatThrownBy(cluster::loseWrites).hasMessageContaining("several masters");
        assertLosesLaterWrites(cluster, "master of key a");
        assertThat(cluster.awaitFailover(Cluster.slot("a")).isMaster()).isTrue();
    }

    @Test
    @HearsaySentinel(downAfterMillis = 60_000)
    void sentinels_lose_exactly_the_writes_since_the_injection(Sentinels sentinels) {
        assertLosesLaterWrites(sentinels, "master");
    }

    @Test
    @HearsayManagedPrimary(replicas = 2, downAfterMillis = 60_000)
    void a_managed_primary_loses_exactly_the_writes_since_the_injection(ManagedPrimary primary) {
        assertLosesLaterWrites(primary, "master");
    }

    private static void assertLosesLaterWrites(NodeSet<? extends NodeByPort> nodes, String target) {
        NodeByPort master = nodes.nodes(target).getFirst();
        master.call("SET", "a", "1");
        master.call("SET", "{a}expiring", "1", "PX", "300");
        var loss = nodes.loseWrites(target);
        master.call("INCR", "a");
        master.call("EVAL", "redis.call('INCR', KEYS[1]) redis.call('INCR', KEYS[1])", "1", "a");
        master.call("SET", "a", "refused", "NX");
        master.call("SPUBLISH", "a", "message");
        Eventually.holds(
                () -> assertThat(master.call("EXISTS", "{a}expiring").text()).isEqualTo("0"));

        assertThat(loss.failover()).isEqualTo(2);
        assertThat(master.isUp()).isFalse();
        assertThat(nodes.nodes(target).getFirst().call("GET", "a").text()).isEqualTo("1");
    }

    @Test
    void the_loss_lists_the_connections_and_commands_of_the_application() {
        try (var primary = ManagedPrimary.start();
                var jedis = new Jedis(primary.master().host(), primary.master().port(), 30_000)) {
            var loss = primary.loseWrites();
            jedis.incr("n");

            assertThat(loss.failover()).isEqualTo(1);
            assertThat(loss.connections()).hasSize(1);
            assertThat(loss.commands()).hasSize(1);
        }
    }

    @Test
    @HearsayManagedPrimary
    void the_count_includes_writes_that_race_with_the_injection(ManagedPrimary primary)
            throws InterruptedException {
        var master = primary.master();
        var isDone = new AtomicBoolean();
        var writer =
                Thread.ofPlatform()
                        .start(() -> {
                            try (var jedis = new Jedis(master.host(), master.port(), 30_000)) {
                                while (!isDone.get()) jedis.incr("n");
                            }
                        });
        Eventually.holds(() -> assertThat(master.call("EXISTS", "n").text()).isEqualTo("1"));
        var loss = primary.loseWrites();
        isDone.set(true);
        writer.join();
        long written = Long.parseLong(master.call("INCR", "n").text());

        long lost = loss.failover();
        assertThat(primary.master().call("GET", "n").text()).isEqualTo("" + (written - lost));
    }
}
