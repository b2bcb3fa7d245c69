package hearsay.simulations.launcher.machines;

import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.launcher.process.ClusterOverview;
import hearsay.simulations.launcher.process.ClusterOverview.Row;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;

/// The current distribution of a running cluster over its machines. It starts as a [Placement] and
/// changes with failovers and with added or removed nodes.
public record NodeDistribution(ClusterOverview overview) {

    /// Chooses the machine for a new master: the one with the fewest masters, then the one with the
    /// fewest nodes.
    ///
    /// @param machines the reachable machines, at least one
    public Machine machineForMaster(List<Machine> machines) {
        return machines.stream()
                .min(
                        Comparator.comparingLong((Machine machine) -> count(machine, Row::isMaster))
                                .thenComparingLong(machine -> count(machine, _ -> true)))
                .orElseThrow();
    }

    /// Chooses the machine for a new replica: never the master's machine, and if possible not that
    /// of another replica of the same master. Ties go to the machine with the fewest nodes.
    ///
    /// @param machines the reachable machines
    /// @throws CommandFailedException if the master's machine is the only one
    public Machine machineForReplica(Row master, List<Machine> machines) {
        String masterMachine = master.member().machine();
        return machines.stream()
                .filter(machine -> !machine.name().equals(masterMachine))
                .min(
                        Comparator.comparingLong(
                                        (Machine machine) -> count(machine, isReplicaOf(master)))
                                .thenComparingLong(machine -> count(machine, _ -> true)))
                .orElseThrow(() ->
                        new CommandFailedException(
                                "Only host %s responds, and it runs the master, so the replica would fail together with it. Add another machine."
                                        .formatted(masterMachine)));
    }

    private static Predicate<Row> isReplicaOf(Row master) {
        return row -> row.isReplica() && row.masterPort() == master.member().port();
    }

    private long count(Machine machine, Predicate<Row> filter) {
        return overview.rows().stream()
                .filter(row -> row.member().machine().equals(machine.name()))
                .filter(filter)
                .count();
    }

    /// Returns the largest number of nodes on any machine.
    public int maxNodesPerMachine() {
        return overview.rows().stream()
                .mapToInt(row -> count(row.member().machine()))
                .max()
                .orElse(0);
    }

    private int count(String machine) {
        return (int)
                overview.rows().stream()
                        .filter(row -> row.member().machine().equals(machine))
                        .count();
    }

    /// Returns the replicas that share a machine with their master, if that master has no replica
    /// elsewhere.
    public List<Row> colocatedReplicas() {
        return overview.rows().stream()
                .filter(row -> row.isMaster() && !row.slots().isEmpty())
                .filter(master ->
                        overview.replicasOf(master).stream()
                                .allMatch(replica -> isColocated(replica, master)))
                .flatMap(master -> overview.replicasOf(master).stream())
                .toList();
    }

    private static boolean isColocated(Row replica, Row master) {
        return replica.member().machine().equals(master.member().machine());
    }
}
