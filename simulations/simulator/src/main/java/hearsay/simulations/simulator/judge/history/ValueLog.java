package hearsay.simulations.simulator.judge.history;

import hearsay.node.replication.ReplicationHistory;
import hearsay.simulations.simulator.judge.column.DictionaryColumn;
import hearsay.simulations.simulator.judge.column.LongColumn;
import hearsay.simulations.simulator.judge.history.ValueLineage.Origin;
import java.util.BitSet;
import org.jspecify.annotations.Nullable;

/// Stores the observations of a [ValueLineage] in columns, in the order in which they were made. An
/// entry is known by its position.
final class ValueLog {

    private final DictionaryColumn<String> keys = new DictionaryColumn<>();
    private final BitSet survivors = new BitSet();
    private final BitSet firstWrites = new BitSet();
    private final LongColumn values = new LongColumn();
    private final LongColumn decreases = new LongColumn();
    private final DictionaryColumn<String> nodes = new DictionaryColumn<>();
    private final LongColumn nanos = new LongColumn();
    private final DictionaryColumn<ReplicationHistory> streams = new DictionaryColumn<>();
    private final LongColumn offsets = new LongColumn();

    /// @param replaced null if the key held no number
    void addWrite(String key, @Nullable Long replaced, long value, Origin origin) {
        if (replaced == null) firstWrites.set(values.size());
        add(key, value, (replaced == null ? 0 : replaced) - value, origin);
    }

    void addSurvivor(String key, long value, Origin origin) {
        survivors.set(values.size());
        add(key, value, 0, origin);
    }

    private void add(String key, long value, long decrease, Origin origin) {
        keys.add(key);
        values.add(value);
        decreases.add(decrease);
        nodes.add(origin.node());
        nanos.add(origin.nanos());
        streams.add(origin.stream());
        offsets.add(origin.offset());
    }

    /// Returns the entries of a key, the oldest first.
    int[] entriesOf(String key) {
        return keys.positionsOf(key);
    }

    /// Returns false if the entry's value was found to have survived.
    boolean isWrite(int entry) {
        return !survivors.get(entry);
    }

    /// Returns whether a write has replaced a number.
    boolean hasReplaced(int entry) {
        return !firstWrites.get(entry);
    }

    long value(int entry) {
        return values.get(entry);
    }

    /// Returns by how much a write has lowered the value. A missing key counts as 0.
    long decrease(int entry) {
        return decreases.get(entry);
    }

    String node(int entry) {
        return nodes.get(entry);
    }

    Origin origin(int entry) {
        return new Origin(node(entry), nanos.get(entry), streams.get(entry), offsets.get(entry));
    }
}
