package hearsay.node.port;

import hearsay.gossip.model.NodeId;
import hearsay.gossip.model.SlotSet;

/// Data that a simulation declares a node to hold, in addition to its keys. It takes no memory, but
/// it counts as `used_memory`, and forking, saving, sending and loading it take time. The same
/// rates apply to the stored keys. A real node has [none][#NONE].
///
/// Declared data follows the keys. A snapshot carries it as auxiliary fields named [#AUX_FIELD],
/// each of which stands for a number of bytes. So a node that starts without its files has none,
/// and neither has a replica that syncs with that node.
public interface DeclaredData {

    String AUX_FIELD = "declared-bytes";

    /// The rate of work that takes no time.
    long UNLIMITED = Long.MAX_VALUE;

    DeclaredData NONE = new DeclaredData() {};

    /// Work that a node does while it keeps answering.
    enum Work {
        SNAPSHOT,
        TRANSFER,
        LOAD
    }

    /// Returns the number of bytes that the node holds now.
    default long bytes() {
        return 0;
    }

    default void setBytes(long bytes) {}

    /// Drops the data because a command has ordered it.
    default void flush() {
        setBytes(0);
    }

    /// Returns the size of one declared key.
    default long bytesPerKey() {
        return 1;
    }

    /// Takes the data of slots from the node that has migrated them here. Call when this node
    /// claims them.
    default void importSlots(SlotSet slots, NodeId source) {}

    /// Called when the node has evicted declared keys.
    default void onEvicted(long keyCount) {}

    /// Returns how many bytes of stored keys take time as declared bytes do: all or none.
    default long timed(long storedBytes) {
        return 0;
    }

    default long bytesPerSecond(Work work) {
        return UNLIMITED;
    }

    /// Returns the rate of a slot migration, which serializes, sends and loads at the same time.
    default long migrationBytesPerSecond() {
        long slowest = UNLIMITED;
        for (var work : Work.values()) slowest = Math.min(slowest, bytesPerSecond(work));
        return slowest;
    }

    /// Returns the replication traffic that a master is declared to produce.
    default long writeBytesPerSecond() {
        return 0;
    }

    /// Returns the number of writes in that traffic.
    default double writesPerSecond() {
        return 0;
    }

    /// Stalls the node for as long as Redis takes to fork a child.
    default void fork() {}

    /// Stalls the node for as long as Redis takes to free the data.
    ///
    /// @param keepAlive runs once a second meanwhile, and what it sends leaves at once
    default void free(Runnable keepAlive) {}

    /// Stalls the node as [#free] does, but nothing that it has written leaves before the end.
    default void freeSilently() {}

    /// Stalls the node for as long as a synchronous save takes. Call before replacing the file.
    default void save(String path) {}
}
