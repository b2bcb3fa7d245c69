package hearsay.node.storage;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.node.TestDisk;
import hearsay.node.TestNode;
import hearsay.node.TranscriptRunner;
import java.io.IOException;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("Snapshots on disk")
class RdbSaverTest {

    private static final String RDB_PATH = "/home/redis/dump.rdb";

    private final TestDisk disk = new TestDisk();

    @Test
    void restart_restores_last_snapshot_only() {
        runOnNewNode(
                """
                > SET color red
                OK
                > RPUSH list 1 2 3
                (integer) 3
                > SET short x PX 1000
                OK
                > SET long x EX 100
                OK
                > SAVE
                OK
                > SET late 1
                OK
                """);
        runOnNewNode(
                """
                > GET color
                "red"
                > LRANGE list 0 -1
                1) "1"
                2) "2"
                3) "3"
                > TTL long
                (integer) 100
                > EXISTS late
                (integer) 0
                """);
    }

    @Test
    void rdbchecksum_no_skips_checksum_verification() throws IOException {
        runOnNewNode(
                """
                > SET k important
                OK
                > SAVE
                OK
                """);
        disk.withFile(RDB_PATH, disk.readText(RDB_PATH).replace("important", "imp0rtant"));
        assertThat(new TestNode(disk).log()).anyMatch(line -> line.contains("Wrong RDB checksum"));
        new TranscriptRunner(new TestNode(disk, "--rdbchecksum", "no"))
                .run(
                        """
                        > GET k
                        "imp0rtant"
                        """);
    }

    @Test
    void persists_functions() {
        runOnNewNode(
                """
                > FUNCTION LOAD "#!lua name=a\\nredis.register_function('f', function() return 'hi' end)"
                "a"
                > SAVE
                OK
                """);
        runOnNewNode(
                """
                > FCALL f 0
                "hi"
                """);
    }

    @Test
    void bgsave_captures_state_at_its_start() {
        runOnNewNode(
                """
                > SET color red
                OK
                > BGSAVE
                Background saving started
                > SET color blue
                OK
                > BGSAVE
                (error) ERR Background save already in progress
                > SAVE
                (error) ERR Background save already in progress
                > BGREWRITEAOF
                Background append only file rewriting scheduled
                ... 100 ms pass
                > BGSAVE nonsense
                (error) ERR syntax error
                """);
        runOnNewNode(
                """
                > GET color
                "red"
                """);
    }

    @Test
    void info_reports_copy_on_write_size() {
        var node = new TestNode(disk);
        var client = node.connect();
        for (int i = 0; i < 3; i++) client.request("SETRANGE", "large:" + i, "1000000", "x");
        for (int i = 0; i < 1_000; i++) client.request("SET", "small:" + i, "before");
        client.request("BGSAVE");
        node.components().storage().runSlice();
        for (int i = 0; i < 1_000; i++) client.request("SET", "small:" + i, "after");
        assertThat(persistenceInfo(client)).containsPattern("current_cow_size:[1-9]");

        node.advance(100);
        assertThat(persistenceInfo(client))
                .contains("current_cow_size:0")
                .containsPattern("rdb_last_cow_size:[1-9]");
    }

    private static String persistenceInfo(TestNode.Client client) {
        client.take();
        client.request("INFO", "persistence");
        return new String(client.take(), US_ASCII);
    }

    @Test
    void save_point_triggers_bgsave() throws IOException {
        var node = new TestNode(disk, "--save", "10", "2");
        new TranscriptRunner(node)
                .run(
                        """
                        > SET a 1
                        OK
                        ... 20000 ms pass
                        > SET b 1
                        OK
                        """);
        assertThat(disk.exists(RDB_PATH)).isFalse();
        node.advance(200);
        assertThat(disk.exists(RDB_PATH)).isTrue();
        assertThat(node.log()).contains("2 changes in 10 seconds. Saving...", "DB saved on disk");
    }

    @Test
    void save_point_counts_whole_seconds() {
        var node = new TestNode(disk, "--save", "1", "1");

        new TranscriptRunner(node).run("> SET a 1\nOK\n... 100 ms pass\n".repeat(105));

        assertThat(node.log()).filteredOn("1 changes in 1 seconds. Saving..."::equals).hasSize(5);
    }

    @Test
    void rejects_writes_after_failed_bgsave() {
        new TranscriptRunner(new TestNode(disk, "--dir", "/readonly", "--save", "3600", "1"))
                .run(
                        """
                        > SET a 1
                        OK
                        > BGSAVE
                        Background saving started
                        ... 100 ms pass
                        > SET a 2
                        (error) MISCONF Redis is configured to save RDB snapshots, but it's currently unable to persist to disk. Commands that may modify the data set are disabled, because this instance is configured to report errors during writes if RDB snapshotting fails (stop-writes-on-bgsave-error option). Please check the Redis logs for details about the RDB error.
                        > GET a
                        "1"
                        > CONFIG SET stop-writes-on-bgsave-error no
                        OK
                        > SET a 2
                        OK
                        """);
    }

    @Test
    void shutdown_saves_during_running_bgsave() {
        var node = new TestNode(disk, "--save", "3600", "1");
        node.components().shutdown().onReadyToExit(() -> {});
        new TranscriptRunner(node)
                .run(
                        """
                        > SET a 1
                        OK
                        > BGSAVE
                        Background saving started
                        > SET a 2
                        OK
                        > SHUTDOWN
                        """);
        runOnNewNode(
                """
                > GET a
                "2"
                """);
    }

    @Test
    void late_bgsave_does_not_overwrite_newer_snapshot() {
        var node = new TestNode(disk, "--save", "3600", "1");
        node.components().shutdown().onReadyToExit(() -> {});
        disk.pauseBackgroundIo();
        new TranscriptRunner(node)
                .run(
                        """
                        > SET a 1
                        OK
                        > BGSAVE
                        Background saving started
                        ... 100 ms pass
                        > SET a 2
                        OK
                        > SHUTDOWN
                        """);
        disk.resumeBackgroundIo();
        runOnNewNode(
                """
                > GET a
                "2"
                """);
    }

    @Test
    void shutdown_during_bgsave_removes_temporary_file() {
        var node = new TestNode(disk);
        disk.pauseBackgroundIo();
        new TranscriptRunner(node)
                .run(
                        """
                        > SET a 1
                        OK
                        > BGSAVE
                        Background saving started
                        """);
        assertThat(disk.list("/home/redis")).anyMatch(name -> name.startsWith("temp-"));
        node.connect().request("SHUTDOWN", "NOSAVE");
        assertThat(disk.list("/home/redis")).noneMatch(name -> name.startsWith("temp-"));
    }

    @Test
    void flushall_also_clears_saved_snapshot() {
        runOnNewNode(
                """
                > SET a 1
                OK
                > SAVE
                OK
                > FLUSHALL
                OK
                """);
        runOnNewNode(
                """
                > DBSIZE
                (integer) 0
                """);
    }

    @Test
    void invalid_file_fails_startup_and_is_left_unchanged() throws IOException {
        disk.withFile(RDB_PATH, "color,red\n");
        var node = new TestNode(disk);
        assertThat(node.log())
                .contains(
                        "Fatal error loading the DB: /home/redis/dump.rdb: Internal error in RDB reading offset 0 -> Wrong signature trying to load DB from file. Repair it, or move it away to start without its data. Terminating server after rdb file reading failure. Exiting.");
        assertThat(disk.readText(RDB_PATH)).isEqualTo("color,red\n");
    }

    /// Corruption must cause neither a hang nor a partial load.
    @Test
    void corrupted_byte_is_detected_or_harmless() throws IOException {
        runOnNewNode(
                """
                > SET color red
                OK
                > SADD set a b c
                (integer) 3
                > HSET hash a 1 b 2
                (integer) 2
                > SAVE
                OK
                """);
        var intact = disk.read(RDB_PATH);
        for (int i = 0; i < intact.length; i++) {
            var corrupted = intact.clone();
            corrupted[i] ^= 0x21;
            var corruptedDisk = new TestDisk();
            try (var file = corruptedDisk.create(RDB_PATH)) {
                file.append(corrupted);
            }
            var node = new TestNode(corruptedDisk);
            boolean rejected =
                    node.log().stream().anyMatch(line -> line.startsWith("Fatal error loading"));
            assertThat(rejected || node.server().keyspaces().get(0).size() == 3)
                    .as("byte %d", i)
                    .isTrue();
        }
    }

    @ParameterizedTest
    @CsvSource({
        "rdb-save-incremental-fsync, BGSAVE",
        "aof-rewrite-incremental-fsync, BGREWRITEAOF"
    })
    void incremental_fsync_syncs_large_file_periodically(String directive, String command) {
        var node = new TestNode(disk, "--rdbcompression", "no");
        var runner = new TranscriptRunner(node);
        for (int i = 0; i < 3; i++) runner.client("A").request("SETRANGE", "k" + i, "3000000", "x");
        runner.client("A").take();
        assertThat(countSyncs(node, directive, "yes", command))
                .isGreaterThan(countSyncs(node, directive, "no", command));
    }

    /// Returns the number of syncs of the temporary file while it is written.
    private long countSyncs(TestNode node, String directive, String value, String command) {
        disk.takeSynced();
        var client = node.connect();
        client.request("CONFIG", "SET", directive, value);
        client.request(command);
        node.advance(1_000);
        return disk.takeSynced().stream().filter(path -> path.contains("temp-")).count();
    }

    /// Runs the transcript against a new node on this test's disk.
    private void runOnNewNode(String transcript) {
        new TranscriptRunner(new TestNode(disk, "--save", "3600", "1")).run(transcript);
    }
}
