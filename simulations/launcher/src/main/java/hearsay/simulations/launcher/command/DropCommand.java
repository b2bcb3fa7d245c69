package hearsay.simulations.launcher.command;

import hearsay.simulations.launcher.process.LaunchedMember;
import hearsay.simulations.launcher.process.NodeTerminator;
import hearsay.simulations.launcher.process.PrivateNetwork;
import hearsay.simulations.launcher.process.ProcessDirectory;
import hearsay.simulations.launcher.process.StateFile;
import java.nio.channels.FileLock;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/// The last step of `hearsay cluster remove`, run on the node's machine: stops the node and deletes
/// its files.
@Command(name = "drop", hidden = true)
final class DropCommand implements Callable<Integer> {

    @Spec private CommandSpec spec = CommandSpec.create();
    @Mixin private ClusterDirectoryOption cluster = new ClusterDirectoryOption();

    @Parameters(paramLabel = "PORT")
    private int port;

    @Override
    public Integer call() throws Exception {
        // Dropping a machine's last node also deletes that machine's cluster state.
        if (cluster.state().members().size() == 1) {
            var _ =
                    ClusterCommandRunner.forDirectory(cluster.directory())
                            .run(List.of("down", "--purge", "--yes"));
            return 0;
        }
        try (FileLock lock = cluster.lock()) {
            assert lock.isValid();
            StateFile state = cluster.state();
            for (LaunchedMember member : state.members()) {
                if (member.port() != port) continue;
                new NodeTerminator(cluster.directory(), spec.commandLine().getOut())
                        .keepingOthersRunning(state.members())
                        .stop(List.of(member));
                new ProcessDirectory(member.directory(cluster.directory())).clear(true);
                PrivateNetwork.of(cluster.directory())
                        .ifPresent(network -> network.removeNode(port));
                state.without(port).write(cluster.directory());
            }
        }
        return 0;
    }
}
