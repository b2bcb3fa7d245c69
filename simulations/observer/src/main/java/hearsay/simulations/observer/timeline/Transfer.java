package hearsay.simulations.observer.timeline;

import java.util.Optional;

/// One attempt of a node to get its data: a full sync, or a load.
///
/// @param startNanos when data began to flow; [Span#OPEN] if the master never began its snapshot
/// @param endNanos when it finished or was aborted; [Span#OPEN] while it is running
/// @param cause why the master had dropped the replica, if that made this sync necessary
public record Transfer(
        long requestedNanos,
        long startNanos,
        long endNanos,
        End end,
        boolean hasSetback,
        Optional<State.Drop> cause) {
    public enum End {
        LOADED,
        /// The replica lost its link as soon as it had loaded the data.
        LOADED_AND_UNLINKED,
        MASTER_REPLACED,
        UNFINISHED
    }

    public boolean isRunning() {
        return endNanos == Span.OPEN;
    }

    /// Returns whether the node got its data, and did not have to start again. A setback is a
    /// failure that the transfer itself can provoke, and that may therefore repeat for ever.
    public boolean isFinished() {
        return isLoaded() && !hasSetback;
    }

    boolean isLoaded() {
        return end == End.LOADED || end == End.LOADED_AND_UNLINKED;
    }
}
