package hearsay.simulations.launcher.command;

import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.console.ConfirmationPrompt;
import hearsay.simulations.console.JsonObject;
import hearsay.simulations.console.JsonOption;
import hearsay.simulations.console.JsonReport;
import hearsay.simulations.console.ProgramName;
import hearsay.simulations.console.ShellQuoting;
import hearsay.simulations.launcher.machines.HostedCluster;
import hearsay.simulations.launcher.process.ClusterPhase;
import hearsay.simulations.launcher.process.FaultLedger;
import hearsay.simulations.launcher.process.LaunchRegistry;
import hearsay.simulations.launcher.process.LaunchedMember;
import hearsay.simulations.launcher.process.NodeTerminator;
import hearsay.simulations.launcher.process.PrivateNetwork;
import hearsay.simulations.launcher.process.ProcessDirectory;
import hearsay.simulations.launcher.process.StateFile;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.channels.FileLock;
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

/// `hearsay down`: stops every node, and keeps the data.
@Command(
        name = "down",
        mixinStandardHelpOptions = true,
        description =
                "Makes every node save its data and exit, however long that takes. The next up brings"
                        + " the data back. A cluster without data leaves only its logs.",
        footer = {"", "Example:", "  ${ROOT-COMMAND-NAME} down --purge"})
public final class DownCommand implements Callable<Integer> {

    private static final int TIMEOUT_SECONDS = 120;
    private static final int INTERRUPT_TIMEOUT_SECONDS = 30;
    private static final int RETRY_MILLIS = 50;

    @Spec private CommandSpec spec = CommandSpec.create();

    @Mixin JsonOption jsonOption = new JsonOption();
    @Mixin private LaunchedCluster cluster = new LaunchedCluster();

    @Option(
            names = "--purge",
            description = "Deletes the data and the logs. At a terminal it asks first.")
    private boolean purge;

    @Option(names = "--yes", description = "Does not ask before --purge.")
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
        if (StateFile.read(cluster.directory()).isEmpty() && cluster.hostedCluster().isEmpty()) {
            restoreStateFile();
            if (StateFile.read(cluster.directory()).isEmpty() && downWithoutState(out)) return 0;
        }
        StateFile state = cluster.state();
        JsonReport.put(out, "stopped", List.of());
        unmatchedFaults = findUnmatchedFaults();
        if (purge && !confirmPurge(out)) return CommandFailedException.FAILED;
        Optional<HostedCluster> hosts = cluster.hostedCluster();
        if (hosts.isPresent()) downOnHosts(hosts.get(), state, out);
        else downLocally(out);
        return 0;
    }

    private boolean confirmPurge(PrintWriter out) throws IOException {
        if (assumeYes || !ConfirmationPrompt.isInteractive()) return true;
        String place =
                cluster.hostedCluster().isPresent()
                        ? "on all hosts"
                        : "in " + cluster.displayPath();
        return ConfirmationPrompt.confirm(
                out, "Delete the cluster %s, with its data?".formatted(place));
    }

    private void downLocally(PrintWriter out) throws IOException, InterruptedException {
        var stopper = new ClusterStopper(cluster, out);
        StateFile state;
        boolean isPurged;
        boolean keepsFiles = false;
        try (FileLock _ = acquireLock()) {
            // The command that held the lock may have started nodes.
            state = cluster.state();
            ClusterPhase phase = ClusterPhase.of(cluster.directory());
            isPurged = purge || phase == ClusterPhase.PURGING;
            if (!isPurged) {
                boolean haveAllSaved = stopper.stop(state);
                keepsFiles =
                        stopper.hasData(state)
                                || (!haveAllSaved && phase != ClusterPhase.LAUNCHING);
            }
            if (!keepsFiles) stopper.purge(state.members(), purge);
        }
        reportStopped(state, keepsFiles, out);
        if (keepsFiles) {
            out.printf(
                    "%s; %s in %s.%n",
                    describeStop(state),
                    stopper.hasData(state)
                            ? "the data stays"
                            : "no data was saved, and the files stay",
                    cluster.displayPath());
            printNextSteps(out);
            return;
        }
        stopper.deleteDirectory();
        out.printf(
                "%s%s.%s%n",
                describeStop(state),
                isPurged ? ", and the data is deleted" : "; there was no data to keep",
                purge || !Files.exists(cluster.directory())
                        ? ""
                        : " The logs are in %s.".formatted(cluster.displayPath()));
    }

    private void printNextSteps(PrintWriter out) {
        out.println("Resume it:   " + ProgramName.NAME + " up" + cluster.dirOption());
        out.println("Delete it:   " + ProgramName.NAME + " down --purge" + cluster.dirOption());
    }

    private static String describeStop(StateFile state) {
        int count = state.members().size();
        return count == 1 ? "The node has stopped" : "All %s nodes have stopped".formatted(count);
    }

    private List<FaultLedger.UnmatchedFault> findUnmatchedFaults() throws IOException {
        var _ = cluster.updateFaultLedger();
        return new FaultLedger(cluster.directory()).unmatched();
    }

    private void reportStopped(StateFile state, boolean isDataKept, PrintWriter out) {
        JsonReport.put(out, "unmatchedFaults", List.of());
        for (var fault : unmatchedFaults) {
            out.println("Fault %s never matched: %s".formatted(fault.id(), fault.text()));
            JsonReport.add(
                    out,
                    "unmatchedFaults",
                    new JsonObject().put("id", fault.id()).put("text", fault.text()));
        }
        JsonReport.put(out, "stopped", state.members().stream().map(LaunchedMember::port).toList());
        JsonReport.put(out, "dataKept", isDataKept);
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

    private void downOnHosts(HostedCluster hosts, StateFile state, PrintWriter out)
            throws IOException {
        Map<String, List<String>> purgeByHost = new TreeMap<>();
        for (LaunchedMember member : state.members())
            purgeByHost.put(member.machine(), List.of("down", "--purge", "--yes"));
        if (purge) {
            var _ = hosts.agents().run(purgeByHost, TIMEOUT_SECONDS);
            hosts.journal().delete();
        } else {
            new MultiHostRestart(cluster, out).stop(state);
        }
        reportStopped(state, !purge, out);
        out.printf(
                "All %s nodes on %s hosts have stopped%s.%n",
                state.members().size(),
                purgeByHost.size(),
                purge ? ", and the data is deleted" : "; the data stays there");
        if (!purge) printNextSteps(out);
    }

    /// Lets running nodes save if only the state file has been deleted.
    private void restoreStateFile() {
        Path directory = cluster.directory();
        LaunchRegistry.runningStateOf(directory)
                .filter(state ->
                        state.members().stream()
                                .anyMatch(member -> Files.isDirectory(member.directory(directory))))
                .ifPresent(state -> state.write(directory));
    }

    /// Cleans up in a directory without a state file, and returns whether that completes the
    /// command.
    private boolean downWithoutState(PrintWriter out) throws IOException, InterruptedException {
        if (stopAbandonedNodes(out)) return true;
        removeNetworkWithoutNodes(out);
        if (!purge || ProcessDirectory.findIn(cluster.directory()).isEmpty()) return false;
        if (!confirmPurge(out)) return false;
        var stopper = new ClusterStopper(cluster, out);
        try (FileLock _ = cluster.lock()) {
            stopper.purge(
                    StateFile.read(cluster.directory()).map(StateFile::members).orElse(List.of()),
                    true);
        }
        stopper.deleteDirectory();
        reportStopped(new StateFile(false, List.of(), List.of()), false, out);
        out.printf("No node was running. The files in %s are deleted.%n", cluster.displayPath());
        return true;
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
        reportStopped(state, false, out);
        out.printf("%s. The files in %s were gone.%n", describeStop(state), cluster.displayPath());
        return true;
    }

    /// Removes the network that is left behind if the launcher is killed before it starts any node.
    private void removeNetworkWithoutNodes(PrintWriter out) throws IOException {
        if (PrivateNetwork.of(cluster.directory()).isEmpty()) return;
        PrivateNetwork.deleteFrom(cluster.directory());
        out.println("Removed the network that a failed launch left behind.");
    }
}
