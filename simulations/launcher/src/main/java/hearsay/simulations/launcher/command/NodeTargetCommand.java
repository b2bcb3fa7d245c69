package hearsay.simulations.launcher.command;

import hearsay.simulations.console.JsonOption;
import hearsay.simulations.console.JsonReport;
import hearsay.simulations.faults.fault.LiveTargetResolver;
import hearsay.simulations.launcher.machines.HostedCluster;
import hearsay.simulations.launcher.process.ClusterOverview;
import hearsay.simulations.launcher.process.ClusterOverview.Row;
import hearsay.simulations.launcher.process.NodeSelector;
import hearsay.simulations.launcher.process.NodeStatus.Condition;
import hearsay.simulations.simulator.judge.belief.ProcessCondition;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/// Base class for commands that act on the processes of the named nodes.
abstract class NodeTargetCommand implements Callable<Integer> {

    /// Timeout for a remote machine.
    private static final int TIMEOUT_SECONDS = 120;

    @Spec private CommandSpec spec = CommandSpec.create();

    @Mixin JsonOption jsonOption = new JsonOption();
    @Mixin private LaunchedCluster cluster = new LaunchedCluster();

    @Parameters(
            paramLabel = "NODE",
            arity = "1..*",
            description =
                    "One or more targets, quoted or not: " + LiveTargetResolver.VALID_FORMS + ".")
    private List<String> names = List.of();

    @Override
    public Integer call() throws Exception {
        ClusterOverview overview = cluster.overview(cluster.state());
        List<Row> rows = select(new NodeSelector(overview).resolve(names));
        List<TargetProcess> targets = TargetProcess.of(rows, overview);
        List<Row> affected = targets.stream().flatMap(target -> target.nodes().stream()).toList();
        cluster.expectFailover(overview, affected);
        var _ = cluster.updateFaultLedger();
        Optional<HostedCluster> hostedCluster = cluster.hostedCluster();
        if (hostedCluster.isPresent()) {
            out().println(hostedCluster.get().agents().run(argsByMachine(rows), timeoutSeconds()));
            // Each agent writes only the journal of its own machine.
            hostedCluster
                    .get()
                    .journal()
                    .recordProcess(
                            affected.stream().map(Row::member).toList(), resultingCondition());
        } else {
            execute(targets, cluster, out());
        }
        JsonReport.put(out(), "ports", affected.stream().map(row -> row.member().port()).toList());
        return 0;
    }

    /// Leaves out the nodes that are down, unless the command starts nodes or all are down.
    private List<Row> select(List<Row> named) {
        List<Row> running =
                named.stream().filter(row -> row.condition() != Condition.GONE).toList();
        if (startsNodes() || running.isEmpty()) return named;
        for (Row row : named)
            if (row.condition() == Condition.GONE)
                out().println("Already down: " + row.member().port());
        return running;
    }

    boolean startsNodes() {
        return false;
    }

    /// Returns each machine's command line, naming only that machine's nodes.
    private Map<String, List<String>> argsByMachine(List<Row> rows) {
        Map<String, List<String>> argsByMachine = new TreeMap<>();
        for (Row row : rows)
            argsByMachine
                    .computeIfAbsent(row.member().machine(), _ -> new ArrayList<>(baseArgs()))
                    .add(Integer.toString(row.member().port()));
        return argsByMachine;
    }

    ProcessCondition resultingCondition() {
        return ProcessCondition.UP;
    }

    /// Returns the command line without the node arguments.
    List<String> baseArgs() {
        return List.of(getClass().getAnnotation(Command.class).name());
    }

    /// Returns the timeout for running the command on another machine.
    int timeoutSeconds() {
        return TIMEOUT_SECONDS;
    }

    PrintWriter out() {
        return spec.commandLine().getOut();
    }

    /// Returns the testbed of the nodes on this machine, which prints only warnings.
    ProcessTestbed testbed() {
        return ProcessTestbed.silent(
                cluster,
                ProcessTestbed.Completion.IMMEDIATE,
                warnings -> warnings.forEach(out()::println));
    }

    /// Returns a testbed that also prints what it does.
    ProcessTestbed printingTestbed() {
        return new ProcessTestbed(
                cluster,
                ProcessTestbed.Completion.IMMEDIATE,
                out(),
                warnings -> warnings.forEach(out()::println));
    }

    abstract void execute(
            List<TargetProcess> targets, ClusterDirectoryOption cluster, PrintWriter out)
            throws Exception;
}
