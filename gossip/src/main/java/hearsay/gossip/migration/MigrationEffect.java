package hearsay.gossip.migration;

/// An action that a [MigrationJob] asks its node to perform.
public sealed interface MigrationEffect {

    record SendAuth() implements MigrationEffect {}

    record SendEstablish() implements MigrationEffect {}

    record Send(SyncMessage message) implements MigrationEffect {}

    /// Starts writing the keys, and then their writes, to the link. Answered by
    /// [MigrationEvent.SnapshotWritten].
    record StartSnapshot() implements MigrationEffect {}

    /// Pauses all writes of the node until `untilMillis` at the latest.
    record PauseWrites(long untilMillis) implements MigrationEffect {}

    /// Takes a new config epoch, claims the slots and announces that to all nodes.
    record TakeSlots() implements MigrationEffect {}

    /// Deletes the keys of those slots of the job that this node does not own.
    record DeleteKeys() implements MigrationEffect {}

    record CloseLink() implements MigrationEffect {}

    /// The job has reached a final state. A source resumes writes; a target stops hiding the keys
    /// and tells its replicas.
    record Finish() implements MigrationEffect {}

    record Log(boolean isWarning, String text) implements MigrationEffect {}
}
