package hearsay.simulations.launch;

import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.console.ConfirmationPrompt;
import hearsay.simulations.console.JsonObject;
import hearsay.simulations.console.JsonOption;
import hearsay.simulations.console.JsonReport;
import hearsay.simulations.console.ProgramName;
import hearsay.simulations.console.ShellQuoting;
import hearsay.simulations.machines.HostedCluster;
import hearsay.simulations.process.AccessFile;
import hearsay.simulations.process.ClusterCertificates;
import hearsay.simulations.process.FailoverBaseline;
import hearsay.simulations.process.FaultLedger;
import hearsay.simulations.process.LaunchRegistry;
import hearsay.simulations.process.LaunchedMember;
import hearsay.simulations.process.NodeTerminator;
import hearsay.simulations.process.PendingLaunch;
import hearsay.simulations.process.PrimaryProcess;
import hearsay.simulations.process.PrivateNetwork;
import hearsay.simulations.process.ProcessDirectory;
import hearsay.simulations.process.StateFile;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.channels.FileLock;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/// `hearsay down`: stops every node and deletes the cluster's state.
@Command(
        name = "down",
        mixinStandardHelpOptions = true,
        description =
                "Stops every node, gracefully if possible, and removes the files of the cluster except"
                        + " the logs. At a terminal it asks before it deletes data.",
        footer = {"", "Example:", "  ${ROOT-COMMAND-NAME} down --keep-data"})
public final class DownCommand implements Callable<Integer> {

    private static final int TIMEOUT_SECONDS = 120;
    private static final int INTERRUPT_TIMEOUT_SECONDS = 30;
    private static final int RETRY_MILLIS = 50;

    @Spec private CommandSpec spec = CommandSpec.create();

    @Mixin JsonOption jsonOption = new JsonOption();
    @Mixin private LaunchedCluster cluster = new LaunchedCluster();

    @Option(names = "--purge", description = "Removes the logs too.")
    private boolean purge;

    @Option(
            names = "--keep-data",
            description = "Keeps all files, so that 'up' can resume the cluster.")
    private boolean keepData;

    @Option(names = "--yes", description = "Deletes data without asking.")
    private boolean assumeYes;

    /// Used to clean up an interrupted multi-machine launch.
    @Option(
            names = "--interrupt",
            hidden = true,
            description = "Kills nodes that another command is starting, so that it exits.")
    private boolean interrupt;

    private List<FaultLedger.UnmatchedFault> unmatchedFaults = List.of();

    @Override
    public Integer call() throws IOException, InterruptedException {
        PrintWriter out = spec.commandLine().getOut();
        if (purge && keepData)
            throw CommandFailedException.usage("Choose one of --purge and --keep-data.");
        if (StateFile.read(cluster.directory()).isEmpty() && cluster.hostedCluster().isEmpty()) {
            if (stopAbandonedNodes(out)) return 0;
            removeNetworkWithoutNodes(out);
        }
        StateFile state = cluster.state();
        JsonReport.put(out, "stopped", List.of());
        unmatchedFaults = findUnmatchedFaults();
        if (cluster.hostedCluster().isPresent())
            return downOnHosts(cluster.hostedCluster().get(), state, out);
        // Heal first, because a master waits for its replicas when it shuts down.
        PrivateNetwork.of(cluster.directory()).ifPresent(PrivateNetwork::heal);
        if (keepData) {
            stopKeepingData(state, out);
            reportStopped(state, out);
            return 0;
        }
        boolean hasData = hasData(state);
        if (hasData && !assumeYes && ConfirmationPrompt.isInteractive()) {
            out.println(
                    "Their data in "
                            + cluster.displayPath()
                            + " is deleted; --keep-data keeps it.");
            if (!ConfirmationPrompt.confirm(out, "Stop the nodes and delete it?"))
                return CommandFailedException.FAILED;
        }
        try (FileLock lock = acquireLock()) {
            assert lock.isValid();
            // Read the state again: the command that held the lock may have started nodes.
            state = cluster.state();
            PrimaryProcess.deleteFrom(cluster.directory(), purge);
            new NodeTerminator(cluster.directory(), out).stop(state.members());
            for (LaunchedMember member : state.members())
                new ProcessDirectory(member.directory(cluster.directory())).clear(purge);
            PrivateNetwork.deleteFrom(cluster.directory());
            StateFile.delete(cluster.directory());
            FailoverBaseline.delete(cluster.directory());
            cluster.view().journal().delete();
            new FaultLedger(cluster.directory()).delete();
            AccessFile.delete(cluster.directory());
            PendingLaunch.setServerProgram(cluster.directory(), Optional.empty());
            ClusterCertificates.delete(cluster.directory());
            deleteAkkaAuthority();
            for (String file : List.of(HostedCluster.NODE_LIST_FILE, HostedCluster.IDENTITY_FILE))
                Files.deleteIfExists(cluster.directory().resolve(file));
            Files.deleteIfExists(cluster.directory().resolve("hearsay.lock"));
        }
        deleteIfEmpty(cluster.directory());
        reportStopped(state, out);
        out.println(
                purge || !Files.exists(cluster.directory())
                        ? describeStop(state) + "."
                        : (hasData
                                        ? "%s, and the data is deleted; the logs are in %s."
                                        : "%s; the logs are in %s.")
                                .formatted(describeStop(state), cluster.displayPath()));
        return 0;
    }

    private static String describeStop(StateFile state) {
        int count = state.members().size();
        return count == 1 ? "The node has stopped" : "All %s nodes have stopped".formatted(count);
    }

    private List<FaultLedger.UnmatchedFault> findUnmatchedFaults() throws IOException {
        var unused = cluster.updateFaultLedger();
        return new FaultLedger(cluster.directory()).unmatched();
    }

    private void reportStopped(StateFile state, PrintWriter out) {
        JsonReport.put(out, "unmatchedFaults", List.of());
        for (var fault : unmatchedFaults) {
            out.println("Fault %s never matched: %s".formatted(fault.id(), fault.text()));
            JsonReport.add(
                    out,
                    "unmatchedFaults",
                    new JsonObject().put("id", fault.id()).put("text", fault.text()));
        }
        JsonReport.put(out, "stopped", state.members().stream().map(LaunchedMember::port).toList());
        JsonReport.put(out, "dataKept", keepData);
    }

    private FileLock acquireLock() throws IOException, InterruptedException {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(INTERRUPT_TIMEOUT_SECONDS);
        while (true) {
            try {
                return cluster.lock();
            } catch (CommandFailedException e) {
                if (!interrupt || System.nanoTime() > deadline) throw e;
            }
            for (LaunchedMember member : cluster.state().members()) NodeTerminator.kill(member);
            TimeUnit.MILLISECONDS.sleep(RETRY_MILLIS);
        }
    }

    private int downOnHosts(HostedCluster hostedCluster, StateFile state, PrintWriter out)
            throws IOException {
        if (!keepData && !assumeYes && ConfirmationPrompt.isInteractive()) {
            out.println("Their data is deleted; --keep-data keeps it.");
            if (!ConfirmationPrompt.confirm(out, "Stop the nodes on all hosts and delete it?"))
                return CommandFailedException.FAILED;
        }
        String flag = keepData ? "--keep-data" : purge ? "--purge" : "--yes";
        Map<String, List<String>> argsByHost = new TreeMap<>();
        for (LaunchedMember member : state.members())
            argsByHost.put(member.machine(), List.of("down", flag));
        hostedCluster.agents().run(argsByHost, TIMEOUT_SECONDS);
        hostedCluster.journal().delete();
        reportStopped(state, out);
        out.println(
                "All %s nodes on %s hosts have stopped%s."
                        .formatted(
                                state.members().size(),
                                argsByHost.size(),
                                keepData ? "; their data stays there" : ""));
        if (keepData)
            out.println("Resume it: " + ProgramName.NAME + " restart all" + cluster.dirOption());
        return 0;
    }

    /// Kills the nodes of a launch whose directory was deleted, and returns whether it had any.
    /// Otherwise it names the other launches, because the user may have meant one of them.
    private boolean stopAbandonedNodes(PrintWriter out) throws InterruptedException {
        List<LaunchedMember> members = LaunchRegistry.runningIn(cluster.directory());
        if (members.isEmpty()) {
            for (Path other : LaunchRegistry.directories())
                out.printf(
                        "Another launch is running: %s down --dir %s%n",
                        ProgramName.NAME, ShellQuoting.quote(other));
            return false;
        }
        for (LaunchedMember member : LaunchedMember.onePerProcess(members))
            NodeTerminator.kill(member);
        LaunchRegistry.remove(cluster.directory());
        var state = new StateFile(false, List.of(), members);
        reportStopped(state, out);
        out.printf("%s. The files in %s were gone.%n", describeStop(state), cluster.displayPath());
        return true;
    }

    /// Removes the network that is left behind if the launcher is killed before it starts any node.
    private void removeNetworkWithoutNodes(PrintWriter out) throws IOException {
        if (PrivateNetwork.of(cluster.directory()).isEmpty()) return;
        PrivateNetwork.deleteFrom(cluster.directory());
        out.println("Removed the network that a failed launch left behind.");
    }

    private boolean hasData(StateFile state) {
        return state.members().stream()
                .anyMatch(member ->
                        new ProcessDirectory(member.directory(cluster.directory())).hasData());
    }

    private void stopKeepingData(StateFile state, PrintWriter out)
            throws IOException, InterruptedException {
        try (FileLock lock = cluster.lock()) {
            assert lock.isValid();
            // The managed primary would take the shutdown for a failure, and promote a replica.
            Optional<PrimaryProcess> primary = PrimaryProcess.of(cluster.directory());
            if (primary.isPresent()) primary.get().stop();
            new NodeTerminator(cluster.directory(), out).keepingData().stop(state.members());
            new FaultLedger(cluster.directory()).delete();
            PrivateNetwork.of(cluster.directory()).ifPresent(PrivateNetwork::stop);
        }
        out.println(
                "%s; the data stays in %s.".formatted(describeStop(state), cluster.displayPath()));
        out.println("Resume it: " + ProgramName.NAME + " up" + cluster.dirOption());
    }

    private void deleteAkkaAuthority() throws IOException {
        Path directory = cluster.directory().resolve(ClusterCertificates.AKKA_AUTHORITY);
        // Only an authority that Hearsay has used has this file.
        if (!Files.exists(directory.resolve("ca.lock"))) return;
        for (String name : List.of("ca.crt", "ca.key", "ca.lock", "member.pem"))
            Files.deleteIfExists(directory.resolve(name));
        deleteIfEmpty(directory);
    }

    private static void deleteIfEmpty(Path directory) throws IOException {
        try {
            Files.deleteIfExists(directory);
        } catch (DirectoryNotEmptyException e) {
            // The directory still holds logs or someone else's files.
        }
    }
}
