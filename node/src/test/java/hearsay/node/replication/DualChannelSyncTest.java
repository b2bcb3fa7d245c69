package hearsay.node.replication;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.node.TestNetwork;
import hearsay.node.TestNetwork.Host;
import java.util.Random;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests Valkey's dual-channel replication. A throttled snapshot of 100 keys takes two seconds.
class DualChannelSyncTest {

    private static final String ENABLED = "dual-channel-replication-enabled";
    private static final String KILOBYTE = "x".repeat(1000);

    private final TestNetwork network = new TestNetwork("valkey-9.0");
    private final Host master = network.host(7000);
    private final Host replica = network.host(7001);

    @BeforeEach
    void populate() {
        for (int i = 0; i < 100; i++) master.call("SET key:" + i + " " + i);
        for (var host : new Host[] {master, replica}) {
            host.set(ENABLED, "yes");
            host.set("repl-diskless-sync-delay", "0");
            host.set("repl-backlog-size", "16384");
        }
    }

    private void beginSlowSync() {
        master.set("rdb-key-save-delay", "20000");
        replica.call("REPLICAOF 127.0.0.1 7000");
        network.advance(500);
    }

    private void assertInSync() {
        assertThat(replica.info("master_link_status")).isEqualTo("up");
        assertThat(replica.dump()).isEqualTo(master.dump());
        assertThat(replica.info("slave_repl_offset")).isEqualTo(master.info("master_repl_offset"));
        assertThat(master.info("connected_slaves")).isEqualTo("1");
        assertThat(master.info("slave0")).contains("state=online", "type=replica");
        assertThat(master.info("replicas_waiting_psync")).isEqualTo("0");
        assertThat(replica.info("replicas_repl_buffer_size")).isEqualTo("0");
    }

    @Test
    void replica_buffers_the_stream_and_counts_for_wait_only_once_it_has_applied_it() {
        beginSlowSync();
        master.call("SET during " + KILOBYTE);
        network.advance(100);
        assertThat(master.info("slave0")).contains("state=wait_bgsave", "type=rdb-channel");
        assertThat(master.info("slave1")).contains("state=bg_transfer", "type=main-channel");
        assertThat(Long.parseLong(replica.info("replicas_repl_buffer_size"))).isGreaterThan(1000);
        assertThat(replica.info("master_link_status")).isEqualTo("down");
        assertThat(master.components().replication().replicas().acknowledged(0)).isZero();

        network.advance(3000);
        assertInSync();
        assertThat(master.call("WAIT 1 0")).isEqualTo("(integer) 1");
        assertThat(master.call("INFO stats")).contains("sync_full:1");
    }

    @ParameterizedTest
    @CsvSource({"yes, 0", "no, 1"})
    void writes_beyond_the_masters_buffer_limit_end_only_a_single_channel_sync(
            String enabled, String disconnections) {
        replica.set(ENABLED, enabled);
        master.set("client-output-buffer-limit", "replica 32768 0 0");
        beginSlowSync();
        for (int i = 0; i < 6; i++) {
            for (int j = 0; j < 10; j++) master.call("SET during " + KILOBYTE);
            network.advance(100);
        }
        network.advance(8000);
        assertInSync();
        assertThat(master.call("INFO stats"))
                .contains("client_output_buffer_limit_disconnections:" + disconnections);
    }

    @Test
    void replica_stops_buffering_at_its_limit_and_loses_nothing() {
        replica.set("client-output-buffer-limit", "replica 4096 0 0");
        beginSlowSync();
        for (int i = 0; i < 10; i++) {
            master.call("APPEND during " + KILOBYTE);
            network.advance(100);
        }
        assertThat(Long.parseLong(replica.info("replicas_repl_buffer_size")))
                .isBetween(4096L, 6000L);
        network.advance(3000);
        assertInSync();
    }

    @Test
    void master_without_the_setting_syncs_over_one_connection() {
        master.set(ENABLED, "no");
        beginSlowSync();
        assertThat(master.info("connected_slaves")).isEqualTo("1");
        network.advance(3000);
        assertInSync();
    }

    @ParameterizedTest
    @CsvSource({"disabled", "on-empty-db", "swapdb"})
    void sync_recovers_from_cut_links_at_any_moment(String loadMethod) {
        var random = new Random(1);
        replica.set("repl-diskless-load", loadMethod);
        network.fragmentWrites(7);
        for (int round = 0; round < 8; round++) {
            master.set("rdb-key-save-delay", "" + random.nextInt(2) * 5000);
            replica.set("key-load-delay", "" + random.nextInt(2) * 5000);
            replica.call("REPLICAOF NO ONE");
            replica.call("SET diverged " + round);
            replica.call("REPLICAOF 127.0.0.1 7000");
            int cutAt = 1 + random.nextInt(8);
            for (int step = 0; step < 12; step++) {
                master.call("INCR counter");
                if (step == cutAt) network.closeStreams(master, replica);
                network.advance(100);
            }
            network.advance(3000);
            assertInSync();
        }
    }

    @Test
    void replica_gives_up_a_silent_snapshot_connection() {
        replica.set("repl-timeout", "3");
        beginSlowSync();
        master.sleep(true);
        network.advance(5000);
        assertThat(replica.countLogLines("Aborting dual channel sync")).isEqualTo(1);
        master.sleep(false);
        network.advance(10_000);
        assertInSync();
    }

    @Test
    void master_retains_the_stream_for_a_minute_after_the_snapshot() {
        var second = master.client();
        second.call("REPLCONF capa eof rdb-only 1 rdb-channel 1");
        second.send("SYNC");
        network.advance(500);
        var endOffset =
                Pattern.compile("\\$ENDOFF:(\\d+) \\w{40} -?\\d+ (\\d+)")
                        .matcher(
                                new String(
                                        second.takeBytes(),
                                        java.nio.charset.StandardCharsets.ISO_8859_1));
        assertThat(endOffset.find()).isTrue();
        for (int i = 0; i < 100; i++) master.call("SET during " + KILOBYTE);
        assertThat(Long.parseLong(master.info("repl_backlog_first_byte_offset")))
                .isEqualTo(Long.parseLong(endOffset.group(1)) + 1);
        var pair = "REPLCONF set-rdb-client-id " + endOffset.group(2);
        assertThat(master.client().call(pair)).isEqualTo("OK");

        network.advance(62_000);
        assertThat(master.client().call(pair)).contains("ERR Unrecognized RDB client id");
    }
}
