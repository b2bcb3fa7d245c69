package hearsay.simulations.launcher.process;

import hearsay.gossip.topology.ClusterPlan;
import hearsay.node.config.ClusterSettings;
import hearsay.node.host.FreePorts;
import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.launcher.program.NodeKind;
import hearsay.simulations.simulator.world.SentinelPlan;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/// The Sentinels of a launch. Writes their files, starts them, and waits until each has discovered
/// the replicas and the other Sentinels.
///
/// @param hostOf returns the address of each node and Sentinel, by port
/// @param firstPort the first Sentinel's port; the others follow consecutively
/// @param nodes the nodes whose masters they monitor
/// @param lastDirectives the end of each sentinel.conf
public record SentinelProcesses(
        Path directory,
        IntFunction<String> hostOf,
        NodeKind kind,
        int firstPort,
        int count,
        ClusterPlan nodes,
        int quorum,
        int parallelSyncs,
        long downAfterMillis,
        long failoverTimeoutMillis,
        String firstMasterName,
        List<List<String>> lastDirectives) {

    /// The name under which the master is monitored.
    public static final String MASTER_NAME = "mymaster";

    /// Offset of Sentinel ports from node ports: Redis' default Sentinel port, 26379, minus 7000.
    public static final int PORT_OFFSET = 19_379;

    private static final int MAX_PORT = 65_535;
    private static final int POLL_MILLIS = 50;
    private static final int REPLY_TIMEOUT_MILLIS = 2_000;

    public SentinelProcesses {
        if (count < 0)
            throw CommandFailedException.usage(
                    "--sentinels must not be negative, but was " + count + ".");
        if (count > 0 && (firstPort < 1 || firstPort + count - 1 > MAX_PORT))
            throw CommandFailedException.usage(
                    "The Sentinels' ports would exceed %s. Choose a lower --sentinel-port."
                            .formatted(MAX_PORT));
        if (downAfterMillis < 1 || failoverTimeoutMillis < 1)
            throw CommandFailedException.usage(
                    "--down-after and --failover-timeout must be at least 1, but was "
                            + Math.min(downAfterMillis, failoverTimeoutMillis)
                            + ".");
    }

    public List<Integer> ports() {
        return IntStream.range(firstPort, firstPort + count).boxed().toList();
    }

    /// Writes each Sentinel's configuration.
    ///
    /// @param akkaDirectives those with which a JVM joins the Akka cluster; empty if there is none
    /// @param peerPortOffset is added to the ports at which the processes reach each other
    public void writeConfigs(List<List<String>> akkaDirectives, int peerPortOffset)
            throws IOException {
        for (int nodePort : ports()) {
            var nodeDirectory = directoryOf(nodePort);
            nodeDirectory.clear(false);
            var directives = directives(nodePort, nodeDirectory, peerPortOffset);
            if (!akkaDirectives.isEmpty()) {
                directives.add(List.of("cluster-bus", "akka"));
                directives.add(List.of("cluster-port", Integer.toString(akkaPort(nodePort))));
                directives.addAll(akkaDirectives);
            }
            nodeDirectory.createSentinel(directives);
        }
    }

    /// Returns a Sentinel's remoting port. If the usual offset leads into the ephemeral range, as
    /// it does from 26379, the ports follow those of the nodes.
    public int akkaPort(int port) {
        boolean fits =
                firstPort + count + ClusterSettings.AKKA_PORT_OFFSET
                        <= FreePorts.FIRST_EPHEMERAL_PORT;
        return ClusterSettings.AKKA_PORT_OFFSET
                + (fits ? port : nodes.lastPort() + 1 + port - firstPort);
    }

    /// Starts one process per Sentinel.
    public List<LaunchedMember> start(PendingLaunch launch) {
        List<LaunchedMember> members = new ArrayList<>();
        for (int nodePort : ports()) {
            members.addAll(
                    launch.start(hostOf.apply(nodePort), List.of(nodePort), kind, List.of()));
        }
        return members;
    }

    /// Waits until each Sentinel knows the replicas and all other Sentinels.
    ///
    /// @param deadlineNanos on the clock of [System#nanoTime]
    public void awaitDiscovery(List<LaunchedMember> members, long deadlineNanos)
            throws InterruptedException {
        List<LaunchedMember> pending = new ArrayList<>(members);
        while (true) {
            pending.removeIf(this::hasDiscoveredAll);
            if (pending.isEmpty()) return;
            LaunchedMember last = pending.getLast();
            String subject = "The Sentinel on port " + last.port();
            if (last.process().isEmpty())
                throw directoryOf(last.port()).errorWithLogTail(subject + " has exited", 0);
            if (System.nanoTime() - deadlineNanos > 0)
                throw directoryOf(last.port())
                        .errorWithLogTail(subject + " did not discover all others in time", 0);
            Thread.sleep(POLL_MILLIS);
        }
    }

    private boolean hasDiscoveredAll(LaunchedMember member) {
        try (var sentinel = member.connect(directory, REPLY_TIMEOUT_MILLIS)) {
            Map<String, String> info = sentinel.callForFields("INFO", "sentinel");
            return IntStream.range(0, nodes.masters())
                    .allMatch(index ->
                            SentinelStatus.of(info, index).filter(this::isComplete).isPresent());
        } catch (IOException _) {
            return false;
        }
    }

    private boolean isComplete(SentinelStatus master) {
        return master.status().equals("ok")
                && master.replicaCount() == nodes.replicasPerMaster()
                && master.sentinelCount() == count;
    }

    private ProcessDirectory directoryOf(int nodePort) {
        return new ProcessDirectory(directory.resolve(Integer.toString(nodePort)));
    }

    private List<List<String>> directives(
            int nodePort, ProcessDirectory nodeDirectory, int peerPortOffset) {
        List<List<String>> directives = new ArrayList<>();
        directives.addAll(ClusterCertificates.portDirectives(directory, nodePort));
        directives.add(List.of("bind", hostOf.apply(nodePort)));
        directives.add(List.of("dir", nodeDirectory.path().toString()));
        directives.add(List.of("pidfile", nodeDirectory.path().resolve("pid").toString()));
        for (int index = 0; index < nodes.masters(); index++)
            directives.addAll(
                    monitor(
                            index == 0 ? firstMasterName : SentinelPlan.masterName(index),
                            nodes.firstPort() + index,
                            peerPortOffset));
        if (peerPortOffset != 0)
            directives.add(
                    List.of(
                            "sentinel",
                            "announce-port",
                            Integer.toString(nodePort + peerPortOffset)));
        directives.addAll(lastDirectives);
        return directives;
    }

    private List<List<String>> monitor(String master, int masterPort, int peerPortOffset) {
        List<List<String>> directives = new ArrayList<>();
        directives.add(
                sentinel(
                        "monitor",
                        master,
                        hostOf.apply(masterPort),
                        Integer.toString(masterPort + peerPortOffset),
                        Integer.toString(quorum)));
        directives.add(sentinel("down-after-milliseconds", master, Long.toString(downAfterMillis)));
        directives.add(sentinel("failover-timeout", master, Long.toString(failoverTimeoutMillis)));
        directives.add(sentinel("parallel-syncs", master, Integer.toString(parallelSyncs)));
        if (lastDirectives.stream().anyMatch(line -> line.contains("auth-pass"))) return directives;
        directoryOf(masterPort)
                .credentials()
                .ifPresent(credentials -> {
                    if (!credentials.user().isEmpty())
                        directives.add(sentinel("auth-user", master, credentials.user()));
                    directives.add(sentinel("auth-pass", master, credentials.password()));
                });
        return directives;
    }

    private static List<String> sentinel(String name, String master, String... values) {
        List<String> args = new ArrayList<>(List.of("sentinel", name, master));
        args.addAll(List.of(values));
        return args;
    }
}
