package hearsay.node.command;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.node.TestNode;
import hearsay.node.persistence.Crc64;
import hearsay.tiers.ComputeOnly;
import hearsay.tiers.Randomized;
import hearsay.tiers.Soak;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// A corrupted payload is either rejected or yields a normal value: every command can read it, it
/// can be dumped and restored, and its memory is accounted for.
@Timeout(300)
@Randomized
@ComputeOnly
class CorruptPayloadsIT {

    /// Length of the checksum in bytes. The version precedes it.
    private static final int CHECKSUM_LENGTH = 8;

    private static final String BAD_FORMAT_ERROR = "-ERR Bad data format\r\n";
    private static final String CHECKSUM_ERROR =
            "-ERR DUMP payload version or checksum are wrong\r\n";

    private final TestNode node = new TestNode("--enable-debug-command", "yes");
    private final TestNode.Client client = node.connect();
    private final Random random = new Random(7);

    /// Tries one mutation in 200, or one in N with `-Dhearsay.corruption=N`. With 1 it takes
    /// minutes.
    @Test
    void single_byte_mutation_is_rejected_or_restored() {
        int samplingInterval = Integer.getInteger("hearsay.corruption", 200);
        for (var sample : SampleValues.all()) {
            var payload = dumpSample(sample);
            int positionCount = payload.length - CHECKSUM_LENGTH;
            int mutationCount = Math.min(positionCount, 300) * 255 / samplingInterval;
            // Large payloads are slow to test, and most of their bytes are string contents.
            if (positionCount > 1000) mutationCount /= 20;
            for (int i = 0; i < mutationCount; i++) {
                boolean exhaustive = samplingInterval == 1 && positionCount <= 300;
                int offset = exhaustive ? i / 255 : random.nextInt(positionCount);
                checkMutation(
                        sample,
                        payload,
                        offset,
                        payload[offset] + 1 + (exhaustive ? i % 255 : random.nextInt(255)));
            }
        }
    }

    @Test
    void skip_checksum_validation_accepts_bad_checksum() {
        var payload = new byte[] {0, 1, 'a', 11, 0, 1, 2, 3, 4, 5, 6, 7, 8};
        assertThat(restore(payload)).isEqualTo(CHECKSUM_ERROR);
        client.request("DEBUG", "SET-SKIP-CHECKSUM-VALIDATION", "1");
        client.take();
        assertThat(restore(payload)).isEqualTo("+OK\r\n");
    }

    private void checkMutation(SampleValues.Sample sample, byte[] payload, int offset, int value) {
        var mutated = payload.clone();
        mutated[offset] = (byte) value;
        assertThat(restore(mutated)).isEqualTo(CHECKSUM_ERROR);
        assertRejectedOrValid(
                sample + ", byte " + offset + " is " + value, withValidChecksum(mutated));
    }

    @Test
    void truncated_or_extended_payload_is_rejected_or_restored() {
        for (var sample : SampleValues.all()) {
            var payload = dumpSample(sample);
            for (int i = 0; i < 60; i++) {
                int offset = random.nextInt(payload.length - CHECKSUM_LENGTH - 2);
                int delta = 1 + random.nextInt(3);
                var tail =
                        Arrays.copyOfRange(
                                payload,
                                Math.min(offset + delta, payload.length - CHECKSUM_LENGTH - 2),
                                payload.length);
                var shorter = Arrays.copyOf(payload, offset + tail.length);
                System.arraycopy(tail, 0, shorter, offset, tail.length);
                assertRejectedOrValid(sample + ", cut at " + offset, withValidChecksum(shorter));

                var longer = Arrays.copyOf(payload, payload.length + delta);
                System.arraycopy(payload, offset, longer, offset + delta, payload.length - offset);
                for (int j = 0; j < delta; j++) longer[offset + j] = (byte) random.nextInt();
                assertRejectedOrValid(sample + ", more at " + offset, withValidChecksum(longer));
            }
        }
    }

    @Test
    @Soak
    void multi_byte_mutation_is_rejected_or_restored() {
        for (var sample : SampleValues.all()) {
            var payload = dumpSample(sample);
            for (int i = 0; i < 60; i++) {
                var mutated = payload.clone();
                for (int j = random.nextInt(4); j >= 0; j--) {
                    mutated[random.nextInt(payload.length - CHECKSUM_LENGTH - 2)] =
                            (byte) random.nextInt();
                }
                assertRejectedOrValid(sample + ", several bytes", withValidChecksum(mutated));
            }
        }
    }

    private void assertRejectedOrValid(String description, byte[] payload) {
        long before = usedMemory();
        var reply = restore(payload);
        if (reply.equals(BAD_FORMAT_ERROR) || reply.equals(CHECKSUM_ERROR)) {
            assertThat(call("EXISTS", "k")).as(description).isEqualTo(":0\r\n");
            assertThat(usedMemory()).isEqualTo(before);
            return;
        }
        assertThat(reply).as(description).isEqualTo("+OK\r\n");
        assertReadable(description);
        var digest = call("DEBUG", "DIGEST-VALUE", "k");
        var dump = parseBulk(call("DUMP", "k"));
        assertThat(call("RESTORE", "again", "0", dump)).as(description).isEqualTo("+OK\r\n");
        assertSameValue(description, "again", dump, digest);
        assertThat(call("COPY", "k", "copy")).as(description).isEqualTo(":1\r\n");
        assertSameValue(description, "copy", dump, digest);
        assertThat(call("DEL", "k", "again", "copy")).isEqualTo(":3\r\n");
        assertThat(usedMemory()).as(description).isEqualTo(before);
    }

    /// Asserts that a key holds the expected value. Compares the DUMP payloads first, and falls
    /// back to the much slower digest if they differ, as they do when a hash table iterates in
    /// another order.
    private void assertSameValue(String description, String key, String dump, String digest) {
        if (parseBulk(call("DUMP", key)).equals(dump)) return;
        assertThat(call("DEBUG", "DIGEST-VALUE", key)).as(description).isEqualTo(digest);
    }

    /// Runs the commands that read a value of this type, and some that modify it.
    private void assertReadable(String description) {
        var type = call("TYPE", "k").trim().substring(1);
        for (var line :
                Objects.requireNonNull(COMMANDS_BY_TYPE.get(type), type).strip().split("\n")) {
            var reply = call(line.strip().split(" "));
            assertThat(reply).as(description + ": " + line).doesNotStartWith("-");
        }
    }

    private static final java.util.Map<String, String> COMMANDS_BY_TYPE =
            new java.util.TreeMap<>(
                    java.util.Map.of(
                            "string",
                            """
                            GET k
                            STRLEN k
                            GETRANGE k 0 -1
                            """,
                            "hash",
                            """
                            HLEN k
                            HGETALL k
                            HKEYS k
                            HVALS k
                            HSCAN k 0 COUNT 10000
                            HRANDFIELD k 5 WITHVALUES
                            HGET k field1
                            HSET k new value
                            HDEL k new field1
                            """,
                            "set",
                            """
                            SCARD k
                            SMEMBERS k
                            SISMEMBER k a
                            SRANDMEMBER k 10
                            SRANDMEMBER k -10
                            SSCAN k 0 COUNT 10000
                            SUNIONSTORE union k k
                            DEL union
                            SADD k new 77777777
                            SREM k new m1
                            SPOP k
                            SADD k new
                            """,
                            "zset",
                            """
                            ZCARD k
                            ZRANGE k 0 -1 WITHSCORES
                            ZRANGE k 0 -1 REV
                            ZRANGE k 1 5 BYSCORE
                            ZRANGE k - + BYLEX
                            ZRANK k a
                            ZCOUNT k -inf +inf
                            ZSCAN k 0 COUNT 10000
                            ZRANDMEMBER k 5 WITHSCORES
                            ZADD k 3.25 new
                            ZINCRBY k 1 a
                            ZREM k new a
                            ZREMRANGEBYRANK k 0 0
                            ZADD k 1 last
                            """,
                            "list",
                            """
                            LLEN k
                            LRANGE k 0 -1
                            LINDEX k -1
                            LINDEX k 3
                            LPOS k a COUNT 0
                            LPUSH k first
                            RPUSH k last
                            LINSERT k BEFORE last almost
                            LSET k 1 second
                            LREM k 0 almost
                            LTRIM k 1 -1
                            LPOP k
                            RPUSH k last
                            """,
                            "stream",
                            """
                            XLEN k
                            XRANGE k - +
                            XREVRANGE k + -
                            XREAD COUNT 10 STREAMS k 0
                            XINFO STREAM k FULL COUNT 100
                            XINFO STREAM k
                            XINFO GROUPS k
                            XTRIM k MAXLEN 1
                            XDEL k 1-1 1-2 2-1
                            XGROUP CREATE k another $
                            XREADGROUP GROUP another me STREAMS k >
                            """));

    private byte[] dumpSample(SampleValues.Sample sample) {
        call("DEL", "k");
        for (var command : sample.commands()) {
            assertThat(call(command.toArray(new String[0]))).doesNotStartWith("-");
        }
        var dump = parseBulk(call("DUMP", "k")).getBytes(ISO_8859_1);
        call("DEL", "k");
        return dump;
    }

    private long usedMemory() {
        return node.server().keyspaces().get(0).memory();
    }

    private String restore(byte[] payload) {
        return call(List.of(bytes("RESTORE"), bytes("k"), bytes("0"), payload));
    }

    private static byte[] withValidChecksum(byte[] payload) {
        int end = payload.length - CHECKSUM_LENGTH;
        long checksum = Crc64.of(payload, 0, end);
        for (int i = 0; i < 8; i++) payload[end + i] = (byte) (checksum >>> (8 * i));
        return payload;
    }

    private String call(String... args) {
        return call(Arrays.stream(args).map(CorruptPayloadsIT::bytes).toList());
    }

    private String call(List<byte[]> args) {
        client.request(args.toArray(new byte[0][]));
        return new String(client.take(), ISO_8859_1);
    }

    private static String parseBulk(String reply) {
        int end = reply.indexOf("\r\n");
        return reply.substring(end + 2, end + 2 + Integer.parseInt(reply.substring(1, end)));
    }

    private static byte[] bytes(String text) {
        return text.getBytes(ISO_8859_1);
    }
}
