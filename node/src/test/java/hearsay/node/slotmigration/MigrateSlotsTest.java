package hearsay.node.slotmigration;

import static hearsay.node.slotmigration.MigrationCluster.id;
import static hearsay.node.slotmigration.MigrationCluster.job;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.gossip.migration.MigrationState;
import hearsay.node.TestNetwork;
import hearsay.node.TestNetwork.Host;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("CLUSTER MIGRATESLOTS")
class MigrateSlotsTest {

    private static final String NONE = "(integer) 0";

    private final MigrationCluster cluster = new MigrationCluster("valkey-9.1");
    private final TestNetwork network = cluster.network;
    private final Host source = cluster.source;
    private final Host target = cluster.target;

    @Test
    void establish_starts_an_import_on_the_target() {
        var name = "a".repeat(40);
        var request = "CLUSTER SYNCSLOTS ESTABLISH SOURCE %s NAME %s SLOTSRANGE 0 99";

        target.client().call(request.formatted(MigrationCluster.id(source), name));

        assertThat(target.call("CLUSTER GETSLOTMIGRATIONS")).contains(name, "IMPORT", "0-99");
    }

    @Test
    void moves_keys_of_all_types_to_the_target_and_its_replica() {
        source.call("SET {b}string v PX 100000");
        source.call("RPUSH {b}list 1 2 3");
        source.call("SADD {b}set x y");
        source.call("ZADD {b}zset 1.5 x");
        source.call("HSETEX {b}hash PX 100000 FIELDS 1 f v");
        source.call("XADD {b}stream 1-1 f v");
        source.call("XGROUP CREATE {b}stream group 0");
        var digest = source.call("DEBUG DIGEST");

        cluster.migrate();
        network.advance(500);

        assertThat(job(source).state()).isEqualTo(MigrationState.SUCCESS);
        assertThat(job(cluster.targetReplica).state()).isEqualTo(MigrationState.SUCCESS);
        assertThat(target.call("DEBUG DIGEST")).isEqualTo(digest);
        assertThat(cluster.targetReplica.call("DEBUG DIGEST")).isEqualTo(digest);
        assertThat(source.call("DBSIZE")).isEqualTo(NONE);
        assertThat(cluster.sourceReplica.call("DBSIZE")).isEqualTo(NONE);
        assertThat(source.call("GET b")).isEqualTo("(error) MOVED 3300 127.0.0.1:7001");
    }

    @Test
    void writes_to_a_slot_that_is_being_copied_arrive_exactly_once() {
        source.call("DEBUG POPULATE 9000 {b}");
        cluster.hold(MigrationState.WAITING_TO_PAUSE, true);
        cluster.migrate();
        for (int i = 0; i < 20; i++) {
            source.call("APPEND {b}:" + i * 400 + " x");
            source.call("RENAME {b}:" + (8999 - i) + " {b}:renamed" + i);
            source.call("RPUSH {b}list " + i);
            source.call("INCR {f}earlier"); // Slot 3168.
            network.advance(1);
        }
        assertThat(job(source).state()).isEqualTo(MigrationState.WAITING_TO_PAUSE);
        var digest = source.call("DEBUG DIGEST");
        cluster.hold(MigrationState.WAITING_TO_PAUSE, false);
        network.advance(100);

        assertThat(target.call("DEBUG DIGEST")).isEqualTo(digest);
    }

    @Test
    void moves_the_keys_of_every_database() {
        String[] settings = {"cluster-databases", "2"};
        var two = new MigrationCluster("valkey-9.1", settings, settings);
        two.source.call("SET b zero");
        two.source.call("SELECT 1");
        two.source.call("SET b one");
        two.migrate();
        two.network.advance(500);

        assertThat(two.target.call("GET b")).isEqualTo("\"zero\"");
        two.target.call("SELECT 1");
        assertThat(two.target.call("GET b")).isEqualTo("\"one\"");
    }

    @Test
    void rewritten_key_is_not_deleted_in_databases_that_the_target_lacks() {
        var unequal = new MigrationCluster("valkey-9.1", new String[] {"cluster-databases", "16"});
        unequal.source.call("DEBUG POPULATE 9000 {b}");
        unequal.migrate();
        for (int i = 0; i < 50; i++) {
            unequal.source.client().send("APPEND {b}:0 x");
            unequal.network.advance(1);
        }
        unequal.network.advance(500);

        assertThat(job(unequal.source).state()).isEqualTo(MigrationState.SUCCESS);
    }

    @Test
    void effect_is_forwarded_although_its_command_is_disabled() {
        var renamed = new MigrationCluster("valkey-9.1", new String[] {"rename-command", "SREM"});
        renamed.source.call("SADD b x y");
        renamed.hold(MigrationState.WAITING_TO_PAUSE, true);
        renamed.migrate();
        renamed.network.advance(100);
        renamed.source.call("SPOP b");
        renamed.hold(MigrationState.WAITING_TO_PAUSE, false);
        renamed.network.advance(100);

        assertThat(renamed.target.call("SCARD b")).isEqualTo("(integer) 1");
    }

    @Test
    void imported_keys_are_hidden_and_do_not_expire_until_the_takeover() {
        source.call("SET b v PX 50");
        source.call("DEBUG SET-ACTIVE-EXPIRE 0");
        cluster.hold(MigrationState.WAITING_TO_PAUSE, true);
        cluster.migrate();
        network.advance(500);

        for (var host : List.of(target, cluster.targetReplica)) {
            assertThat(host.call("CLUSTER COUNTKEYSINSLOT 3300")).isEqualTo("(integer) 1");
            assertThat(host.call("DBSIZE")).isEqualTo(NONE);
            assertThat(host.call("KEYS *")).isEqualTo("(empty array)");
            assertThat(host.call("SCAN 0")).doesNotContain("\"b\"");
            assertThat(host.call("RANDOMKEY")).isEqualTo("(nil)");
        }
    }

    @Test
    void a_paused_writer_is_redirected_after_the_takeover() {
        cluster.hold(MigrationState.FAILOVER_GRANTED, true);
        cluster.migrate();
        network.advance(100);
        var writer = source.client();
        assertThat(writer.call("SET b v")).isEmpty();

        cluster.hold(MigrationState.FAILOVER_GRANTED, false);
        network.advance(100);

        assertThat(writer.take()).isEqualTo("(error) MOVED 3300 127.0.0.1:7001");
    }

    @Test
    void a_cancellation_in_any_state_leaves_every_key_with_the_source() {
        source.call("SET b 0");
        source.set("masterauth", "secret");
        target.call("ACL SETUSER default on nopass");
        source.set("masteruser", "default");
        for (var state : MigrationState.holdable()) {
            if (state == MigrationState.CLEANING_UP) continue;
            cluster.hold(state, true);
            cluster.migrate();
            network.advance(50);
            assertThat(job(state.isOfSource() ? source : target).state()).isEqualTo(state);

            assertThat(source.call("CLUSTER CANCELSLOTMIGRATIONS")).isEqualTo("OK");
            network.advance(50);
            cluster.hold(state, false);
            network.advance(50);

            assertThat(source.call("INCR b")).as(state.id()).startsWith("(integer)");
            for (var host : List.of(target, cluster.targetReplica))
                assertThat(host.call("CLUSTER COUNTKEYSINSLOT 3300"))
                        .as(state.id())
                        .isEqualTo(NONE);
        }
    }

    @Test
    void the_source_resumes_writes_if_the_target_never_takes_over() {
        cluster.hold(MigrationState.FAILOVER_GRANTED, true);
        cluster.migrate();
        network.advance(10_200);

        assertThat(job(source).message()).startsWith("Unpaused before migration completed");
        assertThat(source.call("SET b v")).isEqualTo("OK");
    }

    @Test
    void the_source_accepts_the_takeover_although_its_own_epoch_is_greater() {
        cluster.hold(MigrationState.FAILOVER_GRANTED, true);
        cluster.migrate();
        network.advance(100);
        var member = Objects.requireNonNull(source.components().membership()).member();
        target.call("CLUSTER BUMPEPOCH");
        network.advance(100);
        // The target keeps its epoch, because it has not heard that the source has a greater one.
        Objects.requireNonNull(target.components().membership()).packetFilter().setDroppedType(-2);
        source.call("CLUSTER BUMPEPOCH");
        cluster.hold(MigrationState.FAILOVER_GRANTED, false);
        network.advance(50);

        assertThat(member.myConfigEpoch())
                .isGreaterThan(
                        Objects.requireNonNull(target.components().membership())
                                .member()
                                .myConfigEpoch());
        assertThat(job(source).state()).isEqualTo(MigrationState.SUCCESS);
    }

    @Test
    void a_replica_that_syncs_during_an_import_learns_of_it_and_cleans_up_when_promoted() {
        source.call("SET b v");
        cluster.hold(MigrationState.WAITING_TO_PAUSE, true);
        cluster.migrate();
        network.advance(100);
        var late = network.member(7004);
        late.call("CLUSTER MEET 127.0.0.1 7001");
        network.advance(1_000);
        late.call("CLUSTER REPLICATE " + id(target));
        network.advance(2_500);
        assertThat(job(late).state()).isEqualTo(MigrationState.OCCURRING_ON_PRIMARY);
        assertThat(late.call("CLUSTER COUNTKEYSINSLOT 3300")).isEqualTo("(integer) 1");

        late.call("CLUSTER FAILOVER TAKEOVER");
        network.advance(3_000);

        assertThat(job(late).message()).isEqualTo("A failover occurred during slot import");
        for (var host : List.of(late, target, cluster.targetReplica)) {
            assertThat(job(host).state()).isEqualTo(MigrationState.FAILED);
            assertThat(host.call("CLUSTER COUNTKEYSINSLOT 3300")).isEqualTo(NONE);
        }
        assertThat(source.call("GET b")).isEqualTo("\"v\"");
    }

    @Test
    void fails_if_the_target_has_no_memory_or_is_flushed() {
        source.call("SET b v");
        target.set("maxmemory", "1");
        cluster.migrate();
        network.advance(100);
        assertThat(job(target).message()).isEqualTo("Ran out of memory (OOM) during slot import");

        target.set("maxmemory", "0");
        cluster.hold(MigrationState.WAITING_TO_PAUSE, true);
        cluster.migrate();
        network.advance(100);
        target.call("FLUSHALL");
        network.advance(100);
        assertThat(job(target).message()).isEqualTo("Data was flushed");
        assertThat(job(source).state()).isEqualTo(MigrationState.FAILED);
        assertThat(source.call("GET b")).isEqualTo("\"v\"");
    }

    @Test
    void refuses_wrong_ranges_unknown_nodes_and_overlaps() {
        var to = " NODE " + id(target);
        cluster.hold(MigrationState.CONNECTING, true);
        cluster.migrate();
        var errors = new LinkedHashMap<String, String>();
        errors.put(
                "SLOTSRANGE 5000 4000" + to,
                "Start slot number 5000 is greater than end slot number 4000.");
        errors.put("SLOTSRANGE 4000 16384" + to, "Invalid or out of range slot");
        errors.put("SLOTSRANGE 8000 9000" + to, "Requested slots span multiple shards");
        errors.put("SLOTSRANGE 9000 9001" + to, "Slots are not served by this node.");
        errors.put("SLOTSRANGE 3999 4000" + to, "I am already migrating slot 3999.");
        errors.put(
                "SLOTSRANGE 4000 4002 4002 4003" + to,
                "Slot range 4002-4003 overlaps with previous range 4000-4002.");
        errors.put(
                "SLOTSRANGE 4000 4000" + to + " SLOTSRANGE 4000 4000" + to,
                "Slot ranges in migrations overlap");
        errors.put("SLOTSRANGE 4000 4000 NODE x", "Invalid node name: x");
        errors.put(
                "SLOTSRANGE 4000 4000 NODE " + "a".repeat(40),
                "Unknown node name: " + "a".repeat(40));
        errors.put("SLOTSRANGE 4000 4000 NODE " + id(source), "Target node can not be this node.");
        errors.forEach((args, error) ->
                assertThat(source.call("CLUSTER MIGRATESLOTS " + args))
                        .isEqualTo("(error) ERR " + error));
        assertThat(source.call("CLUSTER SETSLOT 5000 STABLE"))
                .isEqualTo("(error) ERR Slot export in progress.");
        assertThat(target.call("CLUSTER CANCELSLOTMIGRATIONS"))
                .isEqualTo("(error) ERR No migrations ongoing");
    }

    @Test
    void a_trim_with_a_limit_does_not_fail_the_import() {
        cluster.hold(MigrationState.WAITING_TO_PAUSE, true);
        cluster.migrate();
        cluster.network.advance(200);

        cluster.source.call("XADD {b}stream MAXLEN ~ 10 LIMIT 5 * field value");
        cluster.hold(MigrationState.WAITING_TO_PAUSE, false);
        cluster.network.advance(200);

        assertThat(cluster.target.call("XLEN {b}stream")).isEqualTo("(integer) 1");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void flushslot_fails_the_migration_of_its_slot(boolean isOnSource) {
        cluster.source.call("SET {b}1 x");
        cluster.hold(MigrationState.WAITING_TO_PAUSE, true);
        cluster.migrate();
        cluster.network.advance(200);

        (isOnSource ? cluster.source : cluster.target).call("CLUSTER FLUSHSLOT 3300");
        cluster.hold(MigrationState.WAITING_TO_PAUSE, false);
        cluster.network.advance(200);

        assertThat(cluster.source.call("EXISTS {b}1"))
                .isEqualTo(isOnSource ? "(integer) 0" : "(integer) 1");
        assertThat(MigrationCluster.job(cluster.target).state()).isEqualTo(MigrationState.FAILED);
    }
}
