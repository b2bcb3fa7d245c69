package hearsay.simulations.simulator.load.workload;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ValueCodecTest {

    @ParameterizedTest
    @ValueSource(longs = {0, 7, -12, 1234567890123L})
    void round_trips_numbers_at_any_size(long number) {
        for (int size : new int[] {1, 8, 100}) {
            var text = ValueCodec.number(number, size);
            assertThat(text.length).isGreaterThanOrEqualTo(size);
            assertThat(ValueCodec.number(text)).isEqualTo(number);
        }
    }

    @Test
    void pads_but_never_truncates() {
        assertThat(ValueCodec.text(ValueCodec.number(42, 5))).isEqualTo("42...");
        assertThat(ValueCodec.text(ValueCodec.number(123456, 5))).isEqualTo("123456");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "-", "..", "x", "1x"})
    void rejects_malformed_values(String invalid) {
        assertThatThrownBy(() -> ValueCodec.number(ValueCodec.ascii(invalid)))
                .isInstanceOf(NumberFormatException.class);
    }
}
