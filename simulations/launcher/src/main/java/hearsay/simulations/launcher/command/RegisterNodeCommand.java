package hearsay.simulations.launcher.command;

import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.launcher.process.LaunchedMember;
import hearsay.simulations.launcher.process.StateFile;
import hearsay.simulations.launcher.program.NodeKind;
import java.io.IOException;
import java.nio.channels.FileLock;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// The step of `hearsay cluster add` that runs on the machine receiving the node. The node's files
/// are already there, and this registers it among the machine's nodes. `restart` starts it.
@Command(name = "take", hidden = true)
final class RegisterNodeCommand implements Callable<Integer> {

    @Mixin private ClusterDirectoryOption cluster = new ClusterDirectoryOption();

    @Parameters(paramLabel = "PORT")
    private int port;

    @Option(names = "--ip", required = true)
    private String ip = "";

    /// JVM options for a machine that has no nodes yet.
    @Option(names = "--jvm")
    private List<String> jvmOptions = new ArrayList<>();

    @Override
    public Integer call() throws IOException {
        try (FileLock lock = cluster.lock()) {
            assert lock.isValid();
            StateFile state =
                    StateFile.read(cluster.directory())
                            .orElseGet(() -> new StateFile(true, jvmOptions, List.of()));
            if (state.members().stream().anyMatch(member -> member.port() == port))
                throw new CommandFailedException("There is a node on port " + port + " already.");
            // The negative PID marks a node that has no process yet and shares none.
            state.withAdded(new LaunchedMember(ip, port, NodeKind.HEARSAY, 0, -port))
                    .write(cluster.directory());
        }
        return 0;
    }
}
