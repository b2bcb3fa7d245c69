package hearsay.simulations.launcher.reshard;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;

/// Reassigns the replicas of a master that leaves its cluster.
///
/// Left alone, they follow the slots if replica migration is allowed. That ignores machines, so a
/// replica may end up on the same machine as its new master.
///
/// @param replicas the replicas before the master left
/// @param leavingMaster their master
/// @param machines each node's machine, by port; empty if all nodes are on one machine
public record OrphanedReplicas(
        List<ClusterNodesLine> replicas,
        ClusterNodesLine leavingMaster,
        Map<Integer, String> machines) {

    public static OrphanedReplicas of(
            MergedTopology topology,
            ClusterNodesLine leavingMaster,
            Map<Integer, String> machines) {
        return new OrphanedReplicas(replicasOf(topology, leavingMaster), leavingMaster, machines);
    }

    private static List<ClusterNodesLine> replicasOf(
            MergedTopology topology, ClusterNodesLine master) {
        return topology.nodes().stream().filter(n -> n.masterId().equals(master.id())).toList();
    }

    /// Maps each replica that must move to its new master; empty if all are placed correctly.
    ///
    /// @throws InvalidPlanException if no other master serves slots
    public SequencedMap<ClusterNodesLine, ClusterNodesLine> reassignments(MergedTopology topology) {
        SequencedMap<ClusterNodesLine, ClusterNodesLine> reassignments = new LinkedHashMap<>();
        for (ClusterNodesLine replica : replicas) {
            Optional<ClusterNodesLine> current =
                    topology.byId(replica.id()).filter(node -> !node.isMaster());
            if (current.isEmpty()) continue;
            ClusterNodesLine best = chooseMaster(current.get(), topology, reassignments);
            boolean isOrphaned = current.get().masterId().equals(leavingMaster.id());
            boolean isOnMasterMachine =
                    topology.byId(current.get().masterId())
                            .filter(master -> shareMachine(replica, master))
                            .isPresent();
            if (isOrphaned || isOnMasterMachine && !shareMachine(replica, best))
                reassignments.put(current.get(), best);
        }
        return reassignments;
    }

    /// Prefers a master on another machine, then the one with the fewest replicas.
    private ClusterNodesLine chooseMaster(
            ClusterNodesLine replica,
            MergedTopology topology,
            Map<ClusterNodesLine, ClusterNodesLine> reassignments) {
        return topology.masters().stream()
                .filter(master ->
                        !master.id().equals(leavingMaster.id()) && !master.slots().isEmpty())
                .min(
                        Comparator.comparing(
                                        (ClusterNodesLine master) -> shareMachine(replica, master))
                                .thenComparingLong(
                                        master -> replicaCount(master, topology, reassignments)))
                .orElseThrow(() -> new InvalidPlanException("No other master serves slots."));
    }

    private static long replicaCount(
            ClusterNodesLine master,
            MergedTopology topology,
            Map<ClusterNodesLine, ClusterNodesLine> reassignments) {
        return replicasOf(topology, master).size()
                + reassignments.values().stream().filter(master::equals).count();
    }

    private boolean shareMachine(ClusterNodesLine a, ClusterNodesLine b) {
        String machine = machines.getOrDefault(a.port(), "");
        return !machine.isEmpty() && machine.equals(machines.get(b.port()));
    }
}
