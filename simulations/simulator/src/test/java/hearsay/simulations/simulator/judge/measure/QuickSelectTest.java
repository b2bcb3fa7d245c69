package hearsay.simulations.simulator.judge.measure;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.SplittableRandom;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class QuickSelectTest {

    @ParameterizedTest
    @ValueSource(longs = {1, 3, 1_000_000})
    void matches_sorted_order_with_duplicates(long distinctValues) {
        var random = new SplittableRandom(distinctValues);
        for (int size = 1; size < 200; size++) {
            long[] numbers = random.longs(size + 5, 0, distinctValues).toArray();
            long[] sorted = Arrays.stream(numbers, 0, size).sorted().toArray();
            for (int index = 0; index < size; index += 1 + size / 7) {
                assertThat(QuickSelect.select(index, numbers, size)).isEqualTo(sorted[index]);
            }
        }
    }
}
