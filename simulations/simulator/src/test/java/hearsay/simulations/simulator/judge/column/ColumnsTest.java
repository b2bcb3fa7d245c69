package hearsay.simulations.simulator.judge.column;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Compares the compact lists with plain ones.
class ColumnsTest {

    private final SplittableRandom rng = new SplittableRandom(1);

    @Test
    void numbers_of_every_width_are_read_back() {
        for (int width = 1; width <= Long.SIZE; width++) {
            int shift = Long.SIZE - width;
            long base = rng.nextLong();
            long[] values =
                    rng.longs(LongColumn.MIN_PACKED_SIZE + 1_300)
                            .map(value -> base + (value >>> shift))
                            .toArray();
            var column = new LongColumn();
            for (long value : values) column.add(value);

            assertThat(IntStream.range(0, column.size()).mapToLong(column::get).toArray())
                    .isEqualTo(values);
            assertThatThrownBy(() -> column.get(values.length))
                    .isInstanceOf(IndexOutOfBoundsException.class);
        }
    }

    @Test
    void empty_constant_and_extreme_arrays_are_read_back() {
        for (long[] values : new long[][] {{}, {7, 7}, {Long.MAX_VALUE, 0, Long.MIN_VALUE}})
            assertThat(new PackedLongs(values).toArray()).isEqualTo(values);
    }

    @Test
    void index_of_a_dictionary_includes_values_added_after_it_was_read() {
        var column = new DictionaryColumn<String>();
        List.of("b", "a", "b").forEach(column::add);
        assertThat(column.positionsOf("b")).containsExactly(0, 2);

        List.of("c", "b").forEach(column::add);

        assertThat(column.distinctValues()).containsExactly("b", "a", "c");
        assertThat(column.positionsOf("b")).containsExactly(0, 2, 4);
        assertThat(column.positionsOf("d")).isEmpty();
        assertThat(column.findLast("b", i -> i < 4)).hasValue(2);
        assertThat(column.findLast("a", i -> i > 1)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 100, 30_000})
    void selection_equals_a_filtered_copy(int size) {
        List<Integer> list = rng.ints(size).boxed().toList();

        assertThat(Selection.of(list, value -> value % 3 == 0))
                .isEqualTo(list.stream().filter(value -> value % 3 == 0).toList());
    }
}
