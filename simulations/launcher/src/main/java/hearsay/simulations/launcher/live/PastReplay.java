package hearsay.simulations.launcher.live;

import hearsay.gossip.eventlog.ClusterLogEvent;
import hearsay.gossip.model.Health;
import hearsay.gossip.model.SlotSet;
import hearsay.simulations.faults.testbed.Fact;
import hearsay.simulations.launcher.packets.DirectedLink;
import hearsay.simulations.launcher.process.ClusterJournal;
import hearsay.simulations.launcher.process.ClusterOverview;
import hearsay.simulations.launcher.process.ClusterOverview.Row;
import hearsay.simulations.launcher.process.NodeStatus;
import hearsay.simulations.observer.eventlog.EventLogEntry;
import hearsay.simulations.observer.eventlog.EventNames;
import hearsay.simulations.observer.eventlog.LogLine;
import hearsay.simulations.observer.eventlog.MemberEvent;
import hearsay.simulations.observer.eventlog.NodeNames;
import hearsay.simulations.observer.eventlog.SentinelViewEvent;
import hearsay.simulations.observer.eventlog.WorldEvent;
import hearsay.simulations.observer.serverlog.ServerEvent;
import hearsay.simulations.simulator.judge.belief.Belief;
import hearsay.simulations.simulator.judge.belief.BeliefLog;
import hearsay.simulations.simulator.judge.belief.NodeState;
import hearsay.simulations.simulator.judge.belief.ProcessCondition;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/// Reconstructs the time before the first poll from the nodes' logs and the [ClusterJournal].
///
/// Nodes do not log their views. A past view therefore has the actual roles, and the FAIL flags
/// that its node has logged.
final class PastReplay {
    /// Receives what happened to processes and links, for the event log.
    interface Listener {
        /// @param isExact false if the change happened at an unknown time before this one
        void onCondition(
                long nanos,
                String node,
                ProcessCondition previous,
                ProcessCondition current,
                boolean isExact);

        void onCuts(long nanos, SortedSet<DirectedLink> cuts);
    }

    private static final class Node {
        ProcessCondition condition = ProcessCondition.UP;
        boolean isMaster;
        boolean isServing = true;
        String master = "";
        long epoch;
        SlotSet slots = SlotSet.EMPTY;
        final Set<String> failedPeers = new HashSet<>();
    }

    private final ClusterOverview present;
    private final NodeNames names;
    private final BeliefLog beliefs;
    private final Listener listener;
    private final SortedMap<String, Node> nodes =
            new TreeMap<>(
                    Comparator.comparingInt(String::length)
                            .thenComparing(Comparator.naturalOrder()));
    private final Set<String> members = new HashSet<>();
    private final Set<String> sentinels = new HashSet<>();

    PastReplay(ClusterOverview present, NodeNames names, BeliefLog beliefs, Listener listener) {
        this.present = present;
        this.names = names;
        this.beliefs = beliefs;
        this.listener = listener;
        for (Row row : present.rows()) members.add("" + row.member().port());
        for (Row row : present.sentinels()) sentinels.add("" + row.member().port());
    }

    /// @param log the entries of all logs, in order
    /// @param startMillis time 0 of the entries
    void run(List<EventLogEntry> log, List<ClusterJournal.Entry> journal, long startMillis) {
        var pending = new ArrayDeque<>(journal);
        // The roles of the launch are recorded when it is complete, and hold from the beginning.
        long launchMillis = journal.isEmpty() ? 0 : journal.getFirst().millis();
        while (pending.peek() instanceof ClusterJournal.Role role && role.millis() == launchMillis)
            apply(pending.remove(), 0);
        publish(0);
        for (int next = 0; next < log.size() || !pending.isEmpty(); ) {
            long journalNanos =
                    pending.isEmpty()
                            ? Long.MAX_VALUE
                            : TimeUnit.MILLISECONDS.toNanos(
                                    pending.getFirst().millis() - startMillis);
            if (next < log.size() && log.get(next).nanos() < journalNanos) {
                var entry = log.get(next++);
                if (apply(entry, log.subList(next, log.size()))) publish(entry.nanos());
            } else {
                apply(pending.remove(), journalNanos);
                publish(journalNanos);
            }
        }
    }

    private void apply(ClusterJournal.Entry entry, long nanos) {
        switch (entry) {
            case ClusterJournal.Role role -> {
                Node node = node("" + role.port());
                node.isMaster = role.isMaster();
                node.master = role.masterPort() == 0 ? "" : "" + role.masterPort();
                node.epoch = role.epoch();
                node.slots = role.slots();
            }
            case ClusterJournal.ProcessChange change ->
                    setCondition(nanos, "" + change.port(), change.condition(), true);
            case ClusterJournal.Cuts cuts -> listener.onCuts(nanos, cuts.links());
        }
    }

    /// Returns false if the entry has certainly changed nothing.
    private boolean apply(EventLogEntry entry, List<EventLogEntry> later) {
        String name = entry.source();
        if (entry.is(Fact.Kind.INITIAL_ROLE)) {
            // A replica logs as a master until it attaches, so a known role stays.
            if (!nodes.containsKey(name))
                node(name).isMaster =
                        entry.is(WorldEvent.BECOMES_MASTER) && !sentinels.contains(name);
            setCondition(entry.nanos(), name, ProcessCondition.UP, true);
            return true;
        }
        if (!nodes.containsKey(name)) return false;
        Node node = node(name);
        if (entry.content() instanceof LogLine(String text)) return apply(node, text);
        if (entry.isPromotion()) promote(node);
        if (entry.is(EventNames.STATE_OK) || entry.is(EventNames.STATE_FAIL))
            node.isServing = entry.is(EventNames.STATE_OK);
        if (entry.content() instanceof MemberEvent(var event)) apply(node, event);
        failedNodeOf(entry)
                .ifPresent(failed -> {
                    node.failedPeers.add(failed);
                    if (hasStopped(failed, later))
                        setCondition(entry.nanos(), failed, ProcessCondition.DOWN, false);
                });
        return true;
    }

    private boolean apply(Node node, String message) {
        if (ServerEvent.isPromotion(message)) {
            promote(node);
            return true;
        }
        var master = ServerEvent.masterOf(message);
        master.ifPresent(address -> follow(node, "" + address.port()));
        return master.isPresent();
    }

    private void apply(Node node, ClusterLogEvent event) {
        switch (event) {
            case ClusterLogEvent.ElectionWon _ -> promote(node);
            case ClusterLogEvent.EpochTaken(long epoch) -> node.epoch = epoch;
            case ClusterLogEvent.EpochBumped(long epoch) -> node.epoch = epoch;
            case ClusterLogEvent.FailCleared cleared ->
                    node.failedPeers.remove(names.of(cleared.node().id()));
            default -> {}
        }
    }

    private Optional<String> failedNodeOf(EventLogEntry entry) {
        return switch (entry.content()) {
            case MemberEvent(ClusterLogEvent.MarkedFailed failed) ->
                    Optional.of(names.of(failed.node().id()));
            case MemberEvent(ClusterLogEvent.FailHeard heard) ->
                    Optional.of(names.of(heard.about().id()));
            case SentinelViewEvent view when view.kind() == SentinelViewEvent.Kind.ODOWN ->
                    Optional.of(view.instance());
            default -> Optional.empty();
        };
    }

    /// Returns whether a process that no command has touched was never heard from again.
    private boolean hasStopped(String name, List<EventLogEntry> later) {
        if (!nodes.containsKey(name) || node(name).condition != ProcessCondition.UP) return false;
        return later.stream()
                .filter(entry -> entry.isFrom(name) && !entry.is(LogLine.TYPE))
                .findFirst()
                .map(entry -> entry.is(Fact.Kind.INITIAL_ROLE))
                .orElseGet(() ->
                        present.rows().stream()
                                .anyMatch(row ->
                                        name.equals("" + row.member().port())
                                                && row.condition() == NodeStatus.Condition.GONE));
    }

    private void follow(Node node, String masterName) {
        Node master = nodes.get(masterName);
        node.isMaster = false;
        node.master = masterName;
        // In a handover, the old master may log this before its replica logs the promotion.
        if (master != null) {
            if (!master.isMaster) master.slots = node.slots;
            node.epoch = master.epoch;
        }
        node.slots = SlotSet.EMPTY;
    }

    private void promote(Node node) {
        Node old = nodes.get(node.master);
        if (old != null) node.slots = node.slots.union(old.slots);
        node.isMaster = true;
        node.master = "";
    }

    private void setCondition(
            long nanos, String name, ProcessCondition condition, boolean isExact) {
        Node node = node(name);
        if (node.condition != condition && members.contains(name))
            listener.onCondition(nanos, name, node.condition, condition, isExact);
        node.condition = condition;
    }

    /// A node that has been removed has no lane, so its state is discarded.
    private Node node(String name) {
        return members.contains(name) ? nodes.computeIfAbsent(name, _ -> new Node()) : new Node();
    }

    private void publish(long nanos) {
        boolean hasViews = present.rows().stream().anyMatch(row -> row.line().isPresent());
        nodes.forEach((name, node) -> {
            beliefs.recordState(
                    nanos,
                    name,
                    new NodeState(
                            node.condition,
                            node.isMaster,
                            node.master,
                            node.epoch,
                            node.epoch,
                            node.isServing));
            if (node.condition != ProcessCondition.UP || !(hasViews || sentinels.contains(name)))
                return;
            SortedMap<String, Belief> view = new TreeMap<>();
            nodes.forEach((peerName, peer) -> {
                if (hasViews || peer.isMaster)
                    view.put(
                            peerName,
                            new Belief(
                                    peer.isMaster,
                                    peer.master,
                                    node.failedPeers.contains(peerName) ? Health.FAIL : Health.OK,
                                    peer.epoch,
                                    peer.slots,
                                    true));
            });
            beliefs.recordBeliefs(nanos, name, view);
        });
    }
}
