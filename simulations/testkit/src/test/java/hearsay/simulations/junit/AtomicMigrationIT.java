package hearsay.simulations.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.tiers.Eventually;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("Atomic slot migration in the test kit")
class AtomicMigrationIT {

    private static final int SLOT = Cluster.slot("b");

    private static Cluster start(String version) {
        return Cluster.start(
                new ClusterOptions(3, 1, 2_000, RedisConfLines.of(version, new String[0])));
    }

    @ParameterizedTest
    @ValueSource(strings = {"valkey-9.1", "redis-8.4"})
    void holds_a_migration_in_each_state_and_then_finishes_or_cancels_it(String version) {
        try (var cluster = start(version)) {
            var source = cluster.master(SLOT);
            var target = cluster.master(16_383);
            source.call("SET", "b", "value");

            var migration = cluster.migrateAtomically(SLOT, SLOT + 99, target);
            for (var state :
                    List.of(
                            "connecting",
                            "sending-establish-command",
                            "reading-establish-response",
                            "waiting-to-snapshot",
                            "snapshotting",
                            "replicating",
                            "waiting-to-pause",
                            "failover-paused"))
                assertThat(migration.holdIn(state).stateOn(source)).isEqualTo(state);
            migration.cancel();
            assertThat(source.call("APPEND", "b", "!").text()).isEqualTo("6");
            Eventually.holds(() ->
                    assertThat(target.call("CLUSTER", "COUNTKEYSINSLOT", "" + SLOT).text())
                            .isEqualTo("0"));

            var second = cluster.migrateAtomically(SLOT, SLOT + 99, target);
            for (var state :
                    List.of(
                            "waiting-for-ack",
                            "receiving-snapshot",
                            "waiting-for-paused",
                            "failover-requested",
                            "failover-granted"))
                assertThat(second.holdIn(state).stateOn(target)).isEqualTo(state);
            second.finish();
            assertThat(target.call("GET", "b").text()).isEqualTo("value!");

            cluster.moveSlots(SLOT - 10, SLOT + 60, source);
            assertThat(source.call("GET", "b").text()).isEqualTo("value!");
        }
    }

    @Test
    void a_migration_key_by_key_refuses_to_drop_keys_outside_database_0() {
        var lines = RedisConfLines.of("valkey-9.1", "cluster-databases 2");
        try (var cluster = Cluster.start(new ClusterOptions(3, 0, 2_000, lines))) {
            var source = cluster.master(SLOT);
            source.call("SET", "b", "value");
            assertThat(source.call("MOVE", "b", "1").text()).isEqualTo("1");

            var migration = cluster.migrate(SLOT, cluster.master(16_383));

            assertThatThrownBy(migration::finish).hasMessageContaining("keys outside database 0");
            assertThat(source.call("INFO", "keyspace").text()).contains("db1:keys=1");
        }
    }

    @Test
    void an_older_version_moves_key_by_key_and_refuses_an_atomic_migration() {
        try (var cluster = start("redis-7.2")) {
            var target = cluster.master(16_383);
            cluster.master(SLOT).call("SET", "b", "value");

            assertThatThrownBy(() -> cluster.migrateAtomically(SLOT, SLOT, target))
                    .hasMessageContaining("use valkey-9.0");
            cluster.moveSlots(SLOT, SLOT + 1, target);

            assertThat(target.call("GET", "b").text()).isEqualTo("value");
        }
    }
}
