package hearsay.node.replication;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.node.TestNetwork;
import hearsay.node.TestNetwork.Host;
import hearsay.node.TestNode;
import hearsay.node.TranscriptRunner;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests snapshots that are throttled with `rdb-key-save-delay` and `key-load-delay`.
class SlowSnapshotTest {

    private static final int KEY_COUNT = 200;

    private final TestNetwork network = new TestNetwork();
    private final Host master = network.host(7000);
    private final Host replica = network.host(7001);

    /// 200 keys, 10 ms each.
    @ParameterizedTest
    @ValueSource(strings = {"rdb-key-save-delay", "key-load-delay"})
    void serves_clients_during_slow_full_sync(String directive) {
        populateMaster();
        setDelay(directive, "10000");
        startReplicating();
        network.advance(1900);
        assertThat(replica.info("master_link_status")).isEqualTo("down");
        assertThat(master.call("SET during 1")).isEqualTo("OK");
        assertThat(replica.call("LASTSAVE")).startsWith("(integer)");
        assertThat(replica.call("DBSIZE"))
                .isEqualTo(
                        directive.equals("key-load-delay")
                                ? "(error) LOADING Redis is loading the dataset in memory"
                                : "(integer) 0");

        network.advance(600);
        assertThat(replica.info("master_link_status")).isEqualTo("up");
        network.advance(1200);
        assertThat(replica.dump()).isEqualTo(master.dump()).hasSize(KEY_COUNT + 1);
    }

    @Test
    void info_reports_elapsed_transfer_time() {
        populateMaster();
        setDelay("rdb-key-save-delay", "20000");
        startReplicating();
        network.advance(3_500);
        assertThat(master.call("INFO persistence"))
                .contains("rdb_bgsave_in_progress:1")
                .containsPattern("rdb_current_bgsave_time_sec:[23]");
        network.advance(3_500);
        assertThat(replica.info("master_link_status")).isEqualTo("up");
        assertThat(master.call("INFO persistence")).contains("rdb_current_bgsave_time_sec:-1");
    }

    @Test
    void old_values_that_fill_the_link_between_slices_are_flushed() {
        master.set("rdbcompression", "no");
        for (int i = 0; i < 10; i++) master.call("SETRANGE key:" + i + " 1000000 x");
        setDelay("rdb-key-save-delay", "500000");
        startReplicating();
        network.advance(200);
        for (int i = 0; i < 10; i++) master.call("APPEND key:" + i + " y");
        network.advance(10_000);
        assertThat(replica.info("master_link_status")).isEqualTo("up");
        assertThat(replica.call("DEBUG DIGEST")).isEqualTo(master.call("DEBUG DIGEST"));
    }

    /// Each key takes 100 ms.
    @Test
    void info_reports_keys_saved_so_far() {
        populateMaster();
        setDelay("rdb-key-save-delay", "100000");
        assertThat(master.call("BGSAVE")).isEqualTo("Background saving started");
        network.advance(10_000);
        assertThat(master.call("INFO persistence"))
                .contains("current_save_keys_total:200")
                .containsPattern("current_save_keys_processed:(99|10\\d)")
                .containsPattern("current_fork_perc:(49|5\\d)\\.");
        network.advance(11_000);
        assertThat(master.call("INFO persistence"))
                .contains("current_save_keys_total:0", "current_save_keys_processed:0");
    }

    @Test
    void replica_keeps_its_offset_until_a_full_sync_replaces_its_data() {
        var previousMaster = network.host(7002);
        replica.components().replication().replicateFrom("127.0.0.1", 7002);
        network.advance(7_000);
        for (int i = 0; i < KEY_COUNT; i++) previousMaster.call("SET former:" + i + " x");
        network.advance(1_000);
        assertThat(Long.parseLong(replica.info("slave_repl_offset"))).isGreaterThan(KEY_COUNT);

        populateMaster();
        setDelay("rdb-key-save-delay", "10000");
        startReplicating();
        network.advance(1_000);
        assertThat(Long.parseLong(replica.info("slave_repl_offset"))).isGreaterThan(KEY_COUNT);
        network.advance(8_000);
        assertThat(replica.info("master_link_status")).isEqualTo("up");
        assertThat(replica.info("slave_repl_offset"))
                .isEqualTo(master.info("master_repl_offset"))
                .isNotEqualTo("0");
    }

    @ParameterizedTest
    @ValueSource(strings = {"rdb-key-save-delay", "key-load-delay"})
    void removing_delay_speeds_up_running_sync(String directive) {
        populateMaster();
        setDelay(directive, "1000000");
        startReplicating();
        network.advance(10_000);
        assertThat(replica.info("master_link_status")).isEqualTo("down");
        setDelay(directive, "0");
        network.advance(300);
        assertThat(replica.info("master_link_status")).isEqualTo("up");
        assertThat(replica.dump()).isEqualTo(master.dump()).hasSize(KEY_COUNT);
    }

    @ParameterizedTest
    @ValueSource(strings = {"rdb-key-save-delay", "key-load-delay"})
    void full_sync_restarts_after_link_is_cut(String directive) {
        populateMaster();
        setDelay(directive, "10000");
        startReplicating();
        network.advance(1000);
        network.closeStreams(master, replica);
        network.advance(1500);
        assertThat(replica.info("master_link_status")).isEqualTo("down");
        network.advance(3000);
        assertThat(replica.info("master_link_status")).isEqualTo("up");
        assertThat(replica.dump()).isEqualTo(master.dump());
    }

    /// A negative delay means one microsecond per that many keys, which is negligible here.
    @Test
    void negative_delay_is_fraction_of_microsecond() {
        populateMaster();
        setDelay("rdb-key-save-delay", "-10");
        setDelay("key-load-delay", "-10");
        startReplicating();
        network.advance(1000);
        assertThat(replica.dump()).isEqualTo(master.dump()).hasSize(KEY_COUNT);
    }

    @Test
    void debug_reload_blocks_for_save_and_load_delays() {
        var node = new TestNode("--enable-debug-command", "yes");
        long before = node.nowMillis();
        new TranscriptRunner(node)
                .run(
                        """
                        > DEBUG POPULATE 50
                        OK
                        > CONFIG SET rdb-key-save-delay 2000 key-load-delay 4000
                        OK
                        > DEBUG RELOAD
                        OK
                        > DBSIZE
                        (integer) 50
                        """);
        assertThat(node.nowMillis() - before).isEqualTo(300);
    }

    private void populateMaster() {
        for (int i = 0; i < KEY_COUNT; i++) master.call("SET key:" + i + " value:" + i);
    }

    /// Sets the delay on both nodes, since it affects only one of them, depending on the directive.
    private void setDelay(String directive, String micros) {
        for (var host : new Host[] {master, replica}) {
            assertThat(host.call("CONFIG SET " + directive + " " + micros)).isEqualTo("OK");
        }
    }

    private void startReplicating() {
        for (var host : new Host[] {master, replica}) {
            host.set("repl-diskless-sync-delay", "0");
        }
        assertThat(replica.call("REPLICAOF 127.0.0.1 7000")).isEqualTo("OK");
    }
}
