package hearsay.simulations.faults.fault;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.time.Duration;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("Durations, fractions and latencies as text")
class QuantitiesTest {

    @Test
    void parses_duration_and_requires_a_unit() {
        assertEquals(Duration.ofMillis(500), Quantities.parseDuration("500ms"));
        assertEquals(Duration.ofMillis(1500), Quantities.parseDuration("1.5 seconds"));
        assertEquals(Duration.ofSeconds(-5), Quantities.parseDuration("-5s"));
        assertThrows(IllegalArgumentException.class, () -> Quantities.parseDuration("500"));
        assertThrows(IllegalArgumentException.class, () -> Quantities.parseDuration("500 parsecs"));
        assertThrows(IllegalArgumentException.class, () -> Quantities.parseDuration("0.1ns"));
    }

    @Test
    void parses_fraction_as_number_or_percentage() {
        assertEquals(0.05, Quantities.parseFraction("5%"));
        assertEquals(0.05, Quantities.parseFraction("0.05"));
        assertThrows(IllegalArgumentException.class, () -> Quantities.parseFraction("5"));
        assertThrows(IllegalArgumentException.class, () -> Quantities.parseFraction("-1%"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"1ms", "100us..2ms", "about 1ms 0.5", "0s"})
    void formatting_a_parsed_value_returns_the_same_text(String text) {
        assertEquals(text, Latency.parse(text).toString());
    }

    @ParameterizedTest
    @ValueSource(strings = {"5ms..1ms", "-1ms", "about", "about 1ms much", "quick"})
    void rejects_invalid_latency(String text) {
        assertThrows(IllegalArgumentException.class, () -> Latency.parse(text));
    }
}
