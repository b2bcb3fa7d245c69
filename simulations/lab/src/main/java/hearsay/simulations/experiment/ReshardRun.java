package hearsay.simulations.experiment;

import hearsay.simulations.experiment.load.KeyspaceDigest;
import hearsay.simulations.experiment.load.LoadGenerator;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// The result of one reshard under load.
///
/// @param world hearsay or redis-server
/// @param tool the tool that moved the slots: hearsay or redis-cli
/// @param seconds duration of the migration alone
/// @param clients the results seen by each client
/// @param difference the difference between the keyspace before and after
/// @param notes additional findings and actions, such as repairs
/// @param wasRepaired whether a node was killed during the reshard, and the cluster was healthy
///   afterwards
record ReshardRun(
        String world,
        String tool,
        int slotCount,
        long keyCount,
        double seconds,
        List<ClientResult> clients,
        KeyspaceDigest.Difference difference,
        List<String> notes,
        boolean wasRepaired) {

    /// The requests of one client during the reshard.
    ///
    /// @param failures counts for the first kinds of failure that occurred
    record ClientResult(
            String name,
            long operations,
            long failedCount,
            long wrongReplies,
            Map<String, Integer> failures,
            LoadGenerator.CounterCheck counted,
            double p99Millis,
            double maxMillis) {}

    double keysPerSecond() {
        return keyCount / Math.max(1e-9, seconds);
    }

    long operations() {
        return clients.stream().mapToLong(ClientResult::operations).sum();
    }

    /// Returns the run as a map for JSON output.
    Map<String, Object> toMap() {
        Map<String, Object> map = new LinkedHashMap<>();
        map.put("world", world);
        map.put("tool", tool);
        map.put("slots", slotCount);
        map.put("keysMoved", keyCount);
        map.put("seconds", seconds);
        map.put("keysPerSecond", keysPerSecond());
        map.put("keysLost", difference.totalLost());
        map.put("keysDoubled", difference.duplicated());
        map.put("keysChanged", difference.changed());
        List<Map<String, Object>> clientMaps = new ArrayList<>();
        for (ClientResult client : clients) {
            Map<String, Object> clientMap = new LinkedHashMap<>();
            clientMap.put("client", client.name());
            clientMap.put("operations", client.operations());
            clientMap.put("failed", client.failedCount());
            clientMap.put("failures", client.failures());
            clientMap.put("wrongAnswers", client.wrongReplies());
            clientMap.put("incrementsAcknowledged", client.counted().acknowledged());
            clientMap.put("incrementsLost", client.counted().lost());
            clientMap.put("incrementsTwice", client.counted().duplicated());
            clientMap.put("p99Millis", client.p99Millis());
            clientMap.put("maxMillis", client.maxMillis());
            clientMaps.add(clientMap);
        }
        map.put("clients", clientMaps);
        map.put("notes", notes);
        return map;
    }
}
