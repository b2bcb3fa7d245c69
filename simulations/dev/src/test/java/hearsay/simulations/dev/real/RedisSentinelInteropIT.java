package hearsay.simulations.dev.real;

import static hearsay.simulations.dev.real.SentinelDeployment.Kind.OURS;
import static hearsay.simulations.dev.real.SentinelDeployment.Kind.REDIS;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.tiers.Eventually;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Three redis-sentinels monitor a Hearsay master and its two replicas, as they would
/// redis-servers.
final class RedisSentinelInteropIT {

    private static final List<SentinelDeployment.Kind> HEARSAY_NODES = List.of(OURS, OURS, OURS);
    private static final List<SentinelDeployment.Kind> REDIS_SENTINELS =
            List.of(REDIS, REDIS, REDIS);

    @Test
    void redis_sentinels_fail_over_hearsay_master_and_clients_follow() throws Exception {
        try (var group = SentinelDeployment.of(HEARSAY_NODES, REDIS_SENTINELS)) {
            try (var clients = SentinelClients.of(group)) {
                group.kill(0);

                int promoted = group.awaitMasterAmong(List.of(1, 2));
                group.preventFailover();
                group.awaitReplicaOf(3 - promoted, promoted);
                clients.awaitMaster(promoted);

                group.restart(0);
                group.awaitReplicaOf(0, promoted);
                assertThat(group.node(0, "GET lettuce")).isEqualTo("\"after\"");
                assertThat(Files.readString(group.nodeConf(0)))
                        .contains("replicaof 127.0.0.1 " + group.port(promoted));
            }
        }
    }

    @Test
    void redis_sentinels_promote_replica_with_lowest_nonzero_priority() throws Exception {
        try (var group = SentinelDeployment.of(HEARSAY_NODES, REDIS_SENTINELS)) {
            group.node(1, "CONFIG SET replica-priority 0");
            group.node(2, "CONFIG SET replica-priority 10");
            Eventually.holds(() -> {
                var replicas =
                        group.sentinel(0, "SENTINEL REPLICAS " + SentinelDeployment.MASTER_NAME);
                assertThat(replicas)
                        .containsPattern("slave-priority\\W+10\\b")
                        .containsPattern("slave-priority\\W+0\\b");
            });
            assertThat(group.sentinel(0, "SENTINEL FAILOVER " + SentinelDeployment.MASTER_NAME))
                    .isEqualTo("OK");

            assertThat(group.awaitMasterAmong(List.of(1, 2))).isEqualTo(2);
            group.preventFailover();
            group.awaitReplicaOf(0, 2);
            group.awaitReplicaOf(1, 2);
        }
    }
}
