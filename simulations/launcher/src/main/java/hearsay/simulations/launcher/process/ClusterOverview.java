package hearsay.simulations.launcher.process;

import hearsay.gossip.model.SlotSet;
import hearsay.simulations.console.JsonObject;
import hearsay.simulations.console.Table;
import hearsay.simulations.faults.text.SlotText;
import hearsay.simulations.launcher.process.NodeStatus.Condition;
import hearsay.simulations.launcher.process.NodeStatus.NodeReport;
import hearsay.simulations.launcher.reshard.ClusterNodesLine;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// A view of the whole cluster, merged from the reports of its nodes.
///
/// A node's own report takes precedence. For a node that does not answer, the other nodes' reports
/// are used, and its nodes.conf as a last resort.
///
/// @param rows sorted by port
/// @param managedMasterPort the node behind the address of a managed primary; otherwise 0
public record ClusterOverview(List<Row> rows, int managedMasterPort) {
    private static final String SUSPECTED = "up, but others suspect it";

    public ClusterOverview(List<Row> rows) {
        this(rows, 0);
    }

    /// The merged view of one node.
    ///
    /// @param line its line of CLUSTER NODES, from any node; empty without cluster mode
    /// @param masterPort the port of its master; 0 for a master, or if unknown
    /// @param suspectedBy the ports of the reachable nodes that consider it failing
    /// @param lagBytes how far a replica is behind its master; -1 if unknown
    public record Row(
            LaunchedMember member,
            Condition condition,
            Optional<NodeReport> report,
            Optional<ClusterNodesLine> line,
            int masterPort,
            List<Integer> suspectedBy,
            long lagBytes) {

        public String id() {
            return line.map(ClusterNodesLine::id).orElse("");
        }

        public SlotSet slots() {
            return line.map(ClusterNodesLine::slots).orElse(SlotSet.EMPTY);
        }

        public boolean isSentinel() {
            return member.kind().isSentinel();
        }

        public boolean isReplica() {
            return !isSentinel() && !isMaster();
        }

        public boolean isMaster() {
            return !isSentinel() && hasMasterRole();
        }

        private boolean hasMasterRole() {
            return line.map(ClusterNodesLine::isMaster)
                    .or(() -> report.map(NodeReport::isMaster))
                    .orElse(masterPort == 0);
        }

        public boolean isHealthy() {
            return health().equals("up");
        }

        /// Returns `up`, or a description of the problem.
        public String health() {
            if (condition == Condition.GONE) return "down";
            if (condition == Condition.PAUSED) return "paused";
            if (condition == Condition.LOCKED) return "up, but refuses the user or the password";
            if (report.isEmpty()) return "running, but does not answer";
            if (isSentinel()) return sentinelHealth(report.get());
            if (!report.get().clusterState().equals("ok")) return "up, cluster_state:fail";
            if (!report.get().isMaster() && !report.get().isLinkUp())
                return report.get().isSyncing() ? "up, syncing" : "up, link to master down";
            return suspectedBy.isEmpty() ? "up" : SUSPECTED;
        }

        /// Returns the health for the table. In a partition, the minority suspects every healthy
        /// node, so it matters who does.
        String describeHealth() {
            if (!health().equals(SUSPECTED)) return health();
            return "up, but suspected by "
                    + suspectedBy.getFirst()
                    + (suspectedBy.size() == 1
                            ? ""
                            : " and %s more".formatted(suspectedBy.size() - 1));
        }
    }

    private static String sentinelHealth(NodeReport report) {
        return report.sentinelStatus()
                .map(sentinel ->
                        sentinel.status().equals("ok")
                                ? "up"
                                : "up, master is " + sentinel.status())
                .orElse("up, monitors no master");
    }

    public static ClusterOverview of(List<NodeStatus> statuses) {
        return of(statuses, 0);
    }

    public static ClusterOverview of(List<NodeStatus> statuses, int managedMasterPort) {
        List<Row> rows = new ArrayList<>();
        for (NodeStatus status : statuses) {
            Optional<ClusterNodesLine> line = line(status, statuses);
            boolean isSilentReplica =
                    managedMasterPort != 0
                            && status.report().isEmpty()
                            && status.member().port() != managedMasterPort;
            int masterPort =
                    isSilentReplica ? managedMasterPort : masterPort(status, line, statuses);
            rows.add(
                    new Row(
                            status.member(),
                            status.condition(),
                            status.report(),
                            line,
                            masterPort,
                            suspectedBy(status, line, statuses),
                            computeLagBytes(status, masterPort, statuses)));
        }
        rows.sort(Comparator.comparingInt(row -> row.member().port()));
        return new ClusterOverview(List.copyOf(rows), managedMasterPort);
    }

    public boolean isManaged() {
        return managedMasterPort != 0;
    }

    public boolean isHealthy() {
        return rows.stream().allMatch(Row::isHealthy);
    }

    /// Returns whether each node that answers has had a PONG from all the other nodes of this
    /// overview.
    public boolean haveAllHeardEachOther() {
        var ids = rows.stream().map(Row::id).toList();
        return rows.stream()
                .flatMap(row -> row.report().stream())
                .flatMap(report -> report.nodes().stream())
                .allMatch(
                        line -> line.isMyself() || line.hasAnswered() || !ids.contains(line.id()));
    }

    /// Returns the ports of the running masters if a Sentinel deployment has more than one;
    /// otherwise an empty list.
    public List<Integer> conflictingMasters() {
        List<Integer> ports =
                rows.stream()
                        .filter(row -> row.isMaster() && row.report().isPresent())
                        .map(row -> row.member().port())
                        .toList();
        return sentinels().isEmpty() || ports.size() < 2 ? List.of() : ports;
    }

    /// Returns whether every replica's offset equals its master's. Nodes are queried one after
    /// another, so a replica can appear ahead by whatever its master sent after being queried.
    public boolean isInSync() {
        return rows.stream().filter(Row::isReplica).allMatch(this::isInSync);
    }

    private boolean isInSync(Row replica) {
        return rows.stream()
                .filter(row -> row.isMaster() && row.member().port() == replica.masterPort())
                .anyMatch(master -> offset(master) >= 0 && offset(master) == offset(replica));
    }

    private static long offset(Row row) {
        return row.report().map(NodeReport::offset).orElse(-1L);
    }

    /// Returns the master that claims the slot with the highest config epoch.
    public Optional<Row> masterOf(int slot) {
        return rows.stream()
                .filter(row -> row.isMaster() && row.slots().contains(slot))
                .max(Comparator.comparingLong(row -> row.line().orElseThrow().configEpoch()));
    }

    /// Returns whether the node answers as a master that no other node has replaced.
    public boolean isActingMaster(Row row) {
        if (!row.isMaster() || row.report().isEmpty()) return false;
        if (isManaged()) return row.member().port() == managedMasterPort;
        if (row.line().isEmpty())
            return sentinels().isEmpty()
                    || sentinels().stream()
                            .anyMatch(sentinel -> sentinel.masterPort() == row.member().port());
        return row.slots().ranges().stream()
                .flatMap(range -> masterOf(range.first()).stream())
                .anyMatch(owner -> owner.member().port() == row.member().port());
    }

    public List<Row> replicasOf(Row master) {
        int port = master.member().port();
        return rows.stream().filter(row -> row.isReplica() && row.masterPort() == port).toList();
    }

    /// Returns the rows for `--json`.
    public List<JsonObject> toJson() {
        return rows.stream().map(this::toJson).toList();
    }

    private JsonObject toJson(Row row) {
        LaunchedMember member = row.member();
        String role = row.isSentinel() ? "sentinel" : row.isMaster() ? "master" : "replica";
        return new JsonObject()
                .put("host", member.host())
                .put("port", member.port())
                .put("machine", member.machine().isEmpty() ? null : member.machine())
                .put("kind", member.kind())
                .put("pid", row.condition() == Condition.GONE ? null : member.pid())
                .put("role", isRoleKnown(row) ? role : null)
                .put("masterPort", row.masterPort() == 0 ? null : row.masterPort())
                .put("id", row.id().isEmpty() ? null : row.id())
                .put(
                        "slots",
                        row.slots().ranges().stream()
                                .map(range -> List.of(range.first(), range.last()))
                                .toList())
                .put("healthy", row.isHealthy())
                .put("health", row.health())
                .put("lagBytes", row.lagBytes() < 0 ? null : row.lagBytes());
    }

    public Table table() {
        boolean showMachine = rows.stream().anyMatch(row -> !row.member().machine().isEmpty());
        List<String> headings = List.of("port", "pid", "role", "slots", "id", "health", "lag");
        var table = new Table(cells("host", headings, showMachine));
        for (Row row : rows) {
            List<String> cells =
                    List.of(
                            Integer.toString(row.member().port()),
                            row.condition() == Condition.GONE
                                    ? "-"
                                    : Long.toString(row.member().pid()),
                            isRoleKnown(row) ? role(row) : "unknown",
                            row.slots().isEmpty() ? "-" : SlotText.of(row.slots()),
                            row.id().isEmpty()
                                    ? "-"
                                    : row.id().substring(0, Math.min(8, row.id().length())),
                            row.describeHealth(),
                            row.lagBytes() < 0 ? "-" : row.lagBytes() + " B");
            table.addRow(cells(row.member().machine(), cells, showMachine));
        }
        return table;
    }

    /// Without cluster mode or Sentinels, only its replicas can show that an unresponsive node is a
    /// master.
    private boolean isRoleKnown(Row row) {
        return row.report().isPresent()
                || row.line().isPresent()
                || !sentinels().isEmpty()
                || isManaged()
                || rows.size() == 1
                || rows.stream().anyMatch(other -> other.masterPort() == row.member().port());
    }

    private static String[] cells(String machine, List<String> otherCells, boolean showMachine) {
        return (showMachine
                        ? Stream.concat(Stream.of(machine), otherCells.stream())
                        : otherCells.stream())
                .toArray(String[]::new);
    }

    public List<Row> sentinels() {
        return rows.stream().filter(Row::isSentinel).toList();
    }

    public static String role(Row row) {
        if (row.isSentinel())
            return row.masterPort() == 0 ? "sentinel" : "sentinel of " + row.masterPort();
        if (row.isMaster()) return "master";
        return row.masterPort() == 0 ? "replica" : "replica of " + row.masterPort();
    }

    private static Optional<ClusterNodesLine> line(NodeStatus status, List<NodeStatus> statuses) {
        Optional<ClusterNodesLine> selfLine =
                status.report()
                        .flatMap(a ->
                                a.nodes().stream().filter(ClusterNodesLine::isMyself).findFirst());
        if (selfLine.isPresent()) return selfLine;
        Optional<ClusterNodesLine> savedLine =
                status.savedNodes().stream().filter(ClusterNodesLine::isMyself).findFirst();
        return peerLines(status, statuses)
                .filter(line -> savedLine.map(w -> w.id().equals(line.id())).orElse(true))
                .max(Comparator.comparingLong(ClusterNodesLine::configEpoch))
                .or(() -> savedLine);
    }

    /// Returns the other nodes' CLUSTER NODES lines for this node.
    private static Stream<ClusterNodesLine> peerLines(
            NodeStatus status, List<NodeStatus> statuses) {
        return statuses.stream()
                .filter(other -> other.member().port() != status.member().port())
                .flatMap(other -> other.report().stream())
                .flatMap(report -> report.nodes().stream())
                .filter(line -> line.port() == status.member().port() && line.isKnown());
    }

    private static List<Integer> suspectedBy(
            NodeStatus status, Optional<ClusterNodesLine> line, List<NodeStatus> statuses) {
        return statuses.stream()
                .filter(peer -> isSuspected(status, line, List.of(peer)))
                .map(peer -> peer.member().port())
                .sorted()
                .toList();
    }

    private static boolean isSuspected(
            NodeStatus status, Optional<ClusterNodesLine> line, List<NodeStatus> statuses) {
        return peerLines(status, statuses)
                .anyMatch(peerLine ->
                        peerLine.isSuspected()
                                && line.map(l -> l.id().equals(peerLine.id())).orElse(true));
    }

    private static int masterPort(
            NodeStatus status, Optional<ClusterNodesLine> line, List<NodeStatus> statuses) {
        if (status.member().kind().isSentinel())
            return status.report()
                    .flatMap(NodeReport::sentinelStatus)
                    .map(SentinelStatus::port)
                    .orElse(0);
        if (status.report().isEmpty() && line.isEmpty())
            return masterPortFromSentinels(status, statuses);
        if (line.isEmpty())
            return status.report().filter(a -> !a.isMaster()).map(NodeReport::masterPort).orElse(0);
        String master = line.get().masterId();
        if (master.isEmpty()) return 0;
        return statuses.stream()
                .flatMap(s ->
                        Stream.concat(
                                s.report().stream().flatMap(a -> a.nodes().stream()),
                                s.savedNodes().stream()))
                .filter(l -> l.id().equals(master))
                .mapToInt(ClusterNodesLine::port)
                .findFirst()
                .orElse(0);
    }

    /// Returns the master port of an unresponsive node according to the Sentinels; 0 if the node is
    /// their master or there are no Sentinels.
    private static int masterPortFromSentinels(NodeStatus unresponsive, List<NodeStatus> statuses) {
        return statuses.stream()
                .flatMap(status -> status.report().stream())
                .flatMap(report -> report.sentinelStatus().stream())
                .mapToInt(SentinelStatus::port)
                .filter(port -> port != unresponsive.member().port())
                .findFirst()
                .orElse(0);
    }

    private static long computeLagBytes(
            NodeStatus status, int masterPort, List<NodeStatus> statuses) {
        boolean isReplica = masterPort != 0 && !status.member().kind().isSentinel();
        if (!isReplica || status.report().isEmpty()) return -1;
        long replicaOffset = status.report().get().offset();
        return statuses.stream()
                .filter(s -> s.member().port() == masterPort)
                .flatMap(s -> s.report().stream())
                .mapToLong(report -> Math.max(0, report.offset() - replicaOffset))
                .findFirst()
                .orElse(-1);
    }
}
