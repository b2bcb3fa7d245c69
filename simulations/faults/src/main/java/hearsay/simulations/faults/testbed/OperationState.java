package hearsay.simulations.faults.testbed;

import java.util.Locale;

/// The state of an operator's procedure: a rolling restart, an upgrade, a drain or a reshard.
///
/// @param detail a clause about how far it has come, or why it stopped; may be empty
/// @param outOfMemory whether a node lacked memory, so that more time would not have helped
public record OperationState(Status status, String detail, boolean outOfMemory) {

    public static final OperationState COMPLETED = new OperationState(Status.COMPLETED, "");

    public enum Status {
        COMPLETED,

        /// It was still going on when the faults of the scenario ended.
        UNFINISHED,

        /// It was given up, or rolled back.
        STOPPED;

        public String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    public OperationState(Status status, String detail) {
        this(status, detail, false);
    }

    public static OperationState unfinished(String detail) {
        return new OperationState(Status.UNFINISHED, detail);
    }

    public static OperationState stopped(String reason) {
        return new OperationState(Status.STOPPED, reason);
    }
}
