package hearsay.gossip.failure;

import hearsay.gossip.model.Health;
import hearsay.gossip.rules.Rules;
import hearsay.gossip.version.Difference;
import hearsay.gossip.view.ClusterView;
import hearsay.gossip.view.Node;

/// Failure detection: the transitions of a peer between OK, PFAIL and FAIL. T is the node timeout.
///
/// ```
///            silent for T                a majority of masters reported it in the last 2 T,
///                                        or a FAIL message arrives
///      OK ─────────────────▶ PFAIL ─────────────────▶ FAIL
///       ▲        a PONG        │                        │  a PONG from a replica or a master
///       ◀──────────────────────┘                        │  without slots; from a master with
///       ◀───────────────────────────────────────────────┘  slots only after 2 T in which no node
///                                                          took them
/// ```
///
/// The agreement is deliberately weak, because masters report PFAIL at different times. The safety
/// of a failover comes from the election, not from failure detection.
///
/// Source: Redis Cluster specification, "Failure detection".
public final class FailureDetector {

    private FailureDetector() {}

    /// Flags an unresponsive node as PFAIL.
    ///
    /// @return whether it is newly suspected
    public static boolean suspectIfSilent(
            Rules rules, Node node, long nowMillis, long nodeTimeoutMillis) {
        if (node.pingSent() == 0 || node.health() != Health.OK) return false;
        long silentMillis = nowMillis - rules.lastSignOfLife(node.pingSent(), node.dataReceived());
        if (silentMillis <= nodeTimeoutMillis) return false;
        node.setHealth(Health.PFAIL);
        return true;
    }

    /// Flags a suspected node as FAIL if enough masters agree. A replica may also reach this
    /// verdict, although its own suspicion does not count.
    ///
    /// @return whether the node has just been flagged, in which case FAIL must be broadcast
    public static boolean failOnQuorum(
            ClusterView view, Node node, long nowMillis, long nodeTimeoutMillis) {
        if (!node.isSuspected()) return false;
        if (reportCount(view.rules, node, nowMillis, nodeTimeoutMillis) < reportsNeeded(view))
            return false;
        if (view.rules.has(Difference.FORMER_MASTERS_REPORTS_ARE_DROPPED)) {
            for (Node other : view.nodes) if (!other.isVoter()) node.removeFailureReport(other);
            if (reportCount(view.rules, node, nowMillis, nodeTimeoutMillis) < reportsNeeded(view))
                return false;
        }
        node.markFailed(nowMillis);
        return true;
    }

    /// Returns the number of reports needed from other masters about a node that this node
    /// suspects.
    public static int reportsNeeded(ClusterView view) {
        var self = view.self();
        boolean countsItself = view.rules.isTrustedReporter(self.role(), !self.slots().isEmpty());
        return view.rules.suspicionsNeeded(view.voterCount) - (countsItself ? 1 : 0);
    }

    public static int reportCount(Rules rules, Node node, long nowMillis, long nodeTimeoutMillis) {
        return node.countFailureReports(nowMillis, rules.reportLifetimeMillis(nodeTimeoutMillis));
    }

    /// The effect of a PONG from a suspected or failed node.
    public enum Recovery {
        /// No change. A failed master stays FAIL, because its replicas may be about to take over.
        NONE,
        /// The node was only PFAIL, and the flag is cleared.
        UNSUSPECTED,
        REPLICA,
        MASTER_WITHOUT_SLOTS,
        /// No other node has taken over the master's slots in time, so it is better that it serves
        /// them again.
        MASTER_NOT_REPLACED
    }

    public static Recovery tryRecover(
            Rules rules, Node node, long nowMillis, long nodeTimeoutMillis) {
        var recovery = recoveryOf(rules, node, nowMillis, nodeTimeoutMillis);
        if (recovery != Recovery.NONE) node.setHealth(Health.OK);
        return recovery;
    }

    private static Recovery recoveryOf(
            Rules rules, Node node, long nowMillis, long nodeTimeoutMillis) {
        return switch (node.health()) {
            case OK -> Recovery.NONE;
            case PFAIL -> Recovery.UNSUSPECTED;
            case FAIL -> {
                if (node.isReplica()) yield Recovery.REPLICA;
                if (node.slots().isEmpty()) yield Recovery.MASTER_WITHOUT_SLOTS;
                boolean undoTimeElapsed =
                        nowMillis - node.failedAt() > rules.failUndoDelayMillis(nodeTimeoutMillis);
                yield node.isMaster() && undoTimeElapsed
                        ? Recovery.MASTER_NOT_REPLACED
                        : Recovery.NONE;
            }
        };
    }
}
