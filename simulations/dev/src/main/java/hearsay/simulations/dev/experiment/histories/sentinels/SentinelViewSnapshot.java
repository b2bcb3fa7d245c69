package hearsay.simulations.dev.experiment.histories.sentinels;

import hearsay.simulations.dev.experiment.histories.runner.ReplyFormatter;
import hearsay.simulations.dev.experiment.histories.runner.TargetProcess;
import hearsay.simulations.launcher.process.SentinelProcesses;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/// A snapshot of what Sentinels, nodes and clients report, and whether it is the expected final
/// state.
///
/// In the expected state, each Sentinel marks exactly the unreachable processes as down, all
/// Sentinels name the same master, and the other nodes replicate from it.
final class SentinelViewSnapshot {

    /// Transient flags that are left out of the comparison, because one side may clear them
    /// slightly later.
    private static final Set<String> TRANSIENT_FLAGS =
            Set.of("failover_in_progress", "force_failover");

    private static final List<String> COMPARED_FIELDS =
            List.of(
                    "quorum",
                    "num-slaves",
                    "num-other-sentinels",
                    "role-reported",
                    "down-after-milliseconds",
                    "failover-timeout",
                    "parallel-syncs",
                    "link-refcount");

    private final MonitoredNodes nodes;
    private final Map<String, SequencedMap<Integer, String>> replies = new LinkedHashMap<>();
    private final Set<Optional<TargetProcess>> masters = new LinkedHashSet<>();
    private final Map<TargetProcess, Long> epochs = new LinkedHashMap<>();
    private boolean isAsExpected = true;

    SentinelViewSnapshot(MonitoredNodes nodes) {
        this.nodes = nodes;
        for (TargetProcess sentinel : TargetProcess.SENTINELS)
            if (nodes.isRunning(sentinel)) querySentinel(sentinel);
        compareEpochs();
        for (TargetProcess node : TargetProcess.MONITORED_NODES)
            if (nodes.isRunning(node)) queryNode(node);
        if (canFailOver()) expect(masters.size() == 1 && isReachable(masters.iterator().next()));
    }

    boolean isAsExpected() {
        return isAsExpected;
    }

    List<String> lines() {
        return replies.entrySet().stream()
                .map(query -> ReplyFormatter.formatLine(query.getKey(), query.getValue()))
                .toList();
    }

    private void addReply(String query, TargetProcess process, String reply) {
        replies.computeIfAbsent(query, _ -> new LinkedHashMap<>()).put(process.number(), reply);
    }

    private void expect(boolean condition) {
        isAsExpected &= condition;
    }

    private boolean isReachable(Optional<TargetProcess> process) {
        return process.filter(nodes::isReachable).isPresent();
    }

    /// Returns true if a majority of Sentinels and at least one node are reachable, so that a
    /// failover is possible.
    private boolean canFailOver() {
        long reachableSentinelCount =
                TargetProcess.SENTINELS.stream().filter(nodes::isReachable).count();
        return reachableSentinelCount > TargetProcess.SENTINELS.size() / 2
                && TargetProcess.MONITORED_NODES.stream().anyMatch(nodes::isReachable);
    }

    // Records a Sentinel's view of the master, the replicas and the other Sentinels.

    private void querySentinel(TargetProcess sentinel) {
        Map<String, String> master =
                nodes.callForMap(sentinel, "SENTINEL", "MASTER", SentinelProcesses.MASTER_NAME);
        Optional<TargetProcess> process = nodes.processOf(master.getOrDefault("port", ""));
        masters.add(process);
        addReply("Sentinels, master", sentinel, nameOf(process));
        addReply("Sentinels, its flags", sentinel, recordFlags(master, process));
        expect(!master.getOrDefault("flags", "").contains("failover_in_progress"));
        for (String field : COMPARED_FIELDS)
            addReply("Sentinels, " + field, sentinel, master.getOrDefault(field, "?"));
        addReply("Sentinels, fields of the master", sentinel, fieldNames(master));
        epochs.put(sentinel, Long.parseLong(master.getOrDefault("config-epoch", "-1")));
        String info = nodes.call(sentinel, "INFO", "sentinel");
        addReply("Sentinels, status", sentinel, masterStatusLine(info));
        expect(info.contains("sentinel_tilt:0"));
        addReply(
                "CKQUORUM",
                sentinel,
                nodes.call(sentinel, "SENTINEL", "CKQUORUM", SentinelProcesses.MASTER_NAME));
        addReply("GET-MASTER-ADDR-BY-NAME", sentinel, queryMasterAddress(sentinel));
        for (String line : nodes.persistedState(sentinel))
            addReply(line, sentinel, "in sentinel.conf");
        List<TargetProcess> knownProcesses = new ArrayList<>();
        for (Map<String, String> row :
                nodes.rows(sentinel, "SENTINEL", "REPLICAS", SentinelProcesses.MASTER_NAME))
            knownProcesses.add(recordReplica(sentinel, row));
        for (Map<String, String> row :
                nodes.rows(sentinel, "SENTINEL", "SENTINELS", SentinelProcesses.MASTER_NAME))
            knownProcesses.add(recordPeerSentinel(sentinel, row));
        for (TargetProcess candidate : TargetProcess.NODES_AND_SENTINELS)
            if (nodes.isReachable(candidate) && !candidate.equals(sentinel))
                expect(
                        knownProcesses.contains(candidate)
                                || process.equals(Optional.of(candidate)));
    }

    /// Returns a row's field names without `failover-state`, which exists only during a failover.
    private String fieldNames(Map<String, String> row) {
        return row.keySet().stream()
                .filter(name -> !name.equals("failover-state"))
                .collect(Collectors.joining(" "));
    }

    /// Records only whether each Sentinel has the highest epoch. The values are nondeterministic,
    /// because an attempt without a majority also uses an epoch, but their order decides whose
    /// configuration wins.
    private void compareEpochs() {
        var distinct = new TreeSet<>(epochs.values());
        epochs.forEach((sentinel, epoch) ->
                addReply(
                        "Sentinels, config-epoch",
                        sentinel,
                        epoch.equals(distinct.last()) ? "the highest" : "lower"));
    }

    private String queryMasterAddress(TargetProcess sentinel) {
        Map<String, String> pair =
                nodes.callForMap(
                        sentinel,
                        "SENTINEL",
                        "GET-MASTER-ADDR-BY-NAME",
                        SentinelProcesses.MASTER_NAME);
        return pair.values().stream()
                .map(nodes::processOf)
                .map(this::nameOf)
                .findFirst()
                .orElse("?");
    }

    private TargetProcess recordReplica(TargetProcess sentinel, Map<String, String> row) {
        Optional<TargetProcess> process = nodes.processOf(row.getOrDefault("port", ""));
        addReply(
                "Sentinels, replica " + nameOf(process),
                sentinel,
                "%s, priority %s, link %s, follows %s"
                        .formatted(
                                recordFlags(row, process),
                                row.get("slave-priority"),
                                row.get("master-link-status"),
                                nameOf(nodes.processOf(row.getOrDefault("master-port", "")))));
        addReply("Sentinels, fields of replica " + nameOf(process), sentinel, fieldNames(row));
        return process.orElse(sentinel);
    }

    private TargetProcess recordPeerSentinel(TargetProcess sentinel, Map<String, String> row) {
        Optional<TargetProcess> process = nodes.processOf(row.getOrDefault("port", ""));
        addReply("Sentinels, fields of " + nameOf(process), sentinel, fieldNames(row));
        addReply("Sentinels, " + nameOf(process), sentinel, recordFlags(row, process));
        return process.orElse(sentinel);
    }

    /// Returns an instance's non-transient flags, and expects `s_down` exactly when the instance is
    /// unreachable.
    private String recordFlags(Map<String, String> row, Optional<TargetProcess> process) {
        List<String> flags = Arrays.asList(row.getOrDefault("flags", "?").split(",", -1));
        expect(flags.contains("s_down") != isReachable(process));
        return flags.stream()
                .filter(flag -> !TRANSIENT_FLAGS.contains(flag))
                .collect(Collectors.joining(" "));
    }

    private String masterStatusLine(String info) {
        return info.lines()
                .filter(line -> line.startsWith("master0:"))
                .map(nodes::normalize)
                .findFirst()
                .orElse("?");
    }

    private String nameOf(Optional<TargetProcess> process) {
        return process.map(TargetProcess::toString).orElse("?");
    }

    // Records a node's role and its reply to a write.

    private void queryNode(TargetProcess node) {
        Map<String, String> info = nodes.callForFields(node.index(), "INFO", "replication");
        String role = info.getOrDefault("role", "?");
        Optional<TargetProcess> master = nodes.processOf(info.getOrDefault("master_port", ""));
        boolean isMaster = role.equals("master");
        addReply(
                "Nodes, role",
                node,
                isMaster
                        ? "master of " + info.get("connected_slaves")
                        : "replica of %s, link %s"
                                .formatted(nameOf(master), info.get("master_link_status")));
        addReply("SET a 1", node, nodes.normalize(nodes.call(node, "SET", "a", "1")));
        if (!canFailOver() || !nodes.isReachable(node)) return;
        if (isMaster) expect(masters.contains(Optional.of(node)));
        else expect(masters.contains(master) && "up".equals(info.get("master_link_status")));
    }
}
