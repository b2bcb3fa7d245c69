package hearsay.simulations.launcher.command;

import hearsay.gossip.topology.ClusterPlan;
import hearsay.gossip.topology.ClusterPlan.PlannedNode;
import hearsay.gossip.topology.NodesConfGenerator;
import hearsay.node.config.StockConfig;
import hearsay.node.host.HostedNode;
import hearsay.node.remote.MemberCredentials;
import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.launcher.process.AkkaOverview;
import hearsay.simulations.launcher.process.ClusterCertificates;
import hearsay.simulations.launcher.process.ClusterFormation;
import hearsay.simulations.launcher.process.ClusterOverview;
import hearsay.simulations.launcher.process.LaunchedMember;
import hearsay.simulations.launcher.process.NodeStatus;
import hearsay.simulations.launcher.process.PendingLaunch;
import hearsay.simulations.launcher.process.RedirectCheck;
import hearsay.simulations.launcher.process.SentinelProcesses;
import hearsay.simulations.launcher.program.NodeKind;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/// Starts the processes of a new cluster and forms the cluster.
final class ClusterLaunch {

    /// Number of processes started per batch. Batches start faster than all processes at once. The
    /// masters start first, so that their replicas' first attempt to connect succeeds.
    private static final int BATCH_SIZE = Math.max(3, Runtime.getRuntime().availableProcessors());

    static final String NODE_TIMEOUT = "cluster-node-timeout";

    private static final int POLL_MILLIS = 200;
    static final String DEFAULT_NODE_TIMEOUT_MILLIS = "15000";

    private final ClusterDirectoryOption cluster;
    private final Function<PlannedNode, String> hostOf;
    private final JvmAssignment assignment;
    private final ClusterPlan plan;
    private final List<List<String>> extraDirectives;
    private final Map<Integer, List<List<String>>> directivesByPort;
    private final int timeoutSeconds;
    private final String aotCacheFile;
    private final int peerPortOffset;
    private int startedProcessCount;

    /// @param hostOf returns each node's address
    /// @param extraDirectives directives for every node
    /// @param aotCacheFile the file to which the last node's JVM writes an AOT cache; empty to
    ///   write none
    /// @param peerPortOffset see [LaunchPlan#peerPortOffset(int)]
    ClusterLaunch(
            ClusterDirectoryOption cluster,
            Function<PlannedNode, String> hostOf,
            JvmAssignment assignment,
            List<List<String>> extraDirectives,
            Map<Integer, List<List<String>>> directivesByPort,
            int timeoutSeconds,
            String aotCacheFile,
            int peerPortOffset) {
        this.cluster = cluster;
        this.hostOf = hostOf;
        this.assignment = assignment;
        this.plan = assignment.plan();
        this.extraDirectives = extraDirectives;
        this.directivesByPort = directivesByPort;
        this.timeoutSeconds = timeoutSeconds;
        this.aotCacheFile = aotCacheFile;
        this.peerPortOffset = peerPortOffset;
    }

    /// Launches the cluster. If anything fails, stops all processes that were started.
    ///
    /// @param whileStarting runs when the last process of a node has been created
    /// @param lastStep runs when all nodes and Sentinels are ready
    void launch(
            List<String> jvmOptions,
            SentinelProcesses sentinels,
            LaunchProgress progress,
            Runnable whileStarting,
            LaunchProgress.Step lastStep)
            throws IOException, InterruptedException {
        var pendingLaunch = new PendingLaunch(cluster.directory(), plan.cluster(), jvmOptions);
        var cleanupHook = new Thread(pendingLaunch::killAll);
        Runtime.getRuntime().addShutdownHook(cleanupHook);
        try {
            var files = new NodeFiles(cluster.directory(), assignment, hostOf);
            Optional<NodesConfGenerator> nodesConf = files.nodesConfGenerator();
            for (PlannedNode node : plan.nodes()) files.directoryOf(node).clear(false);
            files.writeRedisConf(node -> withLaunchTimeout(directivesOf(node)));
            if (nodesConf.isPresent()) files.writeNodesConf(nodesConf.get());
            String nodes = plan.size() == 1 ? "1 node" : plan.size() + " nodes";
            Map<Integer, Long> logSizes = new LinkedHashMap<>();
            for (PlannedNode node : plan.nodes())
                logSizes.put(node.port(), pendingLaunch.directoryOf(node.port()).logSize());
            long timeoutNanos = TimeUnit.SECONDS.toNanos(timeoutSeconds);
            List<LaunchedMember> members = new ArrayList<>();
            try (var formation =
                    new ClusterFormation(
                            cluster.directory(), plan, members, System::nanoTime, timeoutNanos)) {
                formation.setPeerPortOffset(peerPortOffset);
                progress.step(
                        "Starting %s in %s, %s, ports %s to %s"
                                .formatted(
                                        nodes,
                                        cluster.displayPath(),
                                        describeProcesses(),
                                        plan.firstPort(),
                                        plan.lastPort()),
                        () -> {
                            for (List<PlannedNode> group : assignment.groups()) {
                                members.addAll(start(pendingLaunch, group));
                                members.sort(Comparator.comparingInt(LaunchedMember::port));
                                // Remoting spends more on retrying absent peers than batches would
                                // save.
                                if (++startedProcessCount % BATCH_SIZE == 0
                                        && startedProcessCount < assignment.jvmCount()
                                        && !(assignment.overAkka() && plan.cluster()))
                                    formation.awaitPong(logSizes);
                            }
                            if (assignment.overAkka()) createCredentials();
                            whileStarting.run();
                            formation.awaitPong(logSizes);
                        });
                nodesConf.ifPresent(formation::adoptNodeIds);
                formCluster(formation, nodesConf.isPresent(), progress);
                // Other announced ports belong to proxies, which do not listen yet.
                if (plan.cluster() && peerPortOffset == 0)
                    new RedirectCheck(members, node -> node.access(cluster.directory()))
                            .await(timeoutSeconds);
                if (assignment.overAkka() && sentinels.ports().isEmpty())
                    awaitAkkaCluster(assignment.jvmCount(), progress);
                if (!withLaunchTimeout(extraDirectives).equals(extraDirectives)) {
                    formation.setConfigOnAll(NODE_TIMEOUT, nodeTimeoutOf(extraDirectives));
                    files.writeRedisConf(this::directivesOf);
                }
            }
            if (!sentinels.ports().isEmpty()) {
                files.writeRedisConf(this::directivesWithMaster);
                sentinels.writeConfigs(files.akkaDirectives(), peerPortOffset);
                startSentinels(sentinels, pendingLaunch, progress);
                if (assignment.overAkka())
                    awaitAkkaCluster(assignment.jvmCount() + sentinels.count(), progress);
            }
            lastStep.run();
            pendingLaunch.markSucceeded();
        } catch (CommandFailedException e) {
            throw new CommandFailedException(
                    e.exitCode(),
                    e.text() + "\n\nAll nodes that were started have been stopped again.");
        } finally {
            pendingLaunch.killAll();
            Runtime.getRuntime().removeShutdownHook(cleanupHook);
        }
    }

    /// Creates the members' credentials while their JVMs start, so that those need not wait for
    /// them.
    private void createCredentials() {
        try {
            var _ =
                    MemberCredentials.loadOrCreate(
                            cluster.directory().resolve(ClusterCertificates.AKKA_AUTHORITY));
        } catch (IOException e) {
            throw new CommandFailedException(
                    CommandFailedException.INTERNAL_ERROR,
                    "Cannot create the certificates of the Akka cluster: " + e);
        }
    }

    private void awaitAkkaCluster(int jvmCount, LaunchProgress progress)
            throws InterruptedException {
        progress.step(
                "Waiting until the JVMs have joined one Akka cluster", () -> awaitJoins(jvmCount));
    }

    private void awaitJoins(int jvmCount) throws InterruptedException {
        long deadlineNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(timeoutSeconds);
        while (true) {
            var overview =
                    ClusterOverview.of(NodeStatus.probeAll(cluster.directory(), cluster.state()));
            var obstacle = AkkaOverview.of(overview).whyNotJoined(jvmCount);
            if (obstacle.isEmpty()) return;
            if (System.nanoTime() > deadlineNanos)
                throw new CommandFailedException(
                        "Timed out: %s. On a busy machine, increase --timeout."
                                .formatted(obstacle.get()));
            Thread.sleep(POLL_MILLIS);
        }
    }

    private List<List<String>> directivesOf(PlannedNode node) {
        var directives = new ArrayList<>(directivesByPort.getOrDefault(node.port(), List.of()));
        if (peerPortOffset != 0) directives.addAll(announcementsOf(node));
        directives.addAll(extraDirectives);
        return directives;
    }

    private List<List<String>> announcementsOf(PlannedNode node) {
        String port = Integer.toString(node.port() + peerPortOffset);
        String busPort = Integer.toString(assignment.busPort(node) + peerPortOffset);
        return List.of(
                List.of("replica-announce-port", port),
                List.of("cluster-announce-port", port),
                List.of("cluster-announce-bus-port", busPort));
    }

    /// Without `replicaof` in its file, a replica would restart as a second master.
    private List<List<String>> directivesWithMaster(PlannedNode node) {
        var directives = directivesOf(node);
        node.masterPort()
                .ifPresent(port ->
                        directives.add(
                                List.of(
                                        "replicaof",
                                        hostOf.apply(plan.nodes().get(port - plan.firstPort())),
                                        Integer.toString(port + peerPortOffset))));
        return directives;
    }

    private void startSentinels(
            SentinelProcesses sentinels, PendingLaunch pendingLaunch, LaunchProgress progress)
            throws IOException, InterruptedException {

        List<LaunchedMember> members = new ArrayList<>();
        progress.step(
                "Starting %s %s, ports %s to %s"
                        .formatted(
                                sentinels.ports().size(),
                                sentinels.ports().size() == 1 ? "sentinel" : "sentinels",
                                sentinels.ports().getFirst(),
                                sentinels.ports().getLast()),
                () -> members.addAll(sentinels.start(pendingLaunch)));
        long deadlineNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(timeoutSeconds);
        progress.step(
                "Waiting until they have discovered the replicas and each other",
                () -> sentinels.awaitDiscovery(members, deadlineNanos));
    }

    /// Returns the directives with a short node timeout raised for the launch. Processes do not all
    /// start at the same moment, so with a short timeout the first ones would mark the others as
    /// failed and trigger failovers. The real timeout is set once all nodes are up.
    private List<List<String>> withLaunchTimeout(List<List<String>> directives) {
        // A cluster that is formed with commands needs heartbeats, whose interval grows with the
        // timeout.
        long launchMillis = Long.parseLong(DEFAULT_NODE_TIMEOUT_MILLIS);
        if (assignment.overAkka())
            launchMillis = Math.max(launchMillis, TimeUnit.SECONDS.toMillis(timeoutSeconds));
        String wanted = nodeTimeoutOf(directives);
        if (!plan.cluster()
                || UpDirectives.renames(directives, "CONFIG")
                || !wanted.matches("[0-9]{1,9}")
                || Long.parseLong(wanted) >= launchMillis) return directives;
        var adjusted = new ArrayList<>(directives);
        adjusted.add(List.of(NODE_TIMEOUT, Long.toString(launchMillis)));
        return adjusted;
    }

    static String nodeTimeoutOf(List<List<String>> directives) {
        String value = lastValue(directives, NODE_TIMEOUT);
        return value.isEmpty() ? DEFAULT_NODE_TIMEOUT_MILLIS : value;
    }

    /// Returns a directive's last value, or an empty string if it is not set.
    static String lastValue(List<List<String>> directives, String name) {
        return directives.stream()
                .filter(directive ->
                        StockConfig.canonicalName(directive.getFirst().toLowerCase(Locale.ROOT))
                                .equals(name))
                .map(List::getLast)
                .reduce("", (_, later) -> later);
    }

    private String describeProcesses() {
        if (assignment.kind() != NodeKind.HEARSAY) return "one redis-server each";
        if (assignment.isMixed())
            return assignment.redisServerPorts().size() + " of them redis-servers";
        if (assignment.jvmCount() == plan.size()) return "one JVM each";
        return assignment.jvmCount() == 1 ? "in one JVM" : "in " + assignment.jvmCount() + " JVMs";
    }

    private List<LaunchedMember> start(PendingLaunch pendingLaunch, List<PlannedNode> group) {
        List<Integer> ports = group.stream().map(PlannedNode::port).toList();
        return pendingLaunch.start(
                hostOf.apply(group.getFirst()),
                ports,
                assignment.kindOf(group.getFirst()),
                firstStartOptions(ports));
    }

    private void formCluster(
            ClusterFormation formation, boolean hasNodesConf, LaunchProgress progress)
            throws InterruptedException {
        if (hasNodesConf) {
            progress.step("Waiting until all agree and are in sync", formation::awaitAgreement);
            formation.warmUpConfigWriters();
            return;
        }
        if (plan.cluster()) {
            progress.step(
                    "Assigning 16384 slots to "
                            + (plan.masters() == 1 ? "1 master" : plan.masters() + " masters"),
                    formation::assignSlots);
            if (plan.size() > 1)
                progress.step("Introducing the nodes to each other", formation::meetAll);
        }
        if (plan.replicasPerMaster() > 0)
            progress.step("Attaching the replicas to their masters", formation::attachReplicas);
        progress.step("Waiting until all agree and are in sync", formation::awaitAgreement);
    }

    /// Returns the JVM options that apply to the first start only.
    private List<String> firstStartOptions(List<Integer> ports) {
        List<String> options = new ArrayList<>();
        options.add("-D" + HostedNode.NEW_CLUSTER_PROPERTY + "=true");
        if (!aotCacheFile.isEmpty() && ports.contains(plan.lastPort()))
            options.addAll(AotTraining.recordingOptions(aotCacheFile));
        return options;
    }
}
