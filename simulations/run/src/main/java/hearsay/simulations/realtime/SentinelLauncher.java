package hearsay.simulations.realtime;

import hearsay.node.host.HeapSize;
import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.launch.TemporaryCluster;
import hearsay.simulations.process.PendingLaunch;
import hearsay.simulations.process.ProcessDirectory;
import hearsay.simulations.process.SentinelStatus;
import hearsay.simulations.program.NodeKind;
import hearsay.simulations.world.SentinelPlan;
import hearsay.simulations.world.WorldPlan;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Launches masters, their replicas, and Sentinels that monitor all the masters. `hearsay up`
/// cannot do this, because its Sentinels monitor a single master.
///
/// Ports are as in virtual time: masters come first, and replicas are assigned round-robin.
///
/// @param directives redis.conf directives for all data nodes
record SentinelLauncher(
        ProcessGroup group, WorldPlan plan, NodeKind kind, Map<String, String> directives) {

    /// Starts all processes, and waits until each Sentinel knows all replicas and all other
    /// Sentinels.
    void run(Duration timeout) throws InterruptedException {
        int processCount = plan.nodeCount() + plan.sentinelPlan().sentinels();
        var launch =
                new PendingLaunch(
                        group.directory(), false, List.of(HeapSize.ramPercentOption(processCount)));
        try {
            TemporaryCluster.withLaunchLock(() -> startAll(launch, timeout));
            for (int port : SentinelPorts.of(plan))
                awaitInfo(timeout, port, "sentinel", this::hasDiscoveredAll);
            launch.markSucceeded();
        } finally {
            launch.killAll();
        }
    }

    private void startAll(PendingLaunch launch, Duration timeout) throws InterruptedException {
        for (int i = 0; i < plan.nodeCount(); i++)
            start(launch, plan.firstPort() + i, kind, nodeDirectives(i));
        group.adoptLaunchedProcesses();
        // Wait for the replicas first: a Sentinel that sends INFO before they are attached would
        // not send it again for ten seconds.
        for (int i = 0; i < plan.masters(); i++)
            awaitInfo(timeout, plan.firstPort() + i, "replication", this::hasAllReplicas);
        for (int port : SentinelPorts.of(plan))
            start(launch, port, kind.sentinel(), sentinelDirectives());
        group.adoptLaunchedProcesses();
        for (int port : SentinelPorts.of(plan))
            awaitInfo(timeout, port, "server", info -> !info.isEmpty());
    }

    private static void start(
            PendingLaunch launch, int port, NodeKind program, List<List<String>> extraLines) {
        ProcessDirectory directory = launch.directoryOf(port);
        List<List<String>> lines = new ArrayList<>();
        lines.add(configLine("port", port));
        lines.add(configLine("bind", ProcessGroup.HOST));
        lines.add(configLine("dir", directory.path()));
        lines.addAll(extraLines);
        try {
            if (program.isSentinel()) directory.createSentinel(lines);
            else directory.create(lines);
        } catch (IOException e) {
            throw new CommandFailedException(
                    "Cannot write to " + directory.path() + ": " + e.getMessage());
        }
        launch.start(ProcessGroup.HOST, List.of(port), program, List.of());
    }

    private List<List<String>> nodeDirectives(int node) {
        List<List<String>> lines = new ArrayList<>();
        lines.add(configLine("save", ""));
        // A restart must not bring back old data from a master's sync file.
        lines.add(configLine("rdb-del-sync-files", "yes"));
        lines.add(configLine("repl-diskless-sync-delay", 0));
        lines.add(
                configLine(
                        "replica-priority", plan.sentinelPlan().priority(node - plan.masters())));
        directives.forEach((name, value) -> lines.add(configLine(name, value)));
        if (node >= plan.masters())
            lines.add(
                    configLine(
                            "replicaof",
                            ProcessGroup.HOST,
                            plan.firstPort() + node % plan.masters()));
        return lines;
    }

    private List<List<String>> sentinelDirectives() {
        SentinelPlan sentinels = plan.sentinelPlan();
        long downAfterMillis = sentinels.downAfter().toMillis();
        long failoverTimeoutMillis = sentinels.failoverTimeout().toMillis();
        List<List<String>> lines = new ArrayList<>();
        for (int i = 0; i < plan.masters(); i++) {
            String name = SentinelPlan.masterName(i);
            int port = plan.firstPort() + i;
            lines.add(
                    configLine(
                            "sentinel",
                            "monitor",
                            name,
                            ProcessGroup.HOST,
                            port,
                            sentinels.quorum()));
            lines.add(configLine("sentinel", "down-after-milliseconds", name, downAfterMillis));
            lines.add(configLine("sentinel", "failover-timeout", name, failoverTimeoutMillis));
            lines.add(configLine("sentinel", "parallel-syncs", name, sentinels.parallelSyncs()));
        }
        return lines;
    }

    private static List<String> configLine(Object... tokens) {
        return Stream.of(tokens).map(Object::toString).toList();
    }

    private void awaitInfo(
            Duration timeout, int port, String section, Predicate<Map<String, String>> condition)
            throws InterruptedException {
        if (!Polling.await(timeout, () -> condition.test(group.fields(port, "INFO", section))))
            throw new CommandFailedException(
                    "The process on port %s did not become ready in time. Its log ends with:\n\n%s"
                            .formatted(port, group.nodeDirectory(port).logTail(0)));
    }

    private boolean hasAllReplicas(Map<String, String> info) {
        long onlineCount =
                info.values().stream().filter(value -> value.contains("state=online")).count();
        return !info.isEmpty() && onlineCount == plan.replicas();
    }

    private boolean hasDiscoveredAll(Map<String, String> info) {
        return IntStream.range(0, plan.masters())
                .mapToObj(master -> SentinelStatus.of(info, master))
                .allMatch(status -> SentinelAgreement.hasDiscoveredAll(status, plan));
    }
}
