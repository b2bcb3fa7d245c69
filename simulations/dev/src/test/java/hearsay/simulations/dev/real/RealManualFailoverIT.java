package hearsay.simulations.dev.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import hearsay.gossip.routing.HashSlot;
import hearsay.simulations.dev.real.KeyWriter.WriteResult;
import hearsay.tiers.Eventually;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisMovedDataException;

/// Tests the three forms of CLUSTER FAILOVER while Jedis keeps writing.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class RealManualFailoverIT {

    private OneJvmCluster cluster;

    @BeforeAll
    void startCluster() throws Exception {
        cluster = OneJvmCluster.start(3, 1);
    }

    @AfterAll
    void stopCluster() {
        cluster.close();
    }

    @Test
    void cluster_failover_loses_no_acknowledged_write() throws Exception {
        WriteResult outcome = failover(0, "CLUSTER FAILOVER");
        assertThat(outcome.lost()).isEmpty();
        assertThat(outcome.acknowledgedAfter()).isGreaterThan(100);
    }

    @Test
    void FORCE_needs_no_master_and_TAKEOVER_no_votes() throws Exception {
        assertThat(failover(1, "CLUSTER FAILOVER FORCE").acknowledgedAfter()).isGreaterThan(100);
        assertThat(failover(2, "CLUSTER FAILOVER TAKEOVER").acknowledgedAfter()).isGreaterThan(100);
    }

    @Test
    void master_rejects_cluster_failover() throws Exception {
        int master = cluster.role(0).equals("master") ? 0 : 3;
        assertThat(cluster.call(master, "CLUSTER FAILOVER"))
                .isEqualTo("ERR You should send CLUSTER FAILOVER to a replica");
    }

    /// Fails a shard over. Each shard can be used only once, because a master does not vote again
    /// for replicas of the same master within twice the node timeout.
    ///
    /// @param shard the index of the shard's master; its replica is at index + 3
    private WriteResult failover(int shard, String command) throws Exception {
        int oldMaster = shard;
        int newMaster = shard + 3;
        try (var writer = KeyWriter.start(cluster.port(1), command.replace(' ', '-'))) {
            writer.awaitAcknowledged(200);
            assertThat(cluster.call(newMaster, command)).isEqualTo("OK");
            Eventually.holds(() -> assertThat(cluster.role(newMaster)).isEqualTo("master"));
            Eventually.holds(() -> assertThat(cluster.role(oldMaster)).isEqualTo("slave"));
            assertMoved(oldMaster, newMaster, shard);
            long acknowledgedBefore = writer.acknowledgedCount();
            writer.awaitAcknowledged(acknowledgedBefore + 200);
            WriteResult outcome = writer.stopAndVerify(acknowledgedBefore);
            cluster.awaitHealth();
            return outcome;
        }
    }

    private void assertMoved(int oldMaster, int newMaster, int shard) {
        var key = List.of("b", "c", "foo").get(shard);
        int slot = HashSlot.of(key);
        try (var jedis = new Jedis("127.0.0.1", cluster.port(oldMaster))) {
            var failure = catchThrowable(() -> jedis.get(key));
            assertThat(failure)
                    .isInstanceOf(JedisMovedDataException.class)
                    .hasMessage("MOVED " + slot + " 127.0.0.1:" + cluster.port(newMaster));
        }
    }
}
