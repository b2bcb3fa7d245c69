package hearsay.simulations.launcher.process;

import hearsay.gossip.model.Slot;
import hearsay.gossip.model.SlotSet;
import hearsay.simulations.launcher.process.NodeStatus.NodeReport;
import hearsay.simulations.launcher.reshard.ClusterNodesLine;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// The views of all nodes of a cluster, collected at about the same time.
///
/// @param nanos time since the start of the scenario
public record ClusterStatus(long nanos, List<NodeStatus> statuses) {

    /// Describes why the cluster has not converged, or returns an empty string if it has. Converged
    /// means that all nodes answer, agree on the owner of every slot, suspect no node and report
    /// `cluster_state:ok`, and that every replica is linked to its master.
    public String describeDisagreement() {
        Map<String, SlotSet> expectedOwners = new TreeMap<>();
        for (NodeStatus status : statuses) {
            String name = Integer.toString(status.member().port());
            Optional<NodeReport> report = status.report();
            if (report.isEmpty()) return name + " does not answer";
            if (!report.get().clusterState().equals("ok"))
                return name + " reports cluster_state:fail";
            Map<String, SlotSet> owners = new TreeMap<>();
            int slotCount = 0;
            for (ClusterNodesLine line : report.get().nodes()) {
                if (line.isSuspected()) return name + " suspects " + line.port();
                if (!line.isMaster() || line.slots().isEmpty()) continue;
                owners.put(line.port() + " in epoch " + line.configEpoch(), line.slots());
                slotCount += line.slots().size();
            }
            if (slotCount != Slot.COUNT)
                return name + " sees owners for %s slots".formatted(slotCount);
            if (expectedOwners.isEmpty()) expectedOwners.putAll(owners);
            else if (!expectedOwners.equals(owners))
                return name + " sees " + owners + ", another one " + expectedOwners;
            if (!report.get().isMaster() && !report.get().isLinkUp())
                return name + " is not linked to its master";
        }
        return "";
    }
}
