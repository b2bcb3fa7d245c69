package hearsay.simulations.launcher.command;

import hearsay.gossip.topology.ClusterPlan;
import hearsay.gossip.topology.ClusterPlan.PlannedNode;
import hearsay.node.host.HeapSize;
import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.faults.fault.Topology;
import hearsay.simulations.launcher.packets.NetworkPrivileges;
import hearsay.simulations.launcher.process.AccessFile;
import hearsay.simulations.launcher.process.ClusterCertificates;
import hearsay.simulations.launcher.process.NodeData;
import hearsay.simulations.launcher.process.PrimaryFiles;
import hearsay.simulations.launcher.process.PrimaryProcess;
import hearsay.simulations.launcher.process.PrivateNetwork;
import hearsay.simulations.launcher.process.ProcessDirectory;
import hearsay.simulations.launcher.process.SentinelProcesses;
import hearsay.simulations.launcher.program.NodeAccess;
import hearsay.simulations.launcher.program.NodeKind;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Starts the processes of a [LaunchPlan] on this machine, for `up` and for every other tool.
final class ProcessLauncher {

    private static final long MIN_JVM_MEGABYTES = 100;

    /// JVMs that start together share the cores, and would spend a seventh of their start in the
    /// optimizing compiler. With these thresholds, a method that runs for every request is still
    /// optimized after 40,000 requests.
    private static final List<String> LATE_C2_OPTIONS =
            List.of(
                    "-XX:Tier4InvocationThreshold=40000",
                    "-XX:Tier4MinInvocationThreshold=8000",
                    "-XX:Tier4CompileThreshold=120000");

    private final LaunchPlan plan;
    private final ClusterDirectoryOption cluster;
    private final List<List<String>> directives = new ArrayList<>();
    private final Optional<NodeAccess> launcherAccess;
    private final JvmAssignment assignment;
    private final SentinelProcesses sentinels;
    private Optional<PrivateNetwork> network = Optional.empty();

    /// Checks the plan, without writing or starting anything.
    ProcessLauncher(LaunchPlan plan, ClusterDirectoryOption cluster) {
        this.plan = plan;
        this.cluster = cluster;
        // Only this machine can reach a private network, although not through its loopback device.
        if (plan.hasOwnNetwork) directives.add(List.of("protected-mode", "no"));
        directives.addAll(UpDirectives.complete(plan.directives, plan.program));
        launcherAccess = LauncherUser.addTo(directives);
        ClusterPlan nodes = plan.nodes();
        assignment =
                new JvmAssignment(nodes, plan.program, plan.jvmCount.orElse(nodes.size()))
                        .overAkka(plan.isOverAkka())
                        .withRedisServerPorts(plan.mixedInPorts());
        sentinels =
                new SentinelProcesses(
                        cluster.directory(),
                        this::hostOf,
                        plan.program.sentinel(),
                        plan.chooseFirstSentinelPort(),
                        plan.topology.sentinels(),
                        nodes,
                        plan.quorum,
                        plan.parallelSyncs,
                        plan.topology.timeout().toMillis(),
                        plan.failoverTimeout.toMillis(),
                        plan.masterName,
                        plan.sentinelDirectives);
        checkNetwork();
    }

    /// Returns when all processes are healthy. If anything fails, stops those that were started.
    void launch(LaunchProgress progress) throws IOException, InterruptedException {
        checkMemory(assignment);
        List<Integer> ports =
                Stream.concat(
                                plan.nodes().nodes().stream().map(PlannedNode::port),
                                sentinels.ports().stream())
                        .toList();
        ports.forEach(this::requireNoData);
        PrivateNetwork.deleteFrom(cluster.directory());
        PrimaryProcess.deleteFrom(cluster.directory(), false);
        if (plan.hasOwnNetwork)
            network = Optional.of(PrivateNetwork.reserve(cluster.directory(), ports));
        else checkPortsFree(progress);
        prepareAccess(ports);
        new ClusterLaunch(
                        cluster,
                        node -> hostOf(node.port()),
                        assignment,
                        directives,
                        plan.leadingDirectives(),
                        plan.timeoutSeconds,
                        plan.aotCacheFile,
                        plan.peerPortOffset)
                .launch(
                        jvmOptions(),
                        sentinels,
                        progress,
                        plan.whileStarting,
                        () -> {
                            if (plan.topology.kind() == Topology.Kind.MANAGED)
                                progress.step(
                                        "Starting the primary and reader addresses",
                                        this::startManagedPrimary);
                        });
    }

    /// Returns the address of the process with this port.
    String hostOf(int port) {
        return network.map(own -> own.hostOf(port)).orElse(plan.bindAddress);
    }

    JvmAssignment assignment() {
        return assignment;
    }

    /// Returns the directives of all nodes, with those that the launcher has added.
    List<List<String>> directives() {
        return directives;
    }

    int firstSentinelPort() {
        return sentinels.firstPort();
    }

    private void startManagedPrimary() throws InterruptedException {
        var files = new PrimaryFiles(cluster.directory());
        var settings =
                new PrimaryFiles.Settings(
                        plan.bindAddress,
                        plan.entryPort(),
                        plan.topology.timeout().toMillis(),
                        plan.oldConnections);
        files.write(settings);
        var primary = new PrimaryProcess(files, settings);
        primary.start(plan.timeoutSeconds);
        primary.awaitHealthy(plan.timeoutSeconds);
    }

    /// A launch empties the directories of its nodes.
    private void requireNoData(int port) {
        var files = new ProcessDirectory(cluster.directory().resolve(Integer.toString(port)));
        if (new NodeData(files).exists())
            throw new CommandFailedException(
                    "%s has data that belongs to no launched cluster. Move or delete it, or choose another --dir."
                            .formatted(files.path()));
    }

    /// Rejects incompatible options and missing privileges before anything is started.
    private void checkNetwork() {
        if (!plan.hasOwnNetwork) return;
        if (!plan.bindAddress.equals(LaunchPlan.LOOPBACK))
            throw CommandFailedException.usage(
                    "--own-network gives each node its own address. Remove --bind.");
        if (assignment.jvmCount() != assignment.plan().size())
            throw CommandFailedException.usage(
                    "--own-network runs each node in its own process. Remove --jvms.");

        NetworkPrivileges.require();
    }

    private void checkPortsFree(LaunchProgress progress) {
        var ports = new PortChecker(plan.bindAddress, cluster.dirOption(), plan.nodes(), progress);
        ports.checkFree(assignment);
        for (int port = plan.entryPort(); port < plan.nodes().firstPort(); port++)
            ports.checkFree(port, "");
        for (int port : sentinels.ports()) {
            ports.checkFree(port, "");
            if (assignment.overAkka())
                ports.checkFree(
                        sentinels.akkaPort(port), ", which a Sentinel needs for the Akka cluster,");
        }
    }

    /// Writes the certificates that the nodes' configuration refers to, and the credentials that
    /// the launcher uses later.
    private void prepareAccess(List<Integer> ports) throws IOException {
        AccessFile.delete(cluster.directory());
        launcherAccess.ifPresent(access -> AccessFile.write(cluster.directory(), access));
        ClusterCertificates.delete(cluster.directory());

        if (!plan.hasTls) return;
        List<String> hosts = ports.stream().map(this::hostOf).distinct().toList();
        ClusterCertificates.create(cluster.directory(), hosts, Instant.now());
    }

    /// Checks for at least 100 MB of memory per JVM. A freshly started node was measured at 150 MB,
    /// so with less they cannot all run.
    private static void checkMemory(JvmAssignment assignment) {
        if (assignment.kind() != NodeKind.HEARSAY) return;
        long megabytes = HeapSize.machineMemoryBytes() >> 20;
        if (assignment.jvmCount() * MIN_JVM_MEGABYTES <= megabytes) return;
        throw new CommandFailedException(
                "%s JVMs need more memory than the %s MB of this machine. Use fewer JVMs: --jvms %s."
                        .formatted(
                                assignment.jvmCount(),
                                megabytes,
                                Math.max(1, megabytes / (2 * MIN_JVM_MEGABYTES))));
    }

    private List<String> jvmOptions() {
        List<String> options = new ArrayList<>(LATE_C2_OPTIONS);
        if (plan.heapSize.isEmpty()) options.add(HeapSize.ramPercentOption(assignment.jvmCount()));
        options.addAll(plan.heapOptions());
        return options;
    }
}
