package hearsay.simulations.launcher.live;

import hearsay.gossip.model.SlotRange;
import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.faults.fault.Fault;
import hearsay.simulations.faults.fault.TargetSelector;
import hearsay.simulations.launcher.process.ClusterOverview;
import hearsay.simulations.launcher.process.ClusterOverview.Row;
import hearsay.simulations.launcher.process.NodeSelector;
import hearsay.simulations.launcher.process.NodeStatus.Condition;
import hearsay.simulations.launcher.process.PartitionManager;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Explains the expected effect of a web page action before it runs, for users who are new to
/// cluster failures.
///
/// @param isClusterMode true in cluster mode; otherwise the Sentinels, if any, decide on failovers
/// @param timeoutText the node timeout as text, such as `2 s`
/// @param partitions the current partitions
record ActionPreview(
        ClusterOverview overview,
        boolean isClusterMode,
        String timeoutText,
        PartitionManager partitions) {

    /// Returns the explanation as a list of sentences.
    ///
    /// @throws CommandFailedException if the target matches no node
    List<String> of(PageAction action) {
        var selector = new NodeSelector(overview);
        return switch (action) {
            case PageAction.Inject(var fault, var target) -> describeFault(fault, target, selector);
            case PageAction.MoveSlots(var from, var to, int count) ->
                    describeReshard(selector.resolveOne(from), selector.resolveOne(to), count);
            case PageAction.HoldSlot(int slot, var to) ->
                    describeHold(slot, selector.resolveOne(to));
            case PageAction.EndMigration(boolean rollsBack) ->
                    List.of(
                            rollsBack
                                    ? "The open slots return to their sources, with all their keys. No write is lost."
                                    : "The remaining keys move, and the target becomes the owner. The source then answers MOVED.");
            case PageAction.AddNode(var master) -> add(master.map(selector::resolveOne));
            case PageAction.RemoveNode(var node) -> describeRemove(selector.resolveOne(node));
            case PageAction.ControlClients _ ->
                    List.of(
                            "Acts on the connections of clients. The page's own are exempt, except for the console.");
            case PageAction.Rebalance _ ->
                    List.of(
                            "Slots move, with their keys, until every master has the same number. The cluster keeps serving.");
            case PageAction.Fix _ ->
                    List.of(
                            "Repairs slots that are half moved, or have two owners or none. No key is deleted.");
        };
    }

    private List<String> describeFault(Fault fault, TargetSelector target, NodeSelector selector) {
        List<Row> rows = selector.resolve(target);
        return switch (fault) {
            case Fault.Crash _ -> describeKill(rows);
            case Fault.Pause _ -> describePause(rows);
            case Fault.Restart _ ->
                    rows.stream().flatMap(row -> describeRestart(row).stream()).distinct().toList();
            case Fault.ManualFailover(var kind) ->
                    describeManualFailover(selector.resolveOne(target), kind);
            case Fault.Partition partition -> describePartition(rows, partition.shape());
            case Fault.Heal(var scope) when scope == Fault.Heal.What.NETWORK ->
                    List.of(
                            "All nodes reach each other again.",
                            "If two masters claim the same slots, the one that was elected later keeps them. The other becomes its replica and loses its unreplicated writes.");
            case Fault.Heal _ ->
                    List.of(
                            "The process continues where it was paused.",
                            "If another node has replaced it meanwhile, it becomes a replica of that node and loses its unreplicated writes.");
            default -> throw new IllegalStateException("no command injects " + fault);
        };
    }

    /// Returns all nodes in the processes of the given ones, which are affected with them.
    private List<Row> inSameProcess(List<Row> rows) {
        return overview.rows().stream()
                .filter(other ->
                        rows.stream().anyMatch(r -> other.member().sharesProcessWith(r.member())))
                .toList();
    }

    private List<String> describeKill(List<Row> rows) {
        var sentences = new ArrayList<String>();
        sentences.add(
                "The process is killed, as by kill -9: it saves nothing and notifies no other node.");
        describeColocated(rows, sentences);
        sentences.addAll(describeLoss(inSameProcess(rows), "restarted"));
        return sentences;
    }

    private List<String> describePause(List<Row> rows) {
        var sentences = new ArrayList<String>();
        sentences.add(
                "The process pauses, as in a very long garbage collection: its connections stay open, but it"
                        + " answers no client.");
        describeColocated(rows, sentences);
        if (isClusterMode)
            sentences.add(
                    "A pause of less than %s is only a delay. After that:".formatted(timeoutText));
        sentences.addAll(describeLoss(inSameProcess(rows), "resumed"));
        return sentences;
    }

    private void describeColocated(List<Row> rows, List<String> sentences) {
        List<Row> others = inSameProcess(rows).stream().filter(row -> !rows.contains(row)).toList();
        if (!others.isEmpty())
            sentences.add("Also affected, in the same process: " + formatPorts(others) + ".");
    }

    /// Describes what clients see when these nodes become unreachable for the others.
    ///
    /// @param recoveryAction the action that makes them serve again, such as `restarted`
    private List<String> describeLoss(List<Row> unreachable, String recoveryAction) {
        if (!isClusterMode) return describeLossWithSentinels(unreachable, recoveryAction);
        List<Row> masters = overview.rows().stream().filter(ActionPreview::servesSlots).toList();
        List<Row> lost = masters.stream().filter(unreachable::contains).toList();
        if (lost.isEmpty()) return unreachable.stream().map(this::describeReplicaLoss).toList();
        long survivorCount =
                masters.stream()
                        .filter(master ->
                                !unreachable.contains(master) && master.report().isPresent())
                        .count();
        if (survivorCount * 2 <= masters.size())
            return List.of(
                    "%s of %s masters are left: no majority, so no master can be replaced, and the whole cluster refuses clients until enough masters are %s."
                            .formatted(survivorCount, masters.size(), recoveryAction));
        return lost.stream()
                .map(master -> describeMasterLoss(master, unreachable, recoveryAction))
                .toList();
    }

    private static boolean servesSlots(Row row) {
        return row.isMaster() && !row.slots().isEmpty();
    }

    private String describeReplicaLoss(Row row) {
        if (row.isMaster()) return "It has no slots: clients notice nothing.";
        long others =
                overview.rows().stream()
                        .filter(other -> other != row && other.masterPort() == row.masterPort())
                        .filter(other -> other.isReplica() && other.report().isPresent())
                        .count();
        return "Clients notice nothing: its master %s keeps serving%s."
                .formatted(
                        row.masterPort(),
                        others > 0 ? "" : ", but has no other replica that could replace it now");
    }

    private String describeMasterLoss(Row master, List<Row> unreachable, String recoveryAction) {
        List<Row> successors = successors(master, unreachable);
        if (successors.isEmpty())
            return "%s has no running replica: its slots %s stay without a master until it is %s, and the whole cluster refuses clients, unless cluster-require-full-coverage is no."
                    .formatted(master.member().port(), formatSlots(master), recoveryAction);
        return "No node serves slots %s until %s takes over: the other masters must first fail to reach %s for %s, and then vote. That takes a few more seconds."
                .formatted(
                        formatSlots(master),
                        successors.size() == 1
                                ? "its replica " + formatPorts(successors)
                                : "one of " + formatPorts(successors),
                        master.member().port(),
                        timeoutText);
    }

    private List<Row> successors(Row master, List<Row> unreachable) {
        return overview.replicasOf(master).stream()
                .filter(replica -> !unreachable.contains(replica) && replica.report().isPresent())
                .toList();
    }

    private List<String> describeLossWithSentinels(List<Row> unreachable, String recoveryAction) {
        List<Row> liveSentinels =
                overview.sentinels().stream()
                        .filter(candidate ->
                                !unreachable.contains(candidate) && candidate.report().isPresent())
                        .toList();
        boolean isMajority =
                overview.isManaged() || liveSentinels.size() * 2 > overview.sentinels().size();
        if (unreachable.stream().allMatch(Row::isSentinel))
            return List.of(
                    isMajority
                            ? "Clients notice nothing: the other Sentinels keep monitoring, and are a majority."
                            : "Clients notice nothing. But the remaining Sentinels are not a majority: if the"
                                    + " master fails now, no replica is promoted.");
        Row master = unreachable.stream().filter(Row::isMaster).findFirst().orElse(null);
        if (master == null)
            return List.of("Clients that write notice nothing: the master keeps serving.");
        if (!isMajority || successors(master, unreachable).isEmpty())
            return List.of(
                    "No node replaces it: there is no %s. Clients cannot write until it is %s."
                            .formatted(
                                    isMajority ? "running replica" : "majority of Sentinels",
                                    recoveryAction));
        if (overview.isManaged())
            return List.of(
                    "Clients cannot write until the primary address has moved to a replica.");
        return List.of(
                "Clients cannot write until the Sentinels have detected the failure and promoted a replica.");
    }

    private List<String> describeRestart(Row row) {
        var sentences = new ArrayList<String>();
        sentences.add(
                row.condition() == Condition.GONE
                        ? "The process is restarted in its directory, with its old ID."
                        : "The process is stopped gracefully and restarted in its directory, with its old ID.");
        describeColocated(List.of(row), sentences);
        if (row.isSentinel()) return sentences;
        sentences.add(
                row.isReplica()
                        ? "It resynchronizes with its master."
                        : "If no replica has replaced it meanwhile it is the master again, with the data that it has on its disk: nothing, unless it was launched with --appendonly yes. If it was replaced, it becomes a replica.");
        return sentences;
    }

    private List<String> describeManualFailover(Row row, Fault.ManualFailover.Kind kind) {
        if (overview.isManaged())
            return List.of(
                    "Writes are paused until a replica has caught up, and then the primary address moves to it. No write is lost.");
        if (!isClusterMode)
            return List.of(
                    "The Sentinels promote a replica as if the master had failed, without waiting to detect a failure.",
                    "The most recent writes may be lost.");
        List<Row> successors = row.isReplica() ? List.of(row) : successors(row, List.of());
        String successor =
                successors.isEmpty()
                        ? "a replica"
                        : successors.size() == 1
                                ? formatPorts(successors)
                                : "one of " + formatPorts(successors);
        int master = row.isReplica() ? row.masterPort() : row.member().port();
        return switch (kind) {
            case FORCE ->
                    List.of(
                            "%s replaces %s without coordinating with it. Use this when the master is down or unreachable."
                                    .formatted(successor, master),
                            "The other masters must vote for it. Writes that %s has not received are lost."
                                    .formatted(successor));
            case TAKEOVER ->
                    List.of(
                            "%s takes over the slots of %s without a vote. Use this on the minority side of a partition."
                                    .formatted(successor, master),
                            "Writes that the old master still accepts are lost.");
            case NORMAL ->
                    List.of(
                            "%s replaces its master %s gracefully: the master pauses writes, and %s catches up and takes over."
                                    .formatted(successor, master, successor),
                            "Nothing is lost, and clients wait for less than a second.");
        };
    }

    private List<String> describePartition(List<Row> side, Fault.Partition.Shape shape) {
        if (overview.isManaged())
            return List.of(
                    "Replication across the partition stops. The primary address still reaches the master, so there is no failover.");
        List<Row> rest = overview.rows().stream().filter(row -> !side.contains(row)).toList();
        for (Row candidate : Stream.concat(side.stream(), rest.stream()).toList())
            partitions
                    .unsupportedReason(candidate.member())
                    .ifPresent(reason -> {
                        throw new CommandFailedException(reason);
                    });
        if (rest.isEmpty())
            throw new CommandFailedException(
                    "The target matches all nodes. Leave at least one on the other side.");
        var sentences = new ArrayList<String>();
        sentences.add(
                shape == Fault.Partition.Shape.MUTE
                        ? "Messages from %s to the others are dropped, but not those in the other direction. Clients still reach all of them."
                                .formatted(formatPorts(side))
                        : "%s and the other %s no longer reach each other. Clients still reach all of them."
                                .formatted(
                                        formatPorts(side),
                                        rest.size() == 1 ? "node" : rest.size() + " nodes"));
        List<Row> minority = isMajority(side) ? rest : side;
        if (isClusterMode && minority.stream().anyMatch(ActionPreview::servesSlots))
            sentences.add(
                    "On the side of %s there is no majority of the masters: after %s it refuses clients. Writes accepted there until then are lost if a replica on the other side takes over."
                            .formatted(formatPorts(minority), timeoutText));
        if (isClusterMode)
            for (Row master : minority.stream().filter(ActionPreview::servesSlots).toList())
                sentences.add(describeFailover(master, minority));
        else sentences.addAll(describeLossWithSentinels(minority, "reachable again"));
        return sentences;
    }

    /// @param side the unreachable nodes, including the master
    private String describeFailover(Row master, List<Row> side) {
        List<Row> successors = successors(master, side);
        if (successors.isEmpty())
            return "No other node has the data of %s: the whole cluster refuses clients until the partition ends, unless cluster-require-full-coverage is no."
                    .formatted(master.member().port());
        return "%s takes over the slots of %s a few seconds later."
                .formatted(
                        successors.size() == 1
                                ? "Its replica " + formatPorts(successors)
                                : "One of " + formatPorts(successors),
                        master.member().port());
    }

    private boolean isMajority(List<Row> side) {
        List<Row> voters =
                overview.rows().stream()
                        .filter(isClusterMode ? ActionPreview::servesSlots : Row::isSentinel)
                        .toList();
        return voters.stream().filter(side::contains).count() * 2 > voters.size();
    }

    private List<String> describeReshard(Row from, Row to, int count) {
        int slotCount = from.slots().size();
        if (count > slotCount)
            throw new CommandFailedException(
                    "%s has only %s slots.".formatted(from.member().port(), slotCount));
        return List.of(
                "%s of the %s slots of %s move to %s, with their keys. Both keep serving."
                        .formatted(count, slotCount, from.member().port(), to.member().port()),
                "A client that asks the old owner is redirected (ASK, then MOVED).");
    }

    private List<String> describeHold(int slot, Row to) {
        int owner =
                overview.masterOf(slot)
                        .orElseThrow(() ->
                                new CommandFailedException("No master serves slot " + slot + "."))
                        .member()
                        .port();
        if (owner == to.member().port())
            throw new CommandFailedException(
                    "%s already serves slot %s. Choose another master or key."
                            .formatted(owner, slot));
        return List.of(
                "Half of the keys of slot %s move from %s to %s, and the slot stays open."
                        .formatted(slot, owner, to.member().port()),
                "%s answers ASK for a key that it does not have. Try it in the console."
                        .formatted(owner));
    }

    /// @param replicaOf the new node's master; empty if the new node is a master itself
    private List<String> add(Optional<Row> replicaOf) {
        String intro =
                "Another node is started, configured like the others, and introduced to them.";
        if (replicaOf.isEmpty())
            return List.of(
                    intro,
                    "It becomes a master without slots, and serves no client until slots move to it: click another master and move some, or balance the slots.");
        int master = replicaOf.get().member().port();
        if (!replicaOf.get().isMaster())
            throw new CommandFailedException(
                    "%s is a replica itself: only masters have replicas.".formatted(master));
        return List.of(
                intro,
                "It becomes a replica of %s: it copies all data, and can take over when %s fails."
                        .formatted(master, master));
    }

    private List<String> describeRemove(Row row) {
        int port = row.member().port();
        boolean hasSlots = servesSlots(row);
        List<Row> recipients =
                overview.rows().stream()
                        .filter(other ->
                                other != row && servesSlots(other) && other.report().isPresent())
                        .toList();
        if (hasSlots && row.report().isEmpty())
            throw new CommandFailedException(
                    "%s does not answer, and no other node has its slots: start it again first, or let a replica take over."
                            .formatted(port));
        if (hasSlots && recipients.isEmpty())
            throw new CommandFailedException(
                    "No other master could take the slots of %s.".formatted(port));
        var sentences = new ArrayList<String>();
        if (hasSlots)
            sentences.add(
                    "Its %s slots move to the other masters, with their keys; clients are served throughout."
                            .formatted(row.slots().size()));
        List<Row> replicas = overview.replicasOf(row);
        if (row.isMaster() && !replicas.isEmpty())
            sentences.add(
                    "%s get%s another master."
                            .formatted(formatPorts(replicas), replicas.size() == 1 ? "s" : ""));
        if (row.isReplica()) sentences.add(describeReplicaLoss(row));
        sentences.add(
                "All other nodes forget it, its process is stopped, and its files are deleted.");
        return sentences;
    }

    private static String formatSlots(Row row) {
        return row.slots().ranges().stream()
                .limit(3)
                .map(SlotRange::toString)
                .collect(Collectors.joining(", "));
    }

    private static String formatPorts(List<Row> rows) {
        List<String> ports = rows.stream().map(row -> "" + row.member().port()).toList();
        if (ports.size() == 1) return ports.getFirst();
        return String.join(", ", ports.subList(0, ports.size() - 1)) + " and " + ports.getLast();
    }
}
