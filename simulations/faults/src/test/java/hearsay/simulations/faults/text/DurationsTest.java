package hearsay.simulations.faults.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DurationsTest {

    @ParameterizedTest
    @CsvSource({
        "0, 0 ms",
        "0.44, 0.4 ms",
        "3, 3 ms",
        "9.96, 10 ms",
        "999.4, 999 ms",
        "999.5, 1.0 s",
        "8740, 8.7 s",
        "-1500, -1.5 s"
    })
    void chooses_unit_and_precision_by_magnitude(double millis, String expected) {
        assertThat(Durations.formatMillis(millis)).isEqualTo(expected);
    }

    @Test
    void exact_seconds_are_not_rounded() {
        assertThat(Durations.formatExactSeconds(Duration.ofNanos(27_500_000_001L)))
                .isEqualTo("27.500000001 s");
        assertThat(Durations.formatExactSeconds(Duration.ofSeconds(20))).isEqualTo("20 s");
    }

    @ParameterizedTest
    @CsvSource({"0, 0 B", "1023, 1023 B", "1536, 1.5 KB", "16777216, 16 MB", "1073741823, 1.0 GB"})
    void sizes_use_the_largest_unit_that_fits(long bytes, String expected) {
        assertThat(ByteSizes.format(bytes)).isEqualTo(expected);
    }
}
