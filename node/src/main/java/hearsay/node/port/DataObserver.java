package hearsay.node.port;

import hearsay.gossip.model.NodeId;
import hearsay.gossip.model.SlotSet;

/// Follows a node's data into files, replication streams and other nodes, so that a simulation can
/// tell which writes a data set descends from. It must not affect the node. A real node has
/// [none][#NONE].
public interface DataObserver {

    DataObserver NONE = new DataObserver() {};

    /// Called when a new file is about to receive a snapshot of the current data.
    default void onSnapshotFileCreated(String path) {}

    /// Called when a command has been appended to a file of the AOF.
    ///
    /// @param length the length that the file has once the command is written
    default void onAppended(String path, long length) {}

    /// Called when the first `length` bytes of a snapshot or of a file of the AOF have been loaded.
    default void onFileLoaded(String path, long length) {}

    /// Called at the start of a background snapshot, which a replica may get as the data at the
    /// current replication offset.
    default void onFork() {}

    /// Called when a full sync has replaced the data.
    default void onSynced(String replicationId, long offset) {}

    /// Called with the replication ID and offset of a snapshot that is loaded at startup.
    default void onResumed(String replicationId, long offset) {}

    /// Called when a promoted replica continues its master's stream under a new ID.
    default void onStreamContinued(String newId, String oldId, long offset) {}

    /// Called when the node has dropped all its data, although no write command has ordered that.
    default void onDataDropped() {}

    /// Called when the node deletes a key that belongs to another node, before it propagates that.
    default void onKeyGivenUp(byte[] key) {}

    /// Called when the node claims slots at the end of their migration.
    default void onSlotsClaimed(SlotSet slots, NodeId source) {}
}
