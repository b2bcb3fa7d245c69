package hearsay.simulations.launcher.hosts;

import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.launcher.command.ClusterCommandRunner;
import hearsay.simulations.launcher.machines.AgentRequest;
import hearsay.simulations.launcher.machines.AgentRequest.NodeReport;
import hearsay.simulations.launcher.machines.HostedCluster;
import hearsay.simulations.launcher.process.ClusterPhase;
import hearsay.simulations.launcher.process.LaunchedMember;
import hearsay.simulations.launcher.process.StateFile;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Restarts a machine's nodes when its agent starts after the machine was down. Nodes that were
/// removed in the meantime are not restarted, nor are those that `down` has stopped. If the whole
/// cluster was deleted, the nodes' files are moved aside, so that no command mistakes them for part
/// of the next cluster.
///
/// @param directory the nodes' directory
/// @param others the other hosts that are running
/// @param agentClient the client for asking them
record NodeRejoiner(Path directory, List<KnownHost> others, AgentClient agentClient) {

    void restartNodes(PrintWriter out) {
        try {
            List<LaunchedMember> nodes =
                    StateFile.read(directory).map(StateFile::members).orElse(List.of());
            if (nodes.isEmpty()) return;
            List<NodeReport> responses = queryOtherHosts();
            if (!responses.isEmpty()) {
                Optional<String> nodeList = findNodeList(responses);
                if (nodeList.isEmpty()) {
                    archive(out);
                    return;
                }
                nodes = adoptNodeList(nodeList.get(), nodes, out);
            }
            if (ClusterPhase.of(directory) != ClusterPhase.UP) return;
            List<String> stoppedPorts =
                    nodes.stream()
                            .filter(member -> member.process().isEmpty())
                            .map(member -> Integer.toString(member.port()))
                            .toList();
            if (stoppedPorts.isEmpty()) return;
            out.println(
                    "Starting the nodes that this host had: " + String.join(", ", stoppedPorts));
            List<String> args = new ArrayList<>(List.of("restart"));
            args.addAll(stoppedPorts);
            out.println(ClusterCommandRunner.forDirectory(directory).run(args));
        } catch (CommandFailedException failure) {
            out.println(failure.text());
        } catch (IOException e) {
            out.println("Cannot read or write %s: %s".formatted(directory, e.getMessage()));
        }
    }

    /// Moves the nodes' directory aside, after stopping any nodes that kept running without their
    /// agent.
    private void archive(PrintWriter out) throws IOException {
        var _ = ClusterCommandRunner.forDirectory(directory).run(List.of("stop"));
        int number = 1;
        while (Files.exists(archivePath(number))) number++;
        Files.move(directory, archivePath(number));
        out.println(
                "The cluster was stopped while this host was away. The files of its nodes are in %s; delete them if you do not need them."
                        .formatted(archivePath(number)));
    }

    private Path archivePath(int number) {
        return directory.resolveSibling("ended-" + number);
    }

    /// Returns the replies of the other hosts that had nodes.
    private List<NodeReport> queryOtherHosts() {
        Set<String> clusterHosts = HostedCluster.machinesIn(directory);
        return others.stream()
                .filter(host -> clusterHosts.contains(host.name()))
                .map(host -> agentClient.tryCall(host, new AgentRequest.GetNodes(Optional.empty())))
                .flatMap(Optional::stream)
                .toList();
    }

    /// Returns the cluster's current node list from another host, or empty if no other host has
    /// nodes of the same cluster.
    private Optional<String> findNodeList(List<NodeReport> responses) throws IOException {
        Path identity = directory.resolve(HostedCluster.IDENTITY_FILE);
        Optional<String> localIdentity =
                Files.exists(identity) ? Optional.of(Files.readString(identity)) : Optional.empty();
        return responses.stream()
                .map(NodeReport::files)
                .filter(files ->
                        Optional.ofNullable(files.get(HostedCluster.IDENTITY_FILE))
                                .equals(localIdentity))
                .flatMap(files -> Stream.ofNullable(files.get(HostedCluster.NODE_LIST_FILE)))
                .findFirst();
    }

    /// Adopts the other hosts' node list and drops local nodes that are not on it.
    ///
    /// @return the local nodes that are still on the list
    private List<LaunchedMember> adoptNodeList(
            String list, List<LaunchedMember> nodes, PrintWriter out) throws IOException {
        Files.writeString(directory.resolve(HostedCluster.NODE_LIST_FILE), list);
        Set<Integer> ports = HostedCluster.portsIn(list);
        List<LaunchedMember> remaining = new ArrayList<>(nodes);
        for (LaunchedMember node : nodes) {
            if (ports.contains(node.port())) continue;
            out.println(
                    "Node %s was removed from its cluster while this host was away."
                            .formatted(node.port()));
            var _ =
                    ClusterCommandRunner.forDirectory(directory)
                            .run(List.of("drop", "" + node.port()));
            remaining.remove(node);
        }
        return remaining;
    }
}
