package hearsay.simulations.junit;

import hearsay.simulations.testkit.hosting.ClusterGroup;

/// The atomic migration of some slots from their master to another, as in Valkey 9 and Redis 8.4,
/// which a test can hold in each of its states.
///
/// ```
/// var migration = cluster.migrateAtomically(0, 99, target).holdIn("failover-paused");
/// migration.from().kill();
/// ```
///
/// A migration passes these states, which have Valkey's names in all versions:
///
/// - on the source: `connecting`, with `masterauth` also `sending-auth-command` and
///   `reading-auth-response`, then `sending-establish-command`, `reading-establish-response`,
///   `waiting-to-snapshot`, `snapshotting`, `replicating`, `waiting-to-pause`, `failover-paused`
/// - on the target: `waiting-for-ack`, `receiving-snapshot`, `waiting-for-paused`,
///   `failover-requested`, `failover-granted`, and after a failure `cleaning-up`
///
/// Timeouts keep running while it is held. In particular the source pauses writes for at most 10 s,
/// from `failover-paused` on, and then fails the migration.
public final class AtomicMigration {

    private final ClusterGroup group;
    private final ClusterGroup.AtomicMove move;
    private final int firstSlot;
    private final ClusterNode from;
    private final ClusterNode to;

    AtomicMigration(
            ClusterGroup group, int firstSlot, int lastSlot, ClusterNode from, ClusterNode to) {
        if (from == to)
            throw new IllegalArgumentException("slot " + firstSlot + " is already served by " + to);
        this.group = group;
        this.firstSlot = firstSlot;
        this.from = from;
        this.to = to;
        move = group.prepareAtomicMove(firstSlot, lastSlot, to.port());
    }

    /// Returns the source node.
    public ClusterNode from() {
        return from;
    }

    public ClusterNode to() {
        return to;
    }

    /// Starts or continues the migration, and returns when it is held in this state.
    ///
    /// @throws IllegalArgumentException if there is no such state
    /// @throws IllegalStateException if the migration ends without reaching it
    public AtomicMigration holdIn(String state) {
        Nodes.translateTimeout(() -> move.holdIn(state));
        return this;
    }

    /// Returns the migration's state on the source, the target or one of the target's replicas:
    /// also `occurring-on-primary`, `success`, `failed` or `cancelled`. It is empty on a node that
    /// is down or knows no such migration.
    public String stateOn(ClusterNode node) {
        return move.stateOn(node.port());
    }

    /// Lets the migration run to its end. Returns when all nodes know the new owner.
    ///
    /// @throws IllegalStateException with the server's reason, if the migration fails
    public void finish() {
        String error = Nodes.translateTimeout(move::finish);
        if (!error.isEmpty())
            throw new IllegalStateException(
                    "the migration from " + from + " to " + to + " failed: " + error);
        Nodes.translateTimeout(() -> group.awaitOwner(firstSlot, to.port()));
    }

    /// Cancels the migration. The source keeps the slots, and the target deletes its copy.
    public void cancel() {
        move.cancel();
    }
}
