package hearsay.sentinel.failover;

import org.jspecify.annotations.Nullable;

/// The state of a master's failover, as seen by the leader.
///
/// ```
///   Idle ──▶ WaitStart ──▶ SelectReplica ──▶ SendSlaveOfNoOne ──▶ WaitPromotion
///    ▲           │ not elected   │ none good        │ timeout          │ timeout  │ INFO: role:master
///    ├───────────┴───────────────┴──────────────────┴──────────────────┘          ▼
///    └──────────────────────────── UpdateConfig ◀── all done, timeout ── ReconfigureReplicas
/// ```
///
/// A failover can be aborted until the promotion. After it there are two masters until everyone has
/// learned of the change, so the failover always runs to completion.
///
/// Source: "Sentinel, the failover process".
public sealed interface FailoverState {

    FailoverState IDLE = new Idle();

    /// @param epoch the epoch of this attempt, which becomes the new master's config epoch
    /// @param forced true if started by SENTINEL FAILOVER, which needs no votes
    record Attempt(long epoch, boolean forced) {}

    /// No failover.
    record Idle() implements FailoverState {}

    /// Waiting to be elected.
    record WaitStart(Attempt attempt, long sinceMillis) implements FailoverState {}

    record SelectReplica(Attempt attempt, long sinceMillis) implements FailoverState {}

    /// Waiting to send SLAVEOF NO ONE to the selected replica, as soon as it is connected.
    record SendSlaveOfNoOne(Attempt attempt, long sinceMillis, String replica)
            implements FailoverState {}

    /// SLAVEOF NO ONE was sent; waiting for the replica's INFO to report the master role.
    record WaitPromotion(Attempt attempt, long sinceMillis, String replica)
            implements FailoverState {}

    /// Reconfiguring the other replicas to follow the new master, a few at a time.
    record ReconfigureReplicas(Attempt attempt, long sinceMillis, String replica)
            implements FailoverState {}

    /// The final step: recording the promoted replica as the master.
    record UpdateConfig(Attempt attempt, long sinceMillis, String replica)
            implements FailoverState {}

    default boolean isInProgress() {
        return !(this instanceof Idle);
    }

    /// Returns the current attempt, or null if there is no failover.
    default @Nullable Attempt current() {
        return switch (this) {
            case Idle _ -> null;
            case WaitStart state -> state.attempt;
            case SelectReplica state -> state.attempt;
            case SendSlaveOfNoOne state -> state.attempt;
            case WaitPromotion state -> state.attempt;
            case ReconfigureReplicas state -> state.attempt;
            case UpdateConfig state -> state.attempt;
        };
    }

    /// Returns the name of the selected replica, or null before the selection.
    default @Nullable String promotedReplicaName() {
        return switch (this) {
            case Idle _ -> null;
            case WaitStart _ -> null;
            case SelectReplica _ -> null;
            case SendSlaveOfNoOne state -> state.replica;
            case WaitPromotion state -> state.replica;
            case ReconfigureReplicas state -> state.replica;
            case UpdateConfig state -> state.replica;
        };
    }

    /// Returns whether the promoted replica has reported the master role, so that the new
    /// configuration is valid.
    default boolean isPastPromotion() {
        return this instanceof ReconfigureReplicas || this instanceof UpdateConfig;
    }

    /// Returns the state name shown by SENTINEL MASTER.
    default String stateName() {
        return switch (this) {
            case Idle _ -> "none";
            case WaitStart _ -> "wait_start";
            case SelectReplica _ -> "select_slave";
            case SendSlaveOfNoOne _ -> "send_slaveof_noone";
            case WaitPromotion _ -> "wait_promotion";
            case ReconfigureReplicas _ -> "reconf_slaves";
            case UpdateConfig _ -> "update_config";
        };
    }
}
