package hearsay.client.actor;

import hearsay.gossip.model.SlotSet;
import java.util.Collections;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/// A snapshot of what one node believes. It identifies nodes by their ports.
public sealed interface NodeView {

    /// The view of a server without cluster mode.
    ///
    /// @param master the node that it replicates; empty for a master
    /// @param isSynced whether it is a replica that has synchronized and is still connected
    /// @param offset its replication offset
    record Server(OptionalInt master, boolean isSynced, long offset) implements NodeView {}

    /// The view of a cluster node.
    ///
    /// @param master the node that it replicates; empty for a master
    /// @param isOk whether its `cluster_state` is `ok`
    /// @param epoch its current epoch
    /// @param slots the slots of each master that has any
    /// @param suspected the nodes that it flags as PFAIL or FAIL
    record Member(
            OptionalInt master,
            boolean isOk,
            long epoch,
            Map<Integer, SlotSet> slots,
            Set<Integer> suspected)
            implements NodeView {
        public Member {
            slots = Collections.unmodifiableMap(new TreeMap<>(slots));
            suspected = Collections.unmodifiableSet(new TreeSet<>(suspected));
        }
    }

    /// The view of a Sentinel.
    ///
    /// @param masters the master that it reports to clients, for each monitored name
    /// @param suspected the masters, replicas and Sentinels that it flags as subjectively down
    record Sentinel(Map<String, Integer> masters, Set<Integer> suspected) implements NodeView {
        public Sentinel {
            masters = Collections.unmodifiableMap(new TreeMap<>(masters));
            suspected = Collections.unmodifiableSet(new TreeSet<>(suspected));
        }
    }
}
