package hearsay.simulations.console.statistics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SampleTest {

    @Test
    void median_is_middle_value_or_mean_of_middle_two() {
        assertThat(Sample.of(7).median()).isEqualTo(7);
        assertThat(Sample.of(9, 1).median()).isEqualTo(5);
        assertThat(Sample.of(9, 1, 2).median()).isEqualTo(2);
        assertThat(Sample.of(List.of(4L, 1L, 100L, 2L)).median()).isEqualTo(3);
    }

    @Test
    void percentiles_range_from_minimum_to_maximum() {
        Sample sample = Sample.of(IntStream.rangeClosed(1, 100).boxed().toList());

        assertThat(sample.percentile(0)).isEqualTo(1);
        assertThat(sample.p90()).isEqualTo(90.5);
        assertThat(sample.percentile(98.5)).isEqualTo(99);
        assertThat(sample.percentile(100)).isEqualTo(100);
    }

    @Test
    void p90_of_small_sample_equals_maximum() {
        assertThat(Sample.of(1, 2, 50).p90()).isEqualTo(50);
    }

    @Test
    void rejects_empty_sample() {
        assertThatIllegalArgumentException().isThrownBy(() -> Sample.of(List.<Double>of()));
        assertThatIllegalArgumentException().isThrownBy(() -> Sample.percentile(50, 0, _ -> 0));
    }
}
