package hearsay.simulations.dev.real;

import static hearsay.simulations.dev.real.SentinelDeployment.Kind.OURS;
import static hearsay.simulations.dev.real.SentinelDeployment.Kind.REDIS;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.tiers.Eventually;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Hearsay and Redis Sentinels monitor the same master and must agree.
final class MixedSentinelsIT {

    @Test
    void mixed_sentinels_fail_over_redis_master_to_hearsay_replica() throws Exception {
        try (var group =
                SentinelDeployment.of(List.of(REDIS, OURS, OURS), List.of(OURS, OURS, REDIS))) {
            try (var clients = SentinelClients.of(group)) {
                group.kill(0);

                int promoted = group.awaitMasterAmong(List.of(1, 2));
                group.preventFailover();
                group.awaitReplicaOf(3 - promoted, promoted);
                clients.awaitMaster(promoted);
                group.restart(0);
                group.awaitReplicaOf(0, promoted);
                for (int i = 0; i < 3; i++) {
                    assertThat(Files.readString(group.sentinelConf(i)))
                            .contains("sentinel monitor mymaster 127.0.0.1 " + group.port(promoted))
                            .contains("sentinel leader-epoch mymaster 1")
                            .contains("sentinel current-epoch 1");
                }
            }
        }
    }

    @Test
    void hearsay_sentinels_fail_over_and_keep_state_across_restart() throws Exception {
        try (var group =
                SentinelDeployment.of(List.of(OURS, OURS, OURS), List.of(OURS, OURS, OURS))) {
            int promoted;
            try (var clients = SentinelClients.of(group)) {
                group.kill(0);
                promoted = group.awaitMasterAmong(List.of(1, 2));
                group.preventFailover();
                group.awaitReplicaOf(3 - promoted, promoted);
                clients.awaitMaster(promoted);
            }
            var id = group.sentinel(0, "SENTINEL MYID");
            group.killSentinel(0);
            group.restartSentinel(0);
            Eventually.holds(() -> {
                assertThat(group.masterPort(0)).isEqualTo(group.port(promoted));
                assertThat(group.sentinel(0, "SENTINEL MYID")).isEqualTo(id);
                assertThat(group.sentinel(0, "INFO sentinel")).contains("slaves=2,sentinels=3");
            });
        }
    }
}
