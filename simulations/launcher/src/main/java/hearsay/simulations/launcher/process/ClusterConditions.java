package hearsay.simulations.launcher.process;

import hearsay.gossip.model.SlotSet;
import hearsay.simulations.launcher.packets.DirectedLink;
import hearsay.simulations.launcher.process.ClusterOverview.Row;
import hearsay.simulations.launcher.process.NodeStatus.Condition;
import hearsay.simulations.launcher.process.NodeStatus.NodeReport;
import hearsay.simulations.launcher.reshard.ClusterNodesLine;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The conditions of `hearsay wait`, evaluated on one overview. Each method returns the reason why
/// its condition does not hold, or empty if it holds. As in the test kit, nodes whose process has
/// exited are ignored unless they are still needed as masters.
///
/// @param cuts the directions in which nodes cannot reach each other
/// @param primary the managed primary, if the cluster is one
public record ClusterConditions(
        ClusterOverview overview, Set<DirectedLink> cuts, Optional<PrimaryProcess> primary) {

    /// Checks that all running nodes are healthy and agree on masters that are running.
    public Optional<String> whyNotHealthy() {
        List<Row> running = rows().filter(row -> row.condition() != Condition.GONE).toList();
        if (running.stream().allMatch(Row::isSentinel)) return Optional.of("no node is running");
        if (!cuts.isEmpty()) return Optional.of("a partition is in force");
        for (Row row : running) if (!row.isHealthy()) return describeHealth(row);
        List<Row> masters = running.stream().filter(Row::isMaster).toList();
        if (masters.size() != 1 && running.getFirst().line().isEmpty())
            return Optional.of(masters.size() + " of the running nodes are masters");
        for (Row replica : running)
            if (replica.isReplica()
                    && masters.stream().noneMatch(row -> port(row) == replica.masterPort()))
                return describe(
                        replica,
                        "replicates " + replica.masterPort() + ", which is no running master");
        return whyNotAgreed(running).or(this::whyPrimaryIsNotServing);
    }

    /// Checks that a managed primary is healthy, and that its address leads to a node that answers
    /// as a master.
    public Optional<String> whyPrimaryIsNotServing() {
        int masterPort =
                rows().filter(row -> row.isMaster() && row.report().isPresent())
                        .mapToInt(ClusterConditions::port)
                        .findFirst()
                        .orElse(0);
        return primary.flatMap(process -> process.whyNotServing(masterPort));
    }

    /// Checks that the master of every running replica answers, so that its offset is known.
    public Optional<String> whyOffsetsAreUnknown() {
        return rows().filter(row -> row.isReplica() && row.condition() != Condition.GONE)
                .filter(replica -> masterReport(overview, replica).isEmpty())
                .findFirst()
                .flatMap(replica -> describe(replica, "has no master that answers"));
    }

    /// Checks that every running replica has the writes that its master had earlier.
    ///
    /// @param earlier an overview from after the writes
    public Optional<String> whyNotReplicated(ClusterOverview earlier) {
        List<Row> replicas =
                rows().filter(row -> row.isReplica() && row.condition() != Condition.GONE).toList();
        if (replicas.isEmpty()) return Optional.of("no replica is running");
        for (Row replica : replicas) {
            if (replica.report().isEmpty()) return describeHealth(replica);
            NodeReport report = replica.report().get();
            Optional<NodeReport> master = masterReport(earlier, replica);
            if (master.isEmpty()) return describe(replica, "has changed its master");
            if (!report.isLinkUp() || !sharesHistory(report, master.get()))
                return describe(replica, "is not in sync with " + replica.masterPort());
            if (report.offset() < master.get().offset())
                return describe(
                        replica,
                        "is " + (master.get().offset() - report.offset()) + " bytes behind");
        }
        return Optional.empty();
    }

    /// Returns the former replicas that are masters now.
    public List<Row> promoted(Set<Integer> formerReplicas) {
        return rows().filter(row -> formerReplicas.contains(port(row)))
                .filter(row -> row.isMaster() && row.report().isPresent())
                .filter(row -> row.line().isEmpty() || !row.slots().isEmpty())
                .filter(row -> overview.sentinels().isEmpty() || isNamedByASentinel(row))
                .filter(row -> !overview.isManaged() || port(row) == overview.managedMasterPort())
                .toList();
    }

    /// Checks that a former replica is a master, and that all nodes that it reaches agree on
    /// masters that are running.
    public Optional<String> whyNotFailedOver(Set<Integer> formerReplicas) {
        List<Row> promoted = promoted(formerReplicas);
        if (promoted.isEmpty()) return Optional.of("no replica has been promoted");
        Row master = promoted.getLast();
        return whyNotAgreed(
                rows().filter(row -> row.report().isPresent() && reaches(master, row)).toList());
    }

    private boolean isNamedByASentinel(Row master) {
        return overview.sentinels().stream().anyMatch(row -> row.masterPort() == port(master));
    }

    private boolean reaches(Row from, Row to) {
        return !cuts.contains(new DirectedLink(port(from), port(to)))
                && !cuts.contains(new DirectedLink(port(to), port(from)))
                && nodesSeenBy(from).stream()
                        .noneMatch(line -> line.port() == port(to) && line.isFailing());
    }

    /// Checks that these nodes, all of which answer, agree on masters that are among them.
    private Optional<String> whyNotAgreed(List<Row> nodes) {
        Set<Integer> masters =
                nodes.stream()
                        .filter(Row::isMaster)
                        .map(ClusterConditions::port)
                        .collect(Collectors.toSet());
        if (nodes.getFirst().line().isPresent()) return whyNotAgreedOnSlots(nodes, masters);
        List<Row> sentinels = nodes.stream().filter(Row::isSentinel).toList();
        for (Row sentinel : sentinels)
            if (!masters.contains(sentinel.masterPort())
                    || sentinel.masterPort() != sentinels.getFirst().masterPort())
                return describe(sentinel, "names " + sentinel.masterPort() + " as the master");
        return Optional.empty();
    }

    private static Optional<String> whyNotAgreedOnSlots(List<Row> nodes, Set<Integer> masters) {
        Map<Integer, SlotSet> expected = slotOwners(nodes.getFirst());
        for (Row row : nodes) {
            if (!row.report().orElseThrow().clusterState().equals("ok"))
                return describe(row, "reports cluster_state:fail");
            if (!slotOwners(row).equals(expected))
                return describe(row, "disagrees with " + port(nodes.getFirst()) + " on the slots");
        }
        return expected.keySet().stream()
                .filter(owner -> !masters.contains(owner))
                .findFirst()
                .map(owner -> owner + " still owns slots, and does not serve them");
    }

    private static Map<Integer, SlotSet> slotOwners(Row row) {
        Map<Integer, SlotSet> owners = new TreeMap<>();
        for (ClusterNodesLine line : nodesSeenBy(row))
            if (line.isMaster() && !line.slots().isEmpty()) owners.put(line.port(), line.slots());
        return owners;
    }

    private static List<ClusterNodesLine> nodesSeenBy(Row row) {
        return row.report().map(NodeReport::nodes).orElse(List.of());
    }

    /// Returns whether the offsets of both nodes count the same stream. A master gets a new
    /// replication ID, and no previous one, when its first replica connects.
    private static boolean sharesHistory(NodeReport replica, NodeReport master) {
        return "0".equals(master.replication().get("repl_backlog_active"))
                || Objects.equals(
                        replica.replication().get("master_replid"),
                        master.replication().get("master_replid"));
    }

    private static Optional<NodeReport> masterReport(ClusterOverview overview, Row replica) {
        return overview.rows().stream()
                .filter(row -> port(row) == replica.masterPort())
                .findFirst()
                .flatMap(Row::report)
                .filter(NodeReport::isMaster);
    }

    private static Optional<String> describeHealth(Row row) {
        return describe(row, "is " + row.health());
    }

    private static Optional<String> describe(Row row, String predicate) {
        return Optional.of(port(row) + " " + predicate);
    }

    private Stream<Row> rows() {
        return overview.rows().stream();
    }

    private static int port(Row row) {
        return row.member().port();
    }
}
