package hearsay.node.slotmigration;

import hearsay.gossip.migration.ExportJob;
import hearsay.gossip.migration.MigrationJob;
import hearsay.gossip.migration.MigrationSpec;

/// A migration as Redis 8's CLUSTER MIGRATION STATUS reports it.
///
/// @param isImport whether this node is the target
/// @param startMillis when the last attempt began
/// @param endMillis -1 unless the task is completed or cancelled
/// @param pauseMillis for how long the source paused writes
public record MigrationTask(
        MigrationSpec spec,
        MigrationJob.Peers peers,
        boolean isImport,
        State state,
        String lastError,
        int retries,
        long createdMillis,
        long startMillis,
        long endMillis,
        long pauseMillis) {

    public enum State {
        /// The target waits for the source to begin.
        REQUESTING("syncslots-reply"),
        IMPORTING("accumulate-buffer"),
        EXPORTING("send-bulk-and-stream"),
        COMPLETED("completed"),
        /// The last attempt has failed. A target tries again.
        FAILED("failed"),
        CANCELLED("canceled");

        private final String id;

        State(String id) {
            this.id = id;
        }

        public String id() {
            return id;
        }
    }

    /// Describes one attempt from the source's side.
    static MigrationTask of(ExportJob job) {
        var state =
                switch (job.state()) {
                    case SUCCESS -> State.COMPLETED;
                    case FAILED -> State.FAILED;
                    case CANCELLED -> State.CANCELLED;
                    default -> State.EXPORTING;
                };
        boolean hasEnded = state == State.COMPLETED || state == State.CANCELLED;
        return new MigrationTask(
                job.spec(),
                job.peers(),
                false,
                state,
                state == State.CANCELLED
                        ? cancellation("user request", State.EXPORTING)
                        : explain(job),
                0,
                job.createdMillis(),
                job.createdMillis(),
                hasEnded ? job.updatedMillis() : -1,
                job.pauseMillis());
    }

    /// Returns why a job failed, without its pointer to a command that Redis does not have.
    static String explain(MigrationJob job) {
        return job.message().replace("CLUSTER GETSLOTMIGRATIONS", "CLUSTER MIGRATION STATUS");
    }

    static String cancellation(String cause, State state) {
        return "Cancelled due to %s (state: %s, rdb_channel_state: none)"
                .formatted(cause, state.id);
    }
}
