package hearsay.simulations.run.realtime;

import hearsay.simulations.launcher.process.ClusterOverview;
import hearsay.simulations.launcher.process.ClusterOverview.Row;
import hearsay.simulations.launcher.process.NodeStatus;
import hearsay.simulations.launcher.process.SentinelStatus;
import hearsay.simulations.simulator.world.WorldPlan;
import java.util.List;
import java.util.Optional;

/// Checks whether the Sentinels and nodes of a deployment agree on who the master is. Polls include
/// the Sentinels' view of their first master only.
final class SentinelAgreement {

    private SentinelAgreement() {}

    /// Describes the first disagreement found, or returns an empty string if there is none.
    static String findDisagreement(ClusterOverview overview, WorldPlan plan) {
        List<Integer> masterPorts =
                overview.rows().stream()
                        .filter(Row::isMaster)
                        .map(SentinelAgreement::port)
                        .toList();
        for (Row row : overview.rows()) {
            if (!row.isHealthy()) return "%s is %s".formatted(port(row), row.health());
            if (!row.isMaster() && !masterPorts.contains(row.masterPort()))
                return "%s takes %s for the master, which is not one"
                        .formatted(port(row), row.masterPort());
        }
        return masterPorts.size() == plan.masters()
                ? ""
                : "there are several masters: " + masterPorts;
    }

    /// Returns true if every Sentinel has discovered all replicas and all other Sentinels.
    static boolean isFullyDiscovered(ClusterOverview overview, WorldPlan plan) {
        return overview.sentinels().stream()
                .map(row -> row.report().flatMap(NodeStatus.NodeReport::sentinelStatus))
                .allMatch(status -> hasDiscoveredAll(status, plan));
    }

    static boolean hasDiscoveredAll(Optional<SentinelStatus> status, WorldPlan plan) {
        return status.isPresent()
                && status.get().status().equals("ok")
                && status.get().replicaCount() == plan.replicas()
                && status.get().sentinelCount() == plan.sentinelPlan().sentinels();
    }

    private static int port(Row row) {
        return row.member().port();
    }
}
