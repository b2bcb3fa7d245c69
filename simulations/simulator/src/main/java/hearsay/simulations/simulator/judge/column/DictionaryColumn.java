package hearsay.simulations.simulator.judge.column;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.function.IntPredicate;

/// An append-only list of values that repeat, such as keys. It stores each distinct value once, and
/// for each position only the ID of its value.
public final class DictionaryColumn<T> {

    /// Among so few values, finding the same object is faster than hashing it.
    private static final int MAX_SCANNED = 16;

    private final LongColumn ids = new LongColumn();
    private final List<T> distinct = new ArrayList<>();
    private final Map<T, Integer> idsByValue = new HashMap<>(); // never iterated

    /// All positions, ordered by the ID of their value. This index is built on demand, because a
    /// run only appends, and its checks read at the end.
    private int[] positions = {};

    /// Where the positions of each ID begin, followed by the end of the last.
    private int[] starts = {};

    public void add(T value) {
        ids.add(intern(value));
    }

    @SuppressWarnings("ReferenceEquality") // only saves a lookup
    private int intern(T value) {
        if (distinct.size() <= MAX_SCANNED)
            for (int id = 0; id < distinct.size(); id++) if (distinct.get(id) == value) return id;
        Integer id = idsByValue.get(value);
        if (id != null) return id;
        idsByValue.put(value, distinct.size());
        distinct.add(value);
        return distinct.size() - 1;
    }

    public T get(int i) {
        return distinct.get(idAt(i));
    }

    /// Returns the index in [#distinctValues] of the value at a position.
    public int idAt(int i) {
        return ids.getInt(i);
    }

    public boolean contains(T value) {
        return idsByValue.containsKey(value);
    }

    /// Returns a view of the distinct values, in order of first appearance.
    public List<T> distinctValues() {
        return Collections.unmodifiableList(distinct);
    }

    /// Returns the positions of a value in ascending order.
    public int[] positionsOf(T value) {
        Integer id = idsByValue.get(value);
        if (id == null) return new int[0];
        updateIndex();
        return Arrays.copyOfRange(positions, starts[id], starts[id + 1]);
    }

    /// Returns the last position of a value that meets a condition.
    public OptionalInt findLast(T value, IntPredicate condition) {
        Integer id = idsByValue.get(value);
        if (id == null) return OptionalInt.empty();
        updateIndex();
        for (int i = starts[id + 1] - 1; i >= starts[id]; i--)
            if (condition.test(positions[i])) return OptionalInt.of(positions[i]);
        return OptionalInt.empty();
    }

    /// A counting sort.
    private void updateIndex() {
        if (positions.length == ids.size()) return;
        starts = new int[distinct.size() + 1];
        for (int i = 0; i < ids.size(); i++) starts[idAt(i) + 1]++;
        for (int id = 1; id < starts.length; id++) starts[id] += starts[id - 1];
        int[] next = starts.clone();
        positions = new int[ids.size()];
        for (int i = 0; i < positions.length; i++) positions[next[idAt(i)]++] = i;
    }
}
