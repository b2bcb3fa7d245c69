package hearsay.simulations.simulator.judge.history;

import java.util.HashMap;
import java.util.Map;

/// Maps a replication ID and offset to a position in a [WriteTree].
final class ReplicationStreams {

    private record Point(String id, long offset) {}

    private final Map<String, PositionIndex> indexes = new HashMap<>(); // never iterated
    private final Map<String, Point> predecessors = new HashMap<>(); // never iterated
    private final Map<Point, Integer> snapshots = new HashMap<>(); // never iterated

    /// Records the position of a write from the offset of its first byte on.
    void add(String id, long offset, int position) {
        indexes.computeIfAbsent(id, _ -> new PositionIndex()).add(offset, position);
    }

    void addSnapshot(String id, long offset, int position) {
        snapshots.put(new Point(id, offset), position);
    }

    /// Returns the position of the snapshot of a full sync. Unlike the stream, it has the writes
    /// from before a restart or before the first replica.
    int findSnapshot(String id, long offset) {
        return snapshots.getOrDefault(new Point(id, offset), find(id, offset));
    }

    /// Records a promotion. A replica that lags gets the rest of the old stream under the new ID.
    void addContinuation(String newId, String oldId, long offset) {
        predecessors.put(newId, new Point(oldId, offset));
    }

    /// Returns [WriteTree#NONE] if nothing was recorded up to that offset.
    int find(String id, long offset) {
        PositionIndex index = indexes.get(id);
        int position = index == null ? WriteTree.NONE : index.find(offset);
        Point predecessor = predecessors.get(id);
        return position != WriteTree.NONE || predecessor == null
                ? position
                : find(predecessor.id, Math.min(offset, predecessor.offset));
    }
}
