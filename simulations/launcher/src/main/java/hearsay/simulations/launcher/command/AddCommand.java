package hearsay.simulations.launcher.command;

import hearsay.gossip.model.Address;
import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.console.JsonOption;
import hearsay.simulations.console.JsonReport;
import hearsay.simulations.console.ProgramName;
import hearsay.simulations.console.TimeOption;
import hearsay.simulations.launcher.process.AkkaOverview;
import hearsay.simulations.launcher.process.ClusterOverview;
import hearsay.simulations.launcher.process.ClusterOverview.Row;
import hearsay.simulations.launcher.process.FailoverBaseline;
import hearsay.simulations.launcher.process.LaunchedMember;
import hearsay.simulations.launcher.process.NodeSelector;
import hearsay.simulations.launcher.process.NodeStatus;
import hearsay.simulations.launcher.process.ProcessDirectory;
import hearsay.simulations.launcher.process.StateFile;
import hearsay.simulations.launcher.program.NodeKind;
import hearsay.simulations.launcher.program.RespConnection;
import hearsay.simulations.launcher.program.RespConnection.ErrorReplyException;
import hearsay.simulations.launcher.reshard.ClusterNodesLine;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.channels.FileLock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/// `hearsay cluster add`: adds a node to a running cluster.
@Command(
        name = "add",
        sortOptions = false,
        mixinStandardHelpOptions = true,
        description = {
            "Starts another node, configured like the others, and joins it to the cluster as"
                    + " a master without slots or as a replica. With several machines, a replica is"
                    + " placed away from its master, and masters are spread evenly.",
            ""
        },
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:all nodes know the new node, and a new replica is in sync",
            "1:the node could not join, and was stopped",
            "2:usage error",
            "3:there is no cluster"
        },
        footer = {"", "Example:", "  ${ROOT-COMMAND-NAME} cluster add --replica-of 7000"})
public final class AddCommand implements Callable<Integer> {

    private static final int REPLY_TIMEOUT_MILLIS = 5_000;
    private static final int POLL_MILLIS = 50;

    @Spec private CommandSpec spec = CommandSpec.create();

    @Mixin JsonOption jsonOption = new JsonOption();
    @Mixin private LaunchedCluster cluster = new LaunchedCluster();

    @Option(
            names = "--replica-of",
            paramLabel = "NODE",
            description =
                    "The master to replicate. One target, as for kill: 7000, 'master of slot 0'.")
    private Optional<String> replicaOf = Optional.empty();

    @Option(
            names = "--port",
            paramLabel = "PORT",
            description =
                    "The new node's port; 0 chooses a free one (default: the highest port plus 1).")
    private Optional<Integer> requestedPort = Optional.empty();

    @Option(
            names = "--timeout",
            paramLabel = "TIME",
            converter = TimeOption.Seconds.class,
            defaultValue = "60s",
            description = "The timeout (default: ${DEFAULT-VALUE}).")
    private int timeoutSeconds;

    private boolean printsTable = true;

    /// Suppresses the final table, for users who already see the cluster.
    AddCommand withoutTable() {
        printsTable = false;
        return this;
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        PrintWriter out = spec.commandLine().getOut();
        try (FileLock lock = cluster.lock()) {
            assert lock.isValid();
            StateFile state = cluster.state();
            if (!state.isClusterMode())
                throw new CommandFailedException(
                        "These nodes do not run in cluster mode: no other node can join them.");
            ClusterOverview overview = cluster.overview(state);
            Optional<Row> master = replicaOf.map(name -> resolveMaster(name, overview));
            List<Row> alive = overview.rows().stream().filter(r -> r.report().isPresent()).toList();
            if (alive.isEmpty())
                throw new CommandFailedException(
                        "No node of the cluster answers, so a new one cannot join.");
            int port = choosePort(state);
            NodeAdder adder =
                    cluster.hostedCluster()
                            .<NodeAdder>map(hosts ->
                                    RemoteNodeAdder.of(hosts, overview, master, timeoutSeconds))
                            .orElseGet(() ->
                                    new LocalNodeAdder(
                                            cluster.directory(), state, alive.getFirst().member()));
            boolean overAkka = !AkkaOverview.of(overview).views().isEmpty();
            adder.checkPortsFree(NodeKind.portsOf(port, overAkka));
            if (adder instanceof LocalNodeAdder)
                PortInspector.sharedPortWarning(port).ifPresent(out::println);
            LaunchedMember added = join(adder, port, alive, master, new LaunchProgress(out));
            if (master.isPresent()) FailoverBaseline.addReplica(cluster.directory(), port);
            JsonReport.put(out, "port", added.port());
            if (printsTable) printSummary(added, master, out);
        }
        return 0;
    }

    private static Row resolveMaster(String name, ClusterOverview overview) {
        Row master = new NodeSelector(overview).resolveOne(List.of(name));
        if (!master.isMaster())
            throw new CommandFailedException(
                    "%s is a replica of %s itself: only masters have replicas."
                            .formatted(master.member().port(), master.masterPort()));
        if (master.report().isEmpty())
            throw new CommandFailedException(
                    master.member().port() + " is " + master.health() + ".");
        return master;
    }

    private int choosePort(StateFile state) {
        int requested = requestedPort.orElse(state.members().getLast().port() + 1);
        int port = requested == 0 ? PortChecker.reserveFree(1) : requested;
        if (port < 1 || port > 65_535)
            throw new CommandFailedException(
                    "--port must be from 0 to 65535, but was " + port + ".");
        if (state.members().stream().anyMatch(m -> m.port() == port))
            throw new CommandFailedException(
                    "The cluster has a node on port " + port + " already.");
        int busPort = port + Address.BUS_PORT_OFFSET;
        if (busPort > 65_535)
            throw new CommandFailedException(
                    "The node on port %s needs port %s for its bus, but the highest port is 65535. Choose a lower --port."
                            .formatted(port, busPort));
        return port;
    }

    /// @return the new node; if it fails to join, it is stopped again
    private LaunchedMember join(
            NodeAdder adder,
            int port,
            List<Row> others,
            Optional<Row> master,
            LaunchProgress progress)
            throws IOException, InterruptedException {
        long deadlineNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(timeoutSeconds);
        LaunchedMember added =
                progress.stepWithResult(
                        "Starting " + adder.describe(port), () -> adder.start(port));
        boolean joined = false;
        try {
            meetCluster(added, deadlineNanos, others, progress);
            if (master.isPresent()) makeReplica(added, deadlineNanos, master.get(), progress);
            joined = true;
        } finally {
            if (!joined) adder.rollBack(added);
        }
        return added;
    }

    private void meetCluster(
            LaunchedMember added, long deadlineNanos, List<Row> others, LaunchProgress progress)
            throws InterruptedException {
        progress.step(
                "Joining it to the cluster",
                () -> {
                    await(added, deadlineNanos, node -> "PONG".equals(node.call("PING")));
                    for (Row other : others) await(added, deadlineNanos, node -> meet(node, other));
                    String id = callNode(added, "CLUSTER", "MYID");
                    for (Row other : others)
                        await(other.member(), deadlineNanos, node -> knows(node, id));
                    await(added, deadlineNanos, node -> knowsAll(node, others));
                });
    }

    private void makeReplica(
            LaunchedMember added, long deadlineNanos, Row master, LaunchProgress progress)
            throws InterruptedException {
        progress.step(
                "Making it a replica of " + master.member().port(),
                () -> {
                    callNode(added, "CLUSTER", "REPLICATE", master.id());
                    await(added, deadlineNanos, AddCommand::isInSync);
                });
    }

    private static boolean meet(RespConnection node, Row other) throws IOException {
        node.call(
                "CLUSTER",
                "MEET",
                other.member().host(),
                Integer.toString(other.member().port()),
                Integer.toString(other.line().orElseThrow().busPort()));
        return true;
    }

    private static boolean knows(RespConnection node, String id) throws IOException {
        return ClusterNodesLine.parseAll(node.call("CLUSTER", "NODES")).stream()
                .anyMatch(line -> line.id().equals(id) && line.isKnown());
    }

    private static boolean knowsAll(RespConnection node, List<Row> others) throws IOException {
        for (Row other : others) if (!knows(node, other.id())) return false;
        return node.callForFields("CLUSTER", "INFO").getOrDefault("cluster_state", "").equals("ok");
    }

    private static boolean isInSync(RespConnection node) throws IOException {
        Map<String, String> replication = node.callForFields("INFO", "replication");
        return "slave".equals(replication.get("role"))
                && "up".equals(replication.get("master_link_status"));
    }

    private interface Condition {
        boolean test(RespConnection node) throws IOException;
    }

    private void await(LaunchedMember member, long deadlineNanos, Condition condition)
            throws InterruptedException {
        var directory = new ProcessDirectory(member.directory(cluster.directory()));
        String lastError = "not ready yet";
        while (true) {
            // Only local processes are checked. For a remote node, only its agent could tell
            // whether it is running.
            if (member.machine().isEmpty() && member.process().isEmpty())
                throw directory.errorWithLogTail(
                        "The node on port " + member.port() + " exited", 0);
            try (RespConnection node =
                    NodeStatus.connect(member, directory, REPLY_TIMEOUT_MILLIS)) {
                if (condition.test(node)) return;
            } catch (IOException e) {
                lastError = String.valueOf(e.getMessage());
            }
            if (System.nanoTime() > deadlineNanos)
                throw new CommandFailedException(
                        "Timed out waiting for the node on port %s: %s"
                                .formatted(member.port(), lastError));
            TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
        }
    }

    private String callNode(LaunchedMember member, String... args) {
        try (RespConnection node = member.connect(cluster.directory(), REPLY_TIMEOUT_MILLIS)) {
            return node.call(args);
        } catch (ErrorReplyException e) {
            throw new CommandFailedException(
                    "The node on port %s replied to %s with: %s"
                            .formatted(member.port(), String.join(" ", args), e.getMessage()));
        } catch (IOException e) {
            throw new CommandFailedException(
                    "Lost the connection to the node on port %s: %s".formatted(member.port(), e));
        }
    }

    private void printSummary(LaunchedMember added, Optional<Row> master, PrintWriter out) {
        out.println();
        ClusterOverview overview = cluster.overview(cluster.state());
        out.print(overview.table());
        ClusterJson.putNodes(out, overview);
        if (cluster.hostedCluster().isPresent())
            out.println("\n" + new MachineLossAssessment(overview, cluster.dirOption()).describe());
        if (master.isEmpty())
            out.println(
                    "\nIt serves no slot yet:  %3$s cluster reshard%1$s --to %2$s --slots N   or   %3$s cluster rebalance%1$s --use-empty-masters"
                            .formatted(cluster.dirOption(), added.port(), ProgramName.NAME));
        out.flush();
    }
}
