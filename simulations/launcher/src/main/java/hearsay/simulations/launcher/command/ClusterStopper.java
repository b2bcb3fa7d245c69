package hearsay.simulations.launcher.command;

import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.console.ProgramName;
import hearsay.simulations.launcher.machines.HostedCluster;
import hearsay.simulations.launcher.process.AccessFile;
import hearsay.simulations.launcher.process.ClusterCertificates;
import hearsay.simulations.launcher.process.ClusterJournal;
import hearsay.simulations.launcher.process.ClusterPhase;
import hearsay.simulations.launcher.process.FailoverBaseline;
import hearsay.simulations.launcher.process.FaultLedger;
import hearsay.simulations.launcher.process.LaunchedMember;
import hearsay.simulations.launcher.process.NodeData;
import hearsay.simulations.launcher.process.NodeShutdown;
import hearsay.simulations.launcher.process.NodeTerminator;
import hearsay.simulations.launcher.process.PartitionManager;
import hearsay.simulations.launcher.process.PendingLaunch;
import hearsay.simulations.launcher.process.PrimaryProcess;
import hearsay.simulations.launcher.process.PrivateNetwork;
import hearsay.simulations.launcher.process.ProcessDirectory;
import hearsay.simulations.launcher.process.SavedRoles;
import hearsay.simulations.launcher.process.StateFile;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/// Stops the cluster in a directory of this machine. The caller holds the cluster's lock. Each
/// method can be repeated after it was interrupted at any point.
final class ClusterStopper {

    private final ClusterDirectoryOption cluster;
    private final Path directory;
    private final PrintWriter out;

    ClusterStopper(ClusterDirectoryOption cluster, PrintWriter out) {
        this.cluster = cluster;
        this.directory = cluster.directory();
        this.out = out;
    }

    /// Makes the nodes save and exit, ends all faults, and leaves files from which `up` brings the
    /// data back.
    ///
    /// @return true if every node was running, and so has saved
    boolean stop(StateFile state) throws IOException, InterruptedException {
        ClusterPhase phase = ClusterPhase.of(directory);
        List<LaunchedMember> absent =
                nodesOf(state).stream().filter(node -> node.process().isEmpty()).toList();
        if (phase == ClusterPhase.UP) ClusterPhase.DOWN.enter(directory);
        stopManagedPrimary();
        boolean isRunning = absent.size() < nodesOf(state).size();
        if (isRunning) PrivateNetwork.of(directory).ifPresent(PrivateNetwork::heal);
        shutDown(state);
        var roles = new SavedRoles(directory, state);
        for (LaunchedMember node : nodesOf(state)) {
            // In the phase DOWN, a node that has exited in order has saved for an earlier `down`.
            boolean isUnsaved =
                    node.data(directory).hasCrashed()
                            || (isRunning && phase == ClusterPhase.UP && absent.contains(node));
            if (isUnsaved) recover(node, roles);
        }
        endFaults(state);
        return absent.isEmpty();
    }

    /// The managed primary would take the shutdown for a failure, and promote a replica.
    private void stopManagedPrimary() throws InterruptedException {
        Optional<PrimaryProcess> primary = PrimaryProcess.of(directory);
        if (primary.isPresent()) primary.get().stop();
    }

    private void shutDown(StateFile state) throws IOException, InterruptedException {
        try {
            new NodeShutdown(directory, state, NodeShutdown.Saving.ALWAYS, out)
                    .stop(state.members());
        } catch (CommandFailedException e) {
            throw new CommandFailedException(
                    e.exitCode(),
                    """
                    %s
                    No file was deleted.
                      %2$s down%3$s           tries again
                      %2$s down --purge%3$s   stops the nodes and deletes their data\
                    """
                            .formatted(e.text(), ProgramName.NAME, cluster.dirOption()));
        }
    }

    private void recover(LaunchedMember node, SavedRoles roles) throws IOException {
        if (roles.of(node) == SavedRoles.Role.MASTER
                && !NodeRestarter.restoreFromReplica(node, roles, out))
            out.printf(
                    "Node %s was not running, so it keeps only what it had saved before.%n",
                    node.port());
        node.data(directory).forgetCrash();
    }

    /// A partition is stored in the nodes' files, and would keep the next `up` from finishing.
    private void endFaults(StateFile state) throws IOException {
        var partitions = new PartitionManager(directory, state);
        if (!partitions.activeCuts().isEmpty()) {
            var _ = partitions.set(new TreeSet<>());
            new ClusterJournal(directory).recordCuts(new TreeSet<>());
        }
        new FaultLedger(directory).delete();
        PrivateNetwork.of(directory).ifPresent(PrivateNetwork::stop);
    }

    /// Returns whether the files of any node may have data.
    boolean hasData(StateFile state) {
        return nodesOf(state).stream().map(node -> node.data(directory)).anyMatch(NodeData::exists);
    }

    private static List<LaunchedMember> nodesOf(StateFile state) {
        return state.members().stream().filter(member -> !member.kind().isSentinel()).toList();
    }

    /// Stops the nodes without saving, and deletes the cluster's files except its lock.
    void purge(List<LaunchedMember> members, boolean includeLogs)
            throws IOException, InterruptedException {
        stopManagedPrimary();
        if (members.stream().anyMatch(member -> member.process().isPresent()))
            PrivateNetwork.of(directory).ifPresent(PrivateNetwork::heal);
        new NodeTerminator(directory, out).stop(members);
        // Only now, so that nodes that outlive this command never lose later writes to this phase.
        ClusterPhase.PURGING.enter(directory);
        PrimaryProcess.deleteFrom(directory, includeLogs);
        for (LaunchedMember member : members)
            new ProcessDirectory(member.directory(directory)).clear(includeLogs);
        for (ProcessDirectory leftover : ProcessDirectory.findIn(directory))
            if (includeLogs || !new NodeData(leftover).exists()) leftover.clear(includeLogs);
        PrivateNetwork.deleteFrom(directory);
        FailoverBaseline.delete(directory);
        new ClusterJournal(directory).delete();
        new FaultLedger(directory).delete();
        AccessFile.delete(directory);
        PendingLaunch.setServerProgram(directory, Optional.empty());
        ClusterCertificates.delete(directory);
        deleteAkkaAuthority();
        StateFile.delete(directory);
        for (String file :
                List.of(
                        HostedCluster.NODE_LIST_FILE,
                        HostedCluster.IDENTITY_FILE,
                        HostedCluster.OPTIONS_FILE)) Files.deleteIfExists(directory.resolve(file));
        ClusterPhase.UP.enter(directory);
    }

    /// Deletes the lock's file, and the directory if nothing else is in it.
    void deleteDirectory() throws IOException {
        Files.deleteIfExists(directory.resolve(ClusterDirectoryOption.LOCK_FILE));
        deleteIfEmpty(directory);
    }

    private void deleteAkkaAuthority() throws IOException {
        Path authority = directory.resolve(ClusterCertificates.AKKA_AUTHORITY);
        // Only an authority that Hearsay has used has this file.
        if (!Files.exists(authority.resolve("ca.lock"))) return;
        for (String name : List.of("ca.crt", "ca.key", "member.pem", "ca.lock"))
            Files.deleteIfExists(authority.resolve(name));
        deleteIfEmpty(authority);
    }

    private static void deleteIfEmpty(Path directory) throws IOException {
        try {
            Files.deleteIfExists(directory);
        } catch (DirectoryNotEmptyException _) {
            // The directory still holds logs or someone else's files.
        }
    }
}
