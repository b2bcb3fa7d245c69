package hearsay.simulations.dev.real;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.dev.real.MixedCluster.Kind;
import hearsay.tiers.Eventually;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Switches a serving cluster to the other implementation: each master gets a replica of the other
/// kind, which takes over by manual failover, and the old master is then removed.
final class RollingReplacementIT {

    private static final int MASTER_COUNT = 3;
    private static final Duration FAILOVER_TIMEOUT = Duration.ofSeconds(7);

    @Test
    void rolling_replacement_in_both_directions_loses_no_write() throws Exception {
        try (var cluster = new MixedCluster()) {
            List<Integer> masters = new ArrayList<>();
            for (int i = 0; i < MASTER_COUNT; i++) masters.add(cluster.start(Kind.REDIS_SERVER));
            cluster.createWithRedisCli(masters);
            try (var writer = KeyWriter.start(masters.getFirst(), "order")) {
                writer.awaitAcknowledged(100);
                for (Kind nextKind : List.of(Kind.OURS, Kind.REDIS_SERVER)) {
                    for (int i = 0; i < MASTER_COUNT; i++)
                        masters.set(i, replace(cluster, masters.get(i), nextKind));
                }
                long acknowledgedBefore = writer.acknowledgedCount();
                writer.awaitAcknowledged(acknowledgedBefore + 100);
                assertThat(writer.stopAndVerify(acknowledgedBefore).lost()).isEmpty();
            }
        }
    }

    private static int replace(MixedCluster cluster, int master, Kind kind) throws Exception {
        int successor = cluster.start(kind);
        cluster.addReplica(successor, master);
        takeOver(cluster, successor);
        Eventually.holds(
                () -> assertThat(cluster.replicationInfo(master)).containsEntry("role", "slave"));
        cluster.awaitHealth();
        cluster.remove(master);
        return successor;
    }

    /// Retries the manual failover, because on a busy machine it can hit its five-second timeout.
    private static void takeOver(MixedCluster cluster, int replica) throws Exception {
        for (int attempt = 1; ; attempt++) {
            assertThat(MixedCluster.call(replica, "CLUSTER FAILOVER")).isEqualTo("OK");
            try {
                Eventually.holdsWithin(
                        FAILOVER_TIMEOUT,
                        () ->
                                assertThat(cluster.replicationInfo(replica))
                                        .containsEntry("role", "master"));
                return;
            } catch (AssertionError e) {
                if (attempt == 3) throw e;
            }
        }
    }
}
