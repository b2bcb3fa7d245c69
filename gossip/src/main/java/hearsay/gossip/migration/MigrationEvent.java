package hearsay.gossip.migration;

import hearsay.gossip.model.NodeId;
import org.jspecify.annotations.Nullable;

/// An input of a [MigrationJob].
public sealed interface MigrationEvent {

    /// An event that advances a job towards success. It can be delayed, whereas failures and
    /// timeouts cannot.
    sealed interface Progress extends MigrationEvent {}

    /// The node is between commands and can take the step that the job [is ready
    /// for][MigrationJob#hasStep].
    record Stepped() implements Progress {}

    /// The link to the target has opened.
    ///
    /// @param needsAuth whether the source has a password to send
    record Connected(boolean needsAuth) implements Progress {}

    /// The target has replied to AUTH or ESTABLISH with this line.
    record Replied(String line) implements Progress {}

    record Received(SyncMessage message) implements Progress {}

    /// Every key of the slots has been written to the link.
    record SnapshotWritten() implements Progress {}

    /// The 100 ms timer has fired.
    ///
    /// @param lastInputMillis when the peer last sent anything
    record Ticked(long lastInputMillis) implements MigrationEvent {}

    record LinkClosed() implements MigrationEvent {}

    /// This node's role or the ownership of some slots has changed.
    ///
    /// @param owner the owner of all of the job's slots, or null if they have no common one
    record TopologyChanged(boolean isMaster, @Nullable NodeId owner) implements MigrationEvent {}

    /// The node cannot continue the job.
    record Aborted(String reason) implements MigrationEvent {}

    record Cancelled() implements MigrationEvent {}

    /// The master of this replica, or the AOF, reports the end of an import. The keys of a failed
    /// one have already been deleted.
    record FinishReported(boolean isSuccess, String message) implements MigrationEvent {}
}
