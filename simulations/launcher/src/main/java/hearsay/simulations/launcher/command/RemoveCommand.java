package hearsay.simulations.launcher.command;

import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.console.JsonReport;
import hearsay.simulations.console.ProgramName;
import hearsay.simulations.launcher.machines.HostedCluster;
import hearsay.simulations.launcher.process.LaunchedMember;
import hearsay.simulations.launcher.process.reshard.ClusterConnections;
import hearsay.simulations.launcher.process.reshard.NodeLink;
import hearsay.simulations.launcher.process.reshard.NodeRequestException;
import hearsay.simulations.launcher.reshard.ClusterNodesLine;
import hearsay.simulations.launcher.reshard.InvalidPlanException;
import hearsay.simulations.launcher.reshard.MergedTopology;
import hearsay.simulations.launcher.reshard.OrphanedReplicas;
import hearsay.simulations.launcher.reshard.RebalancePlanner;
import hearsay.simulations.launcher.reshard.SlotMove;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/// `hearsay cluster remove`: removes a node from the cluster without losing its data.
@Command(
        name = "remove",
        sortOptions = false,
        mixinStandardHelpOptions = true,
        description = {
            "Moves a node's slots and replicas to the other masters, makes all other nodes"
                    + " forget it, and stops it. An unresponsive node is forgotten if it serves no"
                    + " slot. In a cluster that was not launched here (--port), the node is reset and"
                    + " keeps running.",
            ""
        },
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {"0:the node was removed", "1:the node was not removed", "2:usage error"},
        footer = {"", "Example:", "  ${ROOT-COMMAND-NAME} cluster remove 7005"})
public final class RemoveCommand extends SlotMoveCommand {

    private static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(60);
    private static final int POLL_MILLIS = 100;
    private static final int STOP_TIMEOUT_SECONDS = 60;

    @Parameters(
            paramLabel = "NODE",
            arity = "1..*",
            description = "One target, as for kill: 7003, 10.0.0.1:6379, any replica.")
    private List<String> target = List.of();

    @Override
    int execute(ClusterConnections connections) throws Exception {
        MergedTopology topology = connections.awaitConvergence();
        ClusterNodesLine node = topology.resolve(String.join(" ", target));
        List<SlotMove> moves = planMoves(topology, node);
        Map<Integer, String> machinesByPort =
                addressOptions()
                        .launchedCluster()
                        .map(LaunchedCluster::machinesByPort)
                        .orElse(Map.of());
        OrphanedReplicas orphans = OrphanedReplicas.of(topology, node, machinesByPort);
        printPlan(moves, topology);
        for (ClusterNodesLine orphan : orphans.replicas())
            out().println(orphan.address() + " gets another master");
        if (!confirm("Remove %s?".formatted(node.address()))) return CommandFailedException.FAILED;
        if (!moves.isEmpty() && move(connections, topology, moves) != 0)
            return CommandFailedException.FAILED;
        try {
            reassignReplicas(connections, orphans);
            forget(connections, node);
        } catch (NodeRequestException failure) {
            throw new CommandFailedException(
                    failure.text() + "\nThe node is still part of the cluster.");
        }
        resetAndStop(connections, topology, node);
        out().println("Removed " + node.address());
        JsonReport.put(out(), "removed", node.address());
        addressOptions()
                .launchedCluster()
                .filter(cluster -> cluster.hostedCluster().isPresent())
                .map(cluster ->
                        new MachineLossAssessment(
                                cluster.overview(cluster.state()), cluster.dirOption()))
                .ifPresent(assessment -> out().println(assessment.describe()));
        return 0;
    }

    private static List<SlotMove> planMoves(MergedTopology topology, ClusterNodesLine node) {
        if (!node.isMaster() || node.slots().isEmpty()) return List.of();
        boolean isOnlyMaster =
                topology.masters().stream()
                        .noneMatch(m -> !m.id().equals(node.id()) && !m.slots().isEmpty());
        if (isOnlyMaster)
            throw new InvalidPlanException(
                    "%s is the only master with slots, so no other can take them. Move them to a master without slots first: %s cluster reshard"
                            .formatted(node.address(), ProgramName.NAME));
        return RebalancePlanner.planDrain(topology, node);
    }

    private static void reassignReplicas(ClusterConnections connections, OrphanedReplicas orphans)
            throws NodeRequestException, InterruptedException {
        long deadlineNanos = System.nanoTime() + TIMEOUT_NANOS;
        while (true) {
            Map<ClusterNodesLine, ClusterNodesLine> assignments =
                    orphans.reassignments(connections.awaitConvergence());
            if (assignments.isEmpty()) return;
            for (var entry : assignments.entrySet())
                connections
                        .link(entry.getKey())
                        .call("CLUSTER", "REPLICATE", entry.getValue().id());
            if (System.nanoTime() > deadlineNanos)
                throw new CommandFailedException(
                        "Timed out waiting for these replicas to change their master: "
                                + assignments.keySet().stream()
                                        .map(ClusterNodesLine::address)
                                        .collect(Collectors.joining(", ")));
            TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
        }
    }

    private static void forget(ClusterConnections connections, ClusterNodesLine node)
            throws NodeRequestException, InterruptedException {
        List<ClusterNodesLine> others = new ArrayList<>(connections.fetchTopology().nodes());
        others.removeIf(other -> other.id().equals(node.id()));
        for (ClusterNodesLine other : others) {
            NodeLink link;
            try {
                link = connections.link(other);
            } catch (NodeRequestException _) {
                continue;
            }
            try {
                link.call("CLUSTER", "FORGET", node.id());
            } catch (NodeRequestException failure) {
                // A node that learned of the removal through gossip has already forgotten it.
                if (!failure.isErrorReply() || !failure.text().contains("Unknown node"))
                    throw failure;
            }
        }
    }

    private void resetAndStop(
            ClusterConnections connections, MergedTopology topology, ClusterNodesLine node)
            throws InterruptedException {
        try {
            if (topology.isResponsive(node))
                connections.link(node).call("CLUSTER", "RESET", "SOFT");
        } catch (NodeRequestException failure) {
            out().println("It was not reset: " + failure.text());
        }
        addressOptions().launchedCluster().ifPresent(cluster -> drop(cluster, node.port()));
    }

    private void drop(LaunchedCluster cluster, int port) {
        List<String> args = List.of("drop", Integer.toString(port));
        if (cluster.hostedCluster().isEmpty()) {
            printIfNotEmpty(ClusterCommandRunner.forDirectory(cluster.directory()).run(args));
            return;
        }
        String machine = cluster.machinesByPort().get(port);
        if (machine == null) return;
        HostedCluster hosts = cluster.hostedCluster().get();
        try {
            printIfNotEmpty(hosts.agents().run(Map.of(machine, args), STOP_TIMEOUT_SECONDS));
        } catch (CommandFailedException e) {
            printIfNotEmpty(e.text());
            printIfNotEmpty("When the host returns, it stops the node and deletes its files.");
        }
        List<LaunchedMember> others = new ArrayList<>(hosts.fetchMembers());
        others.removeIf(member -> member.port() == port);
        hosts.publishNodeList(others);
    }

    private void printIfNotEmpty(String text) {
        if (!text.isEmpty()) out().println(text);
    }
}
