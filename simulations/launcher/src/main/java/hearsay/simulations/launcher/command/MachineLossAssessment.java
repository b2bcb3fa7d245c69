package hearsay.simulations.launcher.command;

import hearsay.simulations.console.ProgramName;
import hearsay.simulations.launcher.machines.NodeDistribution;
import hearsay.simulations.launcher.machines.QuorumCriticalMachine;
import hearsay.simulations.launcher.process.ClusterOverview;
import hearsay.simulations.launcher.process.ClusterOverview.Row;
import java.util.ArrayList;
import java.util.List;

/// Assesses what losing one machine would do to a multi-machine cluster in its current state.
///
/// @param dirOption the option with which other commands find the cluster
record MachineLossAssessment(ClusterOverview overview, String dirOption) {

    /// Returns each placement problem with a command that fixes it. Empty if any one machine can be
    /// lost.
    List<String> warnings() {
        List<String> warnings = new ArrayList<>();
        QuorumCriticalMachine.find(overview)
                .ifPresent(crowded -> warnings.add(formatWarning(crowded)));
        for (Row replica : new NodeDistribution(overview).colocatedReplicas())
            warnings.add(formatWarning(replica));
        return warnings;
    }

    private String formatWarning(QuorumCriticalMachine crowded) {
        String text =
                "Host %s has %s of the %s masters: if it fails, no majority is left, and no replica takes over."
                        .formatted(crowded.name(), crowded.masterCount(), crowded.totalMasters());
        return text
                + crowded.successor()
                        .map(port ->
                                " To fix this: %s failover %s%s"
                                        .formatted(ProgramName.NAME, port, dirOption))
                        .orElse("");
    }

    private String formatWarning(Row replica) {
        return "%1$s is on host %2$s with its master %3$s, so both would fail together. To fix this: %4$s cluster add --replica-of %3$s%5$s, then %4$s cluster remove %1$s%5$s"
                .formatted(
                        replica.member().port(),
                        replica.member().machine(),
                        replica.masterPort(),
                        ProgramName.NAME,
                        dirOption);
    }

    /// Returns the assessment to print after a change to the cluster.
    String describe() {
        List<String> warnings = warnings();
        if (!warnings.isEmpty()) return String.join("\n", warnings);
        boolean allHaveReplicas =
                overview.rows().stream()
                        .filter(row -> row.isMaster() && !row.slots().isEmpty())
                        .noneMatch(master -> overview.replicasOf(master).isEmpty());
        return allHaveReplicas
                ? "The cluster survives the loss of any one machine."
                : "Not every master has a replica: its slots are lost with its machine.";
    }
}
