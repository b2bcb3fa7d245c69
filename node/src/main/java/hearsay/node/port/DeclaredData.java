package hearsay.node.port;

/// Data that a simulation declares a node to hold, in addition to its keys. It takes no memory, but
/// forking, saving, sending and loading it take time. A real node has [none][#NONE].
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

    default long bytesPerSecond(Work work) {
        return UNLIMITED;
    }

    /// Returns the replication traffic that a master is declared to produce.
    default long writeBytesPerSecond() {
        return 0;
    }

    /// Stalls the node for as long as Redis takes to fork a child.
    default void fork() {}

    /// Stalls the node for as long as Redis takes to free the data.
    ///
    /// @param keepAlive runs once a second meanwhile, and what it sends leaves at once
    default void free(Runnable keepAlive) {}

    /// Stalls the node for as long as a synchronous save takes. Call before replacing the file.
    default void save(String path) {}
}
