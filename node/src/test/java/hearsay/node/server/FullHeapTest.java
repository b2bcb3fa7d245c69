package hearsay.node.server;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.node.RespText;
import hearsay.node.TestNode;
import hearsay.node.actor.ClientLinkHandler;
import hearsay.node.link.LinkListener;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

/// The JVM heap is a limit regardless of `maxmemory`, and must be enforced before the heap runs
/// out.
class FullHeapTest {

    private static final long HEAP_BYTES = 4 << 20;

    @Test
    void returns_oom_before_heap_is_full_without_maxmemory() {
        var node = TestNode.withHeap(HEAP_BYTES);
        var client = node.connect();
        String reply;
        int keyCount = 0;
        do {
            client.request("SET", "key:" + keyCount++, "x".repeat(1000));
            reply = RespText.of(client.take());
        } while (reply.equals("OK\n"));
        assertThat(reply)
                .isEqualTo(
                        "(error) OOM command not allowed when used memory > what the JVM's heap can hold.\n");
        assertThat(node.server().memory().used()).isBetween(HEAP_BYTES / 3, HEAP_BYTES / 2);
        client.request("GET", "key:1");
        assertThat(RespText.of(client.take())).startsWith("\"xxx");
        client.request("DEL", "key:1", "key:2", "key:3", "key:4");
        client.request("SET", "color", "red");
        assertThat(RespText.of(client.take())).isEqualTo("(integer) 4\nOK\n");
    }

    @Test
    void evicts_at_heap_limit_if_policy_allows() {
        var node =
                TestNode.withHeap(
                        HEAP_BYTES, "--maxmemory", "1gb", "--maxmemory-policy", "allkeys-lru");
        var client = node.connect();
        for (int i = 0; i < 10_000; i++) client.request("SET", "key:" + i, "x".repeat(1000));
        assertThat(RespText.of(client.take())).doesNotContain("OOM");
        assertThat(node.server().memory().used()).isBetween(HEAP_BYTES / 3, HEAP_BYTES / 2);
        assertThat(node.server().eviction().evictedKeys()).isGreaterThan(7000);
    }

    @Test
    void follows_changes_in_available_memory() {
        var node = TestNode.withHeap(HEAP_BYTES);
        var client = node.connect();
        client.request("SET", "key", "x".repeat(100_000));
        node.server().eviction().setHeapLimit(100_000);
        client.request("SET", "other", "x");
        assertThat(RespText.of(client.take())).startsWith("OK\n(error) OOM");
        node.server().eviction().setHeapLimit(HEAP_BYTES);
        client.request("SET", "other", "x");
        assertThat(RespText.of(client.take())).isEqualTo("OK\n");
    }

    @Test
    void logs_heap_limit_at_startup() {
        var node = TestNode.withHeap(100 << 20);
        node.server().eviction().logLimits();
        assertThat(node.log())
                .containsExactly(
                        "The JVM's heap of 100 MB can hold 63 MB of data and buffers: beyond that,"
                                + " commands that need memory get an OOM error.");
        var nodeWithMaxmemory = TestNode.withHeap(100 << 20, "--maxmemory", "1gb");
        nodeWithMaxmemory.server().eviction().logLimits();
        assertThat(nodeWithMaxmemory.log().getLast()).contains("less than maxmemory", "--heap");
    }

    @Test
    void oversized_reply_closes_only_its_client() {
        var node = TestNode.withHeap(HEAP_BYTES);
        var client = node.connect();
        client.request("SET", "text", "x".repeat(300_000));
        var largeReplyClient = node.connect();
        var args = new String[11];
        java.util.Arrays.fill(args, "text");
        args[0] = "MGET";
        largeReplyClient.request(args);
        assertThat(largeReplyClient.isOpen()).isFalse();
        client.take();
        client.request("STRLEN", "text");
        assertThat(RespText.of(client.take())).isEqualTo("(integer) 300000\n");
    }

    @Test
    void client_eviction_removes_largest_client_first() {
        var node = new TestNode("--maxmemory-clients", "1mb");
        var client = node.connect();
        client.request("SET", "text", "x".repeat(100_000));
        var slow = node.connect();
        var slower = node.connect();
        var exempt = node.connect();
        exempt.request("CLIENT", "NO-EVICT", "ON");
        for (var reader : new TestNode.Client[] {slow, slower, exempt}) reader.stopReading();
        for (int i = 0; i < 3; i++) slow.request("GET", "text");
        for (int i = 0; i < 4; i++) slower.request("GET", "text");
        assertThat(slower.isOpen()).isTrue();
        for (int i = 0; i < 5; i++) exempt.request("GET", "text");
        assertThat(exempt.isOpen()).isTrue();
        assertThat(slower.isOpen()).isFalse();
        assertThat(slow.isOpen()).isTrue();
        assertThat(node.server().clientEviction().evictedCount()).isEqualTo(1);
        assertThat(node.log()).anyMatch(line -> line.startsWith("Evicting client: id=3 "));
    }

    @Test
    void evicts_client_before_running_oversized_request() {
        var node = new TestNode("--maxmemory-clients", "1mb");
        var client = node.connect();
        var links =
                new ClientLinkHandler(node.server(), node.dispatcher()::serve, () -> {}, _ -> {});
        var request = "*3\r\n$3\r\nSET\r\n$1\r\nk\r\n$2000000\r\n" + "x".repeat(2_000_000) + "\r\n";

        links.received(client, new IncomingBytes(request.getBytes(StandardCharsets.US_ASCII)));
        links.serve();

        assertThat(client.isOpen()).isFalse();
        assertThat(node.server().keyspaces().isEmpty()).isTrue();
    }

    private record IncomingBytes(byte[] bytes) implements LinkListener.Incoming {

        @Override
        public int length() {
            return bytes.length;
        }

        @Override
        public void copyTo(byte[] target, int offset) {
            System.arraycopy(bytes, 0, target, offset, bytes.length);
        }
    }

    @Test
    void tracking_prefixes_count_toward_client_memory() {
        var node = new TestNode("--maxmemory-clients", "200000");
        var client = node.connect();
        for (int i = 0; i < 2000 && client.isOpen(); i++) {
            client.request("CLIENT", "TRACKING", "ON", "BCAST", "PREFIX", i + ";");
        }
        assertThat(client.isOpen()).isFalse();
    }

    @Test
    void maxmemory_clients_accepts_percentage() {
        var node = new TestNode("--maxmemory-clients", "10%", "--maxmemory", "20mb");
        var client = node.connect();
        client.request("SET", "text", "x".repeat(500_000));
        client.stopReading();
        for (int i = 0; i < 3; i++) client.request("GET", "text");
        assertThat(client.isOpen()).isTrue();
        client.request("GET", "text");
        client.request("GET", "text");
        assertThat(client.isOpen()).isFalse();
    }

    @Test
    void caps_client_count_by_heap_and_warns_at_startup() {
        var node = TestNode.withHeap(1 << 20);
        node.server().limits().warnIfLimitReduced();
        assertThat(node.log())
                .anyMatch(
                        line -> line.contains("has room for 64 clients, and maxclients is 10000"));
        for (int i = 0; i < 64; i++) node.connect();
        var rejected = node.connectFrom("127.0.0.1:40000");
        assertThat(new String(rejected.take(), StandardCharsets.US_ASCII))
                .isEqualTo("-ERR max number of clients reached\r\n");
    }
}
