package hearsay.node.storage;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.node.TestDisk;
import hearsay.node.TestNode;
import hearsay.node.TranscriptRunner;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("The append-only file")
class AppendOnlyFileTest {

    private static final String AOF_PREFIX = "/home/redis/appendonlydir/appendonly.aof";

    private final TestDisk disk = new TestDisk();

    @Test
    void recovers_all_writes_after_crash() {
        runOnNewNode(
                """
                > SET color red
                OK
                > EXPIRE color 100
                (integer) 1
                > INCRBYFLOAT sum 1.5
                "1.5"
                > EVAL "redis.call('SET', 'a', '1') return redis.call('INCR', 'a')" 0
                (integer) 2
                > MULTI
                OK
                > RPUSH list 1 2
                QUEUED
                > LPOP list
                QUEUED
                > EXEC
                1) (integer) 2
                2) "1"
                > FUNCTION LOAD "#!lua name=a\\nredis.register_function('f', function() return 'hi' end)"
                "a"
                """);
        runOnNewNode(
                """
                > TTL color
                (integer) 100
                > GET sum
                "1.5"
                > GET a
                "2"
                > LRANGE list 0 -1
                1) "2"
                > FCALL f 0
                "hi"
                """);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "--min-replicas-to-write 1",
                "--replicaof 127.0.0.1 7000 --replica-serve-stale-data no",
                "--maxmemory 1",
                "--user default on nopass ~* +@read"
            })
    void loading_skips_the_checks_for_clients(String arguments) {
        writeThreeKeys();
        assertThat(node(arguments.split(" ")).server().dataset().storedKeys()).isEqualTo(3);
    }

    @Test
    void a_client_pause_does_not_postpone_loaded_commands() {
        var node = writeThreeKeys();
        new TranscriptRunner(node)
                .run(
                        """
                        > CLIENT PAUSE 10000 WRITE
                        OK
                        > DEBUG LOADAOF
                        OK
                        > DBSIZE
                        (integer) 3
                        """);
    }

    @Test
    void loaded_commands_are_not_counted_or_logged_as_slow() {
        writeThreeKeys();
        var node = node("--slowlog-log-slower-than", "0");
        assertThat(node.server().statistics().commandsProcessed).isZero();
        new TranscriptRunner(node).run("> SLOWLOG LEN\n(integer) 0\n");
    }

    private TestNode writeThreeKeys() {
        var node = node("--enable-debug-command", "yes");
        var client = node.connect();
        client.request("SET", "a", "1");
        client.request("EVAL", "redis.call('SADD', 'b', 1) redis.call('RPUSH', 'c', 1)", "0");
        return node;
    }

    @Test
    void records_effects_rather_than_original_commands() throws IOException {
        runOnNewNode(
                """
                > SET color red EX 10
                OK
                > SPOP nothing
                (nil)
                > SADD set a
                (integer) 1
                > SPOP set
                "a"
                > EVAL "redis.call('SET', 'a', '1') redis.call('SET', 'b', '1')" 0
                (nil)
                """);
        assertThat(readCommands(AOF_PREFIX + ".1.incr.aof"))
                .isEqualTo(
                        """
                        SELECT 0
                        SET color red PXAT 1700000010000
                        SADD set a
                        SREM set a
                        MULTI
                        SET a 1
                        SET b 1
                        EXEC
                        """);
    }

    @Test
    void omits_replica_only_commands() throws IOException {
        runOnNewNode(
                """
                > PUBLISH news x
                (integer) 0
                > EVAL "redis.set_repl(redis.REPL_AOF) redis.call('SET', 'in-files', '1')" 0
                (nil)
                > EVAL "redis.set_repl(redis.REPL_REPLICA) redis.call('SET', 'on-replicas', '1')" 0
                (nil)
                """);
        assertThat(readCommands(AOF_PREFIX + ".1.incr.aof"))
                .isEqualTo("SELECT 0\nSET in-files 1\n");
    }

    @Test
    void rewrite_compacts_without_losing_writes() throws IOException {
        runOnNewNode(
                """
                > INCR n
                (integer) 1
                > INCR n
                (integer) 2
                > BGREWRITEAOF
                Background append only file rewriting started
                > INCR n
                (integer) 3
                > BGREWRITEAOF
                (error) ERR Background append only file rewriting already in progress
                ... 100 ms pass
                > INCR n
                (integer) 4
                """);
        assertThat(disk.readText(AOF_PREFIX + ".manifest"))
                .isEqualTo(
                        """
                        file appendonly.aof.2.base.rdb seq 2 type b
                        file appendonly.aof.2.incr.aof seq 2 type i
                        """);
        assertThat(disk.list("/home/redis/appendonlydir")).hasSize(3);
        assertThat(readCommands(AOF_PREFIX + ".2.incr.aof"))
                .isEqualTo("SELECT 0\nINCR n\nINCR n\n");
        runOnNewNode(
                """
                > GET n
                "4"
                """);
    }

    @Test
    void slow_disk_during_rewrite_does_not_block_clients() {
        var node = node();
        var transcript = new TranscriptRunner(node);
        disk.pauseBackgroundIo();
        transcript.run(
                """
                > INCR n
                (integer) 1
                > BGREWRITEAOF
                Background append only file rewriting started
                """);
        // The disk syncs the old file, the new base and the manifest, and deletes the old files.
        for (int step = 0; step < 6; step++) {
            transcript.run(
                    """
                    > INCR n
                    (integer) %d
                    ... 100 ms pass
                    """
                            .formatted(2 + step));
            disk.runDeferredTasks();
        }
        disk.resumeBackgroundIo();
        assertThat(node.log()).contains("Background AOF rewrite finished successfully");
        runOnNewNode(
                """
                > GET n
                "7"
                """);
    }

    @Test
    void reenabling_during_rewrite_requires_new_base_for_waitaof() {
        var transcript = new TranscriptRunner(node());
        disk.pauseBackgroundIo();
        transcript.run(
                """
                > BGREWRITEAOF
                Background append only file rewriting started
                """);
        // Advance until the base is complete but not yet in the manifest.
        for (int step = 0; step < 2; step++) {
            disk.runDeferredTasks();
            transcript.run("... 100 ms pass\n");
        }
        transcript.run(
                """
                > CONFIG SET appendonly no
                OK
                > SET a 1
                OK
                > CONFIG SET appendonly yes
                OK
                """);
        for (int step = 0; step < 2; step++) {
            disk.runDeferredTasks();
            transcript.run("... 1 ms pass\n");
        }
        transcript.run(
                """
                > WAITAOF 1 0 10
                ... 20 ms pass
                A< 1) (integer) 0
                A< 2) (integer) 0
                """);
        disk.resumeBackgroundIo();
        transcript.run(
                """
                > WAITAOF 1 0 0
                1) (integer) 1
                2) (integer) 0
                """);
        runOnNewNode(
                """
                > GET a
                "1"
                """);
    }

    @Test
    void writes_base_as_commands_without_rdb_preamble() throws IOException {
        new TranscriptRunner(node("--aof-use-rdb-preamble", "no"))
                .run(
                        """
                        > SET a 1 PXAT 1800000000000
                        OK
                        > RPUSH l a b
                        (integer) 2
                        > ZADD z 1.5 m
                        (integer) 1
                        > HSET h f v
                        (integer) 1
                        > XADD s 1-1 f v
                        "1-1"
                        > BGREWRITEAOF
                        Background append only file rewriting started
                        ... 100 ms pass
                        """);
        assertThat(readCommands(AOF_PREFIX + ".2.base.aof"))
                .contains("SET a 1\nPEXPIREAT a 1800000000000\n", "RPUSH l a b\n", "HMSET h f v\n")
                .contains("ZADD z 1.5 m\n");
        runOnNewNode(
                """
                > XRANGE s - +
                1) 1) "1-1"
                   2) 1) "f"
                      2) "v"
                > LRANGE l 0 -1
                1) "a"
                2) "b"
                """);
    }

    @Test
    void enabling_at_runtime_includes_existing_data() {
        new TranscriptRunner(new TestNode(disk))
                .run(
                        """
                        > INCR n
                        (integer) 1
                        > CONFIG SET appendonly yes
                        OK
                        > INCR n
                        (integer) 2
                        ... 100 ms pass
                        > INCR n
                        (integer) 3
                        """);
        runOnNewNode(
                """
                > GET n
                "3"
                """);
    }

    @Test
    void enabling_in_transaction_records_each_command_once() {
        new TranscriptRunner(new TestNode(disk))
                .run(
                        """
                        > MULTI
                        OK
                        > INCR n
                        QUEUED
                        > CONFIG SET appendonly yes
                        QUEUED
                        > INCR n
                        QUEUED
                        > EXEC
                        1) (integer) 1
                        2) OK
                        3) (integer) 2
                        ... 200 ms pass
                        > INCR n
                        (integer) 3
                        """);
        runOnNewNode(
                """
                > GET n
                "3"
                """);
    }

    /// A deleted file occupies disk space as long as it is open.
    @Test
    void rewrite_closes_old_file_with_appendfsync_no() {
        var node = new TestNode(disk, "--appendonly", "yes", "--appendfsync", "no");
        new TranscriptRunner(node)
                .run(
                        """
                        > INCR n
                        (integer) 1
                        > BGREWRITEAOF
                        Background append only file rewriting started
                        ... 200 ms pass
                        """);
        assertThat(disk.openFiles()).containsExactly(AOF_PREFIX + ".2.incr.aof");
    }

    @Test
    void aof_current_size_includes_incr_file_after_restart() throws IOException {
        runOnNewNode(
                """
                > INCR n
                (integer) 1
                """);
        var client = node().connect();
        client.request("INFO", "persistence");
        int baseSize = disk.readText(AOF_PREFIX + ".1.base.rdb").length();
        int incrSize = disk.readText(AOF_PREFIX + ".1.incr.aof").length();
        assertThat(new String(client.take(), US_ASCII))
                .contains("aof_base_size:" + baseSize + "\r\n")
                .contains("aof_current_size:" + (baseSize + incrSize) + "\r\n");
    }

    @Test
    void failed_startup_does_not_overwrite_snapshot() throws IOException {
        disk.withFile(AOF_PREFIX + ".manifest", "nonsense\n")
                .withFile("/home/redis/dump.rdb", "precious");
        var node = node("--save", "3600", "1");
        node.components().shutdown().onReadyToExit(() -> {});
        new TranscriptRunner(node).run("> SHUTDOWN\n");
        assertThat(disk.readText("/home/redis/dump.rdb")).isEqualTo("precious");
    }

    @Test
    void truncated_tail_is_discarded_on_load() throws IOException {
        runOnNewNode(
                """
                > SET a 1
                OK
                > MULTI
                OK
                > SET b 1
                QUEUED
                > SET c 1
                QUEUED
                > EXEC
                1) OK
                2) OK
                > SET d 1
                OK
                """);
        var incrPath = AOF_PREFIX + ".1.incr.aof";
        var fullContent = disk.read(incrPath);
        var keyCounts = new ArrayList<Integer>();
        for (int length = 0; length <= fullContent.length; length++) {
            try (var file = disk.create(incrPath)) {
                file.append(Arrays.copyOf(fullContent, length));
            }
            var node = node();
            int keyCount = node.server().keyspaces().get(0).size();
            if (keyCounts.isEmpty() || keyCounts.getLast() != keyCount) keyCounts.add(keyCount);
        }
        // A transaction is never partially applied.
        assertThat(keyCounts).containsExactly(0, 1, 3, 4);
    }

    @Test
    void corrupt_file_fails_startup_with_path_and_hint() {
        runOnNewNode(
                """
                > SET a 1
                OK
                """);
        disk.withFile(AOF_PREFIX + ".1.incr.aof", "*1\r\n$4\r\nPING\r\nnonsense\r\n");
        assertThat(node().log())
                .contains(
                        "Fatal error loading the DB: /home/redis/appendonlydir/appendonly.aof.1.incr.aof: Bad file format reading the append only file: expected '*', got 'nonsense'. Make a backup of it, then use redis-check-aof --fix. Exiting.");
    }

    @Test
    void startup_fails_if_listed_file_is_missing() throws IOException {
        runOnNewNode(
                """
                > SET a 1
                OK
                """);
        disk.delete(AOF_PREFIX + ".1.base.rdb");
        assertThat(node().log())
                .anyMatch(line -> line.contains("1.base.rdb length, which the manifest names"));
    }

    @Test
    void upgrades_legacy_single_file_aof() throws IOException {
        disk.withFile("/home/redis/appendonly.aof", "*3\r\n$3\r\nSET\r\n$1\r\na\r\n$1\r\n1\r\n");
        runOnNewNode(
                """
                > GET a
                "1"
                > SET b 1
                OK
                """);
        assertThat(disk.exists("/home/redis/appendonly.aof")).isFalse();
        runOnNewNode(
                """
                > MGET a b
                1) "1"
                2) "1"
                """);
    }

    @Test
    void disabling_during_rewrite_leaves_no_files() throws IOException {
        new TranscriptRunner(new TestNode(disk))
                .run(
                        """
                        > SET a 1
                        OK
                        > CONFIG SET appendonly yes
                        OK
                        > CONFIG SET appendonly no
                        OK
                        """);
        assertThat(disk.list("/home/redis/appendonlydir")).isEmpty();
    }

    @Test
    void enabling_during_rewrite_starts_new_base() throws IOException {
        new TranscriptRunner(new TestNode(disk))
                .run(
                        """
                        > BGREWRITEAOF
                        Background append only file rewriting started
                        > CONFIG SET appendonly yes
                        OK
                        > SET a 1
                        OK
                        ... 100 ms pass
                        """);
        assertThat(disk.readText(AOF_PREFIX + ".manifest"))
                .isEqualTo(
                        """
                        file appendonly.aof.1.base.rdb seq 1 type b
                        file appendonly.aof.1.incr.aof seq 1 type i
                        """);
    }

    @Test
    void can_be_rewritten_and_loaded_while_disabled() throws IOException {
        new TranscriptRunner(node("--enable-debug-command", "yes"))
                .run(
                        """
                        > SET a 1
                        OK
                        > CONFIG SET appendonly no
                        OK
                        > SET a 2
                        OK
                        > DEBUG LOADAOF
                        OK
                        > GET a
                        "1"
                        > SET a 3
                        OK
                        > BGREWRITEAOF
                        Background append only file rewriting started
                        ... 100 ms pass
                        > SET a 4
                        OK
                        > DEBUG LOADAOF
                        OK
                        > GET a
                        "3"
                        """);
        assertThat(disk.readText(AOF_PREFIX + ".manifest"))
                .isEqualTo("file appendonly.aof.2.base.rdb seq 2 type b\n");
    }

    @Test
    void aof_disable_auto_gc_keeps_history_files() throws IOException {
        var transcript = new TranscriptRunner(node("--aof-disable-auto-gc", "yes"));
        transcript.run(
                """
                > BGREWRITEAOF
                Background append only file rewriting started
                ... 100 ms pass
                """);
        assertThat(disk.readText(AOF_PREFIX + ".manifest"))
                .isEqualTo(
                        """
                        file appendonly.aof.2.base.rdb seq 2 type b
                        file appendonly.aof.1.incr.aof seq 1 type h
                        file appendonly.aof.1.base.rdb seq 1 type h
                        file appendonly.aof.2.incr.aof seq 2 type i
                        """);
        transcript.run(
                """
                > CONFIG SET aof-disable-auto-gc no
                OK
                """);
        assertThat(disk.list("/home/redis/appendonlydir")).hasSize(3);
    }

    @Test
    void each_file_starts_with_timestamp_if_enabled() throws IOException {
        new TranscriptRunner(node("--aof-timestamp-enabled", "yes", "--aof-use-rdb-preamble", "no"))
                .run(
                        """
                        > SET a 1
                        OK
                        > BGREWRITEAOF
                        Background append only file rewriting started
                        ... 1000 ms pass
                        > SET b 1
                        OK
                        """);
        assertThat(disk.readText(AOF_PREFIX + ".2.base.aof"))
                .startsWith("#TS:1700000000\r\n*2\r\n");
        assertThat(disk.readText(AOF_PREFIX + ".2.incr.aof"))
                .startsWith("#TS:1700000001\r\n*2\r\n");
        runOnNewNode(
                """
                > MGET a b
                1) "1"
                2) "1"
                """);
    }

    @Test
    void field_ttls_survive_rewrite_in_both_base_formats() throws IOException {
        for (var preamble : List.of("no", "yes")) {
            new TranscriptRunner(
                            node(
                                    "--hearsay-version",
                                    "redis-7.4",
                                    "--aof-use-rdb-preamble",
                                    preamble))
                    .run(
                            """
                            > HSET h f v g w
                            (integer) %d
                            > HPEXPIREAT h 1800000000000 FIELDS 1 f
                            1) (integer) 1
                            > BGREWRITEAOF
                            Background append only file rewriting started
                            ... 100 ms pass
                            """
                                    .formatted(preamble.equals("no") ? 2 : 0));
            new TranscriptRunner(node("--hearsay-version", "redis-7.4"))
                    .run(
                            """
                            > HPEXPIRETIME h FIELDS 2 f g
                            1) (integer) 1800000000000
                            2) (integer) -1
                            """);
        }
    }

    private TestNode node(String... arguments) {
        var nodeArgs = new ArrayList<>(Arrays.asList("--appendonly", "yes"));
        nodeArgs.addAll(Arrays.asList(arguments));
        return new TestNode(disk, nodeArgs.toArray(String[]::new));
    }

    private void runOnNewNode(String transcript) {
        new TranscriptRunner(node()).run(transcript);
    }

    /// Returns the commands in a file, one per line.
    private String readCommands(String path) throws IOException {
        return disk.readText(path)
                .replaceAll("\\*\\d+\r\n", "\n")
                .replaceAll("\\$\\d+\r\n", "")
                .replaceAll("\r\n(?=\n|\\z)", "")
                .replace("\r\n", " ")
                .strip()
                .concat("\n");
    }
}
