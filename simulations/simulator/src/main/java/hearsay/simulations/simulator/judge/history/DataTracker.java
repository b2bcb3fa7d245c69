package hearsay.simulations.simulator.judge.history;

import static java.nio.charset.StandardCharsets.UTF_8;

import hearsay.gossip.model.NodeId;
import hearsay.gossip.model.SlotSet;
import hearsay.node.parts.NodeComponents;
import hearsay.node.port.DataObserver;
import hearsay.simulations.simulator.world.Host;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.IntUnaryOperator;
import org.jspecify.annotations.Nullable;

/// Knows the position in a [WriteTree] of the data of one host: in its process, and in its files.
final class DataTracker implements DataObserver {

    private final Host host;
    private final WriteTree tree;
    private final ReplicationStreams streams;
    private final List<DataTracker> all;
    private final Map<Long, PositionIndex> filesByInode = new HashMap<>(); // never iterated

    /// The process that has had the position. It may have exited since.
    private @Nullable NodeComponents node;

    private int startCount;
    private int position = WriteTree.NONE;
    private int appendedPosition = WriteTree.NONE;

    /// Counts the times that the data was replaced as a whole.
    private int generation;

    /// @param all the trackers of all hosts
    DataTracker(Host host, WriteTree tree, ReplicationStreams streams, List<DataTracker> all) {
        this.host = host;
        this.tree = tree;
        this.streams = streams;
        this.all = all;
    }

    /// Starts to follow the data that the host has now.
    ///
    /// @param rootsByStream gives a master and its replicas the same first position
    void begin(Map<String, Integer> rootsByStream) {
        host.setDataObserver(this);
        refresh();
        if (node == null) return;
        String id = node.replication().history().id();
        position = rootsByStream.computeIfAbsent(id, _ -> tree.add(WriteTree.NONE));
    }

    Host host() {
        return host;
    }

    int position() {
        refresh();
        if (position == WriteTree.NONE) position = tree.add(WriteTree.NONE);
        return position;
    }

    int generation() {
        refresh();
        return generation;
    }

    /// A new process has no data until it loads some.
    private void refresh() {
        if (startCount != host.startCount()) {
            startCount = host.startCount();
            node = null;
            replaceData(WriteTree.NONE);
        }
        if (node == null) node = host.components();
    }

    private void replaceData(int newPosition) {
        position = newPosition;
        generation++;
    }

    /// Adds a change that the node is about to propagate, and returns its position.
    ///
    /// @param change adds the change to the tree, given its parent
    int addChange(IntUnaryOperator change) {
        position = change.applyAsInt(position());
        var replication = Objects.requireNonNull(node).replication();
        streams.add(replication.history().id(), replication.offset() + 1, position);
        return position;
    }

    /// Call when the node executes a write of its master, whose bytes its offset does not count
    /// yet.
    void onReplicatedWrite() {
        refresh();
        var replication = Objects.requireNonNull(node).replication();
        position =
                Math.max(
                        position,
                        streams.find(replication.history().id(), replication.offset() + 1));
    }

    @Override
    public void onSnapshotFileCreated(String path) {
        var index = new PositionIndex();
        index.add(0, position());
        filesByInode.put(host.disk().inodeNumber(path), index);
    }

    @Override
    public void onAppended(String path, long length) {
        if (appendedPosition == position()) return;
        appendedPosition = position;
        long inode = host.disk().inodeNumber(path);
        if (inode != 0)
            filesByInode.computeIfAbsent(inode, _ -> new PositionIndex()).add(length, position);
    }

    @Override
    public void onFileLoaded(String path, long length) {
        refresh();
        appendedPosition = WriteTree.NONE;
        PositionIndex index = filesByInode.get(host.disk().inodeNumber(path));
        if (index == null) return;
        index.truncate(length);
        if (index.find(length) != WriteTree.NONE) replaceData(index.find(length));
    }

    @Override
    public void onFork() {
        refresh();
        if (node == null) return;
        var replication = node.replication();
        streams.addSnapshot(replication.history().id(), replication.offset(), position());
    }

    @Override
    public void onSynced(String replicationId, long offset) {
        refresh();
        replaceData(streams.findSnapshot(replicationId, offset));
    }

    /// A file that came from a master is known only by its place in the stream.
    @Override
    public void onResumed(String replicationId, long offset) {
        refresh();
        if (position == WriteTree.NONE) replaceData(streams.findSnapshot(replicationId, offset));
    }

    @Override
    public void onStreamContinued(String newId, String oldId, long offset) {
        streams.addContinuation(newId, oldId, offset);
    }

    @Override
    public void onDataDropped() {
        refresh();
        replaceData(WriteTree.NONE);
    }

    @Override
    public void onKeyGivenUp(byte[] key) {
        String name = new String(key, UTF_8);
        if (tree.contains(name) && isMaster()) addChange(parent -> tree.addGivenUp(parent, name));
    }

    @Override
    public void onSlotsClaimed(SlotSet slots, NodeId sourceId) {
        for (DataTracker source : all) {
            source.refresh();
            var membership = source.node == null ? null : source.node.membership();
            if (membership == null || !membership.member().myId().equals(sourceId)) continue;
            boolean isLast = membership.member().mySlots().minus(slots).isEmpty();
            tree.addClaim(slots, source.position(), position(), source.keysIn(slots), isLast);
        }
    }

    private List<String> keysIn(SlotSet slots) {
        List<String> keys = new ArrayList<>();
        for (var database : Objects.requireNonNull(node).server().keyspaces().all())
            for (int slot = slots.next(0); slot >= 0; slot = slots.next(slot + 1))
                for (var entry : database.slotKeys().entries(slot, Integer.MAX_VALUE))
                    keys.add(new String(entry.key(), UTF_8));
        keys.removeIf(key -> !tree.contains(key));
        return keys;
    }

    boolean isMaster() {
        refresh();
        return node != null && node.replication().isMaster();
    }
}
