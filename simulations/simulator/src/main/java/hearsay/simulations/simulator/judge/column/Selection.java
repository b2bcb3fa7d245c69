package hearsay.simulations.simulator.judge.column;

import java.util.AbstractList;
import java.util.ArrayList;
import java.util.List;
import java.util.RandomAccess;
import java.util.function.IntFunction;
import java.util.function.Predicate;

/// A view of some elements of a list that creates them on demand. It stores only their indices,
/// whereas a copy would keep an object for each.
public final class Selection<T> extends AbstractList<T> implements RandomAccess {

    /// The size up to which a copy is small, and faster to read than a view.
    private static final int MAX_COPIED = 10_000;

    private final IntFunction<T> source;
    private final LongColumn indices = new LongColumn();

    /// Creates an empty selection.
    public Selection(IntFunction<T> source) {
        this.source = source;
    }

    /// Returns the elements of a list that meet a condition. The list must not change afterwards.
    public static <T> List<T> of(List<T> list, Predicate<T> condition) {
        if (list.size() <= MAX_COPIED) {
            List<T> copy = new ArrayList<>(list.size());
            for (T element : list) if (condition.test(element)) copy.add(element);
            return copy;
        }
        var selection = new Selection<>(list::get);
        for (int i = 0; i < list.size(); i++) if (condition.test(list.get(i))) selection.select(i);
        return selection;
    }

    /// Appends the element that has this index in the source.
    public void select(int index) {
        indices.add(index);
    }

    /// Returns the index in the source of an element.
    public int sourceIndex(int i) {
        return indices.getInt(i);
    }

    @Override
    public T get(int i) {
        return source.apply(sourceIndex(i));
    }

    @Override
    public int size() {
        return indices.size();
    }
}
