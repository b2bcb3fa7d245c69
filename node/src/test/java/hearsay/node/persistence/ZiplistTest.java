package hearsay.node.persistence;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

class ZiplistTest {

    @Test
    void reads_all_string_and_integer_encodings() {
        var elements =
                List.of(
                        "",
                        "a",
                        "b".repeat(63),
                        "c".repeat(64),
                        "d".repeat(16383),
                        "e".repeat(16384),
                        "0",
                        "12",
                        "13",
                        "-1",
                        "-128",
                        "128",
                        "-32769",
                        "8388607",
                        "-8388609",
                        "2147483648",
                        "-9223372036854775808",
                        "z");
        assertThat(read(LegacyEncodings.ziplist(elements))).isEqualTo(elements);
    }

    @Test
    void reads_empty_ziplist() {
        assertThat(read(LegacyEncodings.ziplist(List.of()))).isEmpty();
    }

    @Test
    void treats_count_65535_as_unknown() {
        var bytes = LegacyEncodings.ziplist(List.of("a", "1"));
        bytes[8] = -1;
        bytes[9] = -1;
        assertThat(read(bytes)).containsExactly("a", "1");
    }

    @Test
    void rejects_truncated_ziplist() {
        var bytes = LegacyEncodings.ziplist(List.of("abc", "7", "1000", "x".repeat(70)));
        for (int length = 0; length < bytes.length; length++) {
            assertRejected(Arrays.copyOf(bytes, length));
            var truncated = Arrays.copyOf(bytes, length);
            if (length > 10) {
                LegacyEncodings.putLittleEndian(truncated, 0, length, 4);
                truncated[length - 1] = -1;
                assertRejected(truncated);
            }
        }
    }

    @Test
    void mutated_ziplist_is_read_or_rejected() {
        var bytes = LegacyEncodings.ziplist(List.of("abc", "7", "1000", "x".repeat(70), "-1"));
        for (int offset = 0; offset < bytes.length; offset++) {
            for (int value = 0; value < 256; value++) {
                var corrupt = bytes.clone();
                corrupt[offset] = (byte) value;
                try {
                    assertThat(read(corrupt)).hasSize(5);
                } catch (InvalidValueException _) {
                    assertThat(value).isNotEqualTo(bytes[offset] & 0xff);
                }
            }
        }
    }

    @Test
    void reads_zipmap_with_and_without_free_bytes() {
        var elements = List.of("field", "value", "", "v".repeat(300), "n", "");
        assertThat(readZipmap(LegacyEncodings.zipmap(elements, 0))).isEqualTo(elements);
        assertThat(readZipmap(LegacyEncodings.zipmap(elements, 3))).isEqualTo(elements);
    }

    @Test
    void mutated_zipmap_is_read_or_rejected() {
        var bytes = LegacyEncodings.zipmap(List.of("field", "value", "f2", "v".repeat(20)), 2);
        for (int offset = 0; offset < bytes.length; offset++) {
            for (int value = 0; value < 256; value++) {
                var corrupt = bytes.clone();
                corrupt[offset] = (byte) value;
                try {
                    assertThat(readZipmap(corrupt).size()).isEven();
                } catch (InvalidValueException _) {
                    assertThat(value).isNotEqualTo(bytes[offset] & 0xff);
                }
            }
            var truncated = Arrays.copyOf(bytes, offset);
            assertThatThrownBy(() -> readZipmap(truncated))
                    .isInstanceOf(InvalidValueException.class);
        }
    }

    private static void assertRejected(byte[] bytes) {
        assertThatThrownBy(() -> read(bytes)).isInstanceOf(InvalidValueException.class);
    }

    private static List<String> read(byte[] ziplist) {
        var sink = new CollectingSink();
        Ziplist.read(ziplist, sink);
        return sink.elements;
    }

    private static List<String> readZipmap(byte[] zipmap) {
        var sink = new CollectingSink();
        Zipmap.read(zipmap, sink);
        return sink.elements;
    }

    private static final class CollectingSink implements ElementSink {

        final List<String> elements = new ArrayList<>();

        @Override
        public void onString(byte[] bytes, int from, int length) {
            elements.add(new String(bytes, from, length, ISO_8859_1));
        }

        @Override
        public void onInteger(long number) {
            elements.add(Long.toString(number));
        }
    }
}
