package hearsay.node.replication;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.Test;

class BacklogTest {

    @Test
    void empty_backlog_contains_only_next_offset() {
        var backlog = new Backlog(10, 50);
        assertThat(backlog.masterOffset()).isEqualTo(50);
        assertThat(backlog.firstOffset()).isEqualTo(51);
        assertThat(backlog.histLength()).isZero();
        assertThat(backlog.contains(50)).isFalse();
        assertThat(backlog.contains(51)).isTrue();
        assertThat(backlog.contains(52)).isFalse();
        assertThat(readFrom(backlog, 51)).isEmpty();
    }

    @Test
    void overwrites_oldest_bytes() {
        var backlog = new Backlog(10, 0);
        append(backlog, "abcdef");
        assertThat(backlog.firstOffset()).isEqualTo(1);
        assertThat(readFrom(backlog, 1)).isEqualTo("abcdef");
        append(backlog, "ghijkl");
        assertThat(backlog.masterOffset()).isEqualTo(12);
        assertThat(backlog.firstOffset()).isEqualTo(3);
        assertThat(readFrom(backlog, 3)).isEqualTo("cdefghijkl");
        assertThat(readFrom(backlog, 13)).isEmpty();
        assertThat(backlog.contains(2)).isFalse();
        assertThat(backlog.contains(3)).isTrue();
    }

    @Test
    void oversized_append_keeps_tail() {
        var backlog = new Backlog(4, 0);
        append(backlog, "ab");
        append(backlog, "cdefghijk");
        assertThat(backlog.masterOffset()).isEqualTo(11);
        assertThat(readFrom(backlog, backlog.firstOffset())).isEqualTo("hijk");
    }

    @Test
    void copies_arbitrary_range() {
        var backlog = new Backlog(10, 0);
        append(backlog, "abcdefgh");
        append(backlog, "ijklmno");
        var out = new ByteArrayOutputStream();
        backlog.copy(8, 3, out::write);
        assertThat(out.toString(US_ASCII)).isEqualTo("hij");
    }

    @Test
    void rejects_range_outside_backlog() {
        var backlog = new Backlog(4, 0);
        append(backlog, "abcdef");
        assertThatThrownBy(() -> readFrom(backlog, 2)).isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> readFrom(backlog, 8)).isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> backlog.copy(5, 3, (_, _, _) -> {}))
                .hasMessage("3 bytes from offset 5 are outside the backlog, which holds 3 to 6");
    }

    @Test
    void retains_bytes_for_slowest_replica() {
        var minReplicaOffset = new long[] {2};
        var backlog = new Backlog(4, 0, () -> minReplicaOffset[0]);
        for (int i = 0; i < 10_000; i++) append(backlog, "abcdefghij");
        assertThat(backlog.firstOffset()).isEqualTo(2);
        assertThat(backlog.contains(2)).isTrue();
        assertThat(readFrom(backlog, 2)).hasSize(99_999).startsWith("bcdefghijab");
        minReplicaOffset[0] = 50_001;
        append(backlog, "k");
        assertThat(backlog.firstOffset()).isEqualTo(50_001);
        minReplicaOffset[0] = Long.MAX_VALUE;
        append(backlog, "l");
        assertThat(readFrom(backlog, backlog.firstOffset())).isEqualTo("ijkl");
        assertThat(backlog.memory()).isLessThan(40_000);
    }

    @Test
    void resize_keeps_newest_bytes() {
        var backlog = new Backlog(10, 100);
        append(backlog, "abcdefghijklm");
        backlog.resize(20);
        assertThat(backlog.size()).isEqualTo(20);
        assertThat(readFrom(backlog, backlog.firstOffset())).isEqualTo("defghijklm");
        backlog.resize(3);
        assertThat(readFrom(backlog, backlog.firstOffset())).isEqualTo("klm");
        assertThat(backlog.masterOffset()).isEqualTo(113);
        append(backlog, "nop");
        assertThat(readFrom(backlog, 114)).isEqualTo("nop");
    }

    @Test
    void reset_clears_backlog_and_sets_offset() {
        var backlog = new Backlog(10, 0);
        append(backlog, "abc");
        backlog.reset(1000);
        assertThat(backlog.firstOffset()).isEqualTo(1001);
        append(backlog, "x");
        assertThat(readFrom(backlog, 1001)).isEqualTo("x");
    }

    @Test
    void matches_stream_tail_after_random_operations() {
        var random = new Random(8);
        var backlog = new Backlog(16, 0);
        var stream = new ByteArrayOutputStream();
        for (int round = 0; round < 20_000; round++) {
            if (random.nextInt(50) == 0) backlog.resize(1 + random.nextInt(40));
            var bytes = new byte[random.nextInt(30)];
            random.nextBytes(bytes);
            int from = random.nextInt(bytes.length + 1);
            stream.write(bytes, from, bytes.length - from);
            backlog.append(bytes, from, bytes.length - from);

            assertThat(backlog.masterOffset()).isEqualTo(stream.size());
            assertThat(backlog.histLength()).isLessThanOrEqualTo(backlog.size());
            long startOffset = backlog.firstOffset() + random.nextInt(backlog.histLength() + 1);
            var copied = new ByteArrayOutputStream();
            backlog.copyFrom(startOffset, copied::write);
            byte[] fullStream = stream.toByteArray();
            assertThat(copied.toByteArray())
                    .isEqualTo(
                            Arrays.copyOfRange(
                                    fullStream, (int) startOffset - 1, fullStream.length));
            if (stream.size() > 5000) {
                stream.reset();
                backlog.reset(0);
            }
        }
    }

    private static void append(Backlog backlog, String text) {
        backlog.append(text.getBytes(US_ASCII), 0, text.length());
    }

    private static String readFrom(Backlog backlog, long offset) {
        var out = new ByteArrayOutputStream();
        backlog.copyFrom(offset, out::write);
        return out.toString(US_ASCII);
    }
}
