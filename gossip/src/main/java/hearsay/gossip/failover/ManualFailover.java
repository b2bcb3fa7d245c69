package hearsay.gossip.failover;

import hearsay.gossip.view.Node;
import org.jspecify.annotations.Nullable;

/// A failover requested by an operator with CLUSTER FAILOVER. It loses no writes, because the
/// master first pauses its clients and lets the replica catch up.
///
/// ```
///   replica                                master
///   AwaitingOffset ──── MFSTART ─────────▶ Paused: writes wait, up to 10 s
///        │        ◀──── PING, PAUSED, its offset, which no longer grows
///   CatchingUp
///        │ the offsets are equal
///   Ready ───────────── election, without delay, votes forced
/// ```
///
/// Both sides abort unless the failover completes within 5 s. FORCE starts at `Ready`.
///
/// Source: Redis Cluster specification, "Manual failover".
public final class ManualFailover {

    public static final long TIMEOUT_MILLIS = 5_000;

    /// Duration of the master's client pause. It outlasts the attempt, so that the pause is ended
    /// explicitly instead of timing out.
    public static final long PAUSE_MILLIS = 2 * TIMEOUT_MILLIS;

    private sealed interface State {
        record None() implements State {}

        record AwaitingOffset(long deadlineMillis) implements State {}

        record CatchingUp(long deadlineMillis, long masterOffset) implements State {}

        record Ready(long deadlineMillis) implements State {}

        /// This master has paused its clients.
        ///
        /// @param offsetFinal whether the offset was read after the clients had stopped; until then
        ///   it must not be announced as final
        record Paused(long deadlineMillis, Node replica, boolean offsetFinal) implements State {}
    }

    private State state = new State.None();

    /// Starts CLUSTER FAILOVER on a replica.
    public void begin(long nowMillis) {
        state = new State.AwaitingOffset(nowMillis + TIMEOUT_MILLIS);
    }

    /// Starts CLUSTER FAILOVER FORCE on a replica.
    public void startForced(long nowMillis) {
        state = new State.Ready(nowMillis + TIMEOUT_MILLIS);
    }

    /// Handles MFSTART from a replica, on its master.
    public void pauseFor(Node replica, long nowMillis) {
        state = new State.Paused(nowMillis + TIMEOUT_MILLIS, replica, false);
    }

    /// Records, on the replica, the final offset of the paused master. Returns whether the replica
    /// was waiting for it.
    public boolean onMasterPaused(long offset) {
        if (!(state instanceof State.AwaitingOffset(long deadline))) return false;
        state = new State.CatchingUp(deadline, offset);
        return true;
    }

    /// Records, on the paused master, that its offset was read after the clients had stopped.
    public void markOffsetFinal() {
        if (state instanceof State.Paused(long deadline, Node replica, boolean offsetFinal)
                && !offsetFinal) {
            state = new State.Paused(deadline, replica, true);
        }
    }

    /// Updates the replica's own offset. Returns true if the replica has just caught up with its
    /// master.
    public boolean updateOffset(long offset) {
        if (!(state instanceof State.CatchingUp(long deadline, long masterOffset))) return false;
        if (offset != masterOffset) return false;
        state = new State.Ready(deadline);
        return true;
    }

    /// Returns whether the attempt has timed out, in which case the caller must [#reset] it.
    public boolean isTimedOut(long nowMillis) {
        return switch (state) {
            case State.None _ -> false;
            case State.AwaitingOffset waiting -> waiting.deadlineMillis() < nowMillis;
            case State.CatchingUp catchingUp -> catchingUp.deadlineMillis() < nowMillis;
            case State.Ready ready -> ready.deadlineMillis() < nowMillis;
            case State.Paused paused -> paused.deadlineMillis() < nowMillis;
        };
    }

    /// Ends the attempt. Returns whether it had paused clients, which may now resume.
    public boolean reset() {
        boolean paused = state instanceof State.Paused;
        state = new State.None();
        return paused;
    }

    public boolean isInProgress() {
        return !(state instanceof State.None);
    }

    public boolean isReady() {
        return state instanceof State.Ready;
    }

    /// Returns whether this master is paused and the offset in its packets is final.
    public boolean isOffsetFinal() {
        return state instanceof State.Paused paused && paused.offsetFinal();
    }

    /// Returns the replica that is about to replace this master and must be pinged frequently, or
    /// null.
    public @Nullable Node successor() {
        return state instanceof State.Paused paused ? paused.replica() : null;
    }
}
