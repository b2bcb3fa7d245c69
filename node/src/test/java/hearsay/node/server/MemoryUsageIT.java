package hearsay.node.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.data.Offset.offset;

import hearsay.node.TestNode;
import hearsay.node.command.Commands;
import hearsay.tiers.ComputeOnly;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryType;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.assertj.core.data.Percentage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@ComputeOnly
class MemoryUsageIT {

    private static final int KEY_COUNT = 100_000;

    /// Write templates, each run for 100,000 values of `#`.
    private static final List<String> WRITES =
            List.of(
                    "SET key:# #",
                    "SET key:# embedded-value-of-key-number-#",
                    "SET key:# 0123456789012345678901234567890123456789012345678901234567890123#",
                    "SET key:# # EX 1000",
                    "APPEND key:# some-text-to-which-more-could-be-added-#",
                    "RPUSH key:# a-first-element # and-a-third-one",
                    "SADD key:# 1 2 3 #",
                    "SADD key:# red green blue #",
                    "HSET key:# name somebody-# age 44 city Palermo",
                    "ZADD key:# 1 one 2 two 3.5 member-#",
                    "XADD key:# 1-1 name somebody-# age 44",
                    "SETBIT key:# 1000 1",
                    "PFADD key:# a b c #",
                    "RPUSH list element-number-#",
                    "SADD set member-number-#",
                    "SADD numbers #",
                    "HSET hash field-# value-#",
                    "ZADD ranking # member-number-#",
                    "XADD log #-1 name somebody-# age 44",
                    "PFADD visitors visitor-#");

    static Stream<String> writes() {
        var table = Commands.table();
        return WRITES.stream().filter(template -> table.find(template.split(" ")[0]) != null);
    }

    @ParameterizedTest
    @MethodSource("writes")
    void reported_memory_matches_heap_use_after_gc(String template) {
        var node = new TestNode();
        var client = node.connect();
        runWrites(client, template, 0, 1000);
        node.advance(200);
        long reportedBefore = node.server().memory().used();
        long heapBefore = liveHeapBytes();
        runWrites(client, template, 1000, KEY_COUNT);
        node.advance(60_000);
        long reportedGrowth = node.server().memory().used() - reportedBefore;
        long heapGrowth = liveHeapBytes() - heapBefore;
        client.request("PING");
        // A JVM's heap use can always fluctuate by about half a megabyte.
        long tolerance = Math.max((long) (0.15 * heapGrowth), 512 * 1024);
        assertThat(reportedGrowth).as(template).isCloseTo(heapGrowth, offset(tolerance));
    }

    private static void runWrites(TestNode.Client client, String template, int from, int to) {
        var tokens = template.split(" ");
        for (int i = from; i < to; i++) {
            var number = Integer.toString(i + 1);
            var request = new String[tokens.length];
            for (int w = 0; w < tokens.length; w++) request[w] = tokens[w].replace("#", number);
            client.request(request);
            if (i % 1000 == 0) client.take();
        }
        client.take();
    }

    /// Returns the lowest heap use at the end of four collections, because the serial collector
    /// removes all garbage only in every fourth. The current use would also include the allocation
    /// buffers that threads have taken since, which are megabytes in a large heap.
    private static long liveHeapBytes() {
        long min = Long.MAX_VALUE;
        for (int i = 0; i < 4; i++) {
            System.gc();
            long used = 0;
            for (var pool : ManagementFactory.getMemoryPoolMXBeans())
                if (pool.getType() == MemoryType.HEAP) used += pool.getCollectionUsage().getUsed();
            min = Math.min(min, used);
        }
        return min;
    }

    @Test
    void releases_accounted_memory_of_removed_keys() {
        var node = new TestNode();
        var client = node.connect();
        long before = node.server().keyspaces().memory();
        runWrites(client, "SET key:# value-number-# EX 100", 0, 1000);
        assertThat(node.server().keyspaces().memory()).isGreaterThan(before + 80_000);
        runWrites(client, "DEL key:#", 0, 500);
        client.request("FLUSHALL");
        node.advance(1000);
        assertThat(node.server().keyspaces().memory()).isEqualTo(before);
        runWrites(client, "SET key:# value-number-# PX 100", 0, 1000);
        node.advance(10_000);
        assertThat(node.server().keyspaces().get(0).size()).isZero();
        long tableMemory = node.server().keyspaces().memory() - before;
        assertThat(tableMemory).isBetween(0L, 4096L);
    }

    @Test
    void swapdb_and_move_transfer_accounted_memory() {
        var node = new TestNode();
        var client = node.connect();
        var db0 = node.server().keyspaces().get(0);
        var db1 = node.server().keyspaces().get(1);
        long emptyMemory = db0.memory();
        client.request("SET", "color", "red");
        long oneKeyMemory = db0.memory();
        client.request("SWAPDB", "0", "1");
        assertThat(List.of(db0.memory(), db1.memory())).containsExactly(emptyMemory, oneKeyMemory);
        client.request("SELECT", "1");
        client.request("MOVE", "color", "0");
        assertThat(List.of(db0.memory(), db1.memory())).containsExactly(oneKeyMemory, emptyMemory);
    }

    @Test
    void accounts_for_client_buffers() {
        var node = new TestNode();
        var memory = node.server().memory();
        var slowClient = node.connect();
        slowClient.request("SET", "text", "x".repeat(100_000));
        long before = memory.clientBytes();
        slowClient.stopReading();
        for (int i = 0; i < 10; i++) slowClient.request("GET", "text");
        assertThat(memory.clientBytes() - before)
                .isCloseTo(1_000_000, Percentage.withPercentage(5));
        slowClient.resumeReading();
        node.advance(100);
        assertThat(memory.clientBytes()).isEqualTo(before);
        slowClient.request("MULTI");
        for (int i = 0; i < 10; i++) slowClient.request("SET", "text", "x".repeat(100_000));
        assertThat(memory.clientBytes() - before).isGreaterThan(1_000_000);
        slowClient.disconnect();
        assertThat(memory.clientBytes()).isZero();
    }

    @Test
    void accounts_for_incomplete_request() {
        var node = new TestNode();
        var client = node.connect();
        client.send(
                "*3\r\n$3\r\nSET\r\n$1\r\na\r\n$1000000\r\nxxxx"
                        .getBytes(StandardCharsets.US_ASCII));
        client.send("x".repeat(900_000).getBytes(StandardCharsets.US_ASCII));
        assertThat(node.server().memory().clientBytes()).isGreaterThan(900_000);
    }

    @Test
    void overhead_and_dataset_sum_to_used_memory() {
        var node = new TestNode();
        var client = node.connect();
        runWrites(client, "SET key:# value-number-# EX 100", 0, 1000);
        var memory = node.server().memory();
        assertThat(memory.overhead() + memory.dataset()).isEqualTo(memory.used());
        assertThat(memory.dataset()).isBetween(45_000L, 65_000L);
        node.advance(100);
        assertThat(memory.peakBytes()).isGreaterThanOrEqualTo(memory.used());
        var sizes = new ArrayList<Long>();
        node.server().keyspaces().get(0).forEach(entry -> sizes.add(MemoryUsage.of(entry)));
        assertThat(sizes.stream().mapToLong(Long::longValue).sum())
                .isCloseTo(node.server().keyspaces().memory(), Percentage.withPercentage(15));
    }
}
