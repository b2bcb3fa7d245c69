package hearsay.simulations.simulator.judge.belief;

/// A node's state at one moment, as it reports it.
///
/// @param master the name of its master; "" if it has none
/// @param configEpoch the epoch of its slots; for a replica, that of its master
/// @param currentEpoch the highest epoch that it has seen
/// @param isClusterOk `cluster_state:ok`
public record NodeState(
        ProcessCondition condition,
        boolean isMaster,
        String master,
        long configEpoch,
        long currentEpoch,
        boolean isClusterOk) {

    /// Returns a copy with another process condition.
    public NodeState withCondition(ProcessCondition newCondition) {
        return new NodeState(
                newCondition, isMaster, master, configEpoch, currentEpoch, isClusterOk);
    }
}
