package hearsay.simulations.launcher.command;

import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.launcher.machines.HostedCluster;
import hearsay.simulations.launcher.process.ClusterOverview;
import hearsay.simulations.launcher.process.ClusterOverview.Row;
import hearsay.simulations.launcher.process.NodeStatus.Condition;
import hearsay.simulations.launcher.process.NodeStatus.NodeReport;
import hearsay.simulations.launcher.process.StateFile;
import hearsay.simulations.launcher.process.WaitProgress;
import hearsay.simulations.launcher.program.RespConnection;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;

/// Stops a cluster on several machines with its data, and starts it again. The machines act at
/// different speeds, so replicas stop first and start last, and none can replace a master that has
/// more data.
record MultiHostRestart(LaunchedCluster cluster, PrintWriter out) {

    private static final int REPLY_TIMEOUT_MILLIS = 10_000;

    void stop(StateFile state) throws IOException {
        ClusterOverview overview = cluster.overview(state);
        List<Row> replicas = new ArrayList<>();
        for (Row row : overview.rows())
            if (row.isReplica() && row.condition() != Condition.GONE) replicas.add(row);
        for (Row row : overview.rows())
            if (row.isMaster() && row.condition() == Condition.GONE && !row.slots().isEmpty())
                replace(row, overview).ifPresent(replicas::remove);
        try (var _ = new WaitProgress(out, () -> "Waiting for the replicas to save and exit")) {
            run(List.of("stop"), replicas);
        }
        Map<String, List<String>> everywhere = new TreeMap<>();
        for (Row row : overview.rows())
            everywhere.put(row.member().machine(), List.of("stop", "--down"));
        try (var _ = new WaitProgress(out, () -> "Waiting for the masters to save and exit")) {
            var _ = hosts().agents().run(everywhere, StopNodesCommand.TIMEOUT_SECONDS);
        }
        if (!cluster.activeCuts(state).isEmpty())
            cluster.setCuts(new TreeSet<>(), state).forEach(out::println);
    }

    /// Promotes the most advanced replica of a master that is not running. Otherwise the master
    /// would come back with older data or none, and its replicas would copy that.
    ///
    /// @return the new master
    private Optional<Row> replace(Row master, ClusterOverview overview) {
        int port = master.member().port();
        Optional<Row> successor =
                overview.replicasOf(master).stream()
                        .filter(row -> row.report().filter(NodeReport::hasReplicated).isPresent())
                        .max(Comparator.comparingLong(row -> row.report().orElseThrow().offset()));
        if (successor.isEmpty()) {
            if (overview.rows().stream().anyMatch(row -> row.condition() != Condition.GONE))
                out.printf(
                        "Node %s was not running, so it keeps only what it had saved before.%n",
                        port);
            return successor;
        }
        var replica = successor.get().member();
        try (RespConnection node = replica.connect(hosts().access(), REPLY_TIMEOUT_MILLIS)) {
            node.call("CLUSTER", "FAILOVER", "TAKEOVER");
        } catch (IOException e) {
            throw new CommandFailedException(
                    "Master %s is not running, and its replica %s cannot take over (%s). Nothing was stopped. Try again."
                            .formatted(port, replica.port(), e.getMessage()));
        }
        out.printf("Master %s was not running. Its replica %s takes over.%n", port, replica.port());
        return successor;
    }

    void start(StateFile state, int timeoutSeconds) {
        List<Row> rows = cluster.overview(state).rows();
        List<String> restart = List.of("restart", "--timeout", Integer.toString(timeoutSeconds));
        run(restart, rows.stream().filter(Row::isMaster).toList());
        run(restart, rows.stream().filter(Row::isReplica).toList());
    }

    /// Runs a command on the machines of some nodes, with the ports of those nodes.
    private void run(List<String> command, List<Row> rows) {
        Map<String, List<String>> argsByMachine = new TreeMap<>();
        for (Row row : rows)
            argsByMachine
                    .computeIfAbsent(row.member().machine(), _ -> new ArrayList<>(command))
                    .add(Integer.toString(row.member().port()));
        var _ = hosts().agents().run(argsByMachine, StopNodesCommand.TIMEOUT_SECONDS);
    }

    private HostedCluster hosts() {
        return cluster.hostedCluster().orElseThrow();
    }
}
