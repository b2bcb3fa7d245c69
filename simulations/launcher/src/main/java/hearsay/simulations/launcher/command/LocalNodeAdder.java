package hearsay.simulations.launcher.command;

import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.launcher.process.LaunchedMember;
import hearsay.simulations.launcher.process.PendingLaunch;
import hearsay.simulations.launcher.process.PrivateNetwork;
import hearsay.simulations.launcher.process.ProcessDirectory;
import hearsay.simulations.launcher.process.Signal;
import hearsay.simulations.launcher.process.StateFile;
import hearsay.simulations.launcher.program.NodeKind;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/// Adds a node to a cluster on this machine.
///
/// @param directory the cluster's directory
/// @param state the cluster's state without the new node
/// @param template the node whose configuration is copied
record LocalNodeAdder(Path directory, StateFile state, LaunchedMember template)
        implements NodeAdder {

    @Override
    public void checkPortsFree(List<Integer> ports) {
        String host = state.members().getFirst().host();
        boolean isOwnNetwork = PrivateNetwork.of(directory).isPresent();
        for (int needed : ports)
            if (!isOwnNetwork && !PortInspector.isFree(host, needed))
                throw new CommandFailedException(
                        "Port %s is taken by %s. Choose another one with --port."
                                .formatted(needed, PortInspector.describeOwner(needed)));
    }

    @Override
    public String describe(int port) {
        Object kindName = template.kind() == NodeKind.HEARSAY ? "node" : template.kind();
        return "a %s on port %s".formatted(kindName, port);
    }

    @Override
    public LaunchedMember start(int port) {
        String host = prepare(port);
        var member = new LaunchedMember(host, port, template.kind(), 0, 0);
        return PendingLaunch.restart(directory, state.withAdded(member), List.of(member))
                .getFirst();
    }

    /// @return the address for the new node to listen on
    private String prepare(int port) {
        var nodeDirectory = new ProcessDirectory(directory.resolve(Integer.toString(port)));
        try {
            nodeDirectory.clear(false);
            String host =
                    PrivateNetwork.of(directory)
                            .map(network -> network.add(port))
                            .orElse(template.host());
            nodeDirectory.createFromTemplate(
                    new ProcessDirectory(template.directory(directory)), port);
            return host;
        } catch (IOException e) {
            throw CommandFailedException.cannotWrite(nodeDirectory.path(), e);
        }
    }

    @Override
    public void rollBack(LaunchedMember added) {
        added.process().ifPresent(Signal.KILL::to);
        PrivateNetwork.of(directory).ifPresent(network -> network.removeNode(added.port()));
        state.write(directory);
    }
}
