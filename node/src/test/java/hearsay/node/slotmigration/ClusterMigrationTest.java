package hearsay.node.slotmigration;

import static hearsay.node.slotmigration.MigrationCluster.id;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.gossip.migration.MigrationState;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Redis 8's CLUSTER MIGRATION. The error texts are those of a real Redis 8.8.
class ClusterMigrationTest {

    private final MigrationCluster cluster = new MigrationCluster("redis-8.4");

    private String startImport() {
        return cluster.target.call("CLUSTER MIGRATION IMPORT 2000 3999 0 1999").replace("\"", "");
    }

    private MigrationTask task() {
        return Objects.requireNonNull(cluster.target.components().importTasks())
                .statuses()
                .getFirst();
    }

    @Test
    void an_import_moves_slots_and_keys_to_the_target_and_its_replica() {
        cluster.source.call("SET {b}1 x");
        var id = startImport();
        cluster.network.advance(500);

        assertThat(cluster.target.call("GET {b}1")).isEqualTo("\"x\"");
        assertThat(cluster.source.call("GET {b}1")).contains("MOVED 3300 127.0.0.1:7001");
        assertThat(cluster.source.call("DBSIZE"))
                .isEqualTo(cluster.sourceReplica.call("DBSIZE"))
                .contains("0");
        assertThat(cluster.targetReplica.call("DBSIZE")).contains("1");
        assertThat(cluster.target.call("CLUSTER MIGRATION STATUS ID " + id))
                .contains(id, "0-3999", id(cluster.source), "import", "completed");
        assertThat(cluster.source.call("CLUSTER MIGRATION STATUS ALL"))
                .contains(id, "migrate", "completed");
        assertThat(cluster.targetReplica.call("CLUSTER MIGRATION STATUS ALL")).doesNotContain(id);
    }

    @Test
    void a_running_import_hides_its_keys_and_excludes_other_changes() {
        cluster.source.call("SET {b}1 x");
        cluster.hold(MigrationState.WAITING_TO_PAUSE, true);
        startImport();
        cluster.network.advance(200);

        assertThat(cluster.target.call("INFO keyspace")).contains("keys=1");
        assertThat(cluster.target.call("CLUSTER COUNTKEYSINSLOT 3300")).contains("0");
        assertThat(cluster.target.call("CLUSTER INFO"))
                .contains("cluster_slot_migration_active_tasks:1");
        assertThat(cluster.target.call("CLUSTER MIGRATION IMPORT 3900 4100"))
                .endsWith("ERR overlapping import exists for slot range: 3900-4100");
        assertThat(cluster.target.call("CLUSTER MIGRATION IMPORT 5000 5000"))
                .endsWith("ERR another ASM task is already in progress");
        assertThat(cluster.source.call("CLUSTER SETSLOT 3300 STABLE"))
                .contains("in an active atomic slot migration");
        assertThat(cluster.source.call("CLUSTER SETSLOT 5000 STABLE")).isEqualTo("OK");
    }

    @ParameterizedTest
    @CsvSource({"CLUSTER MIGRATION CANCEL ALL,user request", "FLUSHALL,flushall"})
    void a_cancelled_import_leaves_the_keys_on_the_source(String command, String cause) {
        cluster.source.call("SET {b}1 x");
        cluster.hold(MigrationState.WAITING_TO_PAUSE, true);
        startImport();
        cluster.network.advance(200);

        cluster.target.call(command);
        cluster.hold(MigrationState.WAITING_TO_PAUSE, false);
        cluster.network.advance(1_500);

        assertThat(task().state()).isEqualTo(MigrationTask.State.CANCELLED);
        assertThat(task().lastError()).startsWith("Cancelled due to " + cause);
        assertThat(cluster.target.call("INFO keyspace")).doesNotContain("keys=");
        assertThat(cluster.source.call("GET {b}1")).isEqualTo("\"x\"");
    }

    @Test
    void the_target_retries_after_the_source_has_refused_or_cancelled() {
        cluster.source.call("CLUSTER SETSLOT 5000 MIGRATING " + id(cluster.target));
        cluster.hold(MigrationState.WAITING_TO_PAUSE, true);
        startImport();
        cluster.network.advance(200);
        assertThat(task().state()).isEqualTo(MigrationTask.State.FAILED);
        assertThat(task().lastError()).contains("all slot states must be STABLE");

        cluster.source.call("CLUSTER SETSLOT 5000 STABLE");
        cluster.network.advance(700);
        assertThat(cluster.source.call("CLUSTER MIGRATION CANCEL ALL")).contains("1");
        cluster.hold(MigrationState.WAITING_TO_PAUSE, false);
        cluster.network.advance(1_000);

        assertThat(task().state()).isEqualTo(MigrationTask.State.COMPLETED);
        assertThat(task().retries()).isEqualTo(2);
    }

    @Test
    void invalid_requests_get_the_errors_of_redis() {
        var target = cluster.target;
        assertThat(target.call("CLUSTER MIGRATION IMPORT 1 2 3"))
                .contains("wrong number of arguments");
        assertThat(target.call("CLUSTER MIGRATION IMPORT 2 1"))
                .endsWith("ERR start slot number 2 is greater than end slot number 1");
        assertThat(target.call("CLUSTER MIGRATION IMPORT 0 16384"))
                .endsWith("ERR Invalid or out of range slot");
        assertThat(target.call("CLUSTER MIGRATION IMPORT 0 5 5 6"))
                .endsWith("ERR Slot 5 specified multiple times");
        assertThat(target.call("CLUSTER MIGRATION IMPORT 9000 9000"))
                .endsWith("ERR this node is already the owner of the slot range");
        assertThat(target.call("CLUSTER MIGRATION IMPORT 8000 9000"))
                .endsWith("ERR slots belong to different source nodes");
        assertThat(target.call("CLUSTER MIGRATION STATUS x")).endsWith("ERR unknown argument");
        assertThat(target.call("CLUSTER SYNCSLOTS ACK"))
                .contains("only allowed for internal clients");
        assertThat(target.call("CLUSTER MIGRATESLOTS SLOTSRANGE 0 1 NODE x"))
                .contains("unknown subcommand");
        assertThat(cluster.targetReplica.call("CLUSTER MIGRATION IMPORT 0 1"))
                .endsWith("ERR slot migration not allowed on replica.");
    }
}
