package hearsay.simulations.simulator.judge.measure;

import java.util.Arrays;

/// Quickselect: finds the value that would be at an index after sorting, without sorting.
///
/// Source: Hoare, "Algorithm 65: Find", 1961.
final class QuickSelect {

    /// Number of partitioning rounds after which the pivots are considered bad and sorting is
    /// faster.
    private static final int MAX_ROUNDS = 64;

    private QuickSelect() {}

    /// Returns the value of the given rank among the first `size` numbers. Reorders the array.
    static long select(int index, long[] numbers, int size) {
        int low = 0;
        int high = size - 1;
        for (int round = 0; low < high; round++) {
            if (round == MAX_ROUNDS) {
                Arrays.sort(numbers, low, high + 1);
                break;
            }
            long pivot = numbers[index];
            int left = low;
            int right = high;
            while (left <= right) {
                while (numbers[left] < pivot) left++;
                while (numbers[right] > pivot) right--;
                if (left <= right) swap(numbers, left++, right--);
            }
            if (right < index) low = left;
            if (index < left) high = right;
        }
        return numbers[index];
    }

    private static void swap(long[] numbers, int i, int j) {
        long temp = numbers[i];
        numbers[i] = numbers[j];
        numbers[j] = temp;
    }
}
