package hearsay.simulations.launch;

import hearsay.simulations.console.TimeOption;
import hearsay.simulations.nemesis.NodeControl;
import hearsay.simulations.process.LaunchedMember;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.channels.FileLock;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// `hearsay restart`: restarts nodes in their directories, with new processes.
@Command(
        name = "restart",
        mixinStandardHelpOptions = true,
        description =
                "Restarts nodes in their directories, with their old IDs. Running nodes are"
                        + " stopped gracefully first. Nodes in the same JVM are restarted with them.",
        footer = {"", "Example:", "  ${ROOT-COMMAND-NAME} restart 7000"})
public final class RestartCommand extends NodeTargetCommand {

    @Option(
            names = "--timeout",
            paramLabel = "TIME",
            converter = TimeOption.Seconds.class,
            defaultValue = "60s",
            description = "The timeout for a node to answer PING (default: ${DEFAULT-VALUE}).")
    private int timeoutSeconds;

    @Override
    List<String> baseArgs() {
        return List.of("restart", "--timeout", Integer.toString(timeoutSeconds));
    }

    @Override
    int timeoutSeconds() {
        return super.timeoutSeconds() + timeoutSeconds;
    }

    @Override
    void execute(List<TargetProcess> targets, ClusterDirectoryOption cluster, PrintWriter out)
            throws IOException, InterruptedException {
        try (FileLock lock = cluster.lock()) {
            assert lock.isValid();
            NodeControl.of(printingTestbed())
                    .shutDown(targets.stream().map(TargetProcess::port).toList());
            NodeRestarter.renewCertificates(cluster, out);
            List<LaunchedMember> restarted =
                    NodeRestarter.restart(
                            cluster,
                            targets.stream().map(TargetProcess::members).toList(),
                            timeoutSeconds,
                            group -> NodeControl.of(testbed()).start(group.getFirst().port()));
            for (LaunchedMember member : restarted)
                out.println("Restarted %s, pid %s".formatted(member.port(), member.pid()));
            ManagedOptions.startIfStopped(cluster, out);
        }
    }
}
