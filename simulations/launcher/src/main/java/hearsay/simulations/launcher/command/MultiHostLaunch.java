package hearsay.simulations.launcher.command;

import hearsay.gossip.topology.ClusterPlan.PlannedNode;
import hearsay.node.host.HeapSize;
import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.launcher.machines.HostedCluster;
import hearsay.simulations.launcher.machines.Machine;
import hearsay.simulations.launcher.machines.Placement;
import hearsay.simulations.launcher.process.AkkaOverview;
import hearsay.simulations.launcher.process.ClusterOverview;
import hearsay.simulations.launcher.process.LaunchedMember;
import hearsay.simulations.launcher.process.RedirectCheck;
import hearsay.simulations.launcher.program.NodeAccess;
import hearsay.simulations.launcher.program.NodeKind;
import hearsay.simulations.launcher.program.RespConnection;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/// Starts a new cluster on several machines. Each machine receives the files of its own nodes and
/// starts them, and the nodes then find each other as they would after a restart.
///
/// @param extraDirectives directives for every node
/// @param heapOptions heap options for each JVM; empty to let it grow to its share of the machine's
///   memory
record MultiHostLaunch(
        HostedCluster hosts,
        Placement placement,
        List<List<String>> extraDirectives,
        List<String> heapOptions,
        int timeoutSeconds) {

    private static final int POLL_MILLIS = 250;
    private static final int REPLY_TIMEOUT_MILLIS = 5_000;

    /// Extra time for a machine's reply, on top of the nodes' start timeout.
    private static final int GRACE_SECONDS = 30;

    private static final int STOP_TIMEOUT_SECONDS = 60;

    /// Minimum memory per node. A freshly started node was measured at 150 MB, so with less than
    /// 100 MB each they cannot all run.
    private static final long MIN_NODE_MEGABYTES = 100;

    /// The node timeout during a launch, in milliseconds. Machines start their nodes in parallel
    /// and at different speeds, and no node should fail over one that has not started yet.
    private static final String LAUNCH_NODE_TIMEOUT_MILLIS = "60000";

    void checkResources() {
        for (Machine machine : placement.usedMachines()) {
            List<Integer> nodes =
                    placement.nodesOn(machine).stream().map(PlannedNode::port).toList();
            long megabytes = hosts.memoryBytes(machine) >> 20;
            if (nodes.size() * MIN_NODE_MEGABYTES > megabytes)
                throw new CommandFailedException(
                        "Host %s would get %s nodes, which need more than its %s MB of memory: launch fewer nodes, or add a machine."
                                .formatted(machine.name(), nodes.size(), megabytes));
            List<Integer> ports =
                    nodes.stream()
                            .flatMap(port ->
                                    NodeKind.portsOf(port, LaunchPlan.isOverAkka(extraDirectives))
                                            .stream())
                            .toList();
            hosts.agents()
                    .findPortConflict(machine, ports)
                    .ifPresent(portConflict -> {
                        throw new CommandFailedException(
                                "On host %s port %s. Stop that process, or choose other ports with --port."
                                        .formatted(machine.name(), portConflict));
                    });
        }
    }

    /// Launches the cluster. If anything fails, stops all nodes that were started.
    void launch(HostedClusterFiles files, PrintWriter out)
            throws IOException, InterruptedException {
        var cleanupHook =
                new Thread(() -> {
                    out.println("\nStopping the nodes that were started");
                    stopAll(out);
                });
        Runtime.getRuntime().addShutdownHook(cleanupHook);
        try {
            start(files, new LaunchProgress(out));
        } catch (CommandFailedException e) {
            stopAll(out);
            throw new CommandFailedException(
                    e.exitCode(),
                    e.text() + "\n\nAll nodes that were started have been stopped again.");
        } finally {
            Runtime.getRuntime().removeShutdownHook(cleanupHook);
        }
    }

    private void start(HostedClusterFiles files, LaunchProgress progress)
            throws IOException, InterruptedException {
        List<List<String>> launchDirectives = new ArrayList<>(extraDirectives);
        launchDirectives.add(List.of(ClusterLaunch.NODE_TIMEOUT, LAUNCH_NODE_TIMEOUT_MILLIS));
        files.writeRedisConf(launchDirectives);
        files.writeTopology();
        for (Machine machine : placement.usedMachines())
            hosts.agents().writeFiles(machine.name(), files.of(machine, jvmOptions(machine)));
        List<String> args = List.of("restart", "all", "--timeout", "" + timeoutSeconds);
        progress.step(
                "Starting %s nodes on %s machines"
                        .formatted(hosts.fetchMembers().size(), placement.usedMachines().size()),
                () -> hosts.agents().run(forAllMachines(args), timeoutSeconds + GRACE_SECONDS));
        progress.step("Waiting until all agree and are in sync", this::awaitHealth);
        NodeAccess access = hosts.access();
        new RedirectCheck(hosts.fetchMembers(), _ -> access).await(timeoutSeconds);
        setConfigOnAll(ClusterLaunch.NODE_TIMEOUT, ClusterLaunch.nodeTimeoutOf(extraDirectives));
        files.writeRedisConf(extraDirectives);
        for (Machine machine : placement.usedMachines())
            hosts.agents().writeFiles(machine.name(), files.redisConfsFor(machine));
    }

    private List<String> jvmOptions(Machine machine) {
        int nodes = placement.nodesOn(machine).size();
        return heapOptions.isEmpty()
                ? List.of(HeapSize.ramPercentOption(nodes, hosts.memoryBytes(machine)))
                : heapOptions;
    }

    private Map<String, List<String>> forAllMachines(List<String> args) {
        return placement.usedMachines().stream()
                .collect(Collectors.toMap(Machine::name, _ -> args));
    }

    private void stopAll(PrintWriter out) {
        try {
            var _ =
                    hosts.agents()
                            .run(
                                    forAllMachines(
                                            List.of("down", "--purge", "--yes", "--interrupt")),
                                    STOP_TIMEOUT_SECONDS);
        } catch (CommandFailedException e) {
            out.println(e.text());
        }
    }

    private void awaitHealth() throws InterruptedException {
        long deadlineNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(timeoutSeconds);
        while (true) {
            ClusterOverview overview =
                    ClusterOverview.of(hosts.probeNodes(hosts.state().orElseThrow()));
            boolean haveJoined =
                    !LaunchPlan.isOverAkka(extraDirectives)
                            || AkkaOverview.of(overview)
                                    .whyNotJoined(overview.rows().size())
                                    .isEmpty();
            if (overview.isHealthy() && overview.haveAllHeardEachOther() && haveJoined) return;
            if (System.nanoTime() > deadlineNanos)
                throw new CommandFailedException(
                        "Not all nodes are healthy after %s s:\n\n%s"
                                .formatted(timeoutSeconds, overview.table()));
            Thread.sleep(POLL_MILLIS);
        }
    }

    private void setConfigOnAll(String directive, String value) throws IOException {
        NodeAccess access = hosts.access();
        for (LaunchedMember member : hosts.fetchMembers())
            try (RespConnection node =
                    access.connect(member.host(), member.port(), REPLY_TIMEOUT_MILLIS)) {
                node.call("CONFIG", "SET", directive, value);
            }
    }
}
