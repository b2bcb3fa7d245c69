package hearsay.simulations.launcher.command;

import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.console.ProgramName;
import hearsay.simulations.console.TimeOption;
import hearsay.simulations.faults.nemesis.NodeControl;
import hearsay.simulations.faults.syntax.FileLine;
import hearsay.simulations.launcher.process.ClusterPhase;
import hearsay.simulations.launcher.process.LaunchedMember;
import hearsay.simulations.launcher.process.SavedRoles;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.channels.FileLock;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// `hearsay restart`: restarts nodes in their directories, with new processes.
@Command(
        name = "restart",
        mixinStandardHelpOptions = true,
        description =
                "Restarts nodes in their directories, with their old IDs. Running nodes"
                        + " first save their data, if they have save points. Nodes in the same JVM are restarted with them.",
        footer = {"", "Example:", "  ${ROOT-COMMAND-NAME} restart 7000"})
public final class RestartCommand extends NodeTargetCommand {

    @Option(
            names = "--timeout",
            paramLabel = "TIME",
            converter = TimeOption.Seconds.class,
            defaultValue = "60s",
            description = "The timeout for a node to answer PING (default: ${DEFAULT-VALUE}).")
    private int timeoutSeconds;

    @Option(
            names = "--redis-conf",
            paramLabel = "LINE",
            description =
                    "Changes a directive of the masters and replicas, such as 'maxmemory 1gb'. May be repeated.")
    private List<String> directives = new ArrayList<>();

    @Override
    List<String> baseArgs() {
        var args =
                new ArrayList<>(List.of("restart", "--timeout", Integer.toString(timeoutSeconds)));
        directives.forEach(line -> args.addAll(List.of("--redis-conf", line)));
        return args;
    }

    @Override
    boolean startsNodes() {
        return true;
    }

    @Override
    int timeoutSeconds() {
        return StopNodesCommand.TIMEOUT_SECONDS;
    }

    @Override
    void execute(List<TargetProcess> targets, ClusterDirectoryOption cluster, PrintWriter out)
            throws IOException, InterruptedException {
        try (FileLock lock = cluster.lock()) {
            assert lock.isValid();
            if (ClusterPhase.of(cluster.directory()) == ClusterPhase.PURGING)
                throw new CommandFailedException(
                        "The cluster in %s is partly deleted. Launch a new one with %s up%s"
                                .formatted(
                                        cluster.displayPath(),
                                        ProgramName.NAME,
                                        cluster.dirOption()));
            ProcessTestbed starter = testbed();
            reconfigure(targets, starter);
            NodeControl.of(printingTestbed())
                    .shutDown(targets.stream().map(TargetProcess::port).toList());
            restoreCrashedMasters(targets, cluster, out);
            NodeRestarter.renewCertificates(cluster, out);
            List<LaunchedMember> restarted =
                    NodeRestarter.restart(
                            cluster,
                            targets.stream().map(TargetProcess::members).toList(),
                            timeoutSeconds,
                            group -> NodeControl.of(starter).start(group.getFirst().port()));
            for (LaunchedMember member : restarted)
                out.println("Restarted %s, pid %s".formatted(member.port(), member.pid()));
            ManagedOptions.startIfStopped(cluster, out);
            if (ClusterPhase.of(cluster.directory()) == ClusterPhase.DOWN
                    && cluster.state().members().stream().allMatch(m -> m.process().isPresent()))
                ClusterPhase.UP.enter(cluster.directory());
        }
    }

    /// Acts only if a master's replicas have stopped too. A master that returns to running replicas
    /// does so with its own files, as in Redis.
    private static void restoreCrashedMasters(
            List<TargetProcess> targets, ClusterDirectoryOption cluster, PrintWriter out) {
        var roles = new SavedRoles(cluster.directory(), cluster.state());
        for (TargetProcess target : targets)
            for (LaunchedMember node : target.members())
                if (node.data(cluster.directory()).hasCrashed()
                        && roles.of(node) == SavedRoles.Role.MASTER)
                    NodeRestarter.restoreFromReplica(node, roles, out);
    }

    private void reconfigure(List<TargetProcess> targets, ProcessTestbed testbed) {
        if (directives.isEmpty()) return;
        List<String> lines;
        try {
            lines = directives.stream().map(FileLine::checkChange).toList();
        } catch (IllegalArgumentException e) {
            throw CommandFailedException.usage("--" + e.getMessage());
        }
        List<LaunchedMember> servers =
                targets.stream()
                        .flatMap(target -> target.members().stream())
                        .filter(member -> !member.kind().isSentinel())
                        .toList();
        if (servers.isEmpty())
            throw CommandFailedException.usage(
                    "--redis-conf: a Sentinel has no redis.conf. Use SENTINEL SET.");
        var control = NodeControl.of(testbed);
        servers.forEach(member -> control.reconfigure(member.port(), lines));
    }
}
