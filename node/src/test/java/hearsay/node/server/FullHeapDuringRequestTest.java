package hearsay.node.server;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.node.RespText;
import hearsay.node.TestDisk;
import hearsay.node.TestNode;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Memory is checked while a single request grows, so a full heap is detected during the request
/// and not after it.
class FullHeapDuringRequestTest {

    private static final long HEAP_BYTES = 4 << 20;
    private static final String OOM_ERROR =
            "OOM command not allowed when used memory > what the JVM's heap can hold.";

    @Test
    void script_fails_with_oom_and_keeps_earlier_writes() {
        var node = TestNode.withHeap(HEAP_BYTES);
        var client = node.connect();

        client.request(
                "EVAL", "for i = 1, 1000000 do redis.call('SADD', KEYS[1], i) end", "1", "set");

        assertThat(RespText.of(client.take())).startsWith("(error) " + OOM_ERROR);
        assertThat(node.server().memory().used()).isBetween(HEAP_BYTES / 3, HEAP_BYTES / 2);
        client.request("SISMEMBER", "set", "1000");
        assertThat(RespText.of(client.take())).isEqualTo("(integer) 1\n");
    }

    @Test
    void script_propagation_buffer_counts_toward_heap() {
        var node = TestNode.withHeap(HEAP_BYTES);
        node.server().propagation().add((_, _) -> {});
        var client = node.connect();

        client.request("EVAL", "for i = 1, 1000000 do redis.call('SET', KEYS[1], i) end", "1", "k");

        assertThat(RespText.of(client.take())).startsWith("(error) " + OOM_ERROR);
        client.request("SET", "k", "v");
        assertThat(RespText.of(client.take())).isEqualTo("OK\n");
    }

    @Test
    void rejects_oversized_transaction_while_queueing() {
        var node = TestNode.withHeap(HEAP_BYTES);
        var client = node.connect();
        client.request("MULTI");
        client.take();
        String reply;
        do {
            client.request("SET", "key", "x".repeat(1000));
            reply = RespText.of(client.take());
        } while (reply.equals("QUEUED\n"));
        assertThat(reply).isEqualTo("(error) " + OOM_ERROR + "\n");

        var otherClient = node.connect();
        otherClient.request("SET", "color", "red");
        assertThat(RespText.of(otherClient.take()))
                .as("the transaction queue is released")
                .isEqualTo("OK\n");
        client.request("EXEC");
        assertThat(RespText.of(client.take()))
                .isEqualTo("(error) EXECABORT Transaction discarded because of previous errors.\n");
    }

    @Test
    void exec_rejects_individual_commands_once_heap_is_full() {
        var node = TestNode.withHeap(HEAP_BYTES);
        var client = node.connect();
        client.request("MULTI");
        for (int i = 0; i < 10; i++) client.request("SETRANGE", "key:" + i, "400000", "x");
        client.request("STRLEN", "key:0");
        client.take();

        client.request("EXEC");

        var replies = RespText.of(client.take()).lines().toList();
        assertThat(replies).hasSize(11).first().asString().endsWith("(integer) 400001");
        assertThat(replies.get(9)).endsWith("(error) " + OOM_ERROR);
        assertThat(replies.get(10)).endsWith("(integer) 400001");
    }

    @Test
    void rejects_rest_of_pipeline_once_heap_is_full() {
        var node = TestNode.withHeap(HEAP_BYTES);
        var client = node.connect();
        var pipeline = new StringBuilder();
        for (int i = 0; i < 10; i++) pipeline.append("SETRANGE key:" + i + " 400000 x\r\n");

        client.send(pipeline.toString().getBytes(StandardCharsets.US_ASCII));

        var replies = RespText.of(client.take()).lines().toList();
        assertThat(replies).hasSize(10).last().isEqualTo("(error) " + OOM_ERROR);
    }

    @Test
    void oversized_sadd_changes_nothing() {
        var node = TestNode.withHeap(HEAP_BYTES);
        var client = node.connect();
        var args = IntStream.range(-2, 40_000).mapToObj(i -> "m" + i).toArray(String[]::new);
        args[0] = "SADD";
        args[1] = "set";

        client.request(args);

        assertThat(RespText.of(client.take())).isEqualTo("(error) " + OOM_ERROR + "\n");
        client.request("EXISTS", "set");
        assertThat(RespText.of(client.take())).isEqualTo("(integer) 0\n");
        client.request(Arrays.copyOf(args, 10_000));
        assertThat(RespText.of(client.take())).isEqualTo("(integer) 9998\n");
    }

    @Test
    void large_value_is_written_to_aof_in_chunks_and_reloads() {
        var disk = new TestDisk();
        var client = TestNode.withHeap(8 * HEAP_BYTES, disk, "--appendonly", "yes").connect();
        client.request("SET", "text", "x".repeat(3_000_000));
        client.request("APPEND", "text", "yz");

        var restarted = new TestNode(disk, "--appendonly", "yes").connect();
        restarted.request("GETRANGE", "text", "2999998", "-1");
        assertThat(RespText.of(restarted.take())).isEqualTo("\"xxyz\"\n");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "SUNIONSTORE target set",
                "SDIFFSTORE target set nothing",
                "SINTERSTORE target set set",
                "ZUNIONSTORE target 1 set",
                "ZINTERSTORE target 1 set",
                "SORT set ALPHA STORE target",
                "SORT list BY nosort GET te* STORE target",
                "COPY set target REPLACE",
                "SETRANGE target 1500000 x",
                "SETRANGE nothing 1500000 x",
                "SETBIT target 12000000 1",
                "BITFIELD nothing SET u8 12000000 1",
                "DEBUG POPULATE 100000"
            })
    void command_with_oversized_result_changes_nothing(String command) {
        var node = TestNode.withHeap(HEAP_BYTES, "--enable-debug-command", "yes");
        var client = node.connect();
        client.request("SET", "target", "as it was");
        client.request("SET", "text", "x".repeat(10_000));
        var script = "for i = 1, 20000 do redis.call('SADD', KEYS[1], 'member ' .. i) end";
        client.request("EVAL", script, "1", "set");
        for (int i = 0; i < 90; i++) client.request("RPUSH", "list", "xt");
        client.take();

        client.request(command.split(" "));

        assertThat(RespText.of(client.take())).isEqualTo("(error) " + OOM_ERROR + "\n");
        client.request("GET", "target");
        client.request("DBSIZE");
        assertThat(RespText.of(client.take())).isEqualTo("\"as it was\"\n(integer) 4\n");
    }

    @Test
    void script_gets_oom_for_oversized_reply() {
        var client = TestNode.withHeap(HEAP_BYTES).connect();
        client.request("SETRANGE", "text", "900000", "x");
        client.take();
        var script =
                "local reply = redis.pcall('MGET', KEYS[1], KEYS[1], KEYS[1])"
                        + " return {reply.err, redis.call('STRLEN', KEYS[1])}";

        client.request("EVAL", script, "1", "text");

        assertThat(RespText.of(client.take()))
                .isEqualTo("1) \"" + OOM_ERROR + "\"\n2) (integer) 900001\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"WATCH", "SUBSCRIBE", "PSUBSCRIBE"})
    void rejects_oversized_watch_or_subscribe(String command) {
        var node = TestNode.withHeap(HEAP_BYTES);
        var client = node.connect();
        long before = node.server().memory().used();
        var args = IntStream.range(-1, 20_000).mapToObj(i -> "name " + i).toArray(String[]::new);
        args[0] = command;

        client.request(args);

        assertThat(RespText.of(client.take())).isEqualTo("(error) " + OOM_ERROR + "\n");
        client.request("PING");
        assertThat(RespText.of(client.take())).isEqualTo("PONG\n");
        assertThat(node.server().memory().used()).isLessThan(before + 20_000);
        client.request(Arrays.copyOf(args, 1000));
        assertThat(RespText.of(client.take())).doesNotContain("OOM");
    }
}
