package hearsay.simulations.launcher.command;

import hearsay.node.host.HeapSize;
import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.launcher.machines.HostedCluster;
import hearsay.simulations.launcher.machines.Machine;
import hearsay.simulations.launcher.machines.NodeDistribution;
import hearsay.simulations.launcher.process.ClusterCertificates;
import hearsay.simulations.launcher.process.ClusterOverview;
import hearsay.simulations.launcher.process.ClusterOverview.Row;
import hearsay.simulations.launcher.process.LaunchedMember;
import hearsay.simulations.launcher.process.ProcessDirectory;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Adds a node to a multi-machine cluster. The chosen machine's agent starts it, and all machines
/// receive the new node list.
///
/// @param machine the machine for the node, chosen so that the cluster still survives the loss of
///   any machine
/// @param template the node whose configuration is copied, on any responsive machine
/// @param jvmOptions the JVM options to use if the machine has no nodes yet
record RemoteNodeAdder(
        HostedCluster hosts,
        Machine machine,
        LaunchedMember template,
        List<String> jvmOptions,
        int timeoutSeconds)
        implements NodeAdder {

    private static final int FILE_TIMEOUT_SECONDS = 60;

    /// Extra time for a machine's reply, on top of the node's start timeout.
    private static final int GRACE_SECONDS = 30;

    /// @param master the new node's master, if it is to be a replica
    static RemoteNodeAdder of(
            HostedCluster hosts,
            ClusterOverview overview,
            Optional<Row> master,
            int timeoutSeconds) {
        List<Machine> machines = hosts.agents().machines();
        List<String> names = machines.stream().map(Machine::name).toList();
        var distribution = new NodeDistribution(overview);
        Machine machine =
                master.map(masterRow -> distribution.machineForReplica(masterRow, machines))
                        .orElseGet(() -> distribution.machineForMaster(machines));
        LaunchedMember template =
                overview.rows().stream()
                        .map(Row::member)
                        .filter(member -> names.contains(member.machine()))
                        .findFirst()
                        .orElseThrow(() ->
                                new CommandFailedException(
                                        "No host with nodes responds, so there is no configuration to copy for the new node."));
        return new RemoteNodeAdder(
                hosts,
                machine,
                template,
                jvmOptionsFor(hosts, template, machine, distribution),
                timeoutSeconds);
    }

    /// Returns the template node's JVM options. A heap sized as a share of memory is recomputed for
    /// the target machine.
    private static List<String> jvmOptionsFor(
            HostedCluster hosts,
            LaunchedMember template,
            Machine machine,
            NodeDistribution distribution) {
        List<String> templateOptions = hosts.jvmOptions(template.machine());
        boolean usesRamPercent = templateOptions.stream().allMatch(HeapSize::isRamPercentOption);
        return usesRamPercent
                ? List.of(
                        HeapSize.ramPercentOption(
                                distribution.maxNodesPerMachine(), hosts.memoryBytes(machine)))
                : templateOptions;
    }

    @Override
    public void checkPortsFree(List<Integer> ports) {
        hosts.agents()
                .findPortConflict(machine, ports)
                .ifPresent(portConflict -> {
                    throw new CommandFailedException(
                            "On host %s port %s. Choose another one with --port."
                                    .formatted(machine.name(), portConflict));
                });
    }

    @Override
    public String describe(int port) {
        return "a node on port %s of host %s".formatted(port, machine.name());
    }

    @Override
    public LaunchedMember start(int port) {
        hosts.agents().writeFiles(machine.name(), stageFiles(port));
        List<String> args =
                new ArrayList<>(List.of("take", Integer.toString(port), "--ip", machine.ip()));
        for (String option : jvmOptions) args.add("--jvm=" + option);
        runRemote(args, FILE_TIMEOUT_SECONDS);
        var added =
                new LaunchedMember(machine.name(), machine.ip(), port, template.kind(), 0, -port);
        try {
            hosts.publishNodeList(hosts.fetchMembers());
            runRemote(
                    List.of("restart", "" + port, "--timeout", "" + timeoutSeconds),
                    timeoutSeconds + GRACE_SECONDS);
        } catch (CommandFailedException e) {
            rollBack(added);
            throw e;
        }
        return added;
    }

    /// Returns the files that the machine needs for the new node. Their paths are corrected there
    /// when the node starts.
    private Map<String, String> stageFiles(int port) {
        try (var staging = new StagingDirectory()) {
            staging.write(hosts.filesOf(template));
            var templateDirectory = new ProcessDirectory(template.directory(staging.directory()));
            templateDirectory.correctPaths(template.kind());
            var nodeDirectory =
                    new ProcessDirectory(staging.directory().resolve(Integer.toString(port)));
            nodeDirectory.createFromTemplate(templateDirectory, port);
            nodeDirectory.set(template.kind(), "bind", List.of(machine.ip()));
            templateDirectory.clear(true);
            ClusterCertificates.of(staging.directory())
                    .ifPresent(certificates -> certificates.addHost(machine.ip(), Instant.now()));
            return staging.read();
        } catch (IOException e) {
            throw CommandFailedException.ofIo(e);
        }
    }

    private void runRemote(List<String> args, int replyTimeoutSeconds) {
        var _ = hosts.agents().run(Map.of(machine.name(), args), replyTimeoutSeconds);
    }

    @Override
    public void rollBack(LaunchedMember added) {
        try {
            runRemote(List.of("drop", Integer.toString(added.port())), FILE_TIMEOUT_SECONDS);
            hosts.publishNodeList(hosts.fetchMembers());
        } catch (CommandFailedException _) {
            // The machine is gone, which is why the node could not join. `remove` cleans up the
            // entry.
        }
    }
}
