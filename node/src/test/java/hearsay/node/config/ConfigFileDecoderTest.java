package hearsay.node.config;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ConfigFileDecoderTest {

    private static final String TEXT = "port 7000\nrequirepass grün\n";
    private static final String UTF_8_AS_LATIN_1 = new String(TEXT.getBytes(UTF_8), ISO_8859_1);

    @Test
    void strips_byte_order_mark() {
        assertThat(ConfigFileDecoder.of(("\uFEFF" + TEXT).getBytes(UTF_8)))
                .isEqualTo(UTF_8_AS_LATIN_1);
    }

    @Test
    void converts_bare_carriage_return_to_newline() {
        assertThat(ConfigFileDecoder.of("# a comment\rport 7000\r".getBytes(UTF_8)))
                .isEqualTo("# a comment\nport 7000\n");
        assertThat(ConfigFileDecoder.of("port 7000\r\n".getBytes(UTF_8)))
                .isEqualTo("port 7000\r\n");
    }

    @Test
    void preserves_all_other_bytes() {
        var allBytes = new byte[255];
        for (int i = 0; i < allBytes.length; i++) allBytes[i] = (byte) (i + 1);

        assertThat(ConfigFileDecoder.of(allBytes).getBytes(ISO_8859_1)).isEqualTo(allBytes);
        assertThat(ConfigFileDecoder.of(new byte[0])).isEmpty();
    }
}
