package hearsay.node.cluster;

import java.io.IOException;

/// Persists nodes.conf.
@FunctionalInterface
public interface NodesConfWriter {

    /// Starts an asynchronous write. On completion, [Membership#onSaved] or
    /// [Membership#onSaveFailed] is called on the node's thread, never within this call. Only one
    /// save runs at a time.
    ///
    /// @param sync true if the file must survive a power failure; it survives a process crash
    ///   either way
    void save(String nodesConf, boolean sync);

    /// Writes synchronously without fsync, while no save is in progress. A write to the page cache
    /// takes no longer than a message to another actor.
    ///
    /// @return false if the write cannot be done immediately, in which case [#save] is called
    default boolean tryWrite(String nodesConf) throws IOException {
        return false;
    }

    /// Writes and syncs the text before it returns, for a process that is about to exit.
    default void writeAtExit(String nodesConf) throws IOException {
        var _ = tryWrite(nodesConf);
    }
}
