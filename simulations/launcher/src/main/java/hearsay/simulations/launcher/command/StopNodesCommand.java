package hearsay.simulations.launcher.command;

import hearsay.simulations.launcher.process.ClusterPhase;
import hearsay.simulations.launcher.process.FaultLedger;
import hearsay.simulations.launcher.process.NodeShutdown;
import hearsay.simulations.launcher.process.StateFile;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.channels.FileLock;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// The step of `hearsay down` and `hearsay host drain` that runs on each machine: makes its nodes
/// save and exit. It has a name of its own, because `down` deletes the data on an agent of an older
/// release.
@Command(name = "stop", hidden = true)
final class StopNodesCommand implements Callable<Integer> {

    /// A snapshot may take any time. The caller's pings end the wait if the agent is lost.
    static final int TIMEOUT_SECONDS = 7 * 24 * 3600;

    @Mixin private ClusterDirectoryOption cluster = new ClusterDirectoryOption();

    /// The nodes to stop; all of them if there is none.
    @Parameters(paramLabel = "PORT")
    private List<Integer> ports = List.of();

    /// The whole cluster stops, so the agent must not start the nodes again when it restarts.
    @Option(names = "--down")
    private boolean isDown;

    @Override
    public Integer call() throws IOException, InterruptedException {
        try (FileLock _ = cluster.lock()) {
            StateFile state = cluster.state();
            if (isDown) ClusterPhase.DOWN.enter(cluster.directory());
            var silent = new PrintWriter(Writer.nullWriter());
            new NodeShutdown(cluster.directory(), state, NodeShutdown.Saving.ALWAYS, silent)
                    .stop(
                            state.members().stream()
                                    .filter(node -> ports.isEmpty() || ports.contains(node.port()))
                                    .toList());
            if (ports.isEmpty()) new FaultLedger(cluster.directory()).delete();
        }
        return 0;
    }
}
