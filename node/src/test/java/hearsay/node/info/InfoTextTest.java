package hearsay.node.info;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Locale;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class InfoTextTest {

    private final InfoText reused = new InfoText(Map.of());

    @ParameterizedTest
    @ValueSource(
            doubles = {0, -0.0, -1.5, 1.005, 99.999, 1e20, Double.NaN, Double.POSITIVE_INFINITY})
    void formats_edge_cases_like_the_jdk(double value) {
        assertSameAsJdk(value);
    }

    @Test
    void rounds_like_the_jdk() {
        var random = new SplittableRandom(1);
        for (int i = 0; i < 2_000; i++) {
            assertSameAsJdk(i / 2000.0);
            assertSameAsJdk(random.nextDouble() * Math.pow(10, i % 16));
        }
    }

    @Test
    void a_line_follows_every_change_of_name_value_and_format() {
        assertRenders("a:0", text -> text.line("a", 0));
        assertRenders("a:0.000000", text -> text.seconds("a", 0));
        assertRenders("a:12.000340", text -> text.seconds("a", 12_000_340));
        assertRenders("b:12.000340", text -> text.seconds("b", 12_000_340));
        assertRenders("b:1\r\nb_human:1B", text -> text.memory("b", 1));
        assertRenders("b:2\r\nb_human:2B", text -> text.memory("b", 2));
        assertRenders("b:x", text -> text.line("b", "x"));
        assertRenders("b:é", text -> text.line("b", "é"));
        assertRenders("c:é", text -> text.line("c", "é"));
    }

    private void assertRenders(String expected, InfoSection section) {
        assertThat(reused.render(section)).asString(UTF_8).isEqualTo(expected + "\r\n");
    }

    private static void assertSameAsJdk(double value) {
        assertThat(InfoText.formatDecimal(value, 2))
                .isEqualTo(String.format(Locale.ROOT, "%.2f", value));
        assertThat(InfoText.formatDecimal(value, 3))
                .isEqualTo(String.format(Locale.ROOT, "%.3f", value));
    }
}
