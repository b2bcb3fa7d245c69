package hearsay.node.command;

import static hearsay.node.DifferentialTranscript.twinConversation;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.node.RespText;
import hearsay.node.TestNode;
import hearsay.node.TranscriptRunner;
import hearsay.node.Transcripts;
import hearsay.node.resp.Arguments;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Behavior when `maxmemory` is reached.
@Transcripts
class EvictionTest {

    @Test
    void noeviction_rejects_only_denyoom_commands() {
        twinConversation(
                """
                > SET color red
                OK
                > CONFIG SET maxmemory 1
                OK
                > SET color blue
                (error) OOM command not allowed when used memory > 'maxmemory'.
                > INCR count
                (error) OOM command not allowed when used memory > 'maxmemory'.
                > GET color
                "red"
                > EXPIRE color 100
                (integer) 1
                > DEL color
                (integer) 1
                > CONFIG SET maxmemory 0
                OK
                > SET color blue
                OK
                """);
    }

    @Test
    void oom_rejects_queueing_and_aborts_denyoom_exec() {
        twinConversation(
                """
                > MULTI
                OK
                > SET color red
                QUEUED
                B> CONFIG SET maxmemory 1
                OK
                > EXEC
                (error) EXECABORT Transaction discarded because of: OOM command not allowed when used memory > 'maxmemory'.
                > MULTI
                OK
                > GET color
                (error) OOM command not allowed when used memory > 'maxmemory'.
                > EXEC
                (error) EXECABORT Transaction discarded because of previous errors.
                > MULTI
                OK
                > DISCARD
                OK
                B> CONFIG SET maxmemory 0
                OK
                > MULTI
                OK
                > GET color
                QUEUED
                B> CONFIG SET maxmemory 1
                OK
                > EXEC
                1) (nil)
                > MULTI
                OK
                > WATCH color
                (error) OOM command not allowed when used memory > 'maxmemory'.
                > RESET
                RESET
                """);
    }

    @Test
    void object_freq_and_idletime_depend_on_policy() {
        twinConversation(
                """
                > SET color red
                OK
                > OBJECT FREQ color
                (error) ERR An LFU maxmemory policy is not selected, access frequency not tracked. Please note that when switching between policies at runtime LRU and LFU data will take some time to adjust.
                > OBJECT FREQ nothing
                (nil)
                > CONFIG SET maxmemory-policy allkeys-lfu lfu-decay-time 0
                OK
                > SET shape round
                OK
                > OBJECT FREQ shape
                (integer) 5
                > OBJECT IDLETIME shape
                (error) ERR An LFU maxmemory policy is selected, idle time not tracked. Please note that when switching between policies at runtime LRU and LFU data will take some time to adjust.
                > GET shape
                "round"
                > OBJECT FREQ shape
                (integer) 6
                > OBJECT IDLETIME nothing
                (nil)
                > CONFIG SET maxmemory-policy most-beautiful
                (error) ERR CONFIG SET failed (possibly related to argument 'maxmemory-policy') - argument(s) must be one of the following: volatile-lru, volatile-lfu, volatile-random, volatile-ttl, allkeys-lru, allkeys-lfu, allkeys-random, noeviction
                """);
    }

    @Test
    void restore_sets_frequency_or_idle_time() {
        TranscriptRunner.assertTranscript(
                """
                > SET color red
                OK
                > CONFIG SET maxmemory-policy allkeys-lfu
                OK
                > RESTORE shape 0 "\\x00\\x03red\\n\\x00N\\xed\\xb7\\xb5\\x17\\x9f\\xbe\\xb3" FREQ 200
                (error) ERR DUMP payload version or checksum are wrong
                """);
        var node = new TestNode();
        var client = node.connect();
        client.request("SET", "color", "red");
        client.take();
        client.request("DUMP", "color");
        var reply = new String(client.take(), StandardCharsets.ISO_8859_1);
        var payload = bytes(reply.substring(reply.indexOf('\n') + 1, reply.length() - 2));
        client.request(
                bytes("RESTORE"), bytes("a"), bytes("0"), payload, bytes("IDLETIME"), bytes("500"));
        client.request(
                bytes("RESTORE"), bytes("b"), bytes("0"), payload, bytes("FREQ"), bytes("200"));
        client.request("OBJECT", "IDLETIME", "a");
        client.request("OBJECT", "IDLETIME", "b");
        client.request("CONFIG", "SET", "maxmemory-policy", "volatile-lfu");
        client.request(
                bytes("RESTORE"), bytes("c"), bytes("0"), payload, bytes("FREQ"), bytes("200"));
        client.request("OBJECT", "FREQ", "c");
        assertThat(RespText.of(client.take()).lines().toList())
                .as("RESTORE ignores metadata that the eviction policy does not use")
                .containsExactly(
                        "OK", "OK", "(integer) 500", "(integer) 0", "OK", "OK", "(integer) 200");
    }

    @Test
    void lru_and_lfu_data_survive_reload() {
        var node = new TestNode("--enable-debug-command", "yes");
        var client = node.connect();
        client.request("SET", "color", "red");
        node.advance(100_000);
        client.request("CONFIG", "SET", "maxmemory-policy", "allkeys-lru");
        client.request("DEBUG", "RELOAD");
        client.request("OBJECT", "IDLETIME", "color");
        client.request("CONFIG", "SET", "maxmemory-policy", "allkeys-lfu");
        client.request("DEL", "color");
        client.request("SET", "color", "red");
        client.request("GET", "color");
        client.request("GET", "color");
        client.request("DEBUG", "RELOAD");
        client.request("OBJECT", "FREQ", "color");
        assertThat(RespText.of(client.take()).lines().toList())
                .contains("(integer) 100")
                .endsWith("(integer) 6");
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.ISO_8859_1);
    }

    @Test
    void lfu_counter_grows_logarithmically_and_decays() {
        var node = new TestNode("--maxmemory-policy", "allkeys-lfu");
        var client = node.connect();
        client.request("SET", "color", "red");
        var counters = new ArrayList<Integer>();
        for (int accesses = 1; accesses <= 10_000; accesses++) {
            client.request("GET", "color");
            if (accesses == 10 || accesses == 100 || accesses == 1000 || accesses == 10_000) {
                counters.add(queryFrequency(client));
            }
        }
        assertThat(counters.get(0)).isBetween(6, 8);
        assertThat(counters.get(1)).isBetween(7, 13);
        assertThat(counters.get(2)).isBetween(15, 24);
        assertThat(counters.get(3)).isBetween(44, 58);
        int before = counters.get(3);
        node.advance(5 * 60_000);
        assertThat(queryFrequency(client)).isEqualTo(before - 5);
        client.request("CONFIG", "SET", "lfu-decay-time", "0");
        assertThat(queryFrequency(client)).isEqualTo(before);
        client.request("CONFIG", "SET", "lfu-decay-time", "1", "lfu-log-factor", "0");
        client.request("GET", "color");
        assertThat(queryFrequency(client)).isEqualTo(before - 4);
        node.advance(3_600_000);
        assertThat(queryFrequency(client)).isZero();
    }

    private static int queryFrequency(TestNode.Client client) {
        client.take();
        client.request("OBJECT", "FREQ", "color");
        return Integer.parseInt(RespText.of(client.take()).replaceAll("\\D", ""));
    }

    @ParameterizedTest
    @ValueSource(strings = {"volatile-lru", "volatile-lfu", "volatile-random", "volatile-ttl"})
    void volatile_policies_keep_keys_without_ttl(String policy) {
        var node = new TestNode("--maxmemory-policy", policy);
        var client = node.connect();
        for (int i = 0; i < 100; i++) client.request("SET", "stays:" + i, "x".repeat(100));
        for (int i = 0; i < 100; i++) client.request("SET", "goes:" + i, "x", "EX", "100");
        client.request("CONFIG", "SET", "maxmemory", "1");
        client.take();
        client.request("SET", "another", "one");
        assertThat(RespText.of(client.take())).startsWith("(error) OOM");
        assertThat(node.server().keyspaces().get(0).size()).isEqualTo(100);
        assertThat(node.server().eviction().evictedKeys()).isEqualTo(100);
    }

    @Test
    void volatile_ttl_evicts_shortest_ttl_first() {
        var node = new TestNode("--maxmemory-policy", "volatile-ttl", "--maxmemory-samples", "64");
        var client = node.connect();
        for (int i = 0; i < 100; i++) {
            client.request("SET", "key:" + i, "x".repeat(1000), "EX", Integer.toString(1000 - i));
        }
        setDataLimit(node, client, 20_000);
        client.take();
        client.request("EXISTS", "key:0", "key:1", "key:2", "key:97", "key:98", "key:99");
        assertThat(RespText.of(client.take())).isEqualTo("(integer) 3\n");
        client.request("EXISTS", "key:97", "key:98", "key:99");
        assertThat(RespText.of(client.take())).isEqualTo("(integer) 0\n");
    }

    @Test
    void eviction_notifies_and_propagates_as_delete() {
        var node = new TestNode("--maxmemory-policy", "allkeys-random");
        var events = new ArrayList<String>();
        var propagated = new ArrayList<String>();
        node.server().changes().addListener((_, _, _, event) -> events.add(event));
        node.server().propagation().add((_, args) -> propagated.add(format(args)));
        var client = node.connect();
        client.request("SET", "color", "red");
        client.request("WATCH", "color");
        client.request("CONFIG", "SET", "maxmemory", "1");
        assertThat(events).endsWith("evicted");
        assertThat(propagated).endsWith("DEL color");
        client.request("CONFIG", "SET", "maxmemory", "0", "lazyfree-lazy-eviction", "yes");
        client.request("MULTI");
        client.request("PING");
        client.take();
        client.request("EXEC");
        assertThat(RespText.of(client.take())).isEqualTo("(nil)\n");
        client.request("SET", "shape", "round");
        client.request("CONFIG", "SET", "maxmemory", "1");
        assertThat(propagated).endsWith("UNLINK shape");
    }

    private static String format(Arguments args) {
        var text = new StringBuilder(args.text(0));
        for (int i = 1; i < args.count(); i++) text.append(' ').append(args.text(i));
        return text.toString();
    }

    @Test
    void replica_honors_replica_ignore_maxmemory() {
        for (var ignoreMaxmemory : List.of("yes", "no")) {
            var node =
                    new TestNode(
                            "--maxmemory-policy",
                            "allkeys-lru",
                            "--replica-ignore-maxmemory",
                            ignoreMaxmemory);
            var client = node.connect();
            for (int i = 0; i < 100; i++) client.request("SET", "key:" + i, "x");
            client.request("REPLICAOF", "127.0.0.1", "1");
            client.request("CONFIG", "SET", "maxmemory", "1");
            client.request("GET", "key:1");
            assertThat(node.server().keyspaces().get(0).size())
                    .isEqualTo(ignoreMaxmemory.equals("yes") ? 100 : 0);
        }
    }

    @Test
    void does_not_evict_during_client_pause() {
        var node = new TestNode("--maxmemory-policy", "allkeys-lru");
        var client = node.connect();
        for (int i = 0; i < 100; i++) client.request("SET", "key:" + i, "x");
        client.request("CLIENT", "PAUSE", "1000", "WRITE");
        client.request("CONFIG", "SET", "maxmemory", "1");
        client.request("GET", "key:1");
        assertThat(node.server().keyspaces().get(0).size()).isEqualTo(100);
        node.advance(2000);
        assertThat(node.server().keyspaces().get(0).size()).isZero();
    }

    @Test
    void evicts_incrementally_within_time_limit() {
        var node =
                new TestNode(
                        "--maxmemory-policy", "allkeys-lru", "--maxmemory-eviction-tenacity", "0");
        // The clock advances on every read, so every check finds the time limit exceeded.
        node.setNanosPerClockRead(1000);
        var client = node.connect();
        for (int i = 0; i < 1000; i++) client.request("SET", "key:" + i, "x");
        client.request("CONFIG", "SET", "maxmemory", "1");
        assertThat(node.server().keyspaces().get(0).size()).isEqualTo(1000 - 16);
        client.request("PING");
        assertThat(node.server().keyspaces().get(0).size()).isEqualTo(1000 - 48);
        client.take();
        client.request("SET", "another", "one");
        assertThat(RespText.of(client.take())).isEqualTo("OK\n");
        node.advance(1000);
        assertThat(node.server().keyspaces().get(0).size()).isZero();
        assertThat(node.server().eviction().evictedKeys()).isEqualTo(1001);
        assertThat(node.server().eviction().currentOverLimitMillis()).isPositive();
        client.request("CONFIG", "SET", "maxmemory", "1mb");
        client.request("PING");
        assertThat(node.server().eviction().currentOverLimitMillis()).isZero();
        assertThat(node.server().eviction().totalOverLimitMillis()).isPositive();
    }

    @Test
    void slow_eviction_is_recorded_by_latency_monitor() {
        var node =
                new TestNode(
                        "--maxmemory-policy", "allkeys-lru", "--latency-monitor-threshold", "5");
        node.setNanosPerClockRead(10_000_000);
        var client = node.connect();
        client.request("SET", "color", "red");
        client.request("CONFIG", "SET", "maxmemory", "1");
        client.take();
        client.request("LATENCY", "LATEST");
        assertThat(RespText.of(client.take())).contains("\"eviction-cycle\"", "\"eviction-del\"");
    }

    /// Sets `maxmemory` so that `bytes` are available for data.
    private static void setDataLimit(TestNode node, TestNode.Client client, long bytes) {
        long overhead = node.server().memory().used() - node.server().keyspaces().memory();
        client.request("CONFIG", "SET", "maxmemory", Long.toString(overhead + 20_000 + bytes));
        client.request("PING");
    }
}
