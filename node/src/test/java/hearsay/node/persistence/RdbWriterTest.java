package hearsay.node.persistence;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.node.keyspace.StringValue;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class RdbWriterTest {

    @Test
    void empty_snapshot_has_header_eof_and_checksum() {
        assertThat(
                        writeToHex(w -> {
                            w.writeHeader();
                            w.finish();
                        }))
                .isEqualTo("524544495330303131" + "ff" + checksumHex("524544495330303131ff"));
    }

    @Test
    void encodes_length_in_shortest_form() {
        assertThat(writeToHex(w -> w.length(0))).isEqualTo("00");
        assertThat(writeToHex(w -> w.length(63))).isEqualTo("3f");
        assertThat(writeToHex(w -> w.length(64))).isEqualTo("4040");
        assertThat(writeToHex(w -> w.length(16383))).isEqualTo("7fff");
        assertThat(writeToHex(w -> w.length(16384))).isEqualTo("8000004000");
        assertThat(writeToHex(w -> w.length(0xffffffffL))).isEqualTo("80ffffffff");
        assertThat(writeToHex(w -> w.length(0x100000000L))).isEqualTo("810000000100000000");
        assertThat(writeToHex(w -> w.length(-1))).isEqualTo("81ffffffffffffffff");
    }

    @Test
    void encodes_canonical_integer_strings_as_integers() {
        assertThat(encodeString("0")).isEqualTo("c000");
        assertThat(encodeString("10")).isEqualTo("c00a");
        assertThat(encodeString("-128")).isEqualTo("c080");
        assertThat(encodeString("128")).isEqualTo("c18000");
        assertThat(encodeString("-32768")).isEqualTo("c10080");
        assertThat(encodeString("32768")).isEqualTo("c200800000");
        assertThat(encodeString("-2147483648")).isEqualTo("c200000080");
        assertThat(encodeString("2147483647")).isEqualTo("c2ffffff7f");
    }

    @Test
    void keeps_non_canonical_integers_as_strings() {
        for (var text :
                List.of(
                        "",
                        "-",
                        "-0",
                        "00",
                        "01",
                        "+1",
                        " 1",
                        "1 ",
                        "1.0",
                        "2147483648",
                        "-2147483649",
                        "99999999999")) {
            assertThat(encodeString(text))
                    .isEqualTo(
                            "%02x".formatted(text.length())
                                    + HexFormat.of().formatHex(text.getBytes(US_ASCII)));
        }
    }

    @Test
    void encodes_integer_like_its_decimal_string() {
        for (long n :
                new long[] {
                    0, -1, 127, 128, -129, 40_000, Integer.MAX_VALUE, 1L << 31, Long.MIN_VALUE
                }) {
            assertThat(writeToHex(w -> w.writeInteger(n)))
                    .isEqualTo(encodeString(Long.toString(n)));
        }
    }

    @Test
    void compresses_strings_above_20_bytes_if_it_saves_4() {
        assertThat(encodeString("a".repeat(20))).startsWith("14");
        assertThat(encodeString("a".repeat(21))).isEqualTo("c3" + "05" + "15" + "0061e00b00");
        assertThat(encodeString("abcdefghijklmnopqrstuvwxyz")).startsWith("1a");
        assertThat(
                        writeToHex(
                                w -> w.writeString("a".repeat(40).getBytes(US_ASCII)),
                                new RdbWriter.Options(false, true)))
                .startsWith("28");
    }

    @Test
    void writes_attributes_before_key() {
        assertThat(
                        writeToHex(w -> {
                            w.writeExpireAt(1_700_000_000_123L);
                            w.writeEntry(bytes("k"), StringValue.of(bytes("v")));
                        }))
                .isEqualTo("fc7b68e5cf8b010000" + "00016b0176");
        assertThat(
                        writeToHex(w -> {
                            w.writeIdle(100);
                            w.writeFrequency(255);
                        }))
                .isEqualTo("f84064" + "f9ff");
    }

    @Test
    void writes_zero_checksum_if_rdbchecksum_is_off() {
        assertThat(writeToHex(RdbWriter::finish, new RdbWriter.Options(true, false)))
                .isEqualTo("ff0000000000000000");
    }

    @Test
    void buffers_until_flush_and_passes_large_strings_without_copy() {
        var writeLengths = new ArrayList<Integer>();
        var huge = StringValue.of(new byte[100_000]).raw();
        var arrays = new ArrayList<byte[]>();
        var w =
                new RdbWriter(
                        (b, _, length) -> {
                            writeLengths.add(length);
                            arrays.add(b);
                        },
                        new RdbWriter.Options(false, true));
        w.writeHeader();
        assertThat(writeLengths).isEmpty();
        w.flush();
        assertThat(writeLengths).containsExactly(9);
        w.writeEntry(bytes("k"), huge);
        assertThat(writeLengths).containsExactly(9, 8, 100_000);
        assertThat(arrays.get(2)).isSameAs(huge.array());
        assertThat(w.bytesWritten()).isEqualTo(9 + 8 + 100_000);
    }

    private static String encodeString(String text) {
        return writeToHex(w -> w.writeString(bytes(text)));
    }

    private static String checksumHex(String hex) {
        var bytes = HexFormat.of().parseHex(hex);
        return HexFormat.of().toHexDigits(Long.reverseBytes(Crc64.of(bytes, 0, bytes.length)));
    }

    private static String writeToHex(Consumer<RdbWriter> action) {
        return writeToHex(action, RdbWriter.Options.DEFAULT);
    }

    private static String writeToHex(Consumer<RdbWriter> action, RdbWriter.Options options) {
        var out = new ByteArrayOutputStream();
        var writer = new RdbWriter(out::write, options);
        action.accept(writer);
        writer.flush();
        return HexFormat.of().formatHex(out.toByteArray());
    }

    private static byte[] bytes(String text) {
        return text.getBytes(US_ASCII);
    }
}
