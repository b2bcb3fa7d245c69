package hearsay.simulations.run.sample;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.ArrayList;
import java.util.List;
import java.util.function.IntToDoubleFunction;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/// The expected numbers are those of SciPy's `ks_2samp(…, method='exact')`.
@DisplayName("The Kolmogorov-Smirnov distance between two samples")
class KolmogorovSmirnovTest {

    private static final double PRECISION = 1e-12;

    @Test
    void disjoint_samples_have_distance_one() {
        var result = KolmogorovSmirnov.of(List.of(3.0, 1.0, 2.0, 5.0, 4.0), numbers(5, i -> 6 + i));
        assertThat(result.distance()).isEqualTo(1);
        // 2 of the 252 interleavings of two samples of five.
        assertThat(result.probability()).isCloseTo(2.0 / 252, within(PRECISION));
    }

    @Test
    void distance_and_p_value_match_scipy() {
        assertResult(
                numbers(8, i -> (i + 1) * (i + 1)),
                numbers(12, i -> 3 * i + 0.5),
                0.375,
                0.44777327935222);
        assertResult(numbers(30, i -> i), numbers(30, i -> 0.9 * i + 5.05), 0.2, 0.59407062977594);
        assertResult(
                numbers(200, i -> i * i / 1000.0),
                numbers(30, i -> 1.5 * i + 0.0005),
                0.285,
                0.02310016191698);
    }

    @Test
    void identical_samples_with_ties_have_distance_zero() {
        var sample = List.of(1.0, 1.0, 2.0, 7.0);
        assertResult(sample, sample, 0, 1);
    }

    @Test
    void handles_samples_of_very_different_sizes() {
        var result = KolmogorovSmirnov.of(numbers(1000, i -> i), numbers(30, i -> 33.0 * i + 0.5));
        assertThat(result.distance()).isLessThan(0.05);
        assertThat(result.probability()).isGreaterThan(0.99).isLessThanOrEqualTo(1);
    }

    private static void assertResult(
            List<Double> sampleA, List<Double> sampleB, double distance, double probability) {
        for (var result :
                List.of(
                        KolmogorovSmirnov.of(sampleA, sampleB),
                        KolmogorovSmirnov.of(sampleB, sampleA))) {
            assertThat(result.distance()).isCloseTo(distance, within(PRECISION));
            assertThat(result.probability()).isCloseTo(probability, within(1e-10));
        }
    }

    private static List<Double> numbers(int count, IntToDoubleFunction number) {
        var numbers = new ArrayList<Double>();
        for (int i = 0; i < count; i++) numbers.add(number.applyAsDouble(i));
        return numbers;
    }
}
