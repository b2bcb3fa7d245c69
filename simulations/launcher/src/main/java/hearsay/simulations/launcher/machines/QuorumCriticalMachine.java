package hearsay.simulations.launcher.machines;

import hearsay.simulations.launcher.process.ClusterOverview;
import hearsay.simulations.launcher.process.ClusterOverview.Row;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// A machine that hosts so many masters that losing it would leave no majority to promote replicas.
/// Failovers cause this, because a promoted replica stays a master.
///
/// @param successor the port of a replica on another machine that could take over one of the
///   masters
public record QuorumCriticalMachine(
        String name, int masterCount, int totalMasters, Optional<Integer> successor) {

    /// Returns the first such machine, or empty if any one machine can be lost.
    public static Optional<QuorumCriticalMachine> find(ClusterOverview overview) {
        List<Row> masters =
                overview.rows().stream()
                        .filter(row -> row.isMaster() && !row.slots().isEmpty())
                        .toList();
        Map<String, Integer> counts = new TreeMap<>();
        for (Row master : masters) counts.merge(master.member().machine(), 1, Integer::sum);
        int majority = masters.size() / 2 + 1;
        return counts.entrySet().stream()
                .filter(entry -> masters.size() - entry.getValue() < majority)
                .findFirst()
                .map(entry ->
                        new QuorumCriticalMachine(
                                entry.getKey(),
                                entry.getValue(),
                                masters.size(),
                                successor(entry.getKey(), masters, overview, counts)));
    }

    /// Picks a healthy replica on the machine with the fewest masters.
    private static Optional<Integer> successor(
            String machine,
            List<Row> masters,
            ClusterOverview overview,
            Map<String, Integer> counts) {
        return masters.stream()
                .filter(master -> master.member().machine().equals(machine))
                .flatMap(master -> overview.replicasOf(master).stream())
                .filter(replica -> replica.isHealthy())
                .filter(replica -> !replica.member().machine().equals(machine))
                .min(
                        Comparator.comparing(
                                replica -> counts.getOrDefault(replica.member().machine(), 0)))
                .map(replica -> replica.member().port());
    }
}
