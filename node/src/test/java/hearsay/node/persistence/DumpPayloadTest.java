package hearsay.node.persistence;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.node.keyspace.StringValue;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

class DumpPayloadTest {

    private final DumpPayload dumpPayload = new DumpPayload(RdbWriter.Options.DEFAULT);

    @Test
    void payloads_match_redis_7_2() {
        assertThat(hex(dumpPayload.of(StringValue.of(bytes("10")))))
                .isEqualTo("00c00a0b000740ea36f3318a32");
        assertThat(hex(dumpPayload.of(StringValue.of(bytes("hello")))))
                .isEqualTo("000568656c6c6f0b000aad620598abc983");
    }

    @Test
    void reads_payload_compressed_by_redis() {
        assertThat(read(HexFormat.of().parseHex("00c30928016161e01b000161610a00cf092faaae25831d")))
                .isEqualTo("a".repeat(40));
    }

    @Test
    void round_trips_strings() {
        for (var text : List.of("", "1", "-70000", "hello", "ab".repeat(5000))) {
            assertThat(read(dumpPayload.of(StringValue.of(bytes(text))))).isEqualTo(text);
        }
    }

    @Test
    void rejects_flipped_bit_or_truncation() {
        byte[] payload = dumpPayload.of(StringValue.of(bytes("hello")));
        for (int offset = 0; offset < payload.length; offset++) {
            var corrupt = payload.clone();
            corrupt[offset] ^= 1;
            assertWrongChecksum(corrupt);
            assertWrongChecksum(Arrays.copyOf(payload, offset));
        }
    }

    @Test
    void rejects_newer_version_with_valid_checksum() {
        assertThat(read(withChecksum("0001610b00"))).isEqualTo("a");
        assertWrongChecksum(withChecksum("0001610c00"));
    }

    @Test
    void rejects_malformed_value_with_valid_checksum() {
        for (var body : List.of("", "08", "0002", "00056162", "00c3010a00", "ff")) {
            byte[] payload = withChecksum(body + "0a00");
            assertThatThrownBy(() -> read(payload))
                    .isInstanceOfSatisfying(
                            RdbException.class,
                            e -> assertThat(e.reason()).isEqualTo("Bad data format"));
        }
    }

    private static void assertWrongChecksum(byte[] payload) {
        assertThatThrownBy(() -> DumpPayload.verify(payload))
                .isInstanceOfSatisfying(
                        RdbException.class,
                        e ->
                                assertThat(e.reason())
                                        .isEqualTo("DUMP payload version or checksum are wrong"));
    }

    private static String read(byte[] payload) {
        return ReaderTranscript.format(DumpPayload.read(payload, ReaderTranscript.SETTINGS));
    }

    private static byte[] withChecksum(String hex) {
        var body = HexFormat.of().parseHex(hex);
        long checksum = Crc64.of(body, 0, body.length);
        var result = Arrays.copyOf(body, body.length + 8);
        for (int i = 0; i < 8; i++) result[body.length + i] = (byte) (checksum >>> (8 * i));
        return result;
    }

    private static String hex(byte[] bytes) {
        return HexFormat.of().formatHex(bytes);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(US_ASCII);
    }
}
