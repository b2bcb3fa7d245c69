package hearsay.simulations.launcher.command;

import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.console.ProgramName;
import hearsay.simulations.launcher.machines.AgentOperations;
import hearsay.simulations.launcher.machines.Machine;
import hearsay.simulations.launcher.process.ClusterOverview;
import hearsay.simulations.launcher.process.ClusterOverview.Row;
import hearsay.simulations.launcher.process.WaitProgress;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Gracefully takes a machine out of a cluster: its masters fail over to replicas on other
/// machines, then its nodes stop and keep their data.
public final class HostDrainer {

    private final LaunchedCluster cluster = LaunchedCluster.onHosts();
    private final AgentOperations agents = cluster.hostedCluster().orElseThrow().agents();
    private final String host;
    private final PrintWriter out;

    /// @param host the host's name
    public HostDrainer(String host, PrintWriter out) {
        this.host = host;
        this.out = out;
    }

    /// @throws CommandFailedException if a master has no replica on another machine, in which case
    ///   nothing is changed
    public void run() {
        List<String> names = agents.machines().stream().map(Machine::name).toList();
        if (!names.contains(host))
            throw new CommandFailedException(
                    "There is no host '%s'. The hosts are %s."
                            .formatted(host, String.join(", ", names)));
        ClusterOverview overview = cluster.overview(cluster.state());
        List<Row> hostRows =
                overview.rows().stream()
                        .filter(row -> row.member().machine().equals(host))
                        .filter(row -> row.report().isPresent())
                        .toList();
        if (hostRows.isEmpty()) {
            out.println("No node runs on host %s.".formatted(host));
            return;
        }
        var commands = new ClusterCommandRunner(cluster.options());
        for (int successor : chooseSuccessors(hostRows, overview).values())
            out.println(commands.run(List.of("failover", Integer.toString(successor))));
        try (var _ = new WaitProgress(out, () -> "Waiting for the nodes to save and exit")) {
            var _ = agents.run(Map.of(host, List.of("stop")), StopNodesCommand.TIMEOUT_SECONDS);
        }
        out.println(
                "The %s nodes on host %s have stopped, and their data is kept. To start them again: %s restart machine %s%s"
                        .formatted(
                                hostRows.size(),
                                host,
                                ProgramName.NAME,
                                host,
                                cluster.dirOption()));
    }

    /// Maps each master's port to the port of the replica that takes over.
    private Map<Integer, Integer> chooseSuccessors(List<Row> hostRows, ClusterOverview overview) {
        Map<Integer, Integer> successors = new LinkedHashMap<>();
        List<String> withoutSuccessor = new ArrayList<>();
        for (Row master : hostRows) {
            if (!master.isMaster() || master.slots().isEmpty()) continue;
            int port = master.member().port();
            overview.replicasOf(master).stream()
                    .filter(replica -> !replica.member().machine().equals(host))
                    .filter(Row::isHealthy)
                    .min(Comparator.comparingLong(Row::lagBytes))
                    .ifPresentOrElse(
                            replica -> successors.put(port, replica.member().port()),
                            () -> withoutSuccessor.add(Integer.toString(port)));
        }
        if (withoutSuccessor.isEmpty()) return successors;
        throw new CommandFailedException(
                "No replica on another host can take over from %s. Move its slots first: %s cluster reshard%s --from %s --to NODE --slots N"
                        .formatted(
                                String.join(", ", withoutSuccessor),
                                ProgramName.NAME,
                                cluster.dirOption(),
                                withoutSuccessor.getFirst()));
    }
}
