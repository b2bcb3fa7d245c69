package hearsay.gossip.failure;

import hearsay.gossip.model.Slot;
import hearsay.gossip.view.ClusterView;
import hearsay.gossip.view.Node;

/// Computes `cluster_state` of CLUSTER INFO from this node's view.
///
/// The state is `fail` if a slot has no live owner (when full coverage is required), or if this
/// node reaches only a minority of the masters, in which case the others may be electing its
/// successor.
///
/// A master delays its return to `ok`, so that configuration changes reach it before client writes
/// do: by 2 s after startup, and by one node timeout (clamped to 0.5 to 5 s) after it was in the
/// minority. During those first 2 s it does not count the masters either and treats a single
/// failure report as a majority, so it may flag a node as FAIL that others still reach.
///
/// Source: Redis Cluster specification, "Availability", "Survival after partitions".
public final class ClusterHealth {

    private static final long WRITABLE_DELAY_MILLIS = 2_000;

    private long firstUpdateAt = Node.NEVER;
    private long lastInMinorityAt = Node.NEVER;
    private boolean isStartingUp = true;

    /// Returns whether this node is a master that is still within the delay after startup.
    public boolean isStartingUp() {
        return isStartingUp;
    }

    /// Updates `view.ok` and `view.voterCount`. Returns whether the state changed.
    public boolean update(
            ClusterView view, boolean requireFullCoverage, long nodeTimeoutMillis, long nowMillis) {
        if (firstUpdateAt == Node.NEVER) firstUpdateAt = nowMillis;
        boolean isMaster = view.self().isMaster();
        isStartingUp = isMaster && !view.ok && nowMillis - firstUpdateAt < WRITABLE_DELAY_MILLIS;
        if (isStartingUp) return false;

        var counts = view.quorumCounts();
        view.voterCount = counts.masterCount();
        boolean hasMajority = view.rules.mayServe(counts.reachableCount(), view.voterCount);
        if (!hasMajority) lastInMinorityAt = nowMillis;
        boolean ok = hasMajority && (!requireFullCoverage || counts.coveredSlots() == Slot.COUNT);

        if (ok == view.ok) return false;
        boolean isRejoining = ok && isMaster && lastInMinorityAt != Node.NEVER;
        if (isRejoining
                && nowMillis - lastInMinorityAt < view.rules.rejoinDelayMillis(nodeTimeoutMillis))
            return false;
        view.ok = ok;
        return true;
    }

    /// Updates the state as if no other node were reachable, regardless of the view. Returns
    /// whether the state changed.
    public boolean assumeIsolated(ClusterView view, long nowMillis) {
        int reachable = isCounted(view, view.self()) ? 1 : 0;
        if (view.rules.mayServe(reachable, view.voterCount)) return false;
        lastInMinorityAt = nowMillis;
        boolean changed = view.ok;
        view.ok = false;
        return changed;
    }

    private static boolean isCounted(ClusterView view, Node node) {
        return view.rules.countsTowardQuorum(node.role(), !node.slots().isEmpty(), node.health());
    }
}
