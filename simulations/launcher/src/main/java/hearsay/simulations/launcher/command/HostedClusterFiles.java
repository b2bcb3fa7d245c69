package hearsay.simulations.launcher.command;

import hearsay.gossip.topology.ClusterPlan;
import hearsay.gossip.topology.ClusterPlan.PlannedNode;
import hearsay.node.remote.MemberCredentials;
import hearsay.simulations.launcher.machines.HostedCluster;
import hearsay.simulations.launcher.machines.Machine;
import hearsay.simulations.launcher.machines.Placement;
import hearsay.simulations.launcher.process.AccessFile;
import hearsay.simulations.launcher.process.ClusterCertificates;
import hearsay.simulations.launcher.process.LaunchedMember;
import hearsay.simulations.launcher.process.StateFile;
import hearsay.simulations.launcher.program.NodeAccess;
import hearsay.simulations.launcher.program.NodeKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/// Builds the cluster directory for each machine that will run nodes. All files are staged in one
/// temporary local directory. A node's own files go to its machine, and the rest go to every
/// machine. Paths in the files are corrected there when the nodes start.
final class HostedClusterFiles implements AutoCloseable {

    private final StagingDirectory staging = new StagingDirectory();
    private final Path stagingPath = staging.directory();
    private final Placement placement;
    private final NodeFiles files;

    HostedClusterFiles(ClusterPlan plan, Placement placement, boolean overAkka) throws IOException {
        if (overAkka) {
            var _ =
                    MemberCredentials.loadOrCreate(
                            stagingPath.resolve(ClusterCertificates.AKKA_AUTHORITY));
        }
        this.placement = placement;
        files =
                new NodeFiles(
                        stagingPath,
                        JvmAssignment.onePerNode(plan, NodeKind.HEARSAY).overAkka(overAkka),
                        node -> placement.machineOf(node.port()).ip());
    }

    /// Stores the credentials for later commands, for nodes that require authentication.
    void writeCredentials(NodeAccess access) {
        AccessFile.write(stagingPath, access);
    }

    /// Creates the certificates that enable TLS on all nodes.
    void createCertificates() {
        List<String> ips = placement.usedMachines().stream().map(Machine::ip).toList();
        var _ = ClusterCertificates.create(stagingPath, ips, Instant.now());
    }

    /// @param extraDirectives directives for every node
    void writeRedisConf(List<List<String>> extraDirectives) throws IOException {
        files.writeRedisConf(extraDirectives);
    }

    /// Writes each node's nodes.conf, the cluster's identity and the list of all nodes.
    void writeTopology() throws IOException {
        files.writeNodesConf(files.nodesConfGenerator().orElseThrow());
        Files.writeString(
                stagingPath.resolve(HostedCluster.IDENTITY_FILE), UUID.randomUUID().toString());
        Files.writeString(
                stagingPath.resolve(HostedCluster.NODE_LIST_FILE),
                HostedCluster.formatNodeList(
                        placement.usedMachines().stream()
                                .flatMap(machine -> members(machine).stream())
                                .toList()));
    }

    /// Returns a machine's files, by path within its cluster directory.
    ///
    /// @param jvmOptions additional options for each of the machine's JVMs
    Map<String, String> of(Machine machine, List<String> jvmOptions) throws IOException {
        List<String> otherPorts =
                placement.usedMachines().stream()
                        .filter(other -> !other.equals(machine))
                        .flatMap(other -> placement.nodesOn(other).stream())
                        .map(node -> Integer.toString(node.port()))
                        .toList();
        Map<String, String> contents = staging.read();
        contents.keySet().removeIf(name -> otherPorts.contains(name.replaceFirst("/.*", "")));
        List<LaunchedMember> localMembers =
                members(machine).stream().map(member -> member.onMachine("")).toList();
        var state = new StateFile(true, jvmOptions, localMembers);
        contents.put(StateFile.FILE_NAME, String.join("\n", state.lines()) + "\n");
        return contents;
    }

    /// Returns only the redis.conf files of a machine's nodes.
    Map<String, String> redisConfsFor(Machine machine) throws IOException {
        Map<String, String> contents = of(machine, List.of());
        contents.keySet().removeIf(name -> !name.endsWith("/redis.conf"));
        return contents;
    }

    /// Returns a machine's nodes, which are not started yet and will each get their own process.
    private List<LaunchedMember> members(Machine machine) {
        return placement.nodesOn(machine).stream()
                .map(PlannedNode::port)
                .map(port ->
                        new LaunchedMember(
                                machine.name(), machine.ip(), port, NodeKind.HEARSAY, 0, -port))
                .toList();
    }

    @Override
    public void close() throws IOException {
        staging.close();
    }
}
