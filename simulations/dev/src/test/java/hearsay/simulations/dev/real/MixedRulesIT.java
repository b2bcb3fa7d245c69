package hearsay.simulations.dev.real;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.dev.real.MixedCluster.Kind;
import hearsay.tiers.Eventually;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Tests rules that work only if Hearsay and Redis apply them in the same way. The tests mostly
/// wait, so they run concurrently.
@Execution(ExecutionMode.CONCURRENT)
final class MixedRulesIT {

    /// Timeout for replica migration: a failed replica is detected after the 2 s node timeout and
    /// replaced 5 s later.
    private static final Duration MIGRATION_TIMEOUT = Duration.ofSeconds(40);

    @Test
    void epoch_collisions_are_resolved() throws Exception {
        try (var cluster = new MixedCluster()) {
            var kinds = List.of(Kind.OURS, Kind.REDIS_SERVER, Kind.OURS, Kind.REDIS_SERVER);
            int firstPort = 0;
            for (int i = 0; i < kinds.size(); i++) {
                int port = cluster.start(kinds.get(i));
                int from = 4096 * i;
                MixedCluster.call(port, "CLUSTER ADDSLOTSRANGE " + from + " " + (from + 4095));
                MixedCluster.call(port, "CLUSTER SET-CONFIG-EPOCH 7");
                if (i == 0) firstPort = port;
                else MixedCluster.call(port, "CLUSTER MEET 127.0.0.1 " + firstPort);
            }
            cluster.awaitHealth();
            int observerPort = firstPort;
            Eventually.holds(() -> {
                var epochs =
                        MixedCluster.call(observerPort, "CLUSTER NODES")
                                .lines()
                                .map(line -> line.split(" ")[6])
                                .toList();
                assertThat(epochs).hasSize(kinds.size()).doesNotHaveDuplicates();
            });
        }
    }

    /// One master has two replicas of the other implementation. One of them migrates to a master
    /// whose only replica has failed.
    @ParameterizedTest
    @EnumSource(Kind.class)
    void replica_migrates_to_orphaned_master(Kind kind) throws Exception {
        try (var cluster = new MixedCluster()) {
            int donorMaster = cluster.start(kind);
            int orphanedMaster = cluster.start(kind.other());
            int thirdMaster = cluster.start(kind);
            int onlyReplica = cluster.start(kind);
            Map<Integer, Integer> masterByReplica = new LinkedHashMap<>();
            masterByReplica.put(cluster.start(kind), thirdMaster);
            masterByReplica.put(onlyReplica, orphanedMaster);
            masterByReplica.put(cluster.start(kind.other()), donorMaster);
            masterByReplica.put(cluster.start(kind.other()), donorMaster);
            cluster.formDirectly(
                    List.of(donorMaster, orphanedMaster, thirdMaster), masterByReplica);

            cluster.stop(onlyReplica);

            Eventually.holdsWithin(
                    MIGRATION_TIMEOUT,
                    () -> {
                        assertThat(cluster.replicationInfo(donorMaster))
                                .containsEntry("connected_slaves", "1");
                        assertThat(cluster.replicationInfo(orphanedMaster))
                                .containsEntry("connected_slaves", "1");
                    });
        }
    }
}
