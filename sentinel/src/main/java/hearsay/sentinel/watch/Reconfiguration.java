package hearsay.sentinel.watch;

/// A replica's progress in switching to the new master.
public sealed interface Reconfiguration {

    /// SLAVEOF has not been sent yet.
    record NotSent() implements Reconfiguration {}

    /// SLAVEOF was sent, but the replica's INFO does not reflect it yet.
    record Sent(long atMillis) implements Reconfiguration {}

    /// SLAVEOF timed out and was sent again. The failover no longer waits for the replica, but it
    /// still occupies a `parallel-syncs` slot.
    record TimedOut() implements Reconfiguration {}

    /// The replica follows the new master and is still syncing.
    record InProgress() implements Reconfiguration {}

    /// The replica has synced with the new master, or was skipped for now.
    record Done() implements Reconfiguration {}

    Reconfiguration NOT_SENT = new NotSent();
    Reconfiguration TIMED_OUT = new TimedOut();
    Reconfiguration IN_PROGRESS = new InProgress();
    Reconfiguration DONE = new Done();

    /// Returns whether the replica occupies a `parallel-syncs` slot.
    default boolean occupiesSyncSlot() {
        return switch (this) {
            case Sent _ -> true;
            case TimedOut _ -> true;
            case InProgress _ -> true;
            case NotSent _ -> false;
            case Done _ -> false;
        };
    }

    /// Returns whether the failover may end without waiting for the replica.
    default boolean isFinished() {
        return this instanceof Done || this instanceof TimedOut;
    }
}
