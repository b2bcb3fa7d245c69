package hearsay.simulations.launcher.command;

import hearsay.node.version.ServerVersion;
import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.console.ProgramName;
import hearsay.simulations.faults.syntax.FileLine;
import hearsay.simulations.faults.testbed.Effect;
import hearsay.simulations.faults.testbed.Processes;
import hearsay.simulations.launcher.process.DirectiveCheck;
import hearsay.simulations.launcher.process.LaunchedMember;
import hearsay.simulations.launcher.process.NodeShutdown;
import hearsay.simulations.launcher.process.NodeTerminator;
import hearsay.simulations.launcher.process.PartitionManager;
import hearsay.simulations.launcher.process.ProcessDirectory;
import hearsay.simulations.launcher.process.Signal;
import hearsay.simulations.launcher.program.NodeKind;
import hearsay.simulations.launcher.program.ProcessIdentity;
import hearsay.simulations.simulator.judge.belief.ProcessCondition;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// The processes of a [ProcessTestbed]. One thread may signal them while others query them.
final class LaunchedProcesses implements Processes {

    private static final int START_TIMEOUT_SECONDS = 60;

    private final ProcessTestbed testbed;
    private final ProcessTestbed.Completion completion;

    // The processes that were sent SIGKILL and SIGSTOP. The system may report their state later.
    private final Set<ProcessIdentity> killed = ConcurrentHashMap.newKeySet();
    private final Set<ProcessIdentity> paused = ConcurrentHashMap.newKeySet();

    /// The directives for each node's next start. A running node could still rewrite its file.
    private final Map<Integer, List<FileLine>> changes = new ConcurrentHashMap<>();

    /// The lines that have been checked. All real nodes of a cluster run the same program.
    private final Set<String> acceptedByRealServer = ConcurrentHashMap.newKeySet();

    LaunchedProcesses(ProcessTestbed testbed, ProcessTestbed.Completion completion) {
        this.testbed = testbed;
        this.completion = completion;
    }

    @Override
    public boolean isUp(int port) {
        if (!testbed.member(port).machine().isEmpty())
            return testbed.cluster().runningMembers().stream()
                    .anyMatch(member -> member.port() == port);
        return liveProcess(identityOf(port)).isPresent();
    }

    @Override
    public boolean isPaused(int port) {
        var identity = identityOf(port);
        return liveProcess(identity)
                .filter(process -> paused.contains(identity) || Signal.isStopped(process))
                .isPresent();
    }

    private Optional<ProcessHandle> liveProcess(ProcessIdentity identity) {
        return killed.contains(identity) ? Optional.empty() : identity.handle();
    }

    /// A process on another machine has no identity here.
    private ProcessIdentity identityOf(int port) {
        var member = testbed.member(port);
        return member.machine().isEmpty() ? member.identity() : ProcessIdentity.NONE;
    }

    @Override
    public long startCount(int port) {
        return testbed.member(port).pid();
    }

    @Override
    public void kill(int port) {
        killed.add(signal(port, Signal.KILL));
        record(port, ProcessCondition.DOWN);
        if (completion == ProcessTestbed.Completion.AWAITED) awaitKilled(port);
    }

    void awaitKilled(int port) {
        try {
            if (killed.contains(identityOf(port))) NodeTerminator.kill(testbed.member(port));
        } catch (InterruptedException _) {
            throw CommandFailedException.interrupted();
        }
    }

    @Override
    public void terminate(int port) {
        signal(port, Signal.TERM);
    }

    @Override
    public void shutDown(List<Integer> ports) {
        try {
            var cluster = testbed.cluster();
            new NodeShutdown(
                            cluster.directory(),
                            cluster.state(),
                            NodeShutdown.Saving.AS_CONFIGURED,
                            testbed.out())
                    .stop(
                            ports.stream()
                                    .flatMap(port -> nodesInProcessOf(port).stream())
                                    .distinct()
                                    .toList());
            for (int port : ports) record(port, ProcessCondition.DOWN);
        } catch (IOException e) {
            throw CommandFailedException.ofIo(e);
        } catch (InterruptedException _) {
            throw CommandFailedException.interrupted();
        }
    }

    @Override
    public void start(int port) {
        awaitKilled(port);
        nodesInProcessOf(port).forEach(member -> applyChanges(member.port()));
        var cluster = testbed.cluster();
        NodeRestarter.renewCertificates(cluster, testbed.out());
        if (completion == ProcessTestbed.Completion.IMMEDIATE) {
            NodeRestarter.spawn(cluster, nodesInProcessOf(port));
            return;
        }
        try {
            NodeRestarter.restart(cluster, List.of(nodesInProcessOf(port)), START_TIMEOUT_SECONDS);
        } catch (InterruptedException _) {
            throw CommandFailedException.interrupted();
        }
    }

    @Override
    public void pause(int port) {
        paused.add(signal(port, Signal.STOP));
        record(port, ProcessCondition.PAUSED);
    }

    /// Also sends the current partitions, whose changes a paused node misses.
    @Override
    public void resume(int port) {
        paused.remove(signal(port, Signal.CONT));
        record(port, ProcessCondition.UP);
        var partitions =
                new PartitionManager(testbed.cluster().directory(), testbed.cluster().state());
        testbed.warn(partitions.pushConfig(nodesInProcessOf(port)));
    }

    private void record(int port, ProcessCondition condition) {
        testbed.cluster().view().journal().recordProcess(nodesInProcessOf(port), condition);
    }

    private ProcessIdentity signal(int port, Signal signal) {
        var identity = identityOf(port);
        identity.handle().ifPresent(signal::to);
        return identity;
    }

    @Override
    public void reconfigure(int port, List<String> directives) {
        List<FileLine> lines =
                directives.stream().map(line -> FileLine.parse(line, "", 0)).toList();
        LaunchedMember member = testbed.member(port);
        if (!member.machine().isEmpty())
            throw CommandFailedException.usage(
                    "On several machines, only %s restart takes --redis-conf."
                            .formatted(ProgramName.NAME));
        if (member.kind().isHearsay()) requireAccepted(port, lines);
        else requireAcceptedByRealServer(port, lines);
        changes.put(port, lines);
    }

    /// A line that the node refuses must be found while the node still runs.
    private void requireAccepted(int port, List<FileLine> lines) {
        ServerVersion version =
                directoryOf(port)
                        .valueOf(NodeKind.HEARSAY, "hearsay-version")
                        .flatMap(ServerVersion::fromId)
                        .orElse(ServerVersion.DEFAULT);
        for (FileLine line : lines)
            line.findRefusal(version)
                    .ifPresent(reason -> {
                        throw CommandFailedException.usage(
                                "%s runs %s, which refuses %s: %s"
                                        .formatted(port, version.id(), line.name(), reason));
                    });
    }

    private void requireAcceptedByRealServer(int port, List<FileLine> lines) {
        for (FileLine line : lines) {
            if (acceptedByRealServer.contains(line.text())) continue;
            Optional<String> refusal =
                    DirectiveCheck.findRefusal(testbed.cluster().directory(), line.text());
            if (refusal.isPresent())
                throw CommandFailedException.usage(
                        "%s runs a real server, which refuses %s: %s"
                                .formatted(port, line.name(), refusal.get()));
            acceptedByRealServer.add(line.text());
        }
    }

    private void applyChanges(int port) {
        List<FileLine> lines = changes.remove(port);
        try {
            if (lines != null) directoryOf(port).change(lines);
        } catch (IOException e) {
            throw CommandFailedException.cannotWrite(directoryOf(port).configFile(), e);
        }
    }

    @Override
    public void replaceDisk(int port) {
        awaitKilled(port);
        directoryOf(port).deleteData();
    }

    @Override
    public Effect loseFile(int port, String name) {
        return directoryOf(port).deleteFile(name)
                ? Effect.done()
                : Effect.none("its nodes had no such file");
    }

    /// Refuses a node whose signals would also hit other nodes.
    void requireOwnProcess(int port) {
        if (nodesInProcessOf(port).size() > 1)
            throw new CommandFailedException(
                    "%s shares its JVM with other nodes. Use %s kill, pause or restart, which act on all of them, or launch one JVM for each node."
                            .formatted(port, ProgramName.NAME));
    }

    private List<LaunchedMember> nodesInProcessOf(int port) {
        return testbed.members().stream().filter(testbed.member(port)::sharesProcessWith).toList();
    }

    private ProcessDirectory directoryOf(int port) {
        return new ProcessDirectory(testbed.member(port).directory(testbed.cluster().directory()));
    }
}
