package hearsay.simulations.replica;

import java.util.Optional;

/// One attempt of a node to get its data: a full sync, or a load.
public final class DataTransfer {

    /// The time of something that has not happened.
    public static final long NEVER = Long.MAX_VALUE;

    /// A failure that the transfer itself can provoke, and that may therefore repeat for ever.
    public enum Setback {
        BUFFER_OVERFLOW,
        TIMEOUT,
        PROBE_KILL
    }

    final long requestedNanos;
    long startNanos = NEVER;
    long endNanos = NEVER;
    boolean isLoaded;
    boolean hasLostLink;
    boolean hasLostMaster;
    Optional<Setback> cause = Optional.empty();
    Optional<Setback> setback = Optional.empty();

    DataTransfer(long requestedNanos) {
        this.requestedNanos = requestedNanos;
    }

    /// Returns when data began to flow. A master delays a full sync until it can take a snapshot.
    public long startNanos() {
        return startNanos;
    }

    /// Returns when it finished or was aborted; [#NEVER] while it is running.
    public long endNanos() {
        return endNanos;
    }

    public boolean isRunning() {
        return endNanos == NEVER;
    }

    /// Returns whether the node got its data, and did not have to start again.
    public boolean isFinished() {
        return isLoaded && setback.isEmpty();
    }

    public boolean hasSetback() {
        return setback.isPresent();
    }

    /// Returns whether a replica lost its link as soon as it had loaded the data.
    public boolean hasLostLink() {
        return hasLostLink;
    }

    /// Returns why the master had dropped the replica, if that made this sync necessary.
    public Optional<Setback> cause() {
        return cause;
    }
}
